package settings

import (
	"slices"
	"strings"
	"testing"
)

// meaning lists what a search would use of each part. A link does not keep a stand-in.
func meaning(s *Settings) (all []string) {
	for _, p := range s.Parts {
		if p.IsAbsent {
			continue
		}
		text, careful := string(p.Client()), p.Careful()
		for _, k := range Keys {
			if p.IsOpen(k.Name) {
				text += " " + k.Name + "=?"
			} else if k.part() == p.Side {
				text += " " + k.Name + "=" + careful.Text(k.Name)
			}
		}
		all = append(all, text)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func checkLink(t *testing.T, s *Settings) {
	t.Helper()
	if s.Refused != "" {
		return
	}
	lines, client := s.Link()
	text := strings.Join(lines, "\n")
	again := mustPaste(t, text, Options{Client: client})
	if again.Refused != "" || strings.Contains(text, "SECRET") {
		t.Errorf("%s, refused %q:\n%s", client, again.Refused, text)
	}
	if got, want := meaning(again), meaning(s); !slices.Equal(got, want) {
		t.Errorf("%s:\ngot  %q\nwant %q\nfrom %q", client, got, want, text)
	}
}

func TestALinkGivesTheSameValues(t *testing.T) {
	for _, client := range []Client{"", Java, Spring, Librdkafka} {
		for _, c := range samples {
			checkLink(t, mustPaste(t, c.text, Options{Client: client}))
		}
		for _, k := range allKeys {
			values := k.Choices()
			if len(values) == 0 {
				values = []string{"2", "40000"}
			}
			for _, value := range values {
				o := Options{Client: client, Set: map[string]string{k.Name: value}}
				if s, err := paste("", o); err == nil {
					checkLink(t, s)
				}
			}
		}
	}
}
