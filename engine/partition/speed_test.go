package partition_test

import (
	"fmt"
	"testing"

	"kaenlog/engine/partition"
)

// The time for each batch should not grow with the log.
func BenchmarkCompact(b *testing.B) {
	for _, count := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(count, " batches"), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				p, _ := smallBatches(b, count, 64<<10)
				b.StartTimer()
				if r, err := p.Compact(partition.Compaction{}); err != nil || r.Kept == 0 {
					b.Fatal(r, err)
				}
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*count), "ns/batch")
		})
	}
}
