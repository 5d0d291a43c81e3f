package httpapi_test

import (
	"bytes"
	"context"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
	"kaenlog/wasm/httpapi"
)

func TestTheEdgePlaysEveryScriptOfTheCourse(t *testing.T) {
	testtier.Require(t, testtier.CI)
	h := httpapi.New("b1")
	h.MaxOperations = httpapi.EdgeOperations
	ask := serve(t, h)
	for _, folder := range []string{"scenarios", "incidents"} {
		paths, err := filepath.Glob("../../site/content/" + folder + "/*.klog")
		if len(paths) == 0 {
			t.Fatal("no scripts in", folder, err)
		}
		for _, path := range paths {
			script, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			// A goal leaves the script the fewest operations.
			r := ask("POST", "/v1/play?goal=wait+1s", bytes.NewReader(script),
				"Accept", "application/json")
			want := scenario.Play(script, scenario.Options{JSON: true, Goal: "wait 1s"}).JSON()
			if r.status != 200 || string(r.body) != string(want)+"\n" {
				t.Errorf("%s: %d %.300s", path, r.status, r.body)
			}
		}
	}
}

func TestMaxOperationsLimitsBothModesAndTheGoal(t *testing.T) {
	limited := httpapi.New("b1")
	limited.MaxOperations = 10_000
	const kafkaMode = "config mode=kafka replicas=3\nsend tea\n"
	restarts := strings.Repeat("restart\n", 100)
	for _, c := range []struct {
		query, script string
		status        int
		want          string
	}{
		{"", "send tea\n" + restarts, 413, "exceed the limit of 10000:"},
		{"", kafkaMode + "wait 10m", 413, "limit of work"},
		{"?story", kafkaMode + "wait 10m", 413, "limit of work"},
		{"?goal=restart", "send tea\n" + restarts, 413, "exceed the limit of 5000:"},
		{"?goal=wait+10m", kafkaMode, 200, `"holds":false,"unmet":{"code":"limit"`},
		{"?goal=" + url.QueryEscape(restarts), "send tea", 200, `"unmet":{"code":"limit"`},
	} {
		play := func(h *httpapi.Handler) (int, string) {
			r := serve(t, h)("POST", "/v1/play"+c.query, strings.NewReader(c.script),
				"Accept", "application/json")
			return r.status, string(r.body)
		}
		if status, body := play(limited); status != c.status || !strings.Contains(body, c.want) {
			t.Errorf("%.40s %.60q: got %d %.300s", c.query, c.script, status, body)
		}
		if status, body := play(httpapi.New("b1")); status != 200 || strings.Contains(body, c.want) {
			t.Errorf("%.40s %.60q without the limit: got %d", c.query, c.script, status)
		}
	}
}

func TestAScriptStopsWhenItsClientHasLeft(t *testing.T) {
	ctx, leave := context.WithCancel(t.Context())
	leave()
	w := httptest.NewRecorder()
	httpapi.New("b1").ServeHTTP(w,
		httptest.NewRequestWithContext(ctx, "POST", "/v1/play", strings.NewReader("send tea")))
	if w.Code != 499 || w.Body.Len() > 0 {
		t.Errorf("got %d %s", w.Code, w.Body)
	}
}
