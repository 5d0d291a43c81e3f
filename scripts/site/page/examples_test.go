package page

import (
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

func TestEachScenarioIsInExactlyOneSubject(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, c := range []struct{ json, want string }{
		{`{"retries": ["lost-ack"]}`, ""},
		{`{}`, `scenario "lost-ack" is missing`},
		{`{"retries": ["lost-ack", "lost-ack"]}`, `scenario "lost-ack" is listed twice`},
		{`{"retries": ["lost-ack", "nothing"]}`, `unknown scenario "nothing"`},
		{`{"retries": "lost-ack"}`, `"retries" must be a list of scenarios`},
		{`{"soups": ["lost-ack"]}`, `missing message "example.subject.soups"`},
	} {
		site := copySite(t)
		site["content/examples.json"].Data = []byte(c.json)
		sources, err := load(site, sampleRepo())
		if err != nil {
			t.Fatal(err)
		}
		client, err := sources.ClientData()
		switch {
		case c.want == "" && (err != nil || len(client.Content.Subjects) != 1):
			t.Errorf("%s: got %v, %v; want one subject", c.json, client.Content.Subjects, err)
		case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)):
			t.Errorf("%s: got %v, want %q", c.json, err, c.want)
		}
	}
}
