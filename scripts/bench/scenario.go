package main

import (
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/scripts/site/toolchain"
)

// failoverPackage has BenchmarkFailover and its script.
const failoverPackage = "./engine/internal/play/run"

//go:embed testdata/release_test.go
var releaseBenchmark []byte

//go:embed testdata/three-brokers.klog
var threeBrokers string

// scenarios compares the simulator with the release's.
func (b *bench) scenarios() ([]row, error) {
	sources, err := b.sources()
	for i := 1; i < len(sources) && err == nil; i++ {
		dir := filepath.Join(sources[i], failoverPackage)
		err = errors.Join(os.MkdirAll(dir, 0o755),
			os.WriteFile(filepath.Join(dir, "bench_test.go"), releaseBenchmark, 0o644))
	}
	if err != nil {
		return nil, err
	}
	native, errNative := b.nativeFailover(sources)
	wasm, errWasm := b.wasmFailover(sources)
	sites, err := b.build(sources, nil, "run", "./scripts/site", "build", "-out", "OUT")
	if err := errors.Join(errNative, errWasm, err); err != nil {
		return nil, err
	}
	var played [][]float64
	err = b.node(&played, "bench-play.js", append([]string{threeBrokers}, sites...)...)
	if err != nil {
		return nil, err
	}
	third, half := baseline{Name: release, Target: 1.0 / 3}, baseline{Name: release, Target: 0.5}
	return []row{
		compared("a failover of 21 commands", "ms", native.ms, third),
		compared("its allocations", "", native.memory, third),
		compared("its time in wasm", "ms", wasm.ms, third),
		compared("100 commands on three brokers, in wasm", "ms", played, half),
	}, nil
}

func (b *bench) nativeFailover(sources []string) (costs, error) {
	tests, err := b.build(sources, nil, "test", "-c", "-o", "OUT", failoverPackage)
	if err != nil {
		return costs{}, err
	}
	return sample(b.ctx, 15, tests, func(test string) (cost, error) {
		return b.failover(test, "-test.benchtime=200ms")
	})
}

// wasmFailover compiles each source with the flags of its own site builder.
func (b *bench) wasmFailover(sources []string) (costs, error) {
	goroot, errRoot := b.command(b.root, "go", "env", "GOROOT").Output()
	compile := func(sources []string, flags ...string) ([]string, error) {
		return b.build(sources, []string{"GOOS=js", "GOARCH=wasm"},
			slices.Concat([]string{"test", "-c", "-o", "OUT"}, flags, []string{failoverPackage})...)
	}
	ours, errOurs := compile(sources[:1], toolchain.WasmFlags...)
	released, err := compile(sources[1:], "-gcflags=all=-l")
	tests := append(ours, released...)
	if err := errors.Join(errRoot, errOurs, err); err != nil {
		return costs{}, err
	}
	runner := filepath.Join(strings.TrimSpace(string(goroot)), "lib", "wasm", "wasm_exec_node.js")
	return sample(b.ctx, 5, tests, func(test string) (cost, error) {
		return b.failover("node", runner, test, "-test.benchtime=200x", "-test.count=3")
	})
}

// failover runs a test binary. Those of both sources read this tree's script.
func (b *bench) failover(program string, args ...string) (cost, error) {
	cmd := b.command(filepath.Join(b.root, failoverPackage), program, slices.Concat(args,
		[]string{"-test.run=^$", "-test.bench=^BenchmarkFailover$", "-test.benchmem"})...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")} // wasm_exec.js refuses a large environment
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
