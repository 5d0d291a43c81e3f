package run_test

import (
	"os"
	"testing"

	"kaenlog/engine/scenario"
)

// BenchmarkFailover is copied into the release, which has none. Play is its cheapest public way.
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
