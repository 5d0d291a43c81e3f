package scenario

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/segment"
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

	errNoBroker = message{"there is no broker {0}: begin the script with config replicas={1}",
		"ไม่มี broker {0} ถ้าจะใช้ ต้องขึ้นต้น script ด้วย config replicas={1}"}
	errOneBroker = message{"{0} needs several brokers: begin the script with config replicas=3",
		"{0} ต้องมี broker หลายตัว ให้ขึ้นต้น script ด้วย config replicas=3"}
	errIsLeader = message{"{0} is the leader: name a follower, or none for all",
		"{0} เป็น leader ให้ระบุ follower หรือไม่ระบุเพื่อสั่งทุกตัว"}
	errOutOfSync = message{"{0} is not in the ISR ({1}): let it catch up, or add --unclean",
		"{0} ไม่ได้อยู่ใน ISR ({1}) ต้องให้ตามทันก่อน หรือใส่ --unclean"}
)

func (s *Session) isReplicated() bool { return s.config.Settings.Replicas > 1 }

func (s *Session) canReplicate(c *command, r *sim.Replica) *Error {
	follows := func(r *sim.Replica) bool { return !r.Leads() }
	if c.Has("BROKER") && !slices.ContainsFunc(s.step.targets, follows) {
		return s.impossibleAt(c, r, errIsLeader, r.Name)
	}
	return nil
}

func (s *Session) replicate(c *command) *Error {
	s.step.otherwise = func() { s.printWhyNoFetch(c.Has("BROKER")) }
	if !c.Has("BROKER") {
		var partitions []*meta.Partition
		for _, r := range s.step.targets {
			partitions = append(partitions, r.Partition)
		}
		return s.failure(c, s.cluster.Replicate(partitions...))
	}
	for _, r := range s.step.targets {
		if r.Leads() {
			continue
		}
		fetch, err := s.cluster.FetchOnce(r)
		if fetch != nil {
			fetch.Changed = true // it was asked for, so it is reported in any case
		}
		if err != nil {
			return s.failure(c, err)
		}
	}
	return nil
}

// printWhyNoFetch blames the leaders that cannot be reached, or else the followers. named says that
// the targets are the only followers in question.
func (s *Session) printWhyNoFetch(named bool) {
	var leaders, followers replica.Set
	for _, r := range s.step.targets {
		if leader := s.cluster.LeaderOf(r.Partition); !leader.Reachable() {
			leaders |= replica.Of(leader.ID)
		}
	}
	for _, n := range s.cluster.Nodes() {
		if !n.Reachable() && (!named || n == s.target().Node) {
			followers |= replica.Of(n.ID)
		}
	}
	switch {
	case !s.isReplicated():
		s.print("network", noFollowers)
	case leaders|followers != 0:
		s.print("network", isUnreachable, cmp.Or(leaders, followers).String())
	default:
		s.print("network", nothingToCopy)
	}
}

func (s *Session) isolate(*command) *Error {
	s.target().Isolate(true)
	s.print("network", isolates, s.target().Name)
	return nil
}

// heal reconnects the named broker, or else all.
func (s *Session) heal(c *command) *Error {
	s.step.otherwise = func() { s.print("network", notIsolated) }
	for _, n := range s.cluster.Nodes() {
		if n.Isolated && (n == s.target().Node || !c.Has("BROKER")) {
			n.Isolate(false)
			s.print("network", heals, n.Name)
		}
	}
	return nil
}

func (s *Session) canElect(c *command, r *sim.Replica) *Error {
	if err := cmp.Or(s.needBrokers(c, r), s.needUp(c, r)); err != nil {
		return err
	}
	if isr := r.Partition.ISR; !isr.Has(r.ID) && !c.Has("--unclean") {
		return s.impossibleAt(c, r, errOutOfSync, r.Name, isr.String())
	}
	return nil
}

func (s *Session) elect(c *command, r *sim.Replica) *Error {
	s.watcher.Electing(r, c.Has("--unclean"))
	return s.failure(c, s.cluster.Elect(r, c.Has("--unclean")))
}

func (s *Session) printFetched(r *sim.Replica, e *sim.Fetched) {
	from, res, end := e.Request.Offset, e.Response, e.Offsets.End
	switch {
	case errors.Is(e.Err, segment.ErrOffsetOrder):
		s.printAt(r, "broker", cannotCopy, from, s.say(misaligned))
	case errors.Is(e.Err, segment.ErrTornTail):
		s.printAt(r, "broker", cannotCopy, from, s.say(refusesTornTail))
	case e.Err != nil:
		s.printAt(r, "broker", cannotCopy, from, e.Err.Error())
	case res.Diverges:
		s.printAt(r, "broker", diverges, from, int64(e.Request.LastEpoch), int64(res.Epoch),
			res.EpochEnd)
	case res.Err != nil:
		s.printAt(r, "broker", followerOutOfRange, from, res.Start, res.End)
	case e.Batches > 0:
		s.printAt(r, "broker", copies, from, e.Batches, end, e.Offsets.HighWatermark)
	default:
		s.printAt(r, "broker", copiesNothing, from, e.Offsets.HighWatermark)
	}
	switch {
	case e.Err != nil || !res.Diverges && res.Err == nil:
	case end < from:
		s.printAt(r, "disk", truncatesLog, from, end)
	case end > from:
		s.printAt(r, "disk", restartsEmpty, end)
	default:
		s.printAt(r, "disk", forgetsEpoch)
	}
}

// printNewStart says so if loading the log emptied it, in the step's events from index from on.
func (s *Session) printNewStart(r *sim.Replica, from int) {
	for e := range s.eventsAt(r, from) {
		if e, ok := e.(replica.Truncated); ok {
			s.printAt(r, "recovery", endsBelowStart, e.From, e.To)
		}
	}
}

func (s *Session) printElected(r *sim.Replica, e sim.Elected) {
	s.printAt(r, "election", leads, e.Leader.Name, int64(e.Epoch), e.Offset, e.ISR.String())
	if e.Unclean {
		s.printAt(r, "note", noteUnclean, e.Leader.Name)
	}
	s.printIfUnderMinISR(r, e.ISR)
}

func (s *Session) printISRChanged(r *sim.Replica, e sim.ISRChanged) {
	if joined := e.To &^ e.From; joined != 0 {
		s.printAt(r, "ISR", joins, joined.String(), e.To.String())
	} else {
		s.printAt(r, "ISR", leaves, (e.From &^ e.To).String(), e.To.String())
	}
	s.printIfUnderMinISR(r, e.To)
}

func (s *Session) printIfUnderMinISR(r *sim.Replica, isr replica.Set) {
	settings := r.Partition.Topic.Settings()
	if least := min(settings.MinISR, settings.Replicas); int64(len(isr.Names())) < least {
		s.printAt(r, "ISR", underMinISR, least)
	}
}

func (s *Session) showReplicas(p *meta.Partition) error {
	table := newTable("lllrrrll", "broker", "state", "ISR", "start", "HW", "end", "epochs", "log")
	for _, n := range s.cluster.Nodes() {
		r := n.Replica(p)
		log, err := s.logColumns(r)
		epochs, epochsErr := r.Epochs()
		if err := errors.Join(err, epochsErr); err != nil {
			return err
		}
		role, inSync := "follower", "-"
		if r.Leads() {
			role = "leader"
		}
		if p.ISR.Has(n.ID) {
			inSync = "in"
		}
		var starts list
		for _, e := range epochs {
			starts.add(e.String())
		}
		table.Add(n.Name, strings.Join(append([]string{role}, troubles(n)...), ","), inSync,
			log[0], log[1], log[2], starts.String(), log[3])
		if s.overflows(table.Size()) {
			return nil
		}
	}
	s.printTableOf(p, table)
	return nil
}

// logColumns returns a replica's log start, high watermark, log end and values.
func (s *Session) logColumns(r *sim.Replica) ([]string, error) {
	offsets, err := r.Offsets()
	values, readErr := logValues(r, int(min(s.options.MaxBytes, math.MaxInt32)))
	return []string{itoa(offsets.Start), itoa(offsets.HighWatermark), itoa(offsets.End), values},
		errors.Join(err, readErr)
}

func troubles(n *sim.Node) (all []string) {
	if !n.Up() {
		all = append(all, "down")
	}
	if n.Isolated {
		all = append(all, "isolated")
	}
	return all
}
