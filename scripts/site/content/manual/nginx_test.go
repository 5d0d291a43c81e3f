package manual

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// nginxConfig is a server around the manual's block. It runs as one process, and writes only below
// its prefix.
const nginxConfig = `daemon off;
master_process off;
pid nginx.pid;
error_log stderr warn;
events {}
http {
    include mime.types;
    default_type application/octet-stream;
    access_log off;
    client_body_temp_path temp;
    fastcgi_temp_path temp;
    proxy_temp_path temp;
    scgi_temp_path temp;
    uwsgi_temp_path temp;
    server {
        listen %s;
        %s
    }
}
`

// nginxTypes are some of the types in nginx's own mime.types.
const nginxTypes = `types {
    application/javascript js;
    application/json       json;
    application/wasm       wasm;
    application/zip        zip;
    image/png              png;
    image/svg+xml          svg;
    text/css               css;
    text/html              html;
    text/plain             txt;
}
`

const noCache, immutable = "no-cache", "public, max-age=31536000, immutable"

// servedFiles has a file of each kind in the site, and the headers that it must get.
var servedFiles = []struct {
	name, contentType, caching string
	isGzipped                  bool
}{
	{"index.html", "text/html; charset=utf-8", noCache, true},
	{"404.html", "text/html; charset=utf-8", noCache, true},
	{"sw.js", "text/javascript", noCache, true},
	{"embed/klog.mjs", "text/javascript", noCache, true},
	{"embed/klog.wasm", "application/wasm", noCache, false},
	{"app.webmanifest", "application/manifest+json", noCache, false},
	{"manifest.json", "application/json", noCache, true},
	{"licenses.txt", "text/plain; charset=utf-8", noCache, false},
	{"icon.svg", "image/svg+xml", noCache, true},
	{"icon.png", "image/png", noCache, false},
	{"offline.zip", "application/zip", noCache, false},
	{"assets/site.css", "text/css", immutable, true},
	{"assets/site.js", "text/javascript", immutable, true},
	{"assets/klog.wasm", "application/wasm", immutable, false},
	{"assets/runs/tea.bin", "application/octet-stream", immutable, false},
}

func TestNginxServesTheSiteWithTheManualsBlock(t *testing.T) {
	nginx := os.Getenv("KLOG_TEST_NGINX")
	if nginx == "" {
		t.Skip("needs nginx: go run ./scripts/ci -only nginx")
	}
	origin := startNginx(t, nginx)
	for _, file := range servedFiles {
		response, body := get(t, origin+"/kaen-log/"+file.name)
		const format = "type %q, caching %q, gzip %t, Vary %t, body %q"
		got := fmt.Sprintf(format, response.Header.Get("Content-Type"),
			response.Header.Get("Cache-Control"), response.Uncompressed,
			response.Header.Get("Vary") == "Accept-Encoding", body)
		want := fmt.Sprintf(format, file.contentType, file.caching, file.isGzipped, file.isGzipped,
			contentOf(file.name))
		if got != want {
			t.Errorf("%s:\n got %s\nwant %s", file.name, got, want)
		}
	}

	response, _ := get(t, origin+"/kaen-log")
	location := response.Header.Get("Location")
	if response.StatusCode != http.StatusMovedPermanently || location != origin+"/kaen-log/" {
		t.Errorf("/kaen-log: got %s, to %q", response.Status, location)
	}
	response, body := get(t, origin+"/kaen-log/")
	if response.StatusCode != http.StatusOK || body != contentOf("index.html") {
		t.Errorf("/kaen-log/: got %s, %q", response.Status, body)
	}
	for _, missing := range []string{"/kaen-log/missing.html", "/kaen-log/assets/missing.js"} {
		response, body := get(t, origin+missing)
		caching := response.Header.Get("Cache-Control")
		if response.StatusCode != http.StatusNotFound || body != contentOf("404.html") ||
			caching == immutable {
			t.Errorf("%s: got %s, caching %q, %q", missing, response.Status, caching, body)
		}
	}
}

// contentOf is long enough for nginx to compress it.
func contentOf(name string) string { return "This is the content of " + name }

// startNginx checks the configuration, serves servedFiles until the test ends, and returns the
// server's origin.
func startNginx(t *testing.T, nginx string) string {
	t.Helper()
	prefix, address := t.TempDir(), freeAddress(t)
	block := strings.ReplaceAll(nginxBlock(t), "/srv/kaen-log", prefix)
	writeFile(t, filepath.Join(prefix, "nginx.conf"), fmt.Sprintf(nginxConfig, address, block))
	writeFile(t, filepath.Join(prefix, "mime.types"), nginxTypes)
	for _, file := range servedFiles {
		writeFile(t, filepath.Join(prefix, "dist", file.name), contentOf(file.name))
	}

	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(stop)
	args := []string{"-p", prefix, "-c", "nginx.conf", "-e", "stderr"}
	if os.Geteuid() == 0 {
		args = append(args, "-g", "user root;") // the default user's group may not exist
	}
	// With -q, nginx prints only warnings and errors.
	output, err := exec.CommandContext(ctx, nginx, append(args, "-t", "-q")...).CombinedOutput()
	if err != nil {
		t.Fatalf("nginx -t: %v\n%s", err, output)
	}
	if len(output) > 0 {
		t.Errorf("nginx -t warns:\n%s", output)
	}

	server := exec.CommandContext(ctx, nginx, args...)
	server.Stderr = t.Output()
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Wait() }) // the end of ctx has killed it
	for ctx.Err() == nil {
		connection, err := net.Dial("tcp", address)
		if err == nil {
			connection.Close()
			return "http://" + address
		}
		time.Sleep(10 * time.Millisecond)
	}
	t.Fatalf("nginx does not listen on %s", address)
	return ""
}

func nginxBlock(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("../../../../site/docs/hosting.md")
	if err != nil {
		t.Fatal(err)
	}
	match := regexp.MustCompile("(?s)```nginx\n(.*?)```").FindSubmatch(page)
	if match == nil {
		t.Fatal("hosting.md has no nginx block")
	}
	return string(match[1])
}

// freeAddress has the system choose a port, because nginx refuses port 0.
func freeAddress(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	return listener.Addr().String()
}

func writeFile(t *testing.T, name, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

// get accepts gzip and returns the decompressed body. It follows no redirect.
func get(t *testing.T, url string) (*http.Response, string) {
	t.Helper()
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error {
		return http.ErrUseLastResponse
	}}
	response, err := client.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response, string(body)
}
