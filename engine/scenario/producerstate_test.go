package scenario_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestProducerStateRules(t *testing.T) {
	const (
		p    = "producer p --idempotent; "
		five = "send a; roll; send b; roll; send c; send d; roll; send e; roll; "
	)
	for story, script := range map[string]string{
		"a lower epoch is fenced, even as a duplicate": p + "send a; send b --epoch 2; resend 1; " +
			"expect error=47 verdict=INVALID_PRODUCER_EPOCH; send c --epoch 1 --seq 0; expect error=47; " +
			"send d; expect error=NONE log-end=3",
		"a higher epoch starts at 0": p + "send a; send b --epoch 2 --seq 10; expect error=45; " +
			"send c; expect error=NONE; send d --epoch 2; expect error=NONE; resend; expect base-offset=2",
		"fencing survives a restart": p + "send a --epoch 3; roll; crash; restart; " +
			"send b --epoch 2; expect error=47",
		"without fencing an old epoch takes a sequence": "config fencing=off; " + p +
			"send a; send b --drop request; " +
			"send c --epoch 1; resend 2; expect verdict=APPEND; send d; expect verdict=DUPLICATE",
		"an unknown producer starts anywhere, once": p + "send a --seq 5; expect error=NONE; " +
			"send b --seq 0; expect error=45; send c; expect error=NONE",
		"all five batches survive a crash": p + five + "crash; restart; resend 1; " +
			"expect verdict=DUPLICATE base-offset=0; resend 5; expect base-offset=4 log-end=5",
		"and no sixth": p + five + "send f; restart; resend 1; expect error=45",
		"a snapshot does not outlive its batches": p + "send a; send b; restart; crash; tear 1; " +
			"restart; producer q; send c; crash; restart; resend 2; expect verdict=APPEND base-offset=2",
		"a crash between the roll and its snapshot": "config segment.bytes=69; " + p +
			"send a; send b; send c --crash-after page-cache; restart; resend 1; expect base-offset=0",
		"a producer expires after exactly a day": p + "send a; wait 86399999ms; resend; " +
			"expect verdict=DUPLICATE; wait 1ms; resend; expect verdict=APPEND log-end=2",
		"it expires while the broker is down": p + "send a; crash; wait 1d; restart; resend; " +
			"expect verdict=APPEND",
		"others stay when one expires": "config producer.id.expiration.ms=1000; " + p +
			"send a; wait 500ms; producer q --idempotent; send b; wait 500ms; " +
			"resend 2; expect verdict=DUPLICATE; send c --from p --seq 7; resend; expect base-offset=2",
		"a replay does not revive an expired window": p + "send a; send b; wait 1d; " +
			"send c --seq 0; crash; restart; send d; expect verdict=APPEND",
		"nor an expired epoch": p + "send a --epoch 5; wait 1d; send b --epoch 0; crash; restart; " +
			"send c --epoch 0; expect verdict=APPEND",
		"nobody expires without snapshots": "config snapshots=off; " + p +
			"send a; wait 365d; restart; resend; expect verdict=DUPLICATE",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestSnapshotsAreKeptForEachSegmentAndTheLastStop(t *testing.T) {
	files, err := play("send a; restart; send b; roll; send c; restart; "+
		"send d; restart; crash", scenario.Options{}).Files()
	var got []string
	for _, f := range files {
		if name, ok := strings.CutSuffix(f.Name, ".snapshot"); ok {
			got = append(got, strings.TrimLeft(name, "0"))
		}
	}
	if err != nil || !slices.Equal(got, []string{"2", "4"}) {
		t.Errorf("snapshots at %v, %v", got, err)
	}
}
