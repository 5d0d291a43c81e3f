package transcript

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

var (
	hasBrokers = message{"{0}; A leads epoch 0, and all are in the ISR",
		"{0} โดย A เป็น leader ของ epoch 0 และทุกตัวอยู่ใน ISR"}
	hasPeers = message{"{0}; each has a replica of every partition, and all are in the ISR",
		"{0} ทุกตัวมี replica ของทุก partition และอยู่ใน ISR"}
	noteMinISR = message{"min.insync.replicas counts as {0}, the number of replicas, as in Kafka",
		"min.insync.replicas มีผลแค่ {0} ตามจำนวน replica เหมือนใน Kafka"}

	copies = message{"fetches from offset {0} and copies {1:batch}; log end {2}, high watermark {3}",
		"fetch จาก offset {0} ได้มา {1} batch · log end {2}, high watermark {3}"}
	copiesNothing = message{"fetches from offset {0}: nothing new; high watermark {1}",
		"fetch จาก offset {0} ไม่มีของใหม่ · high watermark {1}"}
	diverges = message{"fetches from offset {0} after epoch {1}: the leader's epoch {2} ends at {3}",
		"fetch จาก offset {0} ต่อจาก epoch {1} แต่ epoch {2} ของ leader จบที่ {3}"}
	followerOutOfRange = message{
		"fetches from offset {0}, but the leader's log starts at {1} and ends at {2}",
		"fetch จาก offset {0} แต่ log ของ leader เริ่มที่ {1} และจบที่ {2}"}
	cannotCopy = message{"fetches from offset {0}, but cannot continue: {1}",
		"fetch จาก offset {0} แต่ไปต่อไม่ได้: {1}"}
	misaligned = message{"the logs differ, and the leader's batch overlaps its own",
		"log ไม่ตรงกัน และ batch ของ leader ทับกับที่มีอยู่"}
	truncatesLog = message{"truncates its log from {0} to {1}", "ตัด log จาก {0} เหลือ {1}"}
	forgetsEpoch = message{"keeps its log, and forgets an epoch without records",
		"ไม่ต้องตัด log แค่ลบ epoch ที่ไม่มี record ทิ้ง"}
	restartsEmpty = message{"discards its log, and starts again at offset {0}",
		"ทิ้ง log ทั้งหมด แล้วเริ่มใหม่ที่ offset {0}"}
	endsBelowStart = message{"the log ends at {0}, below its saved log start; starts again at {1}",
		"log จบที่ {0} ซึ่งต่ำกว่า log start ที่บันทึกไว้ จึงเริ่ม log ใหม่ที่ offset {1}"}
	cutsToWatermark = message{"is a follower, so it truncates from {0} to its high watermark, {1}",
		"เป็น follower จึงตัด log จาก {0} เหลือแค่ high watermark ของตัวเองคือ {1}"}
	raises = message{"raises the high watermark to {0}", "เลื่อน high watermark ขึ้นเป็น {0}"}

	isUnreachable = message{"nothing is fetched; down or isolated: {0}",
		"ไม่มีการ fetch เพราะ {0} ดับหรือติดต่อไม่ได้"}
	nothingToCopy = message{"all followers are up to date", "follower ทุกตัวตามทันแล้ว"}
	noFollowers   = message{"there are no followers", "ไม่มี follower"}
	notIsolated   = message{"there is nothing to reconnect", "ไม่มีอะไรต้องต่อกลับ"}
	isolates      = message{"{0} is cut off from the other brokers", "{0} ติดต่อ broker อื่นไม่ได้แล้ว"}
	heals         = message{"{0} can reach the other brokers", "{0} ติดต่อ broker อื่นได้แล้ว"}

	leads = message{"{0} leads epoch {1} from offset {2}; ISR {3}",
		"{0} เป็น leader ของ epoch {1} ตั้งแต่ offset {2} · ISR {3}"}
	noteUnclean = message{"{0} was not in the ISR, so whatever it lacks is lost",
		"{0} ไม่ได้อยู่ใน ISR ข้อมูลที่มันไม่มีจึงหายไป"}
	joins  = message{"{0} has caught up and joins; ISR {1}", "{0} ตามทันแล้วจึงเข้า ISR · ISR {1}"}
	leaves = message{"drops {0}, behind for too long; ISR {1}",
		"เอา {0} ออกเพราะตามไม่ทันนานเกินไป · ISR {1}"}
	underMinISR = message{"is below min.insync.replicas={0}, so the high watermark stops",
		"เหลือน้อยกว่า min.insync.replicas={0} ทำให้ high watermark หยุดนิ่ง"}
)

// printWhyNoFetch blames the leaders that cannot be reached, or else the followers. named says that
// the targets are the only followers in question.
func (w *Writer) printWhyNoFetch(named bool) {
	var leaders, followers replica.Set
	for _, r := range w.step.targets {
		if leader := r.Partition.Leader; !leader.Reachable() {
			leaders |= replica.Of(leader.ID)
		}
	}
	for _, n := range w.model.Brokers {
		if !n.Reachable() && (!named || n == w.target().Broker) {
			followers |= replica.Of(n.ID)
		}
	}
	switch {
	case !w.model.IsReplicated():
		w.print("network", noFollowers)
	case leaders|followers != 0:
		w.print("network", isUnreachable, cmp.Or(leaders, followers).String())
	default:
		w.print("network", nothingToCopy)
	}
}

func (w *Writer) printFetched(r *model.Log, e event.Replicated) {
	from, end := e.Request.Offset, e.Offsets.End
	switch {
	case e.Cause == event.Overlap:
		w.printAt(r, "broker", cannotCopy, from, w.say(misaligned))
	case e.Cause == event.TornTail:
		w.printAt(r, "broker", cannotCopy, from, w.say(refusesTornTail))
	case e.Stuck != "":
		w.printAt(r, "broker", cannotCopy, from, e.Stuck)
	case e.Diverges:
		w.printAt(r, "broker", diverges, from, int64(e.Request.LastEpoch), int64(e.Epoch),
			e.EpochEnd)
	case e.Err != kerr.None:
		w.printAt(r, "broker", followerOutOfRange, from, e.Leader.Start, e.Leader.End)
	case e.Batches > 0:
		w.printAt(r, "broker", copies, from, e.Batches, end, e.Offsets.HighWatermark)
	default:
		w.printAt(r, "broker", copiesNothing, from, e.Offsets.HighWatermark)
	}
	switch {
	case e.Stuck != "" || !e.Diverges && e.Err == kerr.None:
	case end < from:
		w.printAt(r, "disk", truncatesLog, from, end)
	case end > from:
		w.printAt(r, "disk", restartsEmpty, end)
	default:
		w.printAt(r, "disk", forgetsEpoch)
	}
}

// printNewStart says so if loading the log emptied it, in the step's events from index from on.
func (w *Writer) printNewStart(r *model.Log, from int) {
	for e := range w.eventsAt(r, from) {
		if e, ok := e.(replica.Truncated); ok {
			w.printAt(r, "recovery", endsBelowStart, e.From, e.To)
		}
	}
}

func (w *Writer) printElected(r *model.Log, e event.Elected) {
	w.printAt(r, "election", leads, e.Leader.String(), int64(e.Epoch), e.Offset, e.ISR.String())
	if e.Unclean {
		w.printAt(r, "note", noteUnclean, e.Leader.String())
	}
	w.printIfUnderMinISR(r, e.ISR)
}

func (w *Writer) printISRChanged(r *model.Log, e event.ISRChanged) {
	if joined := e.To &^ e.From; joined != 0 {
		w.printAt(r, "ISR", joins, joined.String(), e.To.String())
	} else {
		w.printAt(r, "ISR", leaves, (e.From &^ e.To).String(), e.To.String())
	}
	w.printIfUnderMinISR(r, e.To)
}

func (w *Writer) printIfUnderMinISR(r *model.Log, isr replica.Set) {
	if least := r.Partition.MinISR(); len(isr.Names()) < least {
		w.printAt(r, "ISR", underMinISR, least)
	}
}
