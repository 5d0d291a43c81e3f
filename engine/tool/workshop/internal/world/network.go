package world

import (
	"slices"

	"go.starlark.net/starlark"
)

// Network is the producers of a level's batches. They send in rounds, each with the batches that
// have no ack yet.
type Network struct {
	Acks []StoredBatch // that have reached a producer, each with the offset that it gave

	round    []Batch // what is left of it
	received []Batch
}

// IsAcked reports whether a batch's producer has received an ack for it.
func (n *Network) IsAcked(b Batch) bool {
	return slices.ContainsFunc(n.Acks, func(ack StoredBatch) bool { return ack.Batch == b })
}

// next returns the batch that is sent next, or false if all are acked.
func (n *Network) next(all []Batch) (Batch, bool) {
	n.round = slices.DeleteFunc(n.round, n.IsAcked)
	if len(n.round) == 0 {
		n.round = slices.DeleteFunc(slices.Clone(all), n.IsAcked)
	}
	if len(n.round) == 0 {
		return Batch{}, false
	}
	b := n.round[0]
	n.round = n.round[1:]
	return b, true
}

func (r *Run) receiveBatch(arguments) (starlark.Value, error) {
	n := &r.Network
	b, ok := n.next(r.Setup.Batches)
	if !ok {
		r.tell("Every batch is acked, so nothing more comes.", "ทุก batch ได้ ack แล้ว จึงไม่มีอะไรมาอีก")
		return nil, r.stop(Waiting)
	}
	for lost := 0; r.strikes(LostRequest, lost); lost++ {
		r.tellAs(FaultEvent, "The network loses {0}.", "{0} หายกลางทาง", b)
		b, _ = n.next(r.Setup.Batches) // at least the lost one has no ack
	}
	if slices.Contains(n.received, b) {
		r.tell("Returns {0} again, because its producer has no ack.",
			"ได้ {0} อีกครั้ง เพราะ producer ยังไม่ได้ ack", b)
	} else {
		n.received = append(n.received, b)
		r.tell("Returns {0}, with {1:record}.", "ได้ {0} ซึ่งมี {1} record", b, b.Count)
	}
	return b, nil
}

func (r *Run) ack(args arguments) (starlark.Value, error) {
	b, offset := args.batch(0), args.integer(1)
	if r.strikes(LostAck, 0) {
		r.tellAs(FaultEvent, "The network loses the ack for {0}.", "ack ของ {0} หายกลางทาง", b)
		return starlark.None, nil
	}
	r.Network.Acks = append(r.Network.Acks, StoredBatch{Batch: b, Offset: offset})
	r.noteLastingWork()
	r.tell("Acks {0} with offset {1}.", "ตอบ ack ให้ {0} ว่าอยู่ที่ offset {1}", b, offset)
	r.about(b)
	return starlark.None, nil
}

func (r *Run) refuse(args arguments) (starlark.Value, error) {
	r.tell("Refuses {0}.", "ปฏิเสธ {0}", args.batch(0))
	return starlark.None, nil
}
