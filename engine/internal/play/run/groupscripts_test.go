package run_test

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/scenario"
)

// In these scripts, a owns partition 0 of g, and b, the current consumer, partition 1.
const (
	pair        = "consumer a --group g; consumer b --group g; rebalance; "
	eager       = "config partitions=2; "
	cooperative = "config partitions=2 partition.assignment.strategy=cooperative-sticky; "
	staticPair  = eager + "consumer a --group g --instance 1; consumer b --group g --instance 2; " +
		"rebalance; "
	zombie = eager + pair + "send x y --partition 1; poll; freeze b; wait 45s; rebalance; "
)

var groupScripts = map[string]string{
	"a member sends nothing when it starts": "consumer a --group g; wait 1h; " +
		"expect group-state=Dead members= assigned= generation=0; expect --from a generation=-1",
	"one poll brings in all new members": eager + "consumer b --group g; consumer a --group g; " +
		"consumer c --group h; poll --from b; expect --from a assigned=0 generation=1 members=b,a; " +
		"expect --group h members=",
	"a third member of two partitions idles": eager + pair + "consumer c --group g; rebalance; " +
		"poll; expect idle=1 assigned= values= error=NONE; commit; expect error=NONE committed=-1",
	"range gives neighbours": "config partitions=3; " + pair + "expect assigned=2",
	"roundrobin takes turns": "config partitions=4 partition.assignment.strategy=roundrobin; " +
		pair + "expect assigned=3,1",
	"each group reads everything": "send x; consumer a --group g; poll; process; commit; " +
		"consumer b --group h; poll; process; expect repeated=0 lag=1; expect --group g lag=0",
	"members may read different topics": "topic t partitions=2; consumer a --group g; " +
		"consumer b --group g --topic t; rebalance; send x; send y z --topic t; " +
		"expect assigned=0,1 lag=3; expect --from b lag=2; expect --group g --topic orders lag=1",

	"eager stops whoever has joined again": eager + pair + "send x; consumer c --group g; poll; " +
		"poll --from a; expect values= revoked=0 group-state=PreparingRebalance; " +
		"expect --group g assigned=1; poll --from b; expect --group g assigned=0,1 generation=2",
	"cooperative reads on meanwhile": cooperative + pair + "send x; consumer c --group g; poll; " +
		"poll --from a; expect values=x revoked= group-state=PreparingRebalance; " +
		"commit --from a; expect error=REBALANCE_IN_PROGRESS",
	"eager revokes everything": eager + "consumer a --group g; rebalance; consumer b --group g; " +
		"rebalance; expect revoked=0,1 generation=2; expect --from b revoked=",
	"cooperative revokes what moves, in two generations": cooperative + "consumer a --group g; " +
		"rebalance; consumer b --group g; rebalance; expect revoked=1 assigned=1 generation=3",
	"a member that has not joined again still commits": eager + pair + "consumer c --group g; " +
		"poll; commit --from a; expect error=NONE committed=0",
	"new partitions make the leader rebalance": "consumer a --group g; consumer b --group g; " +
		"rebalance; topic orders partitions=2; poll; expect group-state=Stable assigned=; " +
		"poll --from a; poll; expect generation=2 assigned=1",

	"a session ends on time": eager + pair + "wait 1m; freeze b; wait 44999ms; expect members=a,b; " +
		"wait 1ms; expect members=a group-state=PreparingRebalance generation=1",
	"a short freeze goes unnoticed": eager + pair + "freeze b; wait 44s; thaw b; wait 1m; " +
		"rebalance; expect generation=1",
	"heartbeats do not replace polls": eager + pair + "wait 4m; poll --from a; wait 59999ms; " +
		"expect members=a,b; wait 1ms; expect members=a assigned=1; commit; " +
		"expect error=UNKNOWN_MEMBER_ID; poll; expect assigned=",
	"a late commit is refused": zombie + "poll --from a; process --from a; thaw b; process; commit; " +
		"expect error=UNKNOWN_MEMBER_ID; expect --from b generation=-1 repeated=2; " +
		"expect --group g processed=x,y,x,y repeated=2 lag=2; expect --from a repeated=0",
	"a thawed member believes until it polls": zombie + "thaw b; " +
		"expect --from b generation=1 assigned=1; rebalance; " +
		"expect generation=3 position=0 --partition 1",
	"waiting members finish the round in a wait": eager + pair + "freeze b; consumer c --group g; " +
		"rebalance; expect --group g assigned=; wait 2m; expect members=a,c assigned=1",
	"a frozen leader holds up the assignment": eager + pair + "consumer c --group g; poll; " +
		"poll --from a; freeze a; rebalance; expect group-state=CompletingRebalance; thaw a; wait 0; " +
		"expect group-state=Stable generation=2",
	"a crashed member stays until it expires": eager + pair + "consumer b --group g; rebalance; " +
		"expect members=a,b,b assigned=; wait 45s; expect members=a,b assigned=1 generation=2",
	"a member that leaves is gone at once": eager + pair + "leave b; expect members=a; leave a; " +
		"expect group-state=Empty generation=2",
	"a member can leave while it waits": eager + pair + "consumer c --group g; poll; leave c; " +
		"expect members=a,b",
	"a long wait": "config max.poll.interval.ms=1d; consumer a --group g; poll; wait 23h; " +
		"expect members=a; wait 36500d; expect members=",

	"a static member returns without a rebalance": staticPair + "leave b; expect members=a,b; " +
		"wait 44s; consumer b --group g --instance 2; rebalance; expect generation=1 assigned=1 revoked=",
	"a static member that stops polling needs both timeouts": staticPair + "wait 344s; " +
		"expect members=a,b; wait 1s; expect members=",
	"a static member that returns with another topic": staticPair + "topic t; " +
		"consumer b --group g --instance 2 --topic t; rebalance; expect generation=2; " +
		"expect assigned=0 --topic t; expect --from a assigned=0,1",
	"a second instance fences the first": staticPair + "consumer c --group g --instance 2; poll; " +
		"commit --from b; expect error=FENCED_INSTANCE_ID members=a,c; fetch 0; poll --from b; " +
		"expect error=FENCED_INSTANCE_ID values=",

	"auto-commit waits for its interval and a poll": "send x; consumer a --group g --auto-commit; " +
		"poll; wait 4999ms; poll; wait 1ms; expect committed=-1; send y; poll; expect committed=1",
	"auto-commit comes before a rebalance": "send x; consumer a --group g --auto-commit; poll; " +
		"consumer b --group g; rebalance; expect committed=1",
	"auto-commit on close can lose records": "send x y; consumer a --group g --auto-commit; poll; " +
		"process 1; leave a; expect committed=2 lost=1; expect --group g lost=1",
	"a record that another member holds is not lost": zombie + "poll --from a; commit --from a; " +
		"consumer b --group g; expect --group g lost=0; consumer a --group g; expect --group g lost=2",
	"a member commits one partition": "config partitions=2; consumer a --group g; rebalance; " +
		"commit --partition 1; expect committed=-1; expect committed=0 --partition 1",
	"only members commit for a group that has any": "consumer a --group g; poll; consumer g; " +
		"commit; expect error=UNKNOWN_MEMBER_ID; send x; expect error=NONE",

	"lag counts from the commit": "send x y z; consumer a --group g; poll 2; expect lag=3; commit; " +
		"expect lag=1; seek 9; commit; expect lag=-6",
	"lag without a commit counts from the log start": "config retention.bytes=1; send x; roll; " +
		"send y; retain; consumer a --group g; expect lag=1",
	"a replay from the start": "send x y; consumer a --group g; poll; process; commit; " +
		"seek earliest; expect committed=2; poll; process; expect repeated=2",
	"any consumer seeks": "send x y; seek 1; poll; expect values=y; send z; seek latest; " +
		"expect position=3; seek 7; poll; expect values=x,y,z",
	"the reset can be latest": "config auto.offset.reset=latest; send x; consumer a --group g; " +
		"rebalance; send y; poll; expect values=y; seek 9; poll; expect position=2; consumer b; " +
		"expect position=2",

	"a restart keeps the group and its offsets": eager + pair + "commit; restart coordinator; " +
		"rebalance; expect generation=1 members=a,b; expect committed=0 --partition 1",
	"a restart begins the sessions anew": eager + pair + "freeze b; wait 44s; restart coordinator; " +
		"wait 44s; expect members=a,b; wait 1s; expect members=a",
	"a restart loses a waiting join": eager + pair + "consumer c --group g; poll; " +
		"restart coordinator; expect group-state=Stable members=a,b; rebalance; " +
		"expect members=a,b,c generation=2",
	"a restart can bring back an old id": eager + pair + "freeze b; wait 45s; thaw b; poll; " +
		"restart coordinator; rebalance; expect members=a,b,b; wait 45s; expect members=a,b assigned=1",
	"a restart undoes an unfinished generation": cooperative + pair + "consumer c --group g; " +
		"poll; poll --from a; freeze a; rebalance; restart coordinator; thaw a; wait 0; " +
		"expect generation=1; expect --from a generation=-1 assigned=0; poll --from a; " +
		"expect --from a assigned= members=a,b",
	"a restart after compaction": eager + pair + "commit; compact --offsets; restart coordinator; " +
		"commit; expect error=NONE",
}

func TestGroups(t *testing.T) {
	for story, script := range groupScripts {
		t.Run(story, func(t *testing.T) {
			lines := strings.ReplaceAll(script, "; ", "\n")
			shown := lines + "\nshow groups\nshow offsets\nshow consumers"
			if s := scenario.Play([]byte(shown), scenario.Options{}); s.Exit() != 0 {
				t.Errorf("%v in\n%s", s.Errors(), s.Text())
			}
			if err := run.CheckModelOf(lines); err != nil {
				t.Error(err)
			}
			if s := scenario.Play([]byte(lines), scenario.Options{Thai: true, Story: true}); s.Exit() != 0 {
				t.Errorf("in Thai: %v", s.Errors())
			}
		})
	}
}

func TestTheStoryOfEachGroupScriptAddsUpToTheEngine(t *testing.T) {
	if testing.Short() {
		t.Skip("the short tier has the course's scenarios and a few random groups")
	}
	for name, script := range groupScripts {
		t.Run(name, func(t *testing.T) { run.CheckStoryOf(t, script) })
	}
}
