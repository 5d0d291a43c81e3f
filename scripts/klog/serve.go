package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"time"

	"kaenlog/engine/demo"
	"kaenlog/engine/tool/cli"
	"kaenlog/scripts/internal/signals"
	"kaenlog/wasm/httpapi"
)

// How long a request may take, and how long those that run are waited for at the end.
const (
	headerTime = 5 * time.Second
	readTime   = 30 * time.Second
	writeTime  = 60 * time.Second
	idleTime   = 60 * time.Second
	stopTime   = 10 * time.Second

	maxHeaderBytes = 16 << 10 // the query with them
)

const serveHelp = `klog serve-http: serve the demos over HTTP

usage: klog serve-http [--host HOST] [--port N] [--log text|json]

flags:
  --host HOST      address to listen on, default 127.0.0.1 (local connections only)
  --port N         port to listen on, default 8090; 0 picks a free port
  --log text|json  format of the request log on standard error, default text
  --help           show this help

The server prints its address and runs until it is interrupted. It then waits up to 10 seconds
for requests in progress. It stores nothing and has no authentication, so change --host only
on a network that you trust.

routes:
  GET  /v1/demos             list the demos and their flags
  GET  /v1/demos/dedup       run a demo; returns text, or JSON with Accept: application/json;
                             flags are query parameters: ?resend&seq=7..9
  POST /v1/play              run the scenario in the request body; returns text or JSON
  POST /v1/inspect           dump the segment file in the request body, up to 1 MiB
  GET  /openapi.json         the OpenAPI description of these routes
`

const serveUsage = "usage: klog serve-http [--host HOST] [--port N] [--log text|json]"

// server is one run of klog serve-http.
type server struct {
	stdout, stderr io.Writer
	stops          *interrupts
}

// command makes klog serve-http a command of this program.
func (s server) command() cli.Other {
	return cli.Other{Name: "serve-http", Summary: "serve the demos over HTTP",
		Run: s.run}
}

// settings are what the flags say.
type settings struct {
	host string
	port int64
	log  string
}

var serveFlags = []demo.Flag{
	{Name: "host", Kind: demo.KindPath, Default: "127.0.0.1",
		Use: "an IP address or a host name of this machine"},
	{Name: "port", Kind: demo.KindInt, Default: "8090", Max: 65535},
	{Name: "log", Kind: demo.KindChoice, Default: "text", Choices: "text|json"},
}

func (s server) run(args []string) cli.Result {
	given, help, err := cli.ParseFlags(serveFlags, args)
	v, invalid := demo.Spec{Flags: serveFlags}.Read(given)
	switch err := cmp.Or(err, invalid); {
	case help:
		return cli.Result{Stdout: []byte(serveHelp)}
	case err != nil:
		return cli.Result{Exit: cli.ExitWrong,
			Stderr: "klog: serve-http: " + cli.OneLine(err.Error()) + "\n" + serveUsage + "\n"}
	}
	o := settings{host: v["host"], port: v.Int("port"), log: v["log"]}
	if err := s.serve(o); err != nil {
		return cli.Result{Exit: cli.ExitFailed,
			Stderr: "klog: serve-http: " + cli.OneLine(err.Error()) + "\n"}
	}
	return cli.Result{}
}

// serve listens and answers until it is interrupted.
func (s server) serve(o settings) error {
	build, err := programSum()
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(o.host, strconv.Itoa(int(o.port))))
	if err != nil {
		return err
	}
	handler, stderr := o.logHandler(s.stderr)
	defer stderr.close()
	log := slog.New(handler)
	if addr, ok := listener.Addr().(*net.TCPAddr); ok && !addr.IP.IsLoopback() {
		log.Warn("listening on a non-loopback address without authentication")
	}
	if _, err := fmt.Fprintf(s.stdout, "http://%s/v1/demos\n", listener.Addr()); err != nil {
		listener.Close()
		return err
	}
	web := &http.Server{
		Handler:           logged(httpapi.New(build), log),
		ReadHeaderTimeout: headerTime, ReadTimeout: readTime,
		WriteTimeout: writeTime, IdleTimeout: idleTime,
		MaxHeaderBytes: maxHeaderBytes,
		ErrorLog:       slog.NewLogLogger(handler, slog.LevelWarn),
	}
	return s.stops.guard(func(func() bool) error { return s.until(web, listener, log) })
}

// logHandler returns a handler that never waits for w, and the queue behind it.
func (o settings) logHandler(w io.Writer) (slog.Handler, *lineQueue) {
	if o.log == "json" {
		q := newLineQueue(w, `{"level":"WARN","msg":%q}`)
		return slog.NewJSONHandler(q, nil), q
	}
	q := newLineQueue(w, "level=WARN msg=%q")
	return slog.NewTextHandler(q, nil), q
}

// until answers until the program is asked to end, and then no more than what has begun. Who asks
// twice does not wait for that.
func (s server) until(web *http.Server, listener net.Listener, log *slog.Logger) error {
	ended := make(chan error, 1)
	go func() { ended <- web.Serve(listener) }()
	select {
	case err := <-ended:
		return err
	case <-s.stops.came():
	}
	signal.Reset(signals.Heeded()...)
	log.Info("ending")
	ctx, cancel := context.WithTimeout(context.Background(), stopTime)
	defer cancel()
	err := web.Shutdown(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		log.Warn("shutdown timed out; aborted the requests in progress")
		return web.Close()
	}
	return err
}

// logged tells of each request when it is answered.
func logged(h http.Handler, log *slog.Logger) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		begin := time.Now()
		seen := &counted{ResponseWriter: w, status: http.StatusOK}
		h.ServeHTTP(seen, r)
		log.Info("request", "method", r.Method, "path", r.URL.Path, "query", r.URL.RawQuery,
			"status", seen.status, "bytes", seen.bytes, "ms", time.Since(begin).Milliseconds(),
			"from", r.RemoteAddr)
	})
}

// counted knows what went through it.
type counted struct {
	http.ResponseWriter
	status, bytes int
}

// WriteHeader implements http.ResponseWriter.
func (c *counted) WriteHeader(status int) {
	c.status = status
	c.ResponseWriter.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (c *counted) Write(p []byte) (int, error) {
	n, err := c.ResponseWriter.Write(p)
	c.bytes += n
	return n, err
}

// Unwrap lets http.MaxBytesReader find the connection, which it ends where a body is too large.
func (c *counted) Unwrap() http.ResponseWriter { return c.ResponseWriter }

// programSum is this program's own sum, cut: another program may answer otherwise.
func programSum() (string, error) {
	name, err := os.Executable()
	if err != nil {
		return "", err
	}
	data, err := os.ReadFile(name)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:6]), nil
}
