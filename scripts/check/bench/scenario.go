package main

import (
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
)

// failoverPackage has BenchmarkFailover and its script.
const failoverPackage = "./engine/internal/play/run"

//go:embed testdata/three-brokers.klog
var threeBrokers string

// scenarios compares the simulator with the release's.
func (b *bench) scenarios() ([]row, error) {
	script, err := os.ReadFile(filepath.Join(b.root, failoverPackage, "testdata", "failover.klog"))
	if err != nil {
		return nil, err
	}
	native, errNative := b.nativeFailover()
	wasm, errWasm := b.playInWasm(string(script))
	played, err := b.playInWasm(threeBrokers)
	if err := errors.Join(errNative, errWasm, err); err != nil {
		return nil, err
	}
	return []row{
		compared("a failover of 21 commands", "ms", native.ms),
		compared("its allocations", "", native.memory),
		compared("its time in wasm, with text and JSON", "ms", wasm),
		compared("100 commands on three brokers, in wasm", "ms", played),
	}, nil
}

func (b *bench) nativeFailover() (costs, error) {
	tests, err := b.build(nil, "test", "-c", "-o", "OUT", failoverPackage)
	if err != nil {
		return costs{}, err
	}
	return sample(b.ctx, 15, tests, b.failover)
}

// playInWasm times a script in the module that each source's site ships.
func (b *bench) playInWasm(script string) (ms [][]float64, _ error) {
	sites, err := b.buildSites()
	if err != nil {
		return nil, err
	}
	err = b.node(&ms, nil, "bench-play.js", append([]string{script}, sites...)...)
	return ms, err
}

// failover runs a test binary. Those of both sources read this tree's script.
func (b *bench) failover(test string) (cost, error) {
	cmd := b.command(filepath.Join(b.root, failoverPackage), test, "-test.run=^$",
		"-test.bench=^BenchmarkFailover$", "-test.benchtime=200ms", "-test.benchmem")
	out, err := cmd.Output()
	if err != nil {
		return cost{}, fmt.Errorf("BenchmarkFailover: %w\n%s", err, out)
	}
	return lastResult(string(out))
}

// lastResult reads the time and allocations of a Go benchmark's last run. Earlier ones warm up.
func lastResult(out string) (cost, error) {
	runs := regexp.MustCompile(`(\S+) ns/op.*\s(\d+) allocs/op`).FindAllStringSubmatch(out, -1)
	if runs == nil {
		return cost{}, fmt.Errorf("no benchmark result in %q", out)
	}
	ns, errTime := strconv.ParseFloat(runs[len(runs)-1][1], 64)
	allocations, err := strconv.ParseFloat(runs[len(runs)-1][2], 64)
	return cost{ns / 1e6, allocations}, errors.Join(errTime, err)
}
