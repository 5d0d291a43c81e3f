package demo

import (
	"fmt"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

const firstCorrelationID = 7

// topicID is 01 02 … 10.
var topicID = [16]byte{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16}

// The states that a demo's record can say of itself.
const (
	stateSent           = "sent"
	stateAcknowledged   = "acknowledged"
	stateUnacknowledged = "unacknowledged"
)

// payload makes n records: an order each, a millisecond apart.
func payload(n int, state string, nowMs int64) []batch.NewRecord {
	recs := make([]batch.NewRecord, n)
	for i := range recs {
		recs[i] = batch.NewRecord{
			Timestamp: nowMs + int64(i),
			Key:       []byte("order-" + strconv.Itoa(i)),
			Value:     []byte(`{"item":"khao soi","qty":2,"baht":130,"state":"` + state + `"}`),
		}
	}
	return recs
}

// request makes a Produce request of one batch.
func request(correlationID int32, acks int16, records []byte) *wire.BatchRequest {
	return &wire.BatchRequest{CorrelationID: correlationID, ClientID: sim.ClientID, Acks: acks,
		TopicID: topicID, Records: records}
}

// newClient returns a producer as the demos' events and frames show it.
func newClient(c *step.Cluster, name string) *step.Producer {
	p := c.NewProducer(name, partition.AcksLeader, false)
	p.NextCorrelationID = firstCorrelationID
	return p
}

// answer is what the demos print and check of one request.
type answer struct {
	correlationID int32
	heard         bool // a response frame came
	code          kerr.Code
	base          int64        // -1 for acks 0, or an error
	before, after int64        // log end offset
	bytes         int64        // written to segments meanwhile
	judged        trace.Judged // the zero Judged for a batch without a producer id
}

// claim ends the demo, unless what it says of this answer holds.
func (a answer) claim(holds bool, what string) {
	if !holds {
		must(fmt.Errorf("%w: %s (request %d: verdict %q, error %v, base offset %d, "+
			"log end %d to %d, %d bytes written)", ErrClaim, what, a.correlationID,
			a.judged.Verdict, a.code, a.base, a.before, a.after, a.bytes))
	}
}

// wrote tells whether this many records, and bytes with them, went into the log.
func (a answer) wrote(records int64) bool {
	return a.after-a.before == records && (a.bytes > 0) == (records > 0)
}

// send sends one batch, and checks that a response arrives unless acks is 0 or the ack is dropped.
func (e *env) send(c *step.Producer, n *sim.Replica, acks int16, b sim.Outgoing,
	f sim.Faults) answer {
	before := n.Log().LogEnd()
	r, err := c.SendBatch(b, acks, f)
	must(err)
	if r.Result.Code == kerr.KafkaStorageError { // a disk's fault is no part of any lesson
		must(fmt.Errorf("the broker cannot write: %s", *r.Result.ErrorMessage))
	}
	e.tap(true, r.Frame)
	a := answer{correlationID: r.CorrelationID, heard: r.Response != nil, code: r.Result.Code,
		base: -1, before: before, after: n.Log().LogEnd(), bytes: r.Written.Size, judged: r.Judged}
	if a.heard {
		e.tap(false, r.Response)
	}
	if acks != partition.AcksNone {
		a.base = r.Result.BaseOffset
	}
	a.claim(a.heard == (acks != partition.AcksNone && !f.DropAck),
		"only acks 0 and a dropped ack have no response")
	return a
}
