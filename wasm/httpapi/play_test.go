package httpapi_test

import (
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/wasm/httpapi"
)

func TestPlayReturnsWhatTheCommandLinePrints(t *testing.T) {
	ask := serve(t, httpapi.New("b1"))
	const script = "demo dedup\nsend ชา\nrequest --set 4=01\nexpect log-end=2\n"
	want := scenario.Play([]byte(script), scenario.Options{Thai: true, JSON: true})
	for accept, body := range map[string]string{
		"*/*": want.Text(), "application/json": string(want.JSON()) + "\n",
	} {
		r := ask("POST", "/v1/play?lang=TH", strings.NewReader(script), "Accept", accept)
		if r.status != 200 || string(r.body) != body || r.header.Get("Cache-Control") != "no-store" {
			t.Errorf("Accept %s: %d %s", accept, r.status, r.body)
		}
	}
}

func TestPlayRefusesBadScriptsAndLimitsByName(t *testing.T) {
	ask := serve(t, httpapi.New("b1"))
	big := "send " + strings.Repeat("x", 900_000) + "\n"
	for _, c := range []struct {
		query, script string
		status        int
		want          string
	}{
		{"", "send a\n wait 5", 400,
			`"reason":"invalid-script","field":"script","line":2,"column":7,"detail":"line 2, column 7`},
		{"", "demo dedup --until end", 400, `"field":"script","line":1,"column":20`},
		{"?lang=fr", "", 400, `"field":"lang"`},
		{"", big + big, 413, "a script may be at most 1 MiB"},
		{"", strings.Repeat("roll\n", 10_001), 413, "limit of 10,000 commands"},
		{"", big + strings.Repeat("resend\n", 4), 413, "the log exceeds the limit of 4 MiB"},
		{"", big + strings.Repeat("fetch 0\n", 4), 413, "the output exceeds the limit of 4 MiB"},
	} {
		r := ask("POST", "/v1/play"+c.query, strings.NewReader(c.script))
		if r.status != c.status || !strings.Contains(string(r.body), c.want) {
			t.Errorf("got %d %.200s, want %d %s", r.status, r.body, c.status, c.want)
		}
	}
}

func TestTheStoryAndTheGoalAreAddedOnRequest(t *testing.T) {
	ask := serve(t, httpapi.New("b1"))
	json := []string{"Accept", "application/json"}
	want := scenario.Play([]byte("send tea"), scenario.Options{JSON: true, Story: true,
		Goal: "resend\nexpect log-end=2"}).JSON()
	r := ask("POST", "/v1/play?story&goal=resend%0Aexpect+log-end=2", strings.NewReader("send tea"),
		json...)
	if string(r.body) != string(want)+"\n" {
		t.Errorf("got %d %s", r.status, r.body)
	}
	plain := ask("GET", "/v1/demos/recovery", nil, json...)
	told := ask("GET", "/v1/demos/recovery?story", nil, json...)
	start := strings.TrimSuffix(string(plain.body), "}\n") + `,"story":{`
	if !strings.HasPrefix(string(told.body), start) ||
		told.header.Get("ETag") == plain.header.Get("ETag") {
		t.Errorf("got %d, %s: %.200s", told.status, told.header.Get("ETag"), told.body)
	}
}
