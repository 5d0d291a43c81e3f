package run_test

import (
	"os"
	"testing"

	"kaenlog/engine/scenario"
)

// BenchmarkFailover runs a script for its expectations alone. `make bench` reports it.
func BenchmarkFailover(b *testing.B) {
	script, err := os.ReadFile("testdata/failover.klog")
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if s := scenario.Play(script, scenario.Options{}); s.Exit() != 0 {
			b.Fatal(s.Errors())
		}
	}
}
