package server

import (
	"encoding/json"
	"io/fs"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing/fstest"
)

const (
	// PreviewDir is the folder of the files that only a preview has. Their names carry no hash.
	PreviewDir = "preview/"

	// statusFile tells site/pages/preview.js how far the build is.
	statusFile = PreviewDir + "status.json"

	// buildingHeader makes site/runtime/loader.js ask again. The server does not hold the request
	// instead, because browsers limit both the wait for a response and the number of connections.
	buildingHeader = "Kaen-Log-Building"
)

// Preview is what the server has in memory of a site that is still being built.
//
// Concurrency: safe for concurrent use.
type Preview struct {
	opened   chan struct{} // closed when the pages are there
	finished chan struct{} // closed when the whole site is in its folder

	mu       sync.Mutex
	files    fstest.MapFS // replaced and never changed, so a request can read it without the lock
	expected []string
}

// NewPreview returns a preview without files.
func NewPreview() *Preview {
	return &Preview{opened: make(chan struct{}), finished: make(chan struct{}), files: fstest.MapFS{}}
}

// Expect announces a wasm module. Until it is added, a page that asks for it is told to wait.
func (p *Preview) Expect(name string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expected = append(p.expected, name)
}

// Add adds files by their paths in the site.
func (p *Preview) Add(files map[string][]byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.files = maps.Clone(p.files)
	for name, data := range files {
		p.files[name] = &fstest.MapFile{Data: data}
	}
}

// Open lets the server start. Call it once, after adding the pages.
func (p *Preview) Open() { close(p.opened) }

// Finish switches the server to the site's folder. Call it once.
func (p *Preview) Finish() { close(p.finished) }

// status is the content of statusFile.
type status struct {
	Compiling  []string `json:"compiling"`
	IsFinished bool     `json:"isFinished"`
}

func (p *Preview) snapshot() (fs.FS, status) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := status{Compiling: []string{}}
	for _, name := range p.expected {
		if p.files[name] == nil {
			now.Compiling = append(now.Compiling, name)
		}
	}
	select {
	case <-p.finished:
		now.IsFinished = true
	default:
	}
	return p.files, now
}

// handler serves the preview. It passes any other request to site, once the build has finished.
func (p *Preview) handler(site http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		files, now := p.snapshot()
		name := strings.Trim(r.URL.Path, "/")
		_, err := fs.Stat(files, name)
		isInPreview := name == "" || err == nil
		// A page that was opened during the build still needs these afterwards.
		outlastsBuild := strings.HasPrefix(name, PreviewDir) || strings.HasPrefix(name, "assets/")
		switch {
		case name == statusFile:
			w.Header().Set("Content-Type", contentTypes[".json"])
			_ = json.NewEncoder(w).Encode(now) // fails only if the client has gone
		case slices.Contains(now.Compiling, name):
			w.Header().Set(buildingHeader, "true")
			answer(w, http.StatusServiceUnavailable, "503: ยัง compile ไม่เสร็จ · still compiling")
		case isInPreview && (outlastsBuild || !now.IsFinished):
			serveFile(w, r, files)
		default:
			select {
			case <-p.finished:
				site.ServeHTTP(w, r)
			case <-r.Context().Done():
				answer(w, http.StatusServiceUnavailable, "503: build หยุดแล้ว · the build has stopped")
			}
		}
	})
}
