package run

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

// These tests play random histories, and check the headline after every line and every second.
// headlineclaims_test.go has what each sentence claims.

func TestHeadlinesFollowFromWhatHappened(t *testing.T) {
	testtier.Require(t, testtier.CI)
	seeds := 300
	if !testtier.Includes(testtier.Full) {
		seeds = 40
	}
	seen := map[string]bool{}
	for _, c := range incidentCases {
		err := checkHeadlines(t, faultHistory{setup: strings.Split(c.script, "; ")}, seen)
		if err != nil {
			t.Errorf("%s: %v", c.script, err)
		}
	}
	for seed := range seeds + seeds/2 {
		w := newFaultWriter(seed)
		history := w.reckless()
		if seed%2 == 0 {
			history = w.busyShop()
		}
		if seed >= seeds {
			history = w.withIncidents(history)
		}
		if checkHeadlines(t, history, seen) == nil {
			continue
		}
		history = history.shrink(func(h faultHistory) bool { return checkHeadlines(t, h, seen) != nil })
		t.Fatalf("seed %d: %v\n%s", seed, checkHeadlines(t, history, seen),
			strings.Join(slices.Concat(history.setup, history.faults), "\n"))
	}
	for _, c := range headlineClaims {
		if testtier.Includes(testtier.Full) && !seen[c.pattern.String()] {
			t.Errorf("no history has a headline that matches %s", c.pattern)
		}
	}
}

// busyShop returns a history with a steady load, and consumers that may be too slow for it.
func (w *faultWriter) busyShop() faultHistory {
	w.sessionMs = 9000
	h := faultHistory{setup: []string{
		"config mode=kafka replicas=3 min.insync.replicas=2 partitions=" + w.one("1", "2", "3") +
			w.one("", "", " segment.bytes=400 retention.ms=9000 log.retention.check.interval.ms=2000"),
		"producer till" + w.sometimes("acks=1", "acks=0"), w.steadyLoad(), w.cook(), "wait 8s"}}
	for range 6 {
		cook, broker := w.one("ann", "bob"), w.broker()
		h.add(w.one(w.steadyLoad(), w.steadyLoad(), "load 0", w.cook(), w.cook(), w.cook(),
			"rate cooks "+w.one("0", "1/s", "20/s"),
			w.one("kill ", "leave ", "freeze ", "thaw ", "seek latest --from ", "seek 0 --from ")+cook,
			"fault "+w.one("OffsetCommit,drop-request", "Fetch,drop-response", "Produce,delay=2s", "off"),
			w.one("kill ", "crash ", "stop ", "isolate --controller ")+broker, "restart "+broker, "heal",
			"stop C;wait 2s;kill A;kill B;restart C;wait 12s;elect --unclean"))
		h.add("wait " + w.one("1500ms", "6s", "14s", "25s"))
	}
	return h
}

// withIncidents adds failing records and an operator's commands to a history, and usually moves its
// groups to the brokers.
func (w *faultWriter) withIncidents(h faultHistory) faultHistory {
	if w.IntN(5) > 0 {
		h.setup[0] += " offsets.topic.replication.factor=" + w.one("3", "3", "3", "2", "1")
	}
	h.setup[0] += w.sometimes("offsets.retention.minutes=1")
	for range 4 {
		var more faultHistory
		failOn := fmt.Sprintf(" --fail-on n%d --on-error ", 1+w.IntN(30))
		more.add(w.one("slow "+w.broker()+w.one(" 300ms", " 2s", " 6s", " 40s"),
			"kill till;wait 1s;producer till;"+w.steadyLoad(),
			"topic orders "+w.one("min.insync.replicas=1", "min.insync.replicas=3", "partitions=4",
				"unclean.leader.election.enable=true", "retention.ms=4000"),
			w.cook()+failOn+w.one("retry", "skip"),
			w.one("", "leave ann;leave bob;")+"reset cooks "+w.one("earliest", "latest", "3"),
			w.one("kill C", "crash C", "stop C", "isolate C")), "wait "+w.one("300ms", "4s", "12s"))
		at := w.IntN(len(h.faults))
		if !slices.Contains(h.faults[max(at-4, 0):at], "load 200/s") { // which a wait would prolong
			h.faults = slices.Insert(h.faults, at, more.faults...)
		}
	}
	return h
}

func (w *faultWriter) steadyLoad() string {
	return "load " + w.one("0.5/s", "1/s", "2/s", "4/s") + w.sometimes("--keys 1")
}

func (w *faultWriter) cook() string {
	return "consumer " + w.one("ann", "bob") +
		w.one(" --group cooks", " --group cooks", " --group cooks", "") +
		w.one("", " --rate 1/s", " --rate 2/s", " --rate 3/s") +
		w.one("", " auto.offset.reset=earliest", " auto.offset.reset=earliest") +
		w.one("", " --commit after", " --commit before", " auto.commit.interval.ms=1000",
			" auto.commit.interval.ms=30000") +
		w.sometimes("max.poll.records=2") + w.one("", " max.poll.interval.ms=2000")
}

// snapshot is what the model says after one step.
type snapshot struct {
	ms                            int64 // since the cluster started
	lost, skipped, processedTwice int
	lostOnArrival                 int            // the lost records that are not still on their way
	polled                        map[string]int // by consumer
	stalled                       []string
	groups                        map[string]groupProgress
}

type groupProgress struct {
	processed, backlog       int64
	committed, highWatermark map[string]int64 // by partition; committed is -1 without a commit
	firstPosition            map[string]int64
	backlogs                 map[string]int64
}

func snapshotOf(m *model.Model, startMs int64, last snapshot) snapshot {
	f := snapshot{ms: m.NowMs - startMs, groups: map[string]groupProgress{}}
	f.polled = map[string]int{}
	for _, c := range m.Consumers {
		f.polled[c.Name] = len(c.Polled)
	}
	for _, p := range m.Partitions {
		survivors, _ := p.Survivors()
		for _, b := range m.Batches() {
			if b.Partition != p || !b.Acknowledged || survivors[b] > 0 {
				continue
			}
			f.lost += len(b.Records)
			if b.Attempts > 0 || m.NowMs-b.Records[0].CompletedMs > m.Settings.NetworkLatencyMs {
				f.lostOnArrival += len(b.Records)
			}
		}
	}
	for _, r := range m.Records() {
		waitedMs := m.NowMs - r.SentMs - r.From.Settings.LingerMs
		if r.IsWaiting() && r.Partition != nil && waitedMs >= 1000 {
			f.stalled = append(f.stalled, r.Partition.ShortName())
		}
	}
	for _, name := range []string{"cooks", "ann", "bob", "kitchen", "grill"} {
		if g := m.Group(name); g != nil {
			f.groups[name] = progressOf(g, last.groups[name])
			f.processedTwice += countRepeated(g.Processed)
			for _, p := range model.PartitionsOf(g.Topics) {
				f.skipped += len(g.Skipped(p))
			}
		}
	}
	return f
}

func progressOf(g *model.Group, last groupProgress) groupProgress {
	f := groupProgress{processed: int64(len(g.Processed)), backlog: g.Backlog(g.Started()...),
		committed: map[string]int64{}, highWatermark: map[string]int64{},
		firstPosition: map[string]int64{}, backlogs: map[string]int64{}}
	maps.Copy(f.firstPosition, last.firstPosition)
	for _, p := range g.Started() {
		f.backlogs[p.Name] = g.Backlog(p)
		f.committed[p.Name] = g.Committed(p)
		f.highWatermark[p.Name] = p.HighWatermark()
		if _, isKnown := f.firstPosition[p.Name]; !isKnown {
			done := slices.DeleteFunc(slices.Clone(g.Processed),
				func(r *model.Record) bool { return r.Partition != p })
			f.firstPosition[p.Name] = p.HighWatermark() - g.Backlog(p) - int64(len(done))
		}
	}
	return f
}

func countRepeated(records []*model.Record) (count int) {
	times := map[*model.Record]int{}
	for _, r := range records {
		times[r]++
		if times[r] == 2 {
			count++
		}
	}
	return count
}

// playBySeconds runs a history with its waits cut at each whole second, and returns a snapshot
// after each step.
func playBySeconds(s *Session, h faultHistory) (all []snapshot) {
	var now snapshot
	startMs := int64(-1)
	run := func(line string) {
		_, _ = s.RunLine(line) // an impossible command is a step too
		if s.cluster != nil {
			if startMs < 0 {
				startMs = s.model.NowMs
			}
			now = snapshotOf(s.model, startMs, now)
		}
		if len(s.commands) > len(all) {
			all = append(all, now)
		}
	}
	for line := range h.lines(s) {
		length, err := time.ParseDuration(strings.TrimPrefix(line, "wait "))
		if err != nil {
			run(line)
		}
		for left := min(length, time.Minute).Milliseconds(); left > 0; {
			part := min(left, 1000-now.ms%1000)
			run(fmt.Sprintf("wait %dms", part))
			left -= part
		}
	}
	return all
}

// checkHeadlines returns the first headline or total that does not follow from a history. It adds
// the claims that it meets to seen.
func checkHeadlines(t *testing.T, h faultHistory, seen map[string]bool) error {
	s := New(Options{Story: true})
	all := playBySeconds(s, h)
	told := storyOf(t, s)
	w := &witness{state: storytest.State{}, seconds: map[int64]snapshot{},
		copies: map[string]map[string]string{}, kinds: map[string]int{}}
	w.state.Apply(told.Setup)
	for step, events := range told.Steps {
		for _, e := range events {
			w.observe(e)
		}
		w.now = all[step]
		if w.now.ms%1000 == 0 {
			w.seconds[w.now.ms/1000] = w.now
		}
		headline := w.state["headlines"]["now"]
		text := headline.Text("lead") + " " + headline.Text("rest")
		if step == 0 { // the cluster starts after its config
			continue
		}
		if problem := w.check(text, seen); problem != "" {
			return fmt.Errorf("at %d ms, %q: %s", w.now.ms, text, problem)
		}
	}
	return nil
}

// witness follows a run as a page would, beside the model's facts.
type witness struct {
	state   storytest.State
	now     snapshot
	seconds map[int64]snapshot
	kinds   map[string]int // how many events there have been of each kind

	// copies says what has become of each broker's copy of a record: "stored", or the kind of the
	// event that ended it. The keys are the record's name and the broker's.
	copies map[string]map[string]string
}

func (w *witness) observe(e storytest.Event) {
	w.kinds[e.Kind]++
	for _, c := range e.Changes {
		was := w.state["copies"][c.ID].Text("standing")
		w.state.Apply([]storytest.Change{c})
		if c.Table != "copies" || c.Set["standing"] == nil {
			continue
		}
		row := w.state["copies"][c.ID]
		record := w.state["records"][row.Text("record")].Text("value")
		broker, _, _ := strings.Cut(row.Text("replica"), "/")
		if w.copies[record] == nil {
			w.copies[record] = map[string]string{}
		}
		if isIntact(row.Text("standing")) {
			w.copies[record][broker] = "stored"
		} else if isIntact(was) || c.Set["record"] != nil {
			w.copies[record][broker] = e.Kind
		}
	}
}

func isIntact(standing string) bool { return standing == "cached" || standing == "synced" }

// check returns what is wrong with the totals or with a headline, or "".
func (w *witness) check(text string, seen map[string]bool) string {
	totals := w.state["totals"]["all"]
	if number(totals, "skipped") != int64(w.now.skipped) ||
		number(totals, "processedTwice") != int64(w.now.processedTwice) {
		return fmt.Sprintf("the totals are %v, but %d records are skipped and %d processed twice",
			totals, w.now.skipped, w.now.processedTwice)
	}
	if w.now.lostOnArrival > 0 && !lostCount.MatchString(text) {
		return "it hides a loss"
	}
	if w.now.skipped > 0 && !skippedCount.MatchString(text) {
		return "it hides skipped records"
	}
	isKnown := false
	for _, c := range slices.Concat(headlineClaims, moveClaims) {
		words := c.pattern.FindStringSubmatch(text)
		if words == nil {
			continue
		}
		seen[c.pattern.String()] = true
		isKnown = isKnown || strings.HasPrefix(text, words[0])
		if !c.holds(w, words[1:]) {
			return fmt.Sprintf("the run does not confirm %q", words[0])
		}
	}
	if !isKnown {
		return "add what it claims to headlineClaims"
	}
	return ""
}
