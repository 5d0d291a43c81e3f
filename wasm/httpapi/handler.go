package httpapi

import (
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/tool/cli"
	"kaenlog/wasm/api"
)

// The limits of a request.
const (
	MaxQueryBytes   = 4 << 10 // of what stands behind "?", as sent
	MaxSegmentBytes = 1 << 20 // of the body of a POST
	MaxPlayBytes    = 4 << 20 // of the log, and of the output, of POST /v1/play
)

// EdgeOperations is the edge worker's Handler.MaxOperations. It keeps any request well within the
// CPU time that Cloudflare allows by default: see site/docs/limits.md.
const EdgeOperations = 2_000_000

// Handler answers requests. Concurrency: any number at once.
type Handler struct {
	// MaxOperations, if positive, limits the simulator's operations for one request. Set it before
	// the first request.
	MaxOperations int64

	build string
	runs  *api.API

	report int // how many bytes are told of a segment

	// demo runs a demo; tests put a faulty one there.
	demo func(name string, flags Flags) (api.Result, error)
}

// New makes a handler. The build is part of every entity tag: letters and digits, and another
// wherever the program is another.
func New(build string) *Handler {
	h := &Handler{build: build, runs: api.New(), report: maxReportBytes}
	h.demo = func(name string, flags Flags) (api.Result, error) {
		return h.runs.Demo(name, flags.sets)
	}
	return h
}

// answer is a whole answer: it is known before the first byte of it goes out, so that no fault can
// come in the middle.
type answer struct {
	status int
	header http.Header
	body   []byte
}

// route is one path and what it answers to a method other than OPTIONS and HEAD.
type route struct {
	path   string // ends in "/" where a name follows
	method string
	do     func(h *Handler, w http.ResponseWriter, r *http.Request, name string) answer
}

var routes = []route{
	{"/v1/demos", http.MethodGet, (*Handler).list},
	{"/v1/demos/", http.MethodGet, (*Handler).run},
	{"/v1/play", http.MethodPost, (*Handler).play},
	{"/v1/inspect", http.MethodPost, (*Handler).inspect},
	{"/openapi.json", http.MethodGet, (*Handler).description},
}

// ServeHTTP implements http.Handler.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a := h.answer(w, r)
	header := w.Header()
	maps.Copy(header, a.header)
	header.Set("Content-Length", strconv.Itoa(len(a.body)))
	header.Set("X-Content-Type-Options", "nosniff")
	if a.status == http.StatusNotModified {
		header.Del("Content-Length")
	}
	w.WriteHeader(a.status)
	if r.Method != http.MethodHead && len(a.body) > 0 {
		w.Write(a.body) // who asked may have gone: there is nobody to tell
	}
}

// answer finds the route and has it answer; a panic on the way is an answer too.
func (h *Handler) answer(w http.ResponseWriter, r *http.Request) (a answer) {
	defer func() {
		if v := recover(); v != nil {
			a = problem(Problem{Status: http.StatusInternalServerError, Reason: ReasonPanic,
				Detail: api.PanicError(v).Message})
			a.share()
		}
	}()
	at, name, ok := find(r.URL.Path)
	if !ok {
		a = problem(Problem{Status: http.StatusNotFound, Reason: ReasonNotFound,
			Detail: "unknown path " + cli.Quote(r.URL.Path) + ": use " + paths()})
		a.share()
		return a
	}
	methods := at.methods()
	switch {
	case r.Method == http.MethodOptions:
		a = options(methods)
	case !slices.Contains(methods, r.Method):
		a = problem(Problem{Status: http.StatusMethodNotAllowed, Reason: ReasonMethod,
			Detail: "method " + cli.Quote(r.Method) + " is not allowed: use " +
				strings.Join(methods, ", ")})
		a.header.Set("Allow", strings.Join(methods, ", "))
	case len(r.URL.RawQuery) > MaxQueryBytes:
		a = problem(Problem{Status: http.StatusRequestURITooLong, Reason: ReasonTooLong,
			Detail: "query string too long: " + strconv.Itoa(len(r.URL.RawQuery)) +
				" bytes, the limit is " + strconv.Itoa(MaxQueryBytes)})
	default:
		a = at.do(h, w, r, name)
	}
	if at.method == http.MethodGet {
		a.share()
	}
	return a
}

// find gives the route of a path and the name that stands in it.
func find(path string) (route, string, bool) {
	for _, r := range routes {
		if path == r.path && !strings.HasSuffix(r.path, "/") {
			return r, "", true
		}
		name, ok := strings.CutPrefix(path, r.path)
		if ok && strings.HasSuffix(r.path, "/") && name != "" && !strings.Contains(name, "/") {
			return r, name, true
		}
	}
	return route{}, "", false
}

// methods gives what a route answers, as Allow lists it.
func (r route) methods() []string {
	if r.method == http.MethodGet {
		return []string{http.MethodGet, http.MethodHead, http.MethodOptions}
	}
	return []string{r.method, http.MethodOptions}
}

// paths lists the routes in words.
func paths() string {
	var all []string
	for _, r := range routes {
		path := r.path
		if strings.HasSuffix(path, "/") {
			path += "{demo}"
		}
		all = append(all, r.method+" "+path)
	}
	return strings.Join(all, ", ")
}

// options answers what a browser asks before it lets a page on another origin send a header of
// the page's own. Not 204, with which an instance at the edge would not end.
func options(methods []string) answer {
	a := answer{http.StatusOK, http.Header{}, nil}
	a.header.Set("Allow", strings.Join(methods, ", "))
	if slices.Contains(methods, http.MethodGet) {
		a.header.Set("Access-Control-Allow-Methods", "GET, HEAD")
		a.header.Set("Access-Control-Allow-Headers", "If-None-Match")
		a.header.Set("Access-Control-Max-Age", "86400")
	}
	return a
}

// share lets pages of every origin read the answer: nothing in it is anybody's own.
func (a *answer) share() {
	a.header.Set("Access-Control-Allow-Origin", "*")
	a.header.Set("Access-Control-Expose-Headers", "ETag")
}

// conditionalGet returns 304 if the request names tag, and the body otherwise. Caches must
// revalidate: the same URL may have another body after a deployment.
func conditionalGet(
	r *http.Request, kind, tag string, body func() ([]byte, error),
) (answer, error) {
	a := answer{http.StatusNotModified, http.Header{}, nil}
	a.header.Set("ETag", tag)
	a.header.Set("Cache-Control", "no-cache")
	a.header.Set("Vary", "Accept")
	if matches(r.Header.Values("If-None-Match"), tag) {
		return a, nil
	}
	data, err := body()
	if err != nil {
		return answer{}, err
	}
	a.status, a.body = http.StatusOK, data
	a.header.Set("Content-Type", kind)
	return a, nil
}
