package page

import (
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/scripts/check/testtier"
)

var clientDataOnce = sync.OnceValues(func() (Client, error) {
	sources, err := loadRepoOnce()
	if err != nil {
		return Client{}, err
	}
	return sources.ClientData()
})

// clientData returns the real site's data for its scripts, which all tests share.
func clientData(t *testing.T) Client {
	t.Helper()
	client, err := clientDataOnce()
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func TestClientDataDescribesEachLineOfTheGoldenOutput(t *testing.T) {
	testtier.Require(t, testtier.CI)
	client := clientData(t)
	for _, spec := range demo.Specs() {
		d := client.Content.Demos[spec.Name]
		for _, l := range langs {
			if d.Text[l.code] != goldenText(l, spec) {
				t.Errorf("%s: the %s text is not the golden file", spec.Name, l.code)
			}
			var got, want []int
			for _, s := range d.Sections {
				got = append(got, len(strings.Fields(s.Lines)))
			}
			for text := range strings.SplitSeq(strings.TrimSuffix(d.Text[l.code], "\n"), "\n\n") {
				want = append(want, strings.Count(text, "\n")+1)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s, %s: the sections have %v line ids for %v lines", spec.Name, l.code, got, want)
			}
		}
	}
}

func TestClientDataHasFlagsWithExactBoundsAndNoPageMessages(t *testing.T) {
	testtier.Require(t, testtier.CI)
	client := clientData(t)
	dedup, err := json.Marshal(client.Content.Demos["dedup"])
	if err != nil {
		t.Fatal(err)
	}
	wants(t, string(dedup), `{"text":{"en":"==`, `"th":"==`, `"sections":[{"id":"`, `"lines":"title `,
		`},{"id":"window"`,
		`"flags":[{"name":"pid","json":"pid","kind":"int","digits":true,"min":"0",`+
			`"max":"9223372036854775806"}`)
	specs, err := json.Marshal(client.Demos)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, string(specs), `{"json":"pid","isBool":false,"golden":"1000"}`,
		`"pictures":["window","resend",`)
	for _, l := range langs {
		for key, want := range map[string]bool{"flag.pid": true, "picture.ui.step": true,
			"http.done": true, "page.skip": false} {
			if _, got := client.Messages[l.code][key]; got != want {
				t.Errorf("%s has %s: %v", l.code, key, got)
			}
		}
	}
}
