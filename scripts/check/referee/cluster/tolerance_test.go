package cluster

import (
	"math"
	"slices"
	"strings"

	"kaenlog/scripts/check/referee/recording"
)

// How far a number of Kafka's may be from ours. Each allowance is a timer whose phase or jitter a
// script cannot choose. scripts/check/referee/README.md#tolerances lists them.

const (
	// A follower backs off for replica.fetch.backoff.ms, and then a client for retry.backoff.max.ms.
	backoffsMs = 1000 + 1000

	// The longest default among the consumers' heartbeat intervals and auto.commit.interval.ms.
	consumerTimerMs = 5000
)

// The numbers that count records. Any other number but a duration must be equal.
var (
	producedCounts = strings.Fields(`log-end high-watermark acknowledged-count failed-count
		acknowledged-lost-count duplicated-count`)
	consumedCounts = strings.Fields(`lag committed position repeated processed-count handled-count
		skipped-count out-of-order-count`)
)

// tolerance returns milliseconds for a duration. For a count, it returns the records that the
// script's loads send in that time.
func (p *plan) tolerance(name string, q question, attempt recording.Facts) int64 {
	ms := reactionTime.Milliseconds() + p.brokerSlackMs(q.Line) + p.startSlackMs(attempt)
	if q.value == "max-latency" || slices.Contains(consumedCounts, q.value) {
		ms += consumerTimerMs + p.sessionSlackMs(q.Line)
	}
	switch {
	case isDuration(q.value):
		return ms
	case slices.Contains(producedCounts, q.value), slices.Contains(consumedCounts, q.value):
		rate := p.averageLoad()
		if q.has("--partition") {
			rate /= float64(p.partitions)
		}
		return int64(math.Ceil(rate*float64(ms)/1000)) + pollSlack(name, q)
	}
	return 0
}

// pollSlack returns the records that chance may add to a poll whose work is never committed.
func pollSlack(name string, q question) int64 {
	if q.value != "handled-count" && q.value != "repeated" {
		return 0
	}
	switch {
	case strings.HasPrefix(name, "course/on-call-dessert-first"):
		return 10 // max.poll.records: a kitchen may be anywhere in its poll when it is restarted
	case strings.HasPrefix(name, "course/on-call-charged-twice"):
		return 100 // one partition's share of the rush, whose fetch may just miss a poll
	}
	return 0
}

// brokerSlackMs returns the largest allowance for a broker's fault before a line.
func (p *plan) brokerSlackMs(line int) (ms int64) {
	heartbeatMs := number(p.cluster.Settings["broker.heartbeat.interval.ms"])
	maxLagMs := number(p.cluster.Settings["replica.lag.time.max.ms"])
	for _, s := range p.steps {
		if s.Line > line || !p.namesNode(s) {
			continue
		}
		switch {
		case s.name == "kill", s.name == "crash", s.has("--controller"):
			ms = max(ms, backoffsMs+heartbeatMs) // its session runs from its last heartbeat
		case s.name == "isolate", s.name == "slow" && number(s.args[1]) >= maxLagMs:
			ms = max(ms, backoffsMs+maxLagMs/2) // a leader checks its ISR that often
		case s.name == "slow":
			ms = max(ms, number(s.args[1])) // a send may just miss a fetch
		case s.name == "stop", s.name == "restart":
			ms = max(ms, backoffsMs)
		}
	}
	return ms
}

// sessionSlackMs allows for a consumer that is killed before a line. Its session runs from its own
// last heartbeat, whose phase is independent of the heartbeats of the members that take over.
func (p *plan) sessionSlackMs(line int) int64 {
	isConsumer := map[string]bool{}
	for _, s := range p.steps {
		if s.name == "consumer" {
			isConsumer[s.subject()] = true
		}
		if s.Line < line && s.name == "kill" && isConsumer[s.subject()] {
			return consumerTimerMs
		}
	}
	return 0
}

// startSlackMs returns how much longer an outage lasts in real time, because a JVM has to start.
func (p *plan) startSlackMs(attempt recording.Facts) (ms int64) {
	for _, fact := range attempt {
		if p.inRealTime && strings.HasPrefix(fact.Key, pauseKey) {
			ms = max(ms, maxStartMs+number(fact.Value))
		}
	}
	return ms
}

// averageLoad returns the records per second of all loads, over the whole script.
func (p *plan) averageLoad() (average float64) {
	lengthMs := max(p.steps[len(p.steps)-1].NowMs, 1)
	rates := map[[2]string]float64{}
	var previousMs int64
	for _, s := range p.steps {
		for _, rate := range rates {
			average += rate * float64(s.NowMs-previousMs) / float64(lengthMs)
		}
		previousMs = s.NowMs
		if s.name != "load" {
			continue
		}
		rate := perSecond(s.subject())
		if rate == 0 && len(s.options) == 0 {
			clear(rates)
		}
		rates[[2]string{s.options["--from"], s.options["--topic"]}] = rate
	}
	return average
}
