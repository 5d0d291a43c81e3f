package main

import (
	"bytes"
	"path/filepath"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
)

// workshop measures the verdicts of this tree alone, because the last release has no workshop.
func (b *bench) workshop() ([]row, error) {
	klog := filepath.Join(b.dir, "workshop.exe")
	if err := b.command(b.root, "go", "build", "-o", klog, "./scripts/klog").Run(); err != nil {
		return nil, err
	}
	files, err := filepath.Glob(filepath.Join(b.root, "engine/internal/workshop/testdata/*.txtar"))
	if err != nil {
		return nil, err
	}
	levelOf := func(file string) string { return strings.TrimSuffix(filepath.Base(file), ".txtar") }
	all, err := sample(b.ctx, 5, files, func(file string) (cost, error) {
		programs, err := txtar.ParseFile(file)
		if err != nil {
			return cost{}, err
		}
		cmd := b.command(b.dir, klog, "workshop", levelOf(file), "-")
		cmd.Stdin = bytes.NewReader(programs.Files[0].Data)
		start := time.Now()
		if err := cmd.Run(); err != nil {
			return cost{}, err
		}
		return cost{ms: msSince(start), memory: peakMiB(cmd.ProcessState)}, nil
	})
	if err != nil {
		return nil, err
	}

	slowest, largest := indexOfWorst(all.ms), indexOfWorst(all.memory)
	rows := []row{
		{What: "the slowest solution natively (`" + levelOf(files[slowest]) + "`)",
			Unit: "ms", Values: all.ms[slowest], Goal: 2000},
	}
	if median(all.memory[largest]) > 0 {
		rows = append(rows, row{What: "the most memory for a solution",
			Unit: "MiB", Values: all.memory[largest], Goal: 200})
	}
	sites, err := b.buildSites()
	if err != nil {
		return nil, err
	}
	var inBrowser []row
	err = b.node(&inBrowser, []string{"DIST=" + sites[0]}, "bench-workshop.js")
	return append(rows, inBrowser...), err
}

// indexOfWorst returns the subject with the highest median.
func indexOfWorst(subjects [][]float64) (worst int) {
	for i, values := range subjects {
		if median(values) > median(subjects[worst]) {
			worst = i
		}
	}
	return worst
}
