package cluster

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/lessons"
	"kaenlog/scripts/check/testtier"
)

const faultsPerHistory = 7

// history writes a random script of faults, each of which settles before the next. It expects what
// our engine does, so one that fails can go into testdata with Kafka's values.
type history struct {
	t       *testing.T
	random  *rand.Rand
	engine  *scenario.Session
	script  strings.Builder
	brokers [brokerCount]condition
	sent    int
}

type condition struct{ down, isolated, cutOff bool }

func randomHistory(t *testing.T, seed uint64) string {
	h := &history{t: t, random: rand.New(rand.NewPCG(seed, 0)),
		engine: scenario.NewSession(scenario.Options{})}
	h.add("config mode=kafka replicas=3 min.insync.replicas=%s unclean.leader.election.enable=%s",
		h.pick("1", "2", "2", "2", "3"), h.pick("false", "false", "false", "true"))
	h.add(shortTimers)
	for i := range faultsPerHistory {
		if i == 0 || h.random.IntN(2) == 0 {
			h.send()
		}
		h.settle(h.fault())
	}
	return h.script.String()
}

func (h *history) pick(choices ...string) string { return choices[h.random.IntN(len(choices))] }

func (h *history) add(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	h.script.WriteString(line + "\n")
	if _, err := h.engine.Run(line); err != nil {
		h.t.Fatalf("%v\n%s", err, &h.script)
	}
}

// ask returns our engine's value for an expectation.
func (h *history) ask(name, guess string) string {
	text, err := h.engine.Run("expect " + name + "=" + guess)
	must(h.t, err)
	return actualValue(text, guess)
}

// actualValue returns the value that an expect command's failure names, or else its guess.
func actualValue(text, guess string) string {
	if _, got, failed := strings.Cut(text, ", got "); failed {
		return strings.TrimSpace(got)
	}
	return guess
}

// fault adds a fault, a repair or an election, and returns how many seconds Kafka needs for it.
func (h *history) fault() (seconds int) {
	const toFence, toFollow = 4, 5
	for {
		name := h.pick("A", "B", "C", h.ask("leader", "none"))
		if name == "none" {
			continue
		}
		b := &h.brokers[nodeIDs[name]]
		command := h.pick("stop X", "kill X", "crash X", "isolate X", "isolate X --controller",
			"restart X", "restart X", "restart X", "restart X --blank", "restart X --blank",
			"heal X", "heal X", "heal X", "heal X", h.pick("elect --preferred", "elect --unclean"))
		switch verb := strings.Fields(command)[0]; {
		case verb == "elect":
			seconds = toFollow
		case verb == "heal" && b.isolated:
			b.isolated, b.cutOff, seconds = false, false, toFollow
		case verb == "restart" && b.down && !b.cutOff:
			b.down, seconds = false, toFollow
		case verb == "stop" && !b.down && !b.cutOff:
			b.down, seconds = true, toFollow
		case (verb == "kill" || verb == "crash") && !b.down:
			b.down, seconds = true, toFence
		case command == "isolate X" && !b.down && !b.isolated:
			b.isolated, seconds = true, 1
		case command == "isolate X --controller" && !b.down && !b.cutOff:
			b.isolated, b.cutOff, seconds = true, true, toFence
		default:
			continue
		}
		h.add("%s", strings.Replace(command, "X", name, 1))
		return seconds
	}
}

// send writes one record with a new producer that tries once. It does not without a leader:
// Java would then ask brokers at random, and the record's fate would depend on which.
func (h *history) send() {
	if h.ask("leader", "none") == "none" {
		return
	}
	h.sent++
	h.add("producer till acks=%s retries=0", h.pick("1", "all"))
	h.add("send r%d", h.sent)
	h.settle(1)
}

func (h *history) settle(seconds int) {
	const toDropLaggards = 8
	h.add("wait %ds", seconds)
	isr := lessons.Split(h.ask("isr", ""), ',')
	isIsolated := func(name string) bool { return h.brokers[nodeIDs[name]].isolated }
	if len(isr) > 1 && slices.ContainsFunc(isr, isIsolated) {
		h.add("wait %ds", toDropLaggards)
	}
	h.add("expect leader=%s leader-epoch=%s isr=%s elr=%s", h.ask("leader", "none"),
		h.ask("leader-epoch", "0"), h.ask("isr", ""), h.ask("elr", ""))
	for _, name := range brokerNames(0, 1, 2) {
		h.add("expect --on %s log=%s", name, h.ask("--on "+name+" log", ""))
	}
}

// chosenSeeds returns the seeds that CLUSTER_SEEDS names.
func chosenSeeds(t *testing.T) (chosen []uint64) {
	seeds := strings.Split(os.Getenv("CLUSTER_SEEDS"), "..")
	first, firstErr := strconv.ParseUint(seeds[0], 10, 63)
	last, lastErr := strconv.ParseUint(seeds[len(seeds)-1], 10, 63)
	if firstErr != nil || lastErr != nil || last < first {
		t.Fatal("CLUSTER_SEEDS must be a seed, or a range such as 1..20")
	}
	for seed := first; seed <= last; seed++ {
		chosen = append(chosen, seed)
	}
	return chosen
}

func TestRandomHistoriesHoldOnKafka(t *testing.T) {
	if !referee.Live() || os.Getenv("CLUSTER_SEEDS") == "" {
		t.Skip("set REAL_KAFKA=1, and CLUSTER_SEEDS to a seed or a range such as 1..20")
	}
	kafka := &servers{t: t}
	for _, seed := range chosenSeeds(t) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			script := randomHistory(t, seed)
			p, _ := prepare(t, script)
			compareAttempt(t, t.Name(), p, kafka.play(t, p))
			if t.Failed() {
				t.Log("the script:\n" + script)
			}
		})
	}
}

func TestRandomHistoriesArePlayableAndHaveEveryFault(t *testing.T) {
	testtier.Require(t, testtier.CI)
	all := ""
	for seed := uint64(1); seed <= 20; seed++ {
		script := randomHistory(t, seed)
		if _, misses := prepare(t, script); len(misses) > 0 || script != randomHistory(t, seed) {
			t.Errorf("seed %d does not repeat: %v\n%s", seed, misses, script)
		}
		all += script
	}
	for _, part := range []string{"stop", "kill", "crash", "--blank", "isolate A\n", "--controller",
		"heal", "--preferred", "--unclean", "send r3", "leader=none", "elr=A"} {
		if !strings.Contains(all, part) {
			t.Errorf("no history has %q", part)
		}
	}
}
