// Command site makes the lesson site and serves it while it is written. See usage.
//
// Go alone is enough: package build compiles the engine to WebAssembly (toolchain), bundles scripts
// and styles (bundle), renders the pages (page) and writes the result (output).
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"

	"kaenlog/scripts/internal/signals"
	"kaenlog/scripts/internal/tree"
	"kaenlog/scripts/site/build"
	"kaenlog/scripts/site/pack/interrupt"
	"kaenlog/scripts/site/pack/release"
	"kaenlog/scripts/site/page"
)

const usage = `usage: go run ./scripts/site COMMAND

  build [-out DIR] [-at URL]                  build the static site
  dist [-out DIR] [-at URL] [-release]        build the site and its offline downloads
  edge [-out DIR] [-at URL] [-bare]           build the site and the Cloudflare worker
  serve [-host HOST] [-port PORT] [-out DIR]  serve the site while it builds
  test-site [-out DIR] [-fast]                build the site for the tests, with a plain engine
  package [-out DIR]                          write the release files and their checksums
  check                                       validate the pages without writing them
  steps [-lang L] [-page NAME] [-events]      list the guided steps with their key sentences
  repro [-cached]                             check that two builds are identical
  sizes                                       print file sizes and their targets
  npm-prepare                                 build the package (npm runs this for a git URL)

options:
  -out DIR    output directory; only an earlier build in it is replaced
              (default dist for build and dist, and otherwise a folder in .build)
  -at URL     public URL of the site, for link previews and the 404 page
  -fast       leave out the slow checks and the offline downloads
  -release    also offer klog's binaries, the npm tarball and their checksums as downloads
  -bare       also build a minimal reference worker, for tests
  -cached     let both builds use Go's build cache, which is faster
  -lang L     en (the default) or th
  -page NAME  only this page, such as 07-idem
  -events     list all of a step's events
  -host HOST  address to listen on (default 127.0.0.1)
  -port PORT  first port to try; 0 picks any free port (default 8080)

environment:
  DIRECT_JUMPS=off  leave the wasm code as Go's linker wrote it, which is slower
`

// errUsage marks wrong words on the command line; what was wrong has been printed.
var errUsage = errors.New("usage error")

func main() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400) // playing scripts makes much garbage, and keeps little
	}
	ctx, stop := untilSignal()
	defer stop()
	err := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	switch {
	case errors.Is(err, errUsage):
		os.Exit(2)
	case err != nil:
		fmt.Fprintln(os.Stderr, "site:", err)
		os.Exit(1)
	}
}

// options are the values of a command's flags.
type options struct {
	out, at, host                       string
	port                                int
	isFast, isRelease, isBare, isCached bool
}

// declare adds a command's flags to a set, and reports whether the command exists.
func (o *options) declare(flags *flag.FlagSet, command string) bool {
	switch command {
	case "build", "dist":
		if command == "dist" {
			flags.BoolVar(&o.isRelease, "release", false, "also offer the files of a release")
		}
		flags.StringVar(&o.out, "out", "dist", "output directory; replaces an earlier build")
		flags.StringVar(&o.at, "at", "", "public URL of the site, for link previews and the 404 page")
	case "edge":
		flags.StringVar(&o.out, "out", ".build/edge", "output directory")
		flags.StringVar(&o.at, "at", "", "public URL of the site")
		flags.BoolVar(&o.isBare, "bare", false, "also build a minimal reference worker, for tests")
	case "test-site":
		flags.StringVar(&o.out, "out", ".build/test-site", "output directory")
		flags.BoolVar(&o.isFast, "fast", false, "leave out the slow checks and the offline downloads")
	case "serve":
		flags.StringVar(&o.out, "out", ".build/serve", "output directory; replaces an earlier build")
		flags.StringVar(&o.host, "host", "127.0.0.1", "address to listen on")
		flags.IntVar(&o.port, "port", 8080, "first port to try; 0 picks any free port")
	case "package":
		flags.StringVar(&o.out, "out", ".build/release", "output directory")
	case "repro":
		flags.BoolVar(&o.isCached, "cached", false, "let both builds use Go's build cache")
	case "check", "sizes", "npm-prepare":
	default:
		return false
	}
	return true
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	if len(args) == 0 {
		fmt.Fprint(stderr, usage)
		return errUsage
	}
	command, args := args[0], args[1:]
	flags := flag.NewFlagSet(command, flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() { fmt.Fprint(stderr, usage) }
	switch command {
	case "steps":
		return listSteps(flags, args, stdout)
	case "help", "-h", "-help", "--help":
		fmt.Fprint(stdout, usage)
		return nil
	}
	o := options{out: "dist"} // so that a command without -out has a valid value too
	if !o.declare(flags, command) {
		fmt.Fprintf(stderr, "site: unknown command %q\n%s", command, usage)
		return errUsage
	}
	if ok, err := parse(flags, args); !ok {
		return err
	}
	site, err := siteAddress(o.at)
	if what := wrongValue(o.port, o.out, err); what != "" {
		fmt.Fprintf(stderr, "site: %s\n", what)
		return errUsage
	}
	root, err := tree.Root()
	if err != nil {
		return err
	}
	out, err := filepath.Abs(o.out)
	if err != nil {
		return err
	}
	switch command {
	case "build":
		return build.Site(ctx, root, out, site, stdout)
	case "dist":
		return build.Dist(ctx, root, out, site, o.isRelease, stdout)
	case "test-site":
		return build.ForTests(ctx, root, out, o.isFast, stdout)
	case "edge":
		return build.Edge(ctx, root, out, site, o.isBare, stdout)
	case "package":
		return release.Package(ctx, root, out, stdout)
	case "check":
		return interrupt.Do(ctx, func() error { return build.Check(root, stdout) })
	case "repro":
		return interrupt.Cause(ctx, repro(ctx, root, o.isCached, stdout))
	case "sizes":
		return build.Sizes(ctx, root, stdout)
	case "npm-prepare":
		return release.NPMPrepare(ctx, root, stderr)
	}
	return buildAndServe(ctx, root, out, o.host, o.port, stdout, stderr)
}

func listSteps(flags *flag.FlagSet, args []string, stdout io.Writer) error {
	var list page.StepList
	flags.StringVar(&list.Lang, "lang", "en", "language")
	flags.StringVar(&list.Page, "page", "", "only this page")
	flags.BoolVar(&list.Events, "events", false, "list all of a step's events")
	if ok, err := parse(flags, args); !ok {
		return err
	}
	root, err := tree.Root()
	if err != nil {
		return err
	}
	sources, err := page.Load(os.DirFS(root))
	if err != nil {
		return err
	}
	if err := sources.CheckSliders(); err != nil {
		return err
	}
	return sources.ListSteps(stdout, list)
}

// parse reads a command's flags, and reports whether the command should run.
func parse(flags *flag.FlagSet, args []string) (bool, error) {
	if err := flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		return false, nil
	} else if err != nil {
		return false, errUsage // the flag set has said it
	}
	if flags.NArg() > 0 {
		fmt.Fprintf(flags.Output(), "site: %s takes no arguments, got %q\n%s", flags.Name(),
			flags.Arg(0), usage)
		return false, errUsage
	}
	return true, nil
}

func repro(ctx context.Context, root string, cached bool, stdout io.Writer) error {
	if cached {
		return release.ReproCached(ctx, root, stdout)
	}
	return release.Repro(ctx, root, stdout)
}

// wrongValue says which flag has a value that it does not take, and what it takes; "" for none.
func wrongValue(port int, out string, address error) string {
	switch {
	case port < 0 || port > 65535:
		return fmt.Sprintf("invalid -port %d: use 0 to 65535", port)
	case out == "": // it would stand for the working directory
		return "-out is empty: use a directory path"
	case address != nil:
		return "invalid -at " + address.Error()
	}
	return ""
}

// siteAddress gives a site's address with a final slash; "" stays "".
//
// Errors: what the address must have, where it is none of a site.
func siteAddress(at string) (string, error) {
	if at == "" {
		return "", nil
	}
	u, err := url.Parse(at)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || !isPort(u) ||
		u.RawQuery != "" || u.ForceQuery || u.Fragment != "" || u.User != nil ||
		strings.TrimSuffix(path.Clean("/"+u.Path), "/") != strings.TrimSuffix(u.Path, "/") ||
		strings.HasSuffix(u.Path, ".html") {
		return "", fmt.Errorf("%q: use a base URL such as https://example.org/kaen-log/", at)
	}
	return strings.TrimSuffix(u.String(), "/") + "/", nil
}

// isPort reports whether an address has no port, or one that there is.
func isPort(u *url.URL) bool {
	n, err := strconv.Atoi(u.Port())
	return u.Port() == "" || err == nil && n > 0 && n <= 65535
}

// untilSignal returns a context that ends with the first signal that asks for an end. One that the
// caller has set to be ignored (nohup) stays ignored.
func untilSignal() (context.Context, context.CancelFunc) {
	heeded := signals.Heeded()
	if len(heeded) == 0 {
		return context.WithCancel(context.Background()) // Notify would take all signals
	}
	return signal.NotifyContext(context.Background(), heeded...)
}
