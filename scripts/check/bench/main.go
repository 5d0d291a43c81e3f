// Command bench measures this tree and the last release, and prints each row with its verdict.
// `make bench` runs it, or in this directory:
//
//	go run . [-only PART,PART…] [-dir DIR] [-against COMMIT]
//
// With -only all, it also rewrites the table in site/docs/performance.md. A regression is listed at
// the end, and is not an error. This is a module of its own, so that `make test` does not build it.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"kaenlog/scripts/internal/tree"
)

// parts are the groups of rows. The workshop, the site and the edge need the npm packages of site/.
var parts = map[string]func(*bench) ([]row, error){
	"site":       (*bench).site,
	"scenarios":  (*bench).scenarios,
	"kafka-mode": (*bench).kafkaMode,
	"audit":      (*bench).audit,
	"workshop":   (*bench).workshop,
	"sizes":      (*bench).sizes,
	"growth":     (*bench).growth,
	"serve":      (*bench).serve,
	"edge":       (*bench).edge,
}

func main() {
	only := flag.String("only", "scenarios,kafka-mode,audit,growth,serve",
		"the parts to measure; the others are sizes, workshop, site and edge, "+
			"and all measures every part and rewrites the manual's table")
	dir := flag.String("dir", "", "directory for temporary files, which selects the disk to "+
		"measure (default: .build of the repository)")
	flag.StringVar(&release, "against", lastRelease,
		"the commit to compare with; only the last release can rewrite the manual's table")
	if flag.Parse(); flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, *only, *dir)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// bench is one run.
type bench struct {
	ctx  context.Context
	root string // of the repository
	dir  string // for temporary files

	sources []string // root and then, if the clone has it, the unpacked release
	sites   []string // built from those
}

func run(ctx context.Context, only, dir string) error {
	names := strings.Split(only, ",")
	if only == "all" {
		names = slices.Sorted(maps.Keys(parts))
	}
	for _, name := range names {
		if parts[name] == nil {
			return fmt.Errorf("unknown part %q: see -help", name)
		}
	}
	module, err := tree.Root()
	if err != nil {
		return err
	}
	b := &bench{ctx: ctx, root: filepath.Join(module, "..", "..", "..")}
	dir, err = filepath.Abs(cmp.Or(dir, filepath.Join(b.root, ".build")))
	if err := errors.Join(err, os.MkdirAll(dir, 0o755)); err != nil {
		return err
	}
	if b.dir, err = os.MkdirTemp(dir, "bench-"); err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)
	b.sources = []string{b.root}
	if err := b.unpackRelease(); err != nil {
		return err
	}
	var all []row
	for _, name := range names {
		rows, err := b.measure(name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, cmp.Or(context.Cause(ctx), err))
		}
		all = append(all, rows...)
	}
	fmt.Print("\n", summary(all))
	// The manual's figures come from one machine in one run, so no other run may replace some.
	if only != "all" || release != lastRelease {
		return nil
	}
	fmt.Println("rewriting the table in", manualPage)
	return saveTable(filepath.Join(b.root, manualPage), manualTable(all, conditions()))
}

// measure measures a part, and prints its rows.
func (b *bench) measure(name string) ([]row, error) {
	fmt.Printf("\nmeasuring %s\n", name)
	start := time.Now()
	rows, err := parts[name](b)
	if err != nil {
		return nil, err
	}
	fmt.Printf("%s took %s: %s%s\n", name, time.Since(start).Round(time.Second), conditions(), load())
	fmt.Printf("| what | result | ratio to %s | goal | verdict |\n", release)
	for _, r := range rows {
		fmt.Print(r.markdown())
	}
	return rows, nil
}

// command returns a command that runs in dir and reports its errors.
func (b *bench) command(dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(b.ctx, name, args...)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	return cmd
}
