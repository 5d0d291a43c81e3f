package settings

import (
	"strings"
	"testing"
)

func checkProperties(t *testing.T, s *Settings) {
	t.Helper()
	if s.Refused != "" {
		return
	}
	text := strings.Join(s.Properties(), "\n")
	again := mustPaste(t, text, Options{Client: s.Client})
	if again.Refused != "" || strings.Contains(text, "SECRET") {
		t.Errorf("%s, refused %q:\n%s", s.Client, again.Refused, text)
	}
	for _, k := range s.Changeable() {
		got, want := again.Values[k.Name], s.Values[k.Name]
		if got.Text != want.Text || (got.Source == Unknown) != (want.Source == Unknown) {
			t.Errorf("%s, %s: got %+v, want %+v from\n%s", s.Client, k.Name, got, want, text)
		}
	}
}

func TestPropertiesGiveTheSameValues(t *testing.T) {
	for _, client := range []Client{"", Java, Spring, Librdkafka} {
		for _, c := range samples {
			checkProperties(t, mustPaste(t, c.text, Options{Client: client}))
		}
		for _, k := range mustPaste(t, "", Options{Client: client}).Changeable() {
			values := k.Choices()
			if len(values) == 0 {
				values = []string{"2", "40000"}
			}
			for _, value := range values {
				o := Options{Client: client, Set: map[string]string{k.Name: value}}
				if s, err := paste("", o); err == nil {
					checkProperties(t, s)
				}
			}
		}
	}
}
