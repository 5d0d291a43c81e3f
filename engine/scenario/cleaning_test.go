package scenario_test

import (
	"strings"
	"testing"
)

func TestCompactionSaysThatTheHighWatermarkIsInsideTheSegment(t *testing.T) {
	got := passes(t, "config replicas=2 cleanup.policy=compact; send t1=tea; send t1=rice; "+
		"replicate; send t2=soup; roll; compact; expect high-watermark=2 log=tea,rice,soup")
	if want := "stops at the segment that holds the high watermark, 2"; !strings.Contains(got, want) {
		t.Errorf("missing %q in\n%s", want, got)
	}
}

func TestRetentionKeepsAYoungSegmentThatCompactionEmptied(t *testing.T) {
	passes(t, "config cleanup.policy=compact,delete segment.bytes=100; send t1=tea; send t1=rice; "+
		"send t2=soup; roll; compact; retain; fetch 0; expect error=NONE log-start=0; "+
		"wait 8d; retain; expect log-start=3")
}
