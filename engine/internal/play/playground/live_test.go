package playground

import (
	"fmt"
	"math/rand"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

const three = "config mode=kafka replicas=3\n"

func randomEdit(r *rand.Rand) string {
	pick := func(words string) string {
		all := strings.Fields(words)
		return all[r.Intn(len(all))]
	}
	switch n := r.Intn(20); {
	case n < 10:
		return "run ms=" + pick("1000 1000 1000 4000 10000 1 333")
	case n < 13:
		return pick("stop kill crash restart restart restart isolate isolate-controller heal heal") +
			" broker=" + pick("A B C")
	case n < 16:
		slider := pick("load rate") + " rate="
		return slider + pick("0 0.5 3") + ";" + slider + pick("0 1 3")
	case n < 17:
		return pick("acks=0 acks=1 acks=all retries=0 linger.ms=1000 request.timeout.ms=1000")
	}
	return pick("crash-controller restart-controller elect-preferred elect-unclean add-member "+
		"slow kill-producer start-producer kill-consumer start-group send-bad reset-offsets "+
		"leave freeze thaw send drop-ack fetch-wait wait") + " duration=2s min-bytes=500"
}

// needsWholeAnswer reports whether a press has changed more than the script's last step.
func needsWholeAnswer(press, before, after string) bool {
	added, isAppended := strings.CutPrefix(after, before)
	switch strings.Fields(press)[0] {
	case "send-bad": // it gives --fail-on to the earlier consumers
		return !isAppended
	case "start-producer", "start-group": // with the loads, or with each member
		return strings.Count(added, "\n") > 1
	}
	return false
}

func TestARunEqualsTheReplayOfItsScript(t *testing.T) {
	testtier.Require(t, testtier.CI)
	starts := []string{shop, shop + "wait 3s\n", three, "config mode=kafka min.insync.replicas=2\n",
		three + "config segment.bytes=400 retention.ms=5s\nload 2/s --keys 3\nproducer b\n"}
	seeds := 30
	if !testtier.Includes(testtier.Full) {
		seeds = 5
	}
	for seed := range seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			r := rand.New(rand.NewSource(int64(seed)))
			p := open(t, starts[seed%len(starts)], nil)
			for i := 1; i <= 60; i++ {
				text, before := randomEdit(r), p.Script
				got := p.do(text)
				if got.Refusal == "" && got.From == nil && !needsWholeAnswer(text, before, p.Script) {
					t.Fatalf("%s has a whole answer after\n%s", text, p.Script)
				}
				if i%20 == 0 {
					p.checkAgainstReplay()
				}
			}
		})
	}
}

func TestWhatTheControlsWrite(t *testing.T) {
	const cooks = "consumer k1 --group cooks --rate 1/s\nconsumer b1 --group bills\n"
	const past = "wait 5s\nkill A\nwait 5s\nexpect leader=A\n"
	for _, c := range []struct{ script, edits, want string }{
		{"", "run; run; run ms=500", "wait 2500ms\n"},
		{"wait 1m", "run", "wait 61s\n"},
		{"wait 1s\r\n", "run", "wait 2s\n"},
		{"wait 1s # why\n", "run; run", "wait 1s # why\nwait 2s\n"},
		{"wait 1s\n# end", "run; run", "wait 1s\n# end\nwait 2s\n"},
		{"wait 1s\nexpect leader=B\n", "run; run", "wait 1s\nexpect leader=B\nwait 2s\n"},
		{"", "run; wait duration=5s", "wait 1s\nwait 5s\n"},
		{past, "stop broker=B at=2000; run", "wait 2s\nstop B\nwait 1s\n"},
		{past, "crash broker=A at=5000", "wait 5s\nkill A\ncrash A\n"},
		{past, "run at=-1", "wait 1s\n"},
		{past, "elect-unclean at=10000", past + "elect --unclean\n"},
		{"", "isolate-controller broker=B; crash-controller; restart-controller; elect-preferred",
			"isolate B --controller\ncrash controller\nrestart controller\nelect --preferred\n"},
		{"producer p\n", "load rate=1; load rate=2; load rate=2", "producer p\nload 2/s\n"},
		{"load 1/s --keys 2\n", "run; load rate=5; load rate=0; load rate=0.5",
			"load 1/s --keys 2\nwait 1s\nload 0.5/s --keys 2\n"},
		{"producer a\nproducer b\n", "load rate=1 producer=a; load rate=0",
			"producer a\nproducer b\nload 1/s --from a\nload 0 --from b\n"},
		{cooks, "rate rate=2 member=k1; rate rate=3 group=cooks; add-member member=k1",
			cooks + "rate cooks 3/s\nconsumer k2 --group cooks --rate 3/s\n"},
		{"consumer k\n", "rate rate=0", "consumer k\nrate k 0/s\n"},
		{"", "acks=1; acks=all", "producer app acks=1\nproducer app\n"},
		{"producer p --acks 1 retries=3\n", "acks=0",
			"producer p --acks 1 retries=3\nproducer p retries=3 acks=0\n"},
		{past, "partitions=2; partitions=12 at=0", "config partitions=12\nwait 5s\nkill A\nwait 5s\n"},
		{"config num.partitions=2 fsync=on # c\n", "partitions=4", "config partitions=4 fsync=on # c\n"},
	} {
		p := open(t, three+c.script, nil)
		if got := p.do(c.edits); got.Script != three+c.want {
			t.Errorf("%s after %q: %s\n%s", c.edits, c.script, got.Refusal, got.Script)
		}
		p.checkAgainstReplay()
	}
}

func TestARefusalSaysWhyAndKeepsTheSession(t *testing.T) {
	const script = three + "producer p acks=1\nwait 2s\nkill C\nwait 2s\n"
	for _, c := range []struct {
		edit, want string
		lesson     request
	}{
		{"run ms=0", "from 1 to", nil},
		{"run ms=soon", "from 1 to", nil},
		{"kill broker=C at=3000", "restart C", nil},
		{"heal broker=B", "B is not cut off", nil},
		{"restart-controller", "controller ทำงานอยู่แล้ว", request{"lang": "th"}},
		{"rate rate=1", "no consumer is running", nil},
		{"load rate=fast", "records a second", nil},
		{"enable.idempotence=true", "needs acks=all", nil},
		{"delivery.timeout.ms=5000", "at least linger.ms + request.timeout.ms", nil},
		{"replicas=2", "“kill C”, so it needs broker C", nil},
		{"partitions=13", "12", nil},
		{"colour=red", `no "colour"`, nil},
		{"replicas=4", "fixes replicas", request{"setup": three}},
		{"partitions=4", "fixes partitions", request{"setup": script}},
		{"stop at=3000", "setup", request{"setup": script}},
		{"acks=0", "not allowed", request{"setup": script, "commands": "wait"}},
	} {
		p := open(t, script, c.lesson)
		got := p.do(c.edit)
		if !strings.Contains(got.Refusal, c.want) || got.IsLimit {
			t.Errorf("%s: %q, want %q", c.edit, got.Refusal, c.want)
		}
		if p.do("run").From == nil || !strings.HasPrefix(p.Script, c.lesson["setup"]) {
			t.Errorf("%s has lost the session or the setup:\n%s", c.edit, p.Script)
		}
		p.checkAgainstReplay()
	}
}

func TestRunNeedsAClusterThatCanGoOn(t *testing.T) {
	for script, want := range map[string]string{"kill A\n": "Fix line 1", "": "mode=kafka",
		three + "kill A\nkill A\n": "Fix line 3", three: "wait is not allowed"} {
		got := open(t, script, request{"commands": "config kill"}).do("run")
		if !strings.Contains(got.Refusal, want) {
			t.Errorf("%q: %q, want %q", script, got.Refusal, want)
		}
	}
}

func TestALostSessionIsReplayed(t *testing.T) {
	for name, lose := range map[string]func(*page){
		"a new worker":      func(p *page) { p.engine = New(nil) },
		"another element":   func(p *page) { p.engine([]byte("send tea"), nil) },
		"a dropped answer":  func(p *page) { p.call(edit("run")) },
		"a different story": func(p *page) { p.Events++ },
	} {
		p := open(t, shop, nil)
		p.do("run; kill broker=A; run")
		if lose(p); p.do("run").From != nil || p.do("run").From == nil {
			t.Errorf("after %s, want one whole answer and then a partial one", name)
		}
		p.checkAgainstReplay()
	}
}

func TestATickDoesNotTellOfItsEnd(t *testing.T) {
	p := open(t, shop, nil)
	p.do("run; run; run")
	events := p.Story.Steps[len(p.Steps)-1]
	if len(events) < 3 {
		t.Errorf("only %d events", len(events))
	}
	for _, e := range events {
		if e.Kind == "clock" || e.Key {
			t.Errorf("%s: %s", e.Kind, e.Text)
		}
	}
}

func TestTheRateOfAGroupIsThatOfEachMember(t *testing.T) {
	p := open(t, shop+"consumer k3 --group cooks\nleave k3\nconsumer b --group bills\n", nil)
	p.do("rate rate=0 member=k3; run ms=10000")
	_, s := New(nil)([]byte(p.Script+"expect --group cooks processed-count=0\n"), nil)
	if len(s.Errors) > 0 || len(s.Model().Consumer("b").Processed) == 0 {
		t.Error(s.Text())
	}
}

func TestSettingsShowWhatIsInEffect(t *testing.T) {
	p := open(t, shop+"producer till linger.ms=20\n", nil)
	p.do("acks=1; replicas=2; min.insync.replicas=3")
	for _, want := range []string{"acks=1 · 2 replicas, at least 2 in sync",
		`"value":"false","choices":["true","false"],"isLocked":false,"offBy":"acks"`,
		`"value":"20","choices":["0","5","20","100",`} {
		if !strings.Contains(string(p.Controls), want) {
			t.Errorf("no %s in %s", want, p.Controls)
		}
	}
}

func TestARunEndsAtItsLimit(t *testing.T) {
	testtier.Require(t, testtier.Full)
	largest := strings.Replace(shop, "replicas=3 partitions=3", "replicas=5 partitions=12", 1)
	for _, c := range []struct{ script, end, want string }{
		{three + "wait 1s\n", "wait 1200s\n", "20 minutes"},
		{shop + "consumer k3 --group cooks\nwait 9s\nkill A\nwait 51s\nrestart A\n",
			"wait 640s\n", "7000 records"},
		{largest, "", "what a page can replay"},
		{three + "load 100000/s\n", "load 100000/s\n", "7000 records"},
	} {
		p, got := open(t, c.script, nil), reply{}
		for got.Refusal == "" {
			got = p.do("run ms=60000")
		}
		if !got.IsLimit || !strings.Contains(got.Refusal, c.want) || !strings.HasSuffix(p.Script, c.end) {
			t.Errorf("%s after\n%s", got.Refusal, p.Script)
		}
	}
}

func TestASettingCannotMakeARunTooLongToReplay(t *testing.T) {
	testtier.Require(t, testtier.Full)
	p := &page{t: t, engine: New(nil),
		Script: strings.Replace(shop, "partitions=3", "partitions=12", 1) + "wait 8m\n"}
	if got := p.do("replicas=5"); !strings.Contains(got.Refusal, "too long to replay") {
		t.Errorf("refusal %q", got.Refusal)
	}
}

// secondsAfter returns a function that runs ten more seconds with two presses, after some minutes.
func secondsAfter(t testing.TB, minutes int) func() {
	engine, script := New(nil), fmt.Sprintf("%swait %dm\n", shop, minutes)
	_, session := engine([]byte(script), request{"wholeSteps": "true"})
	p := &page{t: t, engine: engine, Script: script, Events: session.StoryEvents()}
	return func() {
		for text := range strings.SplitSeq(strings.Repeat("run;", 10)+"load rate=9;load rate=10", ";") {
			got, _ := p.call(edit(text))
			if p.reply = got; got.From == nil {
				t.Fatalf("%s: no partial answer: %s", text, got.Refusal)
			}
		}
	}
}

func TestTheCostOfATickDoesNotGrowWithThePast(t *testing.T) {
	testtier.Require(t, testtier.Full)
	allocations := func(minutes int) uint64 {
		var before, after runtime.MemStats
		work := secondsAfter(t, minutes)
		runtime.ReadMemStats(&before)
		work()
		runtime.ReadMemStats(&after)
		return after.Mallocs - before.Mallocs
	}
	if early, late := allocations(1), allocations(10); late > early*5/4 {
		t.Errorf("%d allocations after one minute, and %d after ten", early, late)
	}
}

func BenchmarkTenTicksAndTwoPresses(b *testing.B) {
	for _, minutes := range []int{1, 10} {
		b.Run(fmt.Sprintf("after=%dm", minutes), func(b *testing.B) {
			b.ReportAllocs()
			var work func()
			for i := range b.N {
				if i%10 == 0 { // so that the run stays near that time
					b.StopTimer()
					work = secondsAfter(b, minutes)
					b.StartTimer()
				}
				work()
			}
		})
	}
}

func TestABatchAtTheEndOfARunIsReadWithoutAReplay(t *testing.T) {
	p := open(t, shop, nil)
	p.do("run;kill broker=B;run")
	for steps, replays := range map[string]bool{"6": true, "8": false} {
		got, session := p.engine([]byte(p.Script), request{"steps": steps})
		want, _ := New(nil)([]byte(p.Script), request{"steps": steps})
		if string(got) != string(want) || string(got) == "null" {
			t.Errorf("after %s steps: got %s, want %s", steps, got, want)
		}
		if replayed := session.Text() != ""; replayed != replays {
			t.Errorf("after %s steps: replayed is %v", steps, replayed)
		}
	}
}
