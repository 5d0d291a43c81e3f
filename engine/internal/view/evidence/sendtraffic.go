package evidence

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// sendTraffic is the routine work of a producer since its last line about that.
type sendTraffic struct {
	sent        int
	acks        []*ackRange
	unconfirmed int // the records that have succeeded without an offset, as with acks=0

	// See keys.go.
	keys       map[keyRoute]int // the number of records
	keyed      int              // their sum
	partitions int              // how many the producer knew of when it placed the last of them
}

// ackRange has the rising offsets of a partition's callbacks. A callback names no broker.
type ackRange struct {
	offsetRange
	slowestMs int64
}

func (p *producerLog) countSent(records int) {
	p.traffic.sent += records
	p.waiting += records
	p.markDue()
}

// countAck begins a new summary if a partition's offsets go back, so that no range hides the jump.
func (p *producerLog) countAck(first *model.Record, e event.Completed) {
	var current *ackRange
	for _, acks := range p.traffic.acks {
		if acks.partition == first.Partition.Name {
			current = acks
		}
	}
	hasOffset := e.BaseOffset >= 0
	if hasOffset && current != nil && e.BaseOffset <= current.last {
		p.flush()
		current = nil
	}
	p.waiting -= len(e.Records)
	p.markDue()
	if !hasOffset {
		p.traffic.unconfirmed += len(e.Records)
		return
	}
	if current == nil {
		offsets := offsetRange{partition: first.Partition.Name, first: e.BaseOffset}
		current = &ackRange{offsetRange: offsets}
		p.traffic.acks = append(p.traffic.acks, current)
	}
	current.last = e.BaseOffset + int64(len(e.Records)) - 1
	current.slowestMs = max(current.slowestMs, p.logs.nowMs-first.SentMs)
}

var (
	sentRecords = message{"Sent {0:record}.", "ส่ง {0} record"}
	gotAcks     = message{"Acks: {0}.", "ได้ ack: {0}"}
	ackedWithin = message{"{0} within {1}", "{0} ภายใน {1}"}
	unconfirmed = message{
		"{0:record} succeeded without an offset.",
		"สำเร็จโดยไม่ได้ offset {0} record"}
	stillWaiting = message{"Still waiting: {0:record}.", "ยังรออยู่ {0} record"}
)

func (p *producerLog) writeTraffic() {
	t := p.traffic
	p.traffic = sendTraffic{}
	if t.keyed > 0 {
		p.writeKeys(t)
	}
	var parts []string
	if t.sent > 0 {
		parts = append(parts, p.say(sentRecords, t.sent))
	}
	if t.acks != nil {
		parts = append(parts, p.acksText(t.acks))
	}
	if t.unconfirmed > 0 {
		parts = append(parts, p.say(unconfirmed, t.unconfirmed))
	}
	if parts == nil {
		return
	}
	if p.waiting > 0 {
		parts = append(parts, p.say(stillWaiting, p.waiting))
	}
	p.writeSummary(parts)
}

func (p *producerLog) acksText(all []*ackRange) string {
	var items []string
	for _, acks := range all {
		items = append(items, p.say(ackedWithin, p.rangeText(acks.offsetRange), duration(acks.slowestMs)))
	}
	slices.Sort(items)
	return p.say(gotAcks, strings.Join(items, "; "))
}
