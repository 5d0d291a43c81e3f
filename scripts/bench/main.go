// Command bench compares this log with Kafka, the last release, franz-go and the raw disk, as
// ratios from one run. `make bench` runs it, or in this directory:
//
//	go run . [-dir DIR] [-out FILE] [-only NAME,NAME…] [-rounds N] [-long-rounds N] [-quick]
//
// It writes RESULTS.md. A missed target is marked there, and is not an error. It is a module of
// its own, so that kfake stays out of the repository's go.mod.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/internal/tree"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	switch {
	case errors.Is(err, flag.ErrHelp):
	case errors.Is(err, errUsage):
		os.Exit(2)
	case err != nil:
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

var errUsage = errors.New("usage error")

// options are the values of the flags.
type options struct {
	dir, out           string
	parts              []part
	rounds, longRounds int
	quick              bool
}

func parseFlags(args []string, stderr io.Writer) (o options, err error) {
	flags := flag.NewFlagSet("bench", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.StringVar(&o.dir, "dir", "", "directory for temporary files, which selects the disk to "+
		"measure (default: .build of the repository)")
	flags.StringVar(&o.out, "out", "", "write the results here, - for stdout (default: RESULTS.md "+
		"of this module; with -only or -quick: stdout)")
	only := flags.String("only", "", "the parts to run, separated by commas: "+
		strings.Join(names(), ", "))
	flags.IntVar(&o.rounds, "rounds", 5, "rounds of each comparison; more rounds reduce noise")
	flags.IntVar(&o.longRounds, "long-rounds", 3,
		"rounds of large, compaction, start, restart and stream")
	flags.BoolVar(&o.quick, "quick", false, "smoke test: one round with tiny sizes; "+
		"the results are not meaningful")
	if err := flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		return o, err
	} else if err != nil {
		return o, errUsage
	}
	o.parts, err = choose(*only)
	switch {
	case flags.NArg() > 0:
		err = fmt.Errorf("unexpected argument %q", flags.Arg(0))
	case o.rounds < 1 || o.longRounds < 1:
		err = errors.New("-rounds and -long-rounds must be at least 1")
	}
	if err != nil {
		fmt.Fprintf(stderr, "bench: %v; see -help\n", err)
		return o, errUsage
	}
	if o.quick {
		o.rounds, o.longRounds = 1, 1
	}
	if o.out == "" && (*only != "" || o.quick) {
		o.out = "-"
	}
	return o, nil
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	if len(args) == 2 && args[0] == fakeCommand {
		return brokers.ServeFake(ctx, args[1], stdout)
	}
	o, err := parseFlags(args, stderr)
	if err != nil {
		return err
	}
	module, err := tree.Root()
	if err != nil {
		return err
	}
	b := &bench{options: o, ctx: ctx, root: filepath.Join(module, "..", ".."), stderr: stderr}
	r := results{options: o}
	if slices.ContainsFunc(o.parts, func(p part) bool { return p.needsKafka }) {
		if r.java, err = brokers.InstallKafka(); err != nil { // before minutes go to other parts
			return fmt.Errorf("%w\nKafka needs a JDK and Maven; -only selects parts without it", err)
		}
	}
	if b.dir, err = place(cmp.Or(o.dir, filepath.Join(b.root, ".build"))); err != nil {
		return err
	}
	r.machine = measure.Here(b.dir)
	err = errors.Join(b.all(&r), b.close())
	if err == nil && o.out != "-" {
		err = os.WriteFile(cmp.Or(o.out, filepath.Join(module, "RESULTS.md")), r.markdown(), 0o644)
		if err == nil {
			return nil
		}
	}
	if err != nil && r.empty() {
		return err
	}
	// After an error, the rows that were measured are printed rather than lost.
	_, errPrint := stdout.Write(r.markdown())
	return errors.Join(err, errPrint)
}

// place makes a directory of this run's own below dir.
func place(dir string) (string, error) {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(abs, 0o755); err != nil {
		return "", err
	}
	return os.MkdirTemp(abs, "bench-")
}

func names() []string {
	var all []string
	for _, p := range parts {
		all = append(all, p.name)
	}
	return all
}

// choose picks the parts that are named, in their order; every one when none is named.
func choose(only string) ([]part, error) {
	if only == "" {
		return parts, nil
	}
	var chosen []part
	wanted := strings.Split(only, ",")
	for _, p := range parts {
		if slices.Contains(wanted, p.name) {
			chosen = append(chosen, p)
			wanted = slices.DeleteFunc(wanted, func(w string) bool { return w == p.name })
		}
	}
	if len(wanted) > 0 {
		return nil, fmt.Errorf("unknown part %s", strings.Join(wanted, ", "))
	}
	return chosen, nil
}

// bench is one run. Its dir is a directory of its own, which close removes.
type bench struct {
	options
	ctx    context.Context
	root   string // of the repository
	stderr io.Writer

	versions []version      // set by klogVersions
	kafka    *brokers.Kafka // set by kafkaTargets
}

// all runs the chosen parts, and adds their rows to r.
func (b *bench) all(r *results) error {
	begin := time.Now()
	for i, p := range b.parts {
		start := time.Now()
		fmt.Fprintf(b.stderr, "%d of %d: %s\n", i+1, len(b.parts), p.what)
		rows, err := p.run(b)
		if b.ctx.Err() != nil {
			err = context.Cause(b.ctx) // other errors are only its effects
		}
		if err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
		r.rows[p.table] = append(r.rows[p.table], rows...)
		fmt.Fprintf(b.stderr, "        %.0f s, %.0f s in total\n", time.Since(start).Seconds(),
			time.Since(begin).Seconds())
	}
	return nil
}

func (b *bench) close() (err error) {
	if b.kafka != nil {
		err = b.kafka.Close()
	}
	return errors.Join(err, os.RemoveAll(b.dir))
}

// quickDivisor is how many times smaller -quick makes sizes and counts.
const quickDivisor = 64

// scaled returns n, or a small part of it with -quick.
func (b *bench) scaled(n int) int {
	if b.quick {
		return max(1, n/quickDivisor)
	}
	return n
}

func (b *bench) tell(what string) { fmt.Fprintln(b.stderr, "       ", what) }

// compare runs turns and operations in this run's rounds.
func (b *bench) compare(turns, ops int, subjects ...measure.Subject) (measure.Times, error) {
	return measure.Compare(b.ctx, measure.Plan{Rounds: b.rounds, Turns: b.scaled(turns), Ops: ops},
		subjects)
}

// below makes a directory of a part's own.
func (b *bench) below(name string) (string, error) {
	at := filepath.Join(b.dir, name)
	return at, os.Mkdir(at, 0o755)
}
