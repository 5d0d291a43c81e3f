// Command bench measures the rows of the table in site/docs/performance.md, and rewrites them.
// `make bench` runs it, or in this directory:
//
//	go run . [-only PART,PART…] [-dir DIR] [-against COMMIT]
//
// It measures the last release too. A regression is marked in the table and listed at the end, and
// is not an error. This is a module of its own, so that `make test` does not build it.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"kaenlog/scripts/internal/tree"
)

// parts are the groups of rows. Each has a heading in the table. The workshop, the site and the
// edge need the npm packages of site/.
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
		"the parts to measure; the others are sizes, workshop, site and edge")
	dir := flag.String("dir", "", "directory for temporary files, which selects the disk to "+
		"measure (default: .build of the repository)")
	flag.StringVar(&release, "against", lastRelease,
		"the commit to compare with; for any but the last release, the rows are only printed")
	if flag.Parse(); flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, strings.Split(*only, ","), *dir)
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

func run(ctx context.Context, names []string, dir string) error {
	for _, name := range names {
		if parts[name] == nil {
			return fmt.Errorf("unknown part %q: see -help", name)
		}
	}
	module, err := tree.Root()
	if err != nil {
		return err
	}
	b := &bench{ctx: ctx, root: filepath.Join(module, "..", "..")}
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
		rows, err := b.update(name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, cmp.Or(context.Cause(ctx), err))
		}
		all = append(all, rows...)
	}
	fmt.Print(summary(all))
	return nil
}

// update measures a part, prints its rows and saves them.
func (b *bench) update(name string) ([]row, error) {
	fmt.Println("measuring", name)
	rows, err := parts[name](b)
	if err != nil {
		return nil, err
	}
	text := heading(name) + ": " + conditions() + " |\n"
	for _, r := range rows {
		text += r.markdown()
	}
	fmt.Print(text)
	if release != lastRelease {
		return rows, nil
	}
	return rows, savePart(filepath.Join(b.root, "site", "docs", "performance.md"), name, text)
}

// command returns a command that runs in dir and reports its errors.
func (b *bench) command(dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(b.ctx, name, args...)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	return cmd
}
