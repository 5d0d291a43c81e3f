package server

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
)

func finishedPreview() *Preview {
	p := NewPreview()
	p.Open()
	p.Finish()
	return p
}

func get(ctx context.Context, h http.Handler, path string) *httptest.ResponseRecorder {
	response := httptest.NewRecorder()
	h.ServeHTTP(response, httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil))
	return response
}

func TestAPreviewGivesWayToTheSiteButKeepsWhatOpenPagesNeed(t *testing.T) {
	p := NewPreview()
	h := handler(built(t), p)
	want := func(path string, code int, body string) http.Header {
		t.Helper()
		got := get(t.Context(), h, path)
		if got.Code != code || !strings.Contains(got.Body.String(), body) {
			t.Errorf("%s: got %d %q, want %d %q", path, got.Code, got.Body, code, body)
		}
		if got.Header().Get("Cache-Control") != "no-store" {
			t.Errorf("%s may be cached", path)
		}
		return got.Header()
	}

	p.Expect("preview/a.wasm")
	p.Add(map[string][]byte{"index.html": []byte("early Thai"),
		"en/index.html": []byte("early English"), "assets/early.34.js": []byte("script")})
	want("/", 200, "early Thai")
	want("/en/", 200, "early English")
	want("/en", 301, "./en/")
	want("/preview/status.json", 200, `{"compiling":["preview/a.wasm"],"isFinished":false}`)
	if want("/preview/a.wasm", 503, "compiling").Get(buildingHeader) == "" {
		t.Error("the page is not told to ask again")
	}

	p.Add(map[string][]byte{"preview/a.wasm": []byte("module")})
	want("/preview/a.wasm", 200, "module")

	p.Finish()
	want("/preview/status.json", 200, `{"compiling":[],"isFinished":true}`)
	want("/", 200, "<!doctype html>ไทย")
	want("/en/", 200, "<!doctype html>English")
	want("/preview/a.wasm", 200, "module")
	want("/assets/early.34.js", 200, "script")
	want("/preview/b.wasm", 404, "not found")
}

func TestAFileOutsideThePreviewWaitsForTheBuild(t *testing.T) {
	earlierBuild := built(t)
	for _, want := range []int{http.StatusOK, http.StatusServiceUnavailable} {
		synctest.Test(t, func(t *testing.T) {
			p := NewPreview()
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			code := make(chan int, 1)
			go func() { code <- get(ctx, handler(earlierBuild, p), "/klog.mjs").Code }()
			synctest.Wait()
			if len(code) > 0 {
				t.Fatal("the file came from an earlier build")
			}
			if want == http.StatusOK {
				p.Finish()
			} else {
				stop()
			}
			if got := <-code; got != want {
				t.Errorf("got status %d, want %d", got, want)
			}
		})
	}
}
