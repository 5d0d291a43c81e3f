package report

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// stallMs is how long a record must wait, beyond linger.ms, for that to be worth a headline.
const stallMs = 1000

// Headline is the situation, and then its cause or its consequence.
type Headline struct{ Lead, Rest string }

// Headlines sums up a run at any moment. Asking changes nothing, so the answer does not depend on
// where waits end.
type Headlines struct {
	*Reporter
	episode
	lost, duplicated model.Harm // after the last event
	regroupedMs      int64      // when a group last changed
	shortfall        shortfall
}

// episode is what has happened since the last fault or change of pace. Its outcome stays the
// headline until the next one.
type episode struct {
	fault   string   // ends "after …"; "" if it began otherwise
	stopped []string // the brokers that have handed over, one after another

	lostBefore, duplicatedBefore, failedBefore int

	skip Headline // see noteSkipped

	slowestAckMs, lastAckMs int64
	hasStalled, hasRetried  bool
}

// Follow must get each event after the model.
func (h *Headlines) Follow(e event.Event) {
	switch what := e.What.(type) {
	case event.Killed:
		h.begin(h.say(" after {0} was killed", " หลัง {0} ถูก kill", e.Broker))
	case event.PowerCut:
		h.begin(h.say(" after {0} lost power", " หลัง {0} ไฟดับ", e.Broker))
	case event.Isolation:
		if what.Isolated {
			h.begin(h.say(" after {0} was cut off", " หลัง {0} ขาดการติดต่อ", e.Broker))
		}
	case event.Stopping:
		if h.stopped == nil || h.hasStalled {
			h.begin("")
		}
	case event.Stopped:
		if b := h.model.Broker(e.Broker); hasHandedOver(b) && !slices.Contains(h.stopped, b.Name) {
			h.stopped = append(h.stopped, b.Name)
		}
	case event.LoadChanged:
		if what.Rate > 0 {
			h.begin("")
		}
	case event.ControllerPower:
		if !what.Up {
			h.begin("")
		}
	case event.ProducerStarted, event.RateChanged:
		h.begin("")
	case event.ConsumerStarted:
		h.begin("")
		h.noteSkipped(h.model.Consumer(what.Name))
	case event.ConsumerKilled:
		h.consumerEnded(what.Consumer)
	case event.ConsumerExited:
		h.consumerEnded(what.Consumer)
	case event.GroupChanged:
		h.regroupedMs = e.TimeMs
	case event.Processed:
		h.noteShortfall(h.model.Run(what.Consumer).Group)
	case event.Completed:
		if r := h.model.Record(what.Records[0]); !r.Failed() {
			h.slowestAckMs, h.lastAckMs = max(h.slowestAckMs, e.TimeMs-r.SentMs), e.TimeMs
			h.hasStalled = h.hasStalled || isStalled(r, e.TimeMs)
			h.hasRetried = h.hasRetried || r.Outgoing.Attempts > 1
		}
	}
	h.lost, h.duplicated = h.model.Harm()
}

// begin starts an episode, unless writes still wait because of the last one.
func (h *Headlines) begin(fault string) {
	if !isStalled(h.model.OldestWaiting(), h.model.NowMs) {
		h.episode = episode{fault: fault, lostBefore: h.lost.Count,
			duplicatedBefore: h.duplicated.Count, failedBefore: h.model.Sends.Failed}
	}
}

// consumerEnded begins an episode, in which what other consumers have just skipped still counts.
func (h *Headlines) consumerEnded(c event.Consumer) {
	skipped := h.skip
	h.begin("")
	h.skip = skipped
	h.noteSkipped(h.model.Consumer(c.Name))
}

// noteSkipped follows the end of a consumer's run. Counting reads whole logs, so At cannot do it.
func (h *Headlines) noteSkipped(c *model.Consumer) {
	if c.Skipped == nil {
		return
	}
	count, commit := 0, "commit"
	for _, p := range model.PartitionsOf(c.Group.Topics) {
		count += len(c.Group.Skipped(p))
	}
	if c.AutoCommit {
		commit = "auto-commit"
	}
	if count > 0 {
		h.skip = h.headline("{0:record} skipped:|{1} stopped, and its {2} covered records that it "+
			"had polled but not processed.",
			"record ถูกข้ามไป {0} ตัว:|{1} หยุดไป โดย {2} รวม record ที่ poll มาแล้วแต่ยังไม่ได้ประมวลผล",
			count, c.Name, commit)
	}
}

func hasHandedOver(b *model.Broker) bool {
	return !slices.ContainsFunc(b.Logs, func(l *model.Log) bool { return l.Partition.Leader == l })
}

func isStalled(r *model.Record, nowMs int64) bool {
	return r != nil && nowMs-r.SentMs-r.From.Settings.LingerMs >= stallMs
}

// At returns what matters most: harm, then what is wrong now, then how the episode has ended.
func (h *Headlines) At(nowMs int64, backlogs model.Backlogs) Headline {
	p := pace{backlogs, nowMs-h.regroupedMs <= regroupMs}
	return cmp.Or(h.zombieWrites(), h.loss(), h.duplicates(), h.failure(nowMs), h.stall(nowMs),
		h.skip, h.outage(), h.risingLag(p), h.rejoining(), h.outcome(),
		h.absence(), h.backlog(p), h.keepingUp(), h.calm())
}

// headline takes each language's two parts with a | between them.
func (h *Headlines) headline(en, th string, args ...any) Headline {
	enLead, enRest, _ := strings.Cut(en, "|")
	thLead, thRest, _ := strings.Cut(th, "|")
	return Headline{h.say(enLead, thLead, args...), h.say(enRest, thRest, args...)}
}

func (h *Headlines) zombieWrites() (none Headline) {
	r := h.lost.Example
	if r == nil || h.lost.Count <= h.lostBefore || r.Batch.Appends == 0 {
		return none
	}
	if l := r.Partition.Replicas[r.Outgoing.To.ID]; l.Role() == model.Zombie {
		return h.headline("{0} does not know that {1} leads {2} now:|with acks={3}, records that only "+
			"{0} has count as written, and are lost.",
			"{0} ไม่รู้ว่า {1} เป็น leader ของ {2} แล้ว|record ที่มีแค่ใน {0} จึงหาย ทั้งที่ส่งสำเร็จด้วย acks={3}",
			l.Name, r.Partition.Leader.Name, r.Partition.ShortName(), narration.Acks(r.Outgoing.Acks))
	}
	return none
}

func (h *Headlines) loss() (none Headline) {
	r := h.lost.Example
	if h.lost.Count <= h.lostBefore {
		return none
	} else if r.Batch.Attempts == 0 && r.Outgoing.To.Up {
		return none // with acks=0, it is still on its way
	}
	return h.headline("{0:acknowledged record} lost:|{1}.", "record หาย {0} ตัวทั้งที่ส่งสำเร็จ:|{1}",
		h.lost.Count, h.whyLost(r))
}

func (h *Headlines) duplicates() (none Headline) {
	if h.duplicated.Count <= h.duplicatedBefore {
		return none
	}
	r := h.duplicated.Example
	return h.headline(
		"{0:duplicate} in the log:|{1} retried {2}, and the leader stored it again; {3}.",
		"log มี record ซ้ำ {0} ตัว:|{1} retry {2} แล้ว leader เขียนซ้ำเพราะ{3}",
		h.duplicated.Count, r.From.Name, recordName(r), h.whyTwice(r.Batch.Producer))
}

func (h *Headlines) failure(nowMs int64) (none Headline) {
	if h.model.Sends.Failed == h.failedBefore {
		return none
	}
	r, count, more := h.model.LastFailed, h.model.Sends.Failed, ""
	if h.isAllDown() {
		more = h.say(" No broker is running.", " ตอนนี้ไม่มี broker ทำงานอยู่เลย")
	} else if isStored(r) {
		more = h.say(" The log has the record anyway.", " แต่ record นั้นอยู่ใน log แล้ว")
	}
	x := r.Callback.Exception
	tell := func(en, th string) Headline {
		return h.headline(en, th, r.From.Name, x.Name, h.words.Clause(h.cause(x)), more, count)
	}
	switch {
	case h.lastAckMs-r.CompletedMs >= stallMs && h.loadOn(h.model.Topics) > 0 &&
		cmp.Or(h.stall(nowMs), h.outage()) == none:
		return tell("Writes are flowing now,|but {4:send} failed earlier ({1}).",
			"ตอนนี้เขียนได้ตามปกติแล้ว|แต่ก่อนหน้านี้ส่งไม่สำเร็จ {4} record ({1})")
	case count > 1:
		return tell("{4} sends failed, the last with {1}:|{2}.{3}",
			"ส่งไม่สำเร็จ {4} record ตัวล่าสุดได้ {1}|เพราะ{2}{3}")
	}
	return tell("A send of {0} failed with {1}:|{2}.{3}", "{0} ส่งไม่สำเร็จ ได้ {1}|เพราะ{2}{3}")
}

func (r *Reporter) isAllDown() bool {
	return !slices.ContainsFunc(r.model.Brokers, func(b *model.Broker) bool { return b.Up })
}

func (h *Headlines) stall(nowMs int64) (none Headline) {
	switch r := h.model.OldestWaiting(); {
	case r != nil && r.From.Buffer.IsFull:
		return h.headline("The buffer is full, so send() blocks:|{0}.",
			"buffer เต็ม send() จึงต้องรอ:|{0}", h.whyWaiting(r))
	case isStalled(r, nowMs):
		return h.headline("Writes are waiting:|{0}.", "การเขียนค้างอยู่:|{0}", h.whyWaiting(r))
	}
	return none
}

// outage tells of what is wrong with the cluster, whether or not a write has run into it.
func (h *Headlines) outage() (none Headline) {
	if h.isAllDown() {
		return h.headline("No broker is running,|so nothing can be written or read.",
			"ไม่มี broker ทำงานอยู่เลย|จึงทั้งเขียนและอ่านไม่ได้")
	} else if h.model.ControllerDown {
		return h.headline("The controller is down:|running leaders carry on, but none can be replaced.",
			"controller ดับอยู่|leader ที่ยังอยู่ทำงานต่อได้ แต่เลือกตัวใหม่ไม่ได้")
	}
	for _, b := range h.model.Brokers {
		if (!b.Up || b.CutOff) && !b.Fenced {
			return h.headline("{0} has fallen silent;|the controller only notices after {1} without a "+
				"heartbeat.", "{0} เงียบไป|controller จะรู้ก็ต่อเมื่อไม่ได้ heartbeat ครบ {1}",
				b.Name, h.roughly(h.model.Settings.BrokerSessionMs))
		}
	}
	for _, p := range h.model.Partitions {
		if p.Leaderless {
			return h.headline("{0} has no leader:|no live replica is safe to elect.",
				"{0} ไม่มี leader|เพราะไม่เหลือ replica ที่เลือกได้อย่างปลอดภัย", p.ShortName())
		} else if l := catchingUp(p.Replicas); l != nil && p.ISR.Len() < p.MinISR() {
			return h.headline(
				"{0} has too few in-sync replicas:|{1} is still catching up, so acks=all is refused.",
				"ISR ของ {0} เหลือน้อยเกินไป|{1} ยังตามไม่ทัน จึงเขียนด้วย acks=all ไม่ได้", p.ShortName(), l.Name)
		} else if p.ISR.Len() < p.MinISR() {
			return h.headline("{0} has too few in-sync replicas:|acks=all is refused, and nothing new "+
				"becomes readable.",
				"ISR ของ {0} เหลือน้อยเกินไป|จึงเขียนด้วย acks=all ไม่ได้ และยังอ่าน record ใหม่ไม่ได้", p.ShortName())
		}
	}
	return none
}

// catchingUp returns a replica that is on its way back into the ISR, or nil.
func catchingUp(logs []*model.Log) *model.Log {
	for _, l := range logs {
		if l.Reachable() && !l.Stopping && l.Role() == model.Behind && !l.Partition.Leader.Isolated {
			return l
		}
	}
	return nil
}

func (h *Headlines) rejoining() (none Headline) {
	for _, b := range h.model.Brokers {
		if catchingUp(b.Logs) != nil {
			return h.headline(
				"{0} is running, but is not in sync yet:|its copies count once it has caught up.",
				"{0} ทำงานอยู่ แต่ยังไม่กลับเข้า ISR|ต้องตามให้ทันก่อนจึงจะนับเป็นสำเนา", b.Name)
		}
	}
	return none
}

func (h *Headlines) outcome() (none Headline) {
	safe, coped := "", h.say("kept the records and waited", "เก็บ record ไว้รอ")
	if h.lost.Count == 0 {
		safe = h.say(" Nothing is lost.", " และไม่มี record หาย")
	}
	if h.hasRetried {
		coped = h.say("retried by itself", "retry เอง")
	}
	switch slowest := h.roughly(h.slowestAckMs); {
	case h.hasStalled:
		return h.headline("Writes stalled for {0}{1};|the producer {2}, so no send failed.{3}",
			"การเขียนค้างไป {0}{1}|แต่ producer {2} แอปจึงไม่เจอ error{3}", slowest, h.fault, coped, safe)
	case h.stopped != nil && h.slowestAckMs > 0:
		return h.headline("{0} handed over before stopping:|no send failed, and the slowest ack took "+
			"{1}.{2}", "{0} ส่งต่องานก่อนปิด|จึงไม่มี error รอ ack นานสุด {1}{2}",
			list(h.words, h.stopped), slowest, safe)
	}
	return none
}

// absence tells of a broker that the cluster does without.
func (h *Headlines) absence() (none Headline) {
	for _, b := range h.model.Brokers {
		if !b.Up {
			return h.headline("{0} is down,|but every partition has a leader.",
				"{0} ไม่ได้ทำงาน|แต่ทุก partition ยังมี leader", b.Name)
		} else if b.Isolated {
			return h.headline("{0} is cut off from the other brokers,|but clients still reach it.",
				"{0} ติดต่อ broker อื่นไม่ได้|แต่ client ยังติดต่อ {0} ได้", b.Name)
		}
	}
	return none
}

func (h *Headlines) calm() Headline {
	switch sends, load := h.model.Sends, h.loadOn(h.model.Topics); {
	case sends.Sent == 0:
		return h.headline("The cluster is ready.|Nothing has been sent yet.",
			"cluster พร้อมแล้ว|ยังไม่มีการส่ง record")
	case load > 0:
		return h.headline("Writes are flowing|at {0}, and every partition has a leader.",
			"เขียนได้ตามปกติ|{0} และทุก partition มี leader", h.perSecond(load))
	case sends.Waiting() > 0:
		return h.headline("{0:record} waiting:|{1}.", "มี {0} record รออยู่:|{1}",
			sends.Waiting(), h.whyWaiting(h.model.OldestWaiting()))
	}
	return h.headline("No write is waiting:|{0} of {1:record} acknowledged.",
		"ไม่มีการเขียนค้างอยู่|ได้ ack แล้ว {0} จาก {1} record", h.model.Sends.Acknowledged, h.model.Sends.Sent)
}

// roughly writes a duration for reading at a glance.
func (r *Reporter) roughly(ms int64) string {
	if ms < 1000 {
		return itoa(ms) + " ms"
	}
	tenths := (ms + 50) / 100
	return r.say("{0} s", "{0} วินาที", strings.TrimSuffix(itoa(tenths/10)+"."+itoa(tenths%10), ".0"))
}
