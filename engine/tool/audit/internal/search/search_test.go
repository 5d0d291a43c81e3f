package search

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/scripts/check/testtier"
)

// never stands for more faults than any test searches with.
const never = 9

const (
	careful     = "min.insync.replicas=2 auto.offset.reset=earliest "
	plain       = "enable.idempotence=false "
	oneInFlight = settings.InFlight + "=1 "

	consumerProtocol = "group.protocol=consumer "

	spring     = "enable.auto.commit=false commits-on-assignment "
	librdkafka = plain + settings.InFlight + "=1000000 delivery.timeout.ms=300000 " +
		"max.poll.records=1 consumer.commits=before-work "
)

var english narration.Language

// read changes Java's defaults, with three replicas, by NAME=VALUE words.
func read(words string) Config {
	c := Config{Values: map[string]string{}}
	for _, k := range settings.Keys {
		c.Values[k.Name] = k.Default
	}
	c.Values[settings.Replicas] = "3"
	for word := range strings.FieldsSeq(words) {
		name, value, _ := strings.Cut(word, "=")
		switch {
		case word == "commits-on-assignment":
			c.CommitsOnAssignment = true
		case c.Values[name] == "":
			panic("unknown setting " + name)
		default:
			c.Values[name] = value
		}
	}
	return c
}

func setupOf(words string, s scope) *setup { return newSetup(subject{s, read(words).encode(s)}) }

func ask(words string, faults int, problems ...Problem) (queries []Query) {
	for _, p := range problems {
		queries = append(queries, Query{read(words), p, faults})
	}
	return queries
}

func find(t testing.TB, s *Searcher, queries []Query) []Verdict {
	t.Helper()
	verdicts, err := s.Find(queries)
	if err != nil {
		t.Fatal(err)
	}
	return verdicts
}

// check compares the fewest faults for some problems, and plays each finding's script.
func check(t *testing.T, words string, faults int, want map[Problem]int) []Verdict {
	t.Helper()
	queries := ask(words, faults, slices.Sorted(maps.Keys(want))...)
	verdicts := find(t, NewSearcher(2, Parallel), queries)
	for _, v := range verdicts {
		n, script := want[v.Problem], v.Finding(english).Script
		if v.Found != (n <= faults) || v.Faults != min(n, faults) {
			t.Errorf("%s: want %d faults, got %+v\n%s", words, n, v, script)
		}
		if !v.Found {
			continue
		}
		lines := strings.Split(strings.TrimSpace(script), "\n")
		played := run.Play([]byte(script), run.Options{})
		if played.Exit() != 0 || len(lines) > 25 || !strings.HasPrefix(lines[len(lines)-1], "expect") {
			t.Errorf("%s: %v in\n%s", words, played.Errors, script)
		}
	}
	return verdicts
}

func depth() int {
	if !testtier.Includes(testtier.Full) {
		return 1
	}
	return 2
}

// reasoned derives the verdicts from what Kafka documents for acks, enable.idempotence, retries and
// min.insync.replicas, and from its not syncing before an ack.
func reasoned(acks string, isIdempotent bool, replicas, minISR int) map[Problem]int {
	// Only the leader need have a record. A retry is a new write, which later ones can overtake.
	want := map[Problem]int{Lost: 1, Duplicated: 1, Reordered: 1, Unavailable: replicas}
	switch acks {
	case "0": // the producer learns of no failure, so it does not retry
		want[Duplicated], want[Reordered] = never, never
	case "all":
		// Each copy must lose power. With a minimum of one, an isolated leader drops all followers.
		if want[Lost] = replicas; minISR == 1 {
			want[Lost] = min(replicas, 2)
		}
		want[Unavailable] = replicas - minISR + 1
	}
	if isIdempotent { // documented as never, but see TestDefaultsDuplicateAFirstBatch
		want[Duplicated], want[Reordered] = 2, 2
	}
	return want
}

func TestVerdictsFollowFromKafkasGuarantees(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, acks := range []string{"0", "1", "all"} {
		for _, isIdempotent := range []bool{false, true} {
			for _, n := range [][2]int{{1, 1}, {2, 1}, {2, 2}, {3, 1}, {3, 2}, {3, 3}} {
				words := fmt.Sprintf("acks=%s enable.idempotence=%t replication.factor=%d "+
					"min.insync.replicas=%d", acks, isIdempotent, n[0], n[1])
				if !isIdempotent || acks == "all" {
					check(t, words, depth(), reasoned(acks, isIdempotent, n[0], n[1]))
				}
			}
		}
	}
}

// A script leaves out the settings that are at their defaults.
func TestDefaultsAreThoseOfKafkaMode(t *testing.T) {
	all := map[scan.Side]string{}
	for _, k := range settings.Keys {
		if k.Name != settings.Replicas && k.Name != settings.Commits &&
			(k.Side == scan.Broker || k.AppliesTo(settings.ClassicProtocol)) {
			all[k.Side] += " " + k.Name + "=" + k.Default
		}
	}
	inEffect := func(given map[scan.Side]string) string {
		s := run.Play([]byte("config mode=kafka"+given[scan.Topic]+given[scan.Broker]+"\nproducer p"+
			given[scan.Producer]+"\nconsumer c --group g"+given[scan.Consumer]), run.Options{})
		if s.Errors != nil {
			t.Fatal(s.Errors)
		}
		m := s.Model()
		consumer := m.Consumer("").ConsumerStarted
		consumer.Given = nil // which only repeats the script, for the consumer's log
		return fmt.Sprintf("%+v %+v %+v", m.Settings, m.Producer("").Settings, consumer)
	}
	if got, want := inEffect(all), inEffect(nil); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestOtherSettingsChangeTheVerdict(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const earliest = " auto.offset.reset=earliest"
	for words, want := range map[string]map[Problem]int{
		plain + "retries=0":                     {Duplicated: never},
		plain + oneInFlight:                     {Duplicated: 1, Reordered: never},
		oneInFlight:                             {Duplicated: never, Reordered: never},
		plain + "acks=1 linger.ms=60000":        {Lost: 1, Duplicated: 1, Reordered: 1},
		"replication.factor=1 flush.messages=1": {Lost: never},
		"flush.messages=1":                      {Lost: never},

		"flush.messages=1 unclean.leader.election.enable=true": {Lost: 2},
		"replication.factor=7 min.insync.replicas=7":           {Unavailable: 1},
		"replication.factor=1 delivery.timeout.ms=2147483647":  {Unavailable: 1},

		"min.insync.replicas=2 replica.lag.time.max.ms=10000":                        {Lost: never},
		"min.insync.replicas=2 replica.lag.time.max.ms=10000 " + settings.ELR + "=0": {Lost: 2},

		"auto.commit.interval.ms=100":                  {Skipped: 1, Repeated: 1},
		"min.insync.replicas=2" + earliest:             {Skipped: never, Repeated: 1},
		"min.insync.replicas=2 auto.offset.reset=none": {Skipped: never, Repeated: 1},
		spring + "min.insync.replicas=2":               {Skipped: never, Repeated: 1},
		spring + "max.poll.records=1":                  {Repeated: 1},
		librdkafka + earliest:                          {Skipped: 1, Repeated: 1, Duplicated: 1},

		librdkafka + "min.insync.replicas=2 consumer.commits=after-work" + earliest: {Skipped: never},

		"session.timeout.ms=10000 consumer.commits=before-work": {Skipped: 1, Repeated: 1},

		spring + "consumer.commits=before-work min.insync.replicas=2": {Skipped: 1, Repeated: never},

		consumerProtocol:                                    {Skipped: 1, Repeated: 1},
		consumerProtocol + careful:                          {Skipped: never, Repeated: 1},
		consumerProtocol + careful + librdkafka:             {Skipped: 1, Repeated: 1},
		consumerProtocol + spring + "min.insync.replicas=2": {Skipped: never, Repeated: 1},
	} {
		check(t, words, depth(), want)
	}
}

// A partition takes any sequence from a producer that it does not know.
func TestDefaultsDuplicateAFirstBatch(t *testing.T) {
	found := check(t, "replication.factor=1", 2, map[Problem]int{Duplicated: 2})[0].Finding(english)
	played := run.Play([]byte(found.Script+"expect log=rice,tea,rice"), run.Options{})
	if !found.IsFresh || played.Exit() != 0 {
		t.Errorf("got %+v", found)
	}
}

func TestOnlyAFindingThatNeedsItIsFresh(t *testing.T) {
	for words, want := range map[string]bool{"": true, "consumer.commits=before-work": false} {
		got := check(t, words, 1, map[Problem]int{Skipped: 1})[0].Finding(english)
		if got.IsFresh != want {
			t.Errorf("%q: got %+v", words, got)
		}
	}
}

// A history that ended early could miss a loss, or report one that a returning broker would undo.
func TestEveryHistorySettlesAtTheEndsOfAllRanges(t *testing.T) {
	testtier.Require(t, testtier.CI)
	least, most := "delivery.timeout.ms=2", "min.insync.replicas=9"
	for name := range ranges {
		least += " " + name + "=1"
		if name != settings.Replicas {
			most += " " + name + "=1000000000"
		}
	}
	for words, faults := range map[string]int{least: depth(), most: 1, "": depth(),
		consumerProtocol + least: 1, consumerProtocol + most: 1, consumerProtocol: 1,
		librdkafka + "acks=0 replication.factor=2 delivery.timeout.ms=1": depth()} {
		for _, s := range []*setup{setupOf(words, ofProducer), setupOf(words, ofConsumer)} {
			for _, h := range s.histories(faults, "") {
				played := s.play(h)
				if played.err != nil || !played.isSettled() {
					t.Errorf("%+v: %v\n%s", h, played.err, played.script())
					break
				}
			}
		}
		check(t, words, 0, map[Problem]int{Lost: never, Duplicated: never, Reordered: never,
			Skipped: never, Repeated: never, Unavailable: never, Failed: never})
	}
}

func TestASendWithoutRetriesFailsAfterOneFault(t *testing.T) {
	check(t, careful+plain+"retries=0", 1, map[Problem]int{Failed: 1})
}

func TestASendFailsOnlyIfTheProducerGivesUpEarly(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for words, want := range map[string]int{
		"":                                         never,
		plain + "acks=0":                           never,
		plain + "acks=1":                           never,
		"replication.factor=1":                     never,
		"min.insync.replicas=3":                    never,
		careful + "retries=3":                      2,
		careful + "retries=5":                      never,
		careful + "retries=100":                    never,
		careful + oneInFlight + "retries=3":        2,
		careful + oneInFlight + "retries=9":        never,
		careful + "delivery.timeout.ms=5000":       1,
		careful + "delivery.timeout.ms=30005":      1,
		careful + "delivery.timeout.ms=2147483647": never,
	} {
		check(t, words, depth(), map[Problem]int{Failed: want})
	}
}

func TestAnOutageThatTheSearchProlongsIsNoFailedSend(t *testing.T) {
	h := history{faults: []fault{{kind: cutPower, hitsFollower: true}, {kind: isolate, lasts: true}}}
	played := setupOf("min.insync.replicas=3", ofProducer).play(h)
	if played.model.Sends.Failed == 0 || played.shows(Failed) {
		t.Errorf("%d sends have failed in\n%s", played.model.Sends.Failed, played.script())
	}
}

func TestCarefulFaultsAreWhatASearchFinds(t *testing.T) {
	testtier.Require(t, testtier.CI)
	want := map[Problem]int{}
	for _, p := range Problems {
		want[p] = CarefulFaults(p)
	}
	check(t, careful, depth()+1, want)
}

// BenchmarkTwoFaults has settings with which most problems stay open, so it plays every history.
func BenchmarkTwoFaults(b *testing.B) {
	for b.Loop() {
		find(b, NewSearcher(2, Parallel), ask(careful+oneInFlight, 2, Problems...))
	}
}
