package report

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// A headline says only what the model has seen: what was acknowledged, processed, committed or
// lost. It never reasons from a rate that the script has set. This file follows the events and
// ranks the headlines. Their sentences are in the other files whose names begin with headline.

// Headline is the situation, and then its cause or its consequence.
type Headline struct{ Lead, Rest string }

// Headlines sums up a run at any moment. Asking changes nothing, so the answer does not depend on
// where waits end.
type Headlines struct {
	*Reporter
	episode
	groupWatch
	lost, duplicated model.Harm // after the last event
	lastAckMs        int64
	lastHarmMs       int64 // when a record was last lost, duplicated or skipped, or an incident came

	// riskyProducers has the last producer whose record a partition has acknowledged without
	// waiting for its followers.
	riskyProducers map[*model.Partition]*model.Producer

	lastThrown  event.ConsumerThrew
	whyNoCommit map[commitOf]string  // what has last removed a commit
	strandedMs  map[*model.Run]int64 // since when a consumer has been without its coordinator
}

// NewHeadlines returns the headlines of a reporter's run.
func NewHeadlines(r *Reporter) *Headlines {
	return &Headlines{
		Reporter:       r,
		riskyProducers: map[*model.Partition]*model.Producer{},
		whyNoCommit:    map[commitOf]string{},
		strandedMs:     map[*model.Run]int64{},
	}
}

// episode is what has happened since the last fault or change of pace. Its outcome stays the
// headline until the next one.
type episode struct {
	fault   string   // the end of a sentence, such as " after A was killed"; or ""
	stopped []string // the brokers that have handed over, one after another

	// riskyAcks is "0" or "1" if a leader has failed or stopped while it acknowledged records with
	// that setting, and so without waiting for its followers.
	riskyAcks string

	lostBefore, duplicatedBefore, failedBefore int

	whySkipped string // what has last made a group skip records; or ""

	incident  Headline        // the last dead letter, or what has last happened to a group's offsets
	abandoned []*model.Record // the buffer of the last producer that was killed

	resetGroup *model.Group // if the incident is a reset of its offsets

	coordinatorGapMs int64 // the longest that a consumer has been without its coordinator

	slowestAckMs int64
	stalled      []*model.Partition // those with a record that has waited long for its ack
	hasRetried   bool
}

// Follow must get each event after the model.
func (h *Headlines) Follow(e event.Event) {
	h.followFaults(e)
	h.followClients(e)
	h.followGroups(e)
	h.followIncidents(e)
	h.followCoordinator(e)
	lost, duplicated := h.model.Harm()
	if lost.Count > h.lost.Count || duplicated.Count > h.duplicated.Count {
		h.lastHarmMs = e.TimeMs
	}
	h.lost, h.duplicated = lost, duplicated
}

func (h *Headlines) followFaults(e event.Event) {
	switch what := e.What.(type) {
	case event.Killed:
		h.begin(h.say(" after broker {0} was killed", " หลัง broker {0} ถูก kill", e.Broker))
		h.noteRisk(e.Broker)
	case event.PowerCut:
		h.begin(h.say(" after broker {0} lost power", " หลัง broker {0} ไฟดับ", e.Broker))
		h.noteRisk(e.Broker)
	case event.Isolation:
		if what.Isolated {
			h.begin(h.say(" after broker {0} was cut off", " หลัง broker {0} ขาดการติดต่อ", e.Broker))
			h.noteRisk(e.Broker)
		}
	case event.Slowed:
		if what.DelayMs > 0 {
			h.begin(h.say(" after broker {0} became slow", " หลัง broker {0} เริ่มช้า", e.Broker))
		}
	case event.Stopping:
		if h.stopped == nil || h.stalled != nil {
			h.begin("")
		}
		h.noteRisk(e.Broker)
	case event.Stopped:
		if b := h.model.Broker(e.Broker); h.hasHandedOver(b) && !slices.Contains(h.stopped, b.Name) {
			h.stopped = append(h.stopped, b.Name)
		}
	case event.ControllerPower:
		if !what.Up {
			h.begin("")
		}
	case event.FaultsChanged:
		if what.Rule != "" {
			h.begin("")
		}
	}
}

func (h *Headlines) followClients(e event.Event) {
	switch what := e.What.(type) {
	case event.LoadChanged:
		if what.Rate > 0 {
			h.begin("")
		}
	case event.ProducerStarted:
		if !h.model.Producer(what.Name).SendsDeadLetters {
			h.begin("")
		}
	case event.RateChanged:
		h.begin("")
	case event.ConsumerStarted:
		h.begin("")
		h.noteDropped(h.model.Consumer(what.Name))
	case event.ConsumerKilled:
		h.consumerEnded(what.Consumer)
	case event.ConsumerExited:
		h.consumerEnded(what.Consumer)
	case event.OffsetsStored:
		if what.Consumer.Run != 0 {
			h.noteDropped(h.model.Consumer(what.Consumer.Name))
		}
	case event.Positioned:
		h.noteLeap(h.model.Partition(e.Partition), what)
	case event.Completed:
		if r := h.model.Record(what.Records[0]); !r.Failed() {
			h.noteAck(r)
		}
	}
}

// begin starts an episode, unless writes still wait because of the last one.
func (h *Headlines) begin(fault string) {
	h.incident = Headline{} // it is not about those writes, so it ends either way
	if !isStalled(h.model.OldestWaiting(), h.model.NowMs) {
		h.episode = episode{fault: fault, lostBefore: h.lost.Count,
			duplicatedBefore: h.duplicated.Count, failedBefore: h.model.Sends.Failed}
	}
}

// consumerEnded begins an episode, in which what other consumers have just skipped still counts.
func (h *Headlines) consumerEnded(c event.Consumer) {
	whySkipped := h.whySkipped
	h.begin("")
	h.whySkipped = whySkipped
	h.noteDropped(h.model.Consumer(c.Name))
}

// moment is what the headlines of one moment are made from, beside the model.
type moment struct {
	model.Backlogs
	nowMs         int64
	lost, skipped model.Harm
}

// newHarmMs is how long harm comes before all that is wrong now.
const newHarmMs = model.PaceSeconds * 1000

// At returns what matters most: new harm, then what is wrong now, then how the episode has ended.
// Whatever it is about, it also counts the records that the run has lost or skipped.
func (h *Headlines) At(nowMs int64, backlogs model.Backlogs) Headline {
	now := moment{backlogs, nowMs, h.model.Lost(nowMs), h.model.Skipped()}
	loss, skip := h.loss(now), h.skip(now)
	harm := cmp.Or(loss, h.duplicates(), skip, h.killedProducer(), h.incident)
	var newHarm Headline
	if nowMs-h.lastHarmMs < newHarmMs {
		newHarm = harm
	}
	writeProblem := cmp.Or(h.withCommits(cmp.Or(h.failure(nowMs), h.stall(nowMs))),
		h.coordinatorDown(), h.withCommits(h.outage()))
	readProblem := cmp.Or(h.heldUpCommits(), h.stuckConsumer(), h.pollOverrun(), h.zombieReader(),
		h.risingLag(now), h.rebalance(), h.movingPartitions(), h.undiscoveredPartition())
	aftermath := cmp.Or(harm, h.slowBroker(), h.rejoining(), h.withCoordinatorGap(h.outcome(now)),
		h.absence())
	routine := cmp.Or(h.formingGroup(), h.backlog(now), h.idleRetention(nowMs), h.keepingUp(now),
		h.calm(nowMs))
	chosen := cmp.Or(newHarm, writeProblem, readProblem, aftermath, routine)
	isAboutLoss, isAboutSkip := chosen == loss, chosen == skip
	if now.lost.Count > 0 && !isAboutLoss {
		chosen.Rest += h.say(" This run has lost {0:acknowledged record}.",
			" · ที่ผ่านมามี record หาย {0} ตัวทั้งที่ได้ ack แล้ว", now.lost.Count)
	}
	if now.skipped.Count > 0 && !isAboutSkip {
		chosen.Rest += h.say(" Consumers have skipped {0:record}.",
			" · consumer ข้าม record ไปแล้ว {0} ตัว", now.skipped.Count)
	}
	return chosen
}

// roughly writes a duration for reading at a glance.
func (r *Reporter) roughly(ms int64) string {
	if ms < 1000 {
		return itoa(ms) + " ms"
	}
	return r.say("{0} s", "{0} วินาที", oneDecimal(ms, 1000))
}

// oneDecimal writes a quotient, rounded to at most one decimal.
func oneDecimal(dividend, divisor int64) string {
	tenths := (10*dividend + divisor/2) / divisor
	return strings.TrimSuffix(itoa(tenths/10)+"."+itoa(tenths%10), ".0")
}
