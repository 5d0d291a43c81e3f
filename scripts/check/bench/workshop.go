package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// workshop measures the judge's verdicts, natively and in Chromium.
func (b *bench) workshop() ([]row, error) {
	rows, err := b.nativeVerdicts()
	if err != nil {
		return nil, err
	}
	sites, err := b.buildSites()
	if err != nil {
		return nil, err
	}
	inBrowser, err := withRelease(sites, func(site string) (rows []row, err error) {
		err = b.node(&rows, []string{"DIST=" + site}, "bench-workshop.js")
		return rows, err
	})
	return append(rows, inBrowser...), err
}

// verdictRounds is high because a verdict's peak memory depends on when the garbage collector runs.
const verdictRounds = 40

// nativeVerdicts gives this tree's solutions to the klog of each source.
func (b *bench) nativeVerdicts() ([]row, error) {
	binaries, err := b.buildKlog()
	if err != nil {
		return nil, err
	}
	files, err := filepath.Glob(filepath.Join(b.root, "site/content/workshop/*.star"))
	if err != nil {
		return nil, err
	}
	levelOf := func(file string) string { return strings.TrimSuffix(filepath.Base(file), ".star") }
	judge := func(file, klog string) (cost, error) {
		cmd := b.command(b.dir, klog, "workshop", levelOf(file), file)
		start := time.Now()
		if err := cmd.Run(); err != nil {
			return cost{}, fmt.Errorf("%s: %w", cmd, err)
		}
		return cost{ms: msSince(start), memory: peakMiB(cmd.ProcessState)}, nil
	}
	levels, err := sampleEach(b.ctx, verdictRounds, files, binaries, judge)
	if err != nil {
		return nil, err
	}

	ms, slowest := worstLevels(levels, func(c costs) [][]float64 { return c.ms })
	memory, _ := worstLevels(levels, func(c costs) [][]float64 { return c.memory })
	timeRow := compared("the slowest solution natively (`"+levelOf(files[slowest])+"`)", "ms", ms)
	timeRow.Goal = 2000
	if median(memory[0]) == 0 {
		return []row{timeRow}, nil
	}
	memoryRow := compared("the most memory for a solution", "MiB", memory)
	memoryRow.Goal = 200
	return []row{timeRow, memoryRow}, nil
}

// worstLevels returns, for each source, the rounds of the level with the highest median there. It
// also returns the index of that level in this tree.
func worstLevels(levels []costs, of func(costs) [][]float64) (worst [][]float64, inThisTree int) {
	worst = slices.Clone(of(levels[0]))
	for i, level := range levels {
		for source, rounds := range of(level) {
			if median(rounds) <= median(worst[source]) {
				continue
			}
			worst[source] = rounds
			if source == 0 {
				inThisTree = i
			}
		}
	}
	return worst, inThisTree
}
