package settings

import (
	"maps"
	"slices"
)

// Properties returns lines that give the same values when the same client reads them. They have
// nothing else of the text, not even a topic's name.
func (s *Settings) Properties() (lines []string) {
	for _, k := range allKeys {
		name, v := k.Name, s.Values[k.Name]
		if isShared(name) || name == Retries { // alone, these may be somebody else's
			name = "producer." + name
		}
		switch {
		case s.Client.lacks(k.Name):
		case v.Source == Unknown:
			lines = append(lines, name+"=${unknown}")
		case s.isSet(k.Name), v.Source == FromFile && k.Name != Idempotence:
			lines = append(lines, name+"="+v.Text)
		}
	}
	if s.isTransactional {
		lines = append(lines, transactionalID+"=hidden")
	}
	return lines
}

// SameAs reports whether a search would give the same results with other settings.
func (s *Settings) SameAs(other *Settings) bool {
	return s.Client == other.Client && s.Language == other.Language && s.Refused == other.Refused &&
		s.Recognised == other.Recognised && slices.Equal(s.Properties(), other.Properties()) &&
		maps.EqualFunc(s.Values, other.Values, func(a, b Value) bool { return a.Text == b.Text })
}
