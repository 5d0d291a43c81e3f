package report

import (
	"slices"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/partition"
)

// The headlines about the brokers, and about writes that wait or have waited for them.

// stallMs is how long a record must wait, beyond linger.ms, for that to be worth a headline.
const stallMs = 1000

func isStalled(r *model.Record, nowMs int64) bool {
	return r != nil && nowMs-r.SentMs-r.From.Settings.LingerMs >= stallMs
}

// noteAck follows the callback of a batch, given its first record.
func (h *Headlines) noteAck(r *model.Record) {
	h.lastAckMs = r.CompletedMs
	h.slowestAckMs = max(h.slowestAckMs, r.CompletedMs-r.SentMs)
	h.hasRetried = h.hasRetried || r.Outgoing.Attempts > 1
	if isStalled(r, r.CompletedMs) && !slices.Contains(h.stalled, r.Partition) {
		h.stalled = append(h.stalled, r.Partition)
	}
	if r.Outgoing.Acks != partition.AcksAll && h.model.IsReplicated() {
		h.riskyProducers[r.Partition] = r.From
	}
}

// noteRisk follows a broker's failure or shutdown. If it leads a partition, a record that it has
// just acknowledged with acks=0 or acks=1 may be on no other broker.
func (h *Headlines) noteRisk(broker string) {
	for _, p := range h.model.Partitions {
		producer := h.riskyProducers[p]
		if p.Leader.Name == broker && producer != nil && producer.Acks != partition.AcksAll {
			h.riskyAcks = narration.Acks(producer.Acks)
		}
	}
}

func (h *Headlines) hasHandedOver(b *model.Broker) bool {
	offsets := h.model.OffsetsLog
	if offsets.Leader == b || offsets.Leader == nil && offsets.Replicas.Has(b.ID) {
		return false
	}
	return !slices.ContainsFunc(b.Logs, func(l *model.Log) bool { return l.Partition.Leader == l })
}

func (r *Reporter) isAllDown() bool {
	return !slices.ContainsFunc(r.model.Brokers, func(b *model.Broker) bool { return b.Up })
}

// isFlowing reports whether a load is running, and a record has been acknowledged lately.
func (h *Headlines) isFlowing(nowMs int64) bool {
	hasLoad := slices.ContainsFunc(h.model.Producers,
		func(p *model.Producer) bool { return p.LoadOn(h.model.Topics) > 0 })
	return hasLoad && h.model.Sends.Acknowledged > 0 && nowMs-h.lastAckMs < model.PaceSeconds*1000
}

// writesTo is the subject of a sentence about the writes that stall. It names their partitions,
// unless no other partition has been written to.
func (h *Headlines) writesTo(isAffected func(*model.Partition) bool) string {
	written := 0
	for _, p := range h.model.Partitions {
		if p.Sends.Sent > 0 {
			written++
		}
	}
	names, count := h.partitionNames(isAffected)
	if count == 0 || count == written {
		return h.say("Writes", "การเขียน")
	}
	return h.say("Writes to {0}", "การเขียนลง {0} ", names)
}

func (h *Headlines) stall(nowMs int64) (none Headline) {
	r, lead := h.model.OldestWaiting(), ""
	switch {
	case r != nil && r.From.Buffer.IsFull:
		lead = h.say("The buffer is full, so send() blocks:", "buffer เต็ม send() จึงต้องรอ:")
	case isStalled(r, nowMs):
		writes := h.writesTo(func(p *model.Partition) bool { return isStalled(p.OldestWaiting(), nowMs) })
		lead = h.say("{0} are waiting:", "{0}ค้างอยู่:", writes)
	default:
		return none
	}
	return Headline{lead, h.say("{0}.", "{0}", h.whyWaiting(r))}
}

// outage tells of what is wrong with the cluster, whether or not a write has run into it.
func (h *Headlines) outage() (none Headline) {
	if h.isAllDown() {
		return Headline{
			Lead: h.say("No broker is running,", "ไม่มี broker ทำงานอยู่เลย"),
			Rest: h.say("so nothing can be written or read.", "จึงทั้งเขียนและอ่านไม่ได้"),
		}
	}
	if h.model.ControllerDown {
		return Headline{
			Lead: h.say("The controller is down:", "controller ดับอยู่"),
			Rest: h.say("running leaders carry on, but none can be replaced.",
				"leader ที่ยังอยู่ทำงานต่อได้ แต่เลือกตัวใหม่ไม่ได้"),
		}
	}
	for _, b := range h.model.Brokers {
		if (!b.Up || b.CutOff) && !b.Fenced {
			return Headline{
				Lead: h.say("Broker {0} has fallen silent;", "broker {0} เงียบไป", b.Name),
				Rest: h.say("the controller only notices after {0} without a heartbeat.",
					"controller จะรู้ก็ต่อเมื่อไม่ได้ heartbeat ครบ {0}",
					h.roughly(h.model.Settings.BrokerSessionMs)),
			}
		}
	}
	for _, p := range h.model.Partitions {
		if p.Leaderless {
			return Headline{
				Lead: h.say("{0}:", "{0}", h.haveNoLeader(p)),
				Rest: h.say("{0}.", "เพราะ{0}", h.words.Clause(h.whyLeaderless(p))),
			}
		}
		if isBelowMinISR(p) {
			return h.tooFewInSync(p)
		}
	}
	return none
}

func isBelowMinISR(p *model.Partition) bool { return p.ISR.Len() < p.MinISR() }

// haveNoLeader returns a clause about p, and all that are without a leader for the same reason.
func (r *Reporter) haveNoLeader(p *model.Partition) string {
	names, count := r.partitionNames(func(other *model.Partition) bool {
		return other.Leaderless && r.whyLeaderless(other) == r.whyLeaderless(p)
	})
	return r.say("{0} {1} no leader", "{0} ไม่มี leader", names, inflect(count, "has", "have"))
}

// awaitsUncleanElection reports whether a partition has no leader although any active broker would
// do. That happens if its topic has enabled unclean elections after it lost its leader.
func awaitsUncleanElection(p *model.Partition) bool {
	isActive := func(l *model.Log) bool { return l.Up && !l.Fenced && !l.Stopping }
	return p.Leaderless && p.Topic.Settings.UncleanElection &&
		slices.ContainsFunc(p.Replicas, isActive)
}

func (r *Reporter) whyLeaderless(p *model.Partition) string {
	if awaitsUncleanElection(p) {
		return r.say("the controller tries an unclean election only every 5 minutes, unless you ask "+
			"for one",
			"controller จะลอง unclean election ทุก 5 นาที เว้นแต่จะสั่งเลือกเอง")
	}
	for _, l := range p.Replicas {
		if l.Up && l.Fenced && (p.ISR.Has(l.ID) || p.ELR.Has(l.ID)) {
			return r.say("broker {0} is running, but the controller does not count it as alive",
				"broker {0} ทำงานอยู่ แต่ controller ยังไม่นับว่ากลับมาแล้ว", l.Name)
		}
	}
	return r.say("no live replica is safe to elect", "ไม่เหลือ replica ที่เลือกได้อย่างปลอดภัย")
}

func (h *Headlines) tooFewInSync(p *model.Partition) Headline {
	names, count := h.partitionNames(isBelowMinISR)
	lead := h.say("{0} {1} too few in-sync replicas:", "ISR ของ {0} เหลือน้อยเกินไป",
		names, inflect(count, "has", "have"))
	if l := catchingUp(p.Replicas); l != nil {
		return Headline{lead, h.say("broker {0} is not back in sync yet, so acks=all is refused.",
			"broker {0} ยังตามไม่ทัน จึงเขียนด้วย acks=all ไม่ได้", l.Name)}
	}
	return Headline{lead, h.say(
		"nothing new becomes readable, and any write with acks=all is refused.",
		"จึงเขียนด้วย acks=all ไม่ได้ และยังอ่าน record ใหม่ไม่ได้")}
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

// slowBroker reports a follower whose fetches are delayed.
func (h *Headlines) slowBroker() (headline Headline) {
	for _, p := range h.model.Partitions {
		for _, l := range p.Replicas {
			if !l.IsSlow() || !l.Reachable() || l.Leads() {
				continue
			}
			headline.Lead = h.say("Broker {0} takes {1} longer for each fetch:",
				"broker {0} fetch ช้าลงครั้งละ {1}:", l.Name, h.roughly(l.Slow.DelayMs))
			if p.ISR.Has(l.ID) {
				headline.Rest = h.say("it is still in the ISR, so acks=all and consumers wait for it.",
					"แต่ยังอยู่ใน ISR ทั้ง acks=all และ consumer จึงต้องรอ")
				return headline
			}
			headline.Rest = h.say("it is out of the ISR, so writes do not wait for it.",
				"หลุดจาก ISR แล้ว การเขียนจึงไม่ต้องรอ")
		}
	}
	return headline
}

func (h *Headlines) rejoining() (none Headline) {
	for _, b := range h.model.Brokers {
		if catchingUp(b.Logs) != nil {
			return Headline{
				Lead: h.say("Broker {0} is running, but is not in sync yet:",
					"broker {0} ทำงานอยู่ แต่ยังไม่กลับเข้า ISR", b.Name),
				Rest: h.say("its copies count once it has caught up.", "ต้องตามให้ทันก่อนจึงจะนับเป็นสำเนา"),
			}
		}
	}
	return none
}

// outcome tells how the writes have come through the episode. No send has failed in it, since that
// would be the headline.
func (h *Headlines) outcome(now moment) (none Headline) {
	noFailure := h.say("no send failed", "แอปไม่เจอ error")
	if h.model.Sends.Failed > 0 {
		noFailure = h.say("no further send failed", "แอปไม่เจอ error เพิ่ม")
	}
	slowest, losses := h.roughly(h.slowestAckMs), h.noLoss(now)
	switch {
	case h.stalled != nil:
		coped := h.say("kept the records and waited", "เก็บ record ไว้รอ")
		if h.hasRetried {
			coped = h.say("retried by itself", "retry เอง")
		}
		writes := h.writesTo(func(p *model.Partition) bool { return slices.Contains(h.stalled, p) })
		return Headline{
			Lead: h.say("{0} stalled for up to {1}{2};", "{0}ค้างไปนานสุด {1}{2}", writes, slowest, h.fault),
			Rest: h.say("the producer {0}, so {1}.{2}", "แต่ producer {0} ทำให้{1}{2}",
				coped, noFailure, losses),
		}
	case h.stopped != nil && h.slowestAckMs > 0:
		brokers := h.say("Broker", "broker")
		if len(h.stopped) > 1 {
			brokers = h.say("Brokers", "broker")
		}
		return Headline{
			Lead: h.say("{0} {1} handed over before stopping:", "{0} {1} ส่งต่องานก่อนปิด",
				brokers, list(h.words, h.stopped)),
			Rest: h.say("{0}, and the slowest ack took {1}.{2}", "{0} รอ ack นานสุด {1}{2}",
				noFailure, slowest, losses),
		}
	}
	return none
}

// noLoss returns the sentence that ends an outcome if the run has lost nothing, or else "".
func (h *Headlines) noLoss(now moment) string {
	switch {
	case now.lost.Count > 0 || now.skipped.Count > 0 || h.model.Sends.Abandoned > 0:
		return ""
	case h.riskyAcks != "":
		return h.say(" Nothing is lost, but that was luck: acks={0} waits for no copy.",
			" ที่ไม่มี record หายเป็นเพราะโชคช่วย เนื่องจาก acks={0} ไม่รอสำเนา", h.riskyAcks)
	}
	return h.say(" Nothing is lost.", " และไม่มี record หาย")
}

// absence tells of a broker that the cluster does without.
func (h *Headlines) absence() (none Headline) {
	for _, b := range h.model.Brokers {
		if !b.Up {
			return Headline{
				Lead: h.say("Broker {0} is down,", "broker {0} ไม่ได้ทำงาน", b.Name),
				Rest: h.say("but every partition has a leader.", "แต่ทุก partition ยังมี leader"),
			}
		}
		if b.Isolated {
			return Headline{
				Lead: h.say("Broker {0} is cut off from the other brokers,",
					"broker {0} ติดต่อ broker อื่นไม่ได้", b.Name),
				Rest: h.say("but clients still reach it.", "แต่ client ยังติดต่อ broker {0} ได้", b.Name),
			}
		}
	}
	return none
}

// calm is the headline when nothing is wrong.
func (h *Headlines) calm(nowMs int64) Headline {
	switch sends := h.model.Sends; {
	case sends.Sent == 0:
		return Headline{
			Lead: h.say("The cluster is ready.", "cluster พร้อมแล้ว"),
			Rest: h.say("Nothing has been sent yet.", "ยังไม่มีการส่ง record"),
		}
	case h.isFlowing(nowMs):
		return Headline{
			Lead: h.say("Writes are flowing,", "เขียนได้ตามปกติ"),
			Rest: h.say("and every partition has a leader.", "และทุก partition มี leader"),
		}
	case sends.Waiting() > 0:
		return Headline{
			Lead: h.say("{0:record} waiting:", "มี {0} record รออยู่:", sends.Waiting()),
			Rest: h.say("{0}.", "{0}", h.whyWaiting(h.model.OldestWaiting())),
		}
	default:
		return Headline{
			Lead: h.say("No write is waiting:", "ไม่มีการเขียนค้างอยู่"),
			Rest: h.say("{0} of {1:record} acknowledged.", "ได้ ack แล้ว {0} จาก {1} record",
				sends.Acknowledged, sends.Sent),
		}
	}
}
