package report

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// logState is what has been reported of a log.
type logState struct {
	written       []*model.Stored // without those that it is known to have dropped
	highWatermark int64
	newest        map[*model.Producer]*model.Stored // the batch that each has sent last
	epoch         int32
	isZombie      bool
}

func (r *Reporter) stateOf(l *model.Log) *logState {
	if r.logs[l] == nil {
		r.logs[l] = &logState{newest: map[*model.Producer]*model.Stored{}}
	}
	return r.logs[l]
}

func (r *Reporter) observeBroker(b *model.Broker, what any) {
	switch what := what.(type) {
	case event.Started:
		r.tell("start", "{0} starts, and serves nobody until the controller has accepted it.",
			"{0} เปิดขึ้นมา แต่ยังไม่ให้บริการจนกว่า controller จะรับเข้า cluster")
		for _, l := range b.Logs {
			r.stateOf(l).isZombie = false
		}
	case event.Stopping:
		r.tell("shutdown", "{0} begins a controlled shutdown: it asks to hand over its partitions.",
			"{0} เริ่ม controlled shutdown โดยขอส่งต่อ partition ให้ broker อื่นก่อน")
	case event.Stopped:
		r.tellShared(nil, "stop", BrokerStops)
	case event.Killed:
		r.tell("kill", "{0} is killed: its connections are reset, but its page cache survives.",
			"process ของ {0} ถูก kill ทำให้ connection ขาดทันที แต่ page cache ยังอยู่")
	case event.PowerCut:
		if gone := r.dropped(b.Logs...); gone == nil {
			r.tellShared(nil, "crash", PowerCutLosesNothing)
		} else {
			r.tellShared(gone, "crash", PowerCutLosesCache)
			r.lost(gone)
		}
	case event.Wiped:
		r.tell("wipe", "{0} gets an empty disk.", "{0} เปลี่ยนไปใช้ disk เปล่า")
		r.lost(r.dropped(b.Logs...))
	case event.Isolation:
		switch {
		case !what.Isolated:
			r.tellShared(nil, "heal", Reconnected)
		case what.FromController:
			r.tell("isolate", "{0} is cut off from the other brokers and the controller; clients still "+
				"reach it.", "{0} ติดต่อ broker อื่นและ controller ไม่ได้ แต่ client ยังติดต่อ {0} ได้")
		default:
			r.tellShared(nil, "isolate", CutOffFromBrokers)
		}
	}
}

func (r *Reporter) observeLog(l *model.Log, what any) {
	switch state := r.stateOf(l); what := what.(type) {
	case event.Learned:
		if l.Leads() && l.ActsAsLeader() && what.Epoch != state.epoch {
			r.missing(l.Partition)
		}
		state.epoch = what.Epoch
		if state.isZombie && !l.ActsAsLeader() {
			r.tell("resign", "{0} learns that it no longer leads {1}.",
				"{0} เพิ่งรู้ว่าไม่ได้เป็น leader ของ {1} แล้ว")
			state.isZombie = false
		}
	case trace.Written:
		b := l.Batches[len(l.Batches)-1]
		state.written = append(state.written, b)
		r.written(b)
	case trace.Judged:
		if what.Verdict == producer.Duplicate.String() {
			r.tellOf(l.Incoming.Records, "duplicate", "{0} recognises the retry of {2} by its sequence "+
				"number, and writes nothing.", "{0} รู้จากเลข seq ว่า {2} ถูกส่งซ้ำ จึงไม่เขียนอีก").Recurs = true
		} else if what.Verdict == producer.OutOfOrder.String() &&
			r.followedOf(l.Incoming.Records) != nil {
			it := r.tellOf(l.Incoming.Records, "refuse", "{0} refuses {2}: its sequence number is not the "+
				"next one.", "{0} ปฏิเสธ {2} เพราะเลข seq ไม่ต่อจากตัวก่อนหน้า")
			it.Minor, it.Recurs = true, true
		}
	case trace.Published:
		r.published(l, state.highWatermark)
		state.highWatermark = l.HighWatermark
	case replica.Truncated:
		gone := r.dropped(l)
		if what.Reason == replica.NewStart {
			r.tell("truncate", "{0} discards its log of {1}, and starts again at offset {3}.",
				"{0} ทิ้ง log ของ {1} ทั้งหมด แล้วเริ่มใหม่ที่ offset {3}", what.To)
		} else if gone != nil {
			r.tellOf(gone, "truncate",
				"To follow the leader, {0} truncates {1} to offset {3}, dropping {2}.",
				"{0} ตัด log ของ {1} กลับไปที่ offset {3} เพื่อตาม leader จึงทิ้ง {2}", what.To)
		}
		r.lost(gone)
	case event.Recovered:
		if what.Truncated {
			r.tell("truncate", "Recovery at {0} cuts {3:damaged byte} off the end of {1}.",
				"recovery ของ {0} ตัดส่วนที่เสีย {3} byte ออกจากท้าย {1}", what.Damaged)
		}
		r.lost(r.dropped(l))
	case event.Replicated:
		if what.Stuck != "" && what.Cause != event.LeaderRefused {
			r.tellShared(nil, "refuse", CannotCopy).Recurs = true
		}
	case event.Retained:
		if what.Deleted && l.Leads() {
			r.tell("delete", "Retention deletes old segments of {1}, which now starts at offset {3}.",
				"retention ลบ segment เก่าของ {1} ทำให้ log เริ่มที่ offset {3}", l.Start)
		}
	case event.Compacted:
		if removed := what.Superseded + what.Tombstones + what.Keyless; removed > 0 && l.Leads() {
			r.tell("compact", "Compaction removes {3:outdated record} from {4}.",
				"compaction ลบ record ที่ไม่ใช้แล้ว {3} ตัวออกจาก {4}", removed, l.Partition.Name)
		}
	}
}

func (r *Reporter) written(b *model.Stored) {
	isFollowed := r.followedOf(b.Records) != nil
	if b.Copied {
		if r.checkOrder(b); isFollowed {
			r.tellShared(b.Records, "append", Copies).Minor = true
		}
		return
	}
	if isFollowed {
		r.tellShared(b.Records, "append", Appends, r.words.Offsets(b.Base, b.Last))
	}
	if !b.HasDuplicates() {
		r.checkOrder(b)
		return
	}
	why := r.whyTwice(b.Producer)
	r.tellOf(b.Records, "written-twice", "DUPLICATED: {0} has stored {2} again; {3}.",
		"DUPLICATED: {0} เขียน {2} ซ้ำ เพราะ{3}", why).Recurs = true
}

// checkOrder tells of a batch that a leader appends after a later one of the same producer.
func (r *Reporter) checkOrder(b *model.Stored) {
	first, newest := b.Batch.Records[0], r.stateOf(b.Log).newest
	if last := newest[first.From]; last == nil || last.Standing == model.Lost ||
		last.Batch.Records[0].ID <= first.ID {
		newest[first.From] = b
	} else if !b.Copied {
		r.tellOf(b.Records, "reordered",
			"REORDERED: {0} has stored {2} behind a record that was sent later.",
			"REORDERED: {0} เขียน {2} ไว้หลัง record ที่ส่งมาทีหลัง").Recurs = true
	}
}

func (r *Reporter) published(l *model.Log, from int64) {
	if !l.Up || !l.ActsAsLeader() {
		return
	}
	var passed []*model.Record
	for c := range l.Copies(from, l.HighWatermark) {
		if r.followed[c.Record] {
			passed = append(passed, c.Record)
		}
	}
	if passed != nil {
		r.tellShared(passed, "high-watermark", HighWatermarkRises, l.HighWatermark).Minor = true
	}
}

// dropped returns the records that have gone from the ends of logs since the last call.
func (r *Reporter) dropped(logs ...*model.Log) (gone []*model.Record) {
	seen := map[*model.Batch]bool{}
	for _, l := range logs {
		state := r.stateOf(l)
		keep := len(state.written)
		for keep > 0 && !state.written[keep-1].Standing.IsIntact() {
			keep--
		}
		for _, b := range state.written[keep:] {
			if b.Standing != model.Deleted && b.Standing != model.Compacted && !seen[b.Batch] {
				seen[b.Batch], gone = true, append(gone, b.Records...)
			}
		}
		state.written = state.written[:keep]
	}
	return gone
}

// lost tells of those records that were acknowledged, and of which no intact copy is left.
func (r *Reporter) lost(records []*model.Record) {
	var all []*model.Record
	for _, each := range records {
		has := func(l *model.Log) bool { return each.HeldBy(l.ID) > model.HeldDamaged }
		if fate := each.Fate(); each.Acknowledged() && (fate == model.WasLost || fate == model.Damaged) &&
			!slices.ContainsFunc(each.Partition.Replicas, has) {
			all = append(all, each)
		}
	}
	if all != nil {
		r.tellOf(all, "lost", "LOST: {2}, although acknowledged. No broker has a copy left.",
			"LOST: {2} หายทั้งที่ได้ ack แล้ว และไม่เหลือสำเนาที่ broker ใดเลย")
	}
}
