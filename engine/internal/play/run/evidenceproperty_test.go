package run

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

func TestEvidenceAgreesWithExpectHoweverWaitsAreSplit(t *testing.T) {
	checkRandomEvidence(t, 0, 3)
}

func TestEvidenceAgreesWithExpectHoweverWaitsAreSplitWithMoreSeeds(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkRandomEvidence(t, 3, 30)
}

func checkRandomEvidence(t *testing.T, firstSeed, endSeed uint64) {
	for seed := firstSeed; seed < endSeed; seed++ {
		lines := anyKafkaLines(rand.New(rand.NewPCG(seed, 2)))
		lines = slices.Insert(lines, 1,
			"producer steady acks="+[]string{"1", "all"}[seed%2],
			"consumer cook --group g --rate 4/s auto.offset.reset=earliest",
			"load 3/s")
		if err := checkEvidence(t, lines); err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, strings.Join(lines, "\n"))
		}
	}
}

func checkEvidence(t *testing.T, lines []string) error {
	s := playWithEvidence(lines)
	state, history := evidenceOf(storyOf(t, s))
	splitState, splitHistory := evidenceOf(storyOf(t, playWithEvidence(splitWaits(lines))))
	for _, table := range []string{"logLines", "groupOffsets", "groupStates", "topicPartitions"} {
		isEmpty := len(state[table])+len(splitState[table]) == 0
		if !isEmpty && !reflect.DeepEqual(state[table], splitState[table]) {
			return fmt.Errorf("%s is\n%v\nbut with split waits\n%v", table, state[table], splitState[table])
		}
	}
	if !reflect.DeepEqual(history, splitHistory) {
		return fmt.Errorf("the metrics are\n%v\nbut with split waits\n%v", history, splitHistory)
	}
	return cmp.Or(checkClaims(s, claimsOf(state, history)), checkLogs(s, state))
}

// playWithEvidence skips impossible lines. It ends just when a period of the logs does.
func playWithEvidence(lines []string) *Session {
	s := New(Options{JSON: true, Story: true, Evidence: true})
	for _, line := range append(slices.Clip(lines), "load 0") {
		_, _ = s.RunLine(line)
	}
	intoPeriodMs := (s.model.NowMs - sim.StartMs) % 10_000
	_, _ = s.RunLine(fmt.Sprintf("wait %dms", 30_000-intoPeriodMs))
	return s
}

func splitWaits(lines []string) (split []string) {
	for _, line := range lines {
		whole, err := time.ParseDuration(strings.TrimPrefix(line, "wait "))
		if err != nil {
			split = append(split, line)
			continue
		}
		firstMs := whole.Milliseconds() * 2 / 5
		restMs := whole.Milliseconds() - firstMs
		split = append(split, fmt.Sprintf("wait %dms", firstMs), fmt.Sprintf("wait %dms", restMs))
	}
	return split
}

// metricHistory has the value of each row of metrics at the end of each second.
type metricHistory map[string][]int64

func (h metricHistory) sum(id string) (sum int64) {
	for _, value := range h[id] {
		sum += value
	}
	return sum
}

func evidenceOf(told storytest.Story) (storytest.State, metricHistory) {
	state := storytest.State{}
	state.Apply(told.Setup)
	history := metricHistory{}
	endSecond := func() {
		for id, row := range state["metrics"] {
			history[id] = append(history[id], number(row, "value"))
		}
	}
	secondEndMs := int64(sim.StartMs)
	for _, e := range slices.Concat(told.Steps...) {
		timeMs, _ := e.TimeMs.Int64()
		for ; secondEndMs < timeMs; secondEndMs += 1000 {
			endSecond()
		}
		state.Apply(e.Changes)
	}
	endSecond()
	return state, history
}

// claimsOf restates the evidence as the arguments of expect commands.
func claimsOf(state storytest.State, history metricHistory) (claims []string) {
	claim := func(format string, args ...any) { claims = append(claims, fmt.Sprintf(format, args...)) }
	metric := func(id string) int64 { return number(state["metrics"][id], "value") }
	claim("acknowledged-count=%d", history.sum("acknowledged/"))
	claim("failed-count=%d", metric("failed/"))
	claim("acknowledged-lost-count=%d", metric("missing/"))
	claim("--group g processed-count=%d", history.sum("processed/g"))
	claim("--group g lag=%d repeated=%d", metric("lag/g"), metric("repeated/g"))
	claim("--group g out-of-order-count=%d", metric("out-of-order/g"))

	for _, row := range state.Where("topicPartitions", "topic", "orders") {
		isr := strings.Split(row.Text("isr"), ",")
		slices.Sort(isr)
		claim("--partition %v leader=%v isr=%s elr=%v",
			row["partition"], row["leader"], strings.Join(isr, ","), row["elr"])
	}
	for _, row := range state.Where("topicPartitions", "topic", "__consumer_offsets") {
		claim("coordinator=%v", row["leader"])
	}
	for _, row := range state.Where("groupOffsets", "group", "g") {
		claim("--partition %v high-watermark=%v", row["partition"], row["logEndOffset"])
		if row["currentOffset"] != nil {
			claim("--group g --partition %v committed=%v", row["partition"], row["currentOffset"])
		}
	}
	return claims
}

func checkClaims(s *Session, claims []string) error {
	s.Errors = nil
	for _, claim := range claims {
		_, err := s.RunLine("expect " + claim)
		if err != nil || s.Errors != nil {
			return fmt.Errorf("the evidence says %s: %v %s", claim, err, errorsOf(s))
		}
	}
	return nil
}

// checkLogs compares the story's lines with the command's, and their counts with the model's.
func checkLogs(s *Session, state storytest.State) error {
	producerLog, _ := s.RunLine("logs steady")
	consumerLog, _ := s.RunLine("logs cook")
	rest := consumerLog
	var lastMs int64
	for i := range len(state["logLines"]) {
		line := state["logLines"]["line"+strconv.Itoa(i+1)]
		if number(line, "timeMs") < lastMs {
			return fmt.Errorf("%v is out of order", line)
		}
		lastMs = number(line, "timeMs")
		if strings.HasSuffix(line.Text("actor"), "cook") {
			var printed string
			printed, rest, _ = strings.Cut(rest, "\n")
			if !strings.HasSuffix(printed, line.Text("text")) {
				return fmt.Errorf("the story has %v, and the command %q", line, printed)
			}
		}
	}
	if rest != "" {
		return fmt.Errorf("the story lacks\n%s", rest)
	}

	var sent, failed int
	for _, r := range s.model.Records() {
		if r.From.Name == "steady" {
			sent++
			if r.Failed() {
				failed++
			}
		}
	}
	return cmp.Or(
		checkLoggedTotal(producerLog, "Sent", sent),
		checkLoggedTotal(producerLog, "Gave up on", failed),
		checkLoggedTotal(consumerLog, "Processed", len(s.model.Consumer("cook").Processed)))
}

func checkLoggedTotal(log, verb string, want int) error {
	total := 0
	for _, match := range regexp.MustCompile(verb+` (\d+) record`).FindAllStringSubmatch(log, -1) {
		count, _ := strconv.Atoi(match[1])
		total += count
	}
	if total != want {
		return fmt.Errorf("%q adds up to %d, want %d:\n%s", verb, total, want, log)
	}
	return nil
}
