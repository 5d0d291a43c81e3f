package run_test

import (
	"os"
	"testing"

	"kaenlog/engine/internal/play/run"
)

// BenchmarkFailover runs a script for its expectations alone. `make bench` reports it.
func BenchmarkFailover(b *testing.B) {
	script, err := os.ReadFile("testdata/failover.klog")
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if s := run.Play(script, run.Options{Unwatched: true}); s.Exit() != 0 {
			b.Fatal(s.Errors[0].Message)
		}
	}
}
