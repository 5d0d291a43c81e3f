package step

import (
	"cmp"
	"errors"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/wire"
	"kaenlog/engine/wire/layout"
)

// refusals reports why a broker has not taken an edited frame, and where in it the fault is.
type refusals struct {
	request *sim.Request
	frame   *EditedFrame

	hasReportedEntries bool
}

// errNoByte is for a connection on which nothing arrives. To the reader, that is only io.EOF.
var errNoByte = wire.ErrUnexpectedEOF.At(0, "size", "0 bytes", "4 bytes")

// reportUnreadable reports the error with which the broker has failed to read a request.
func (r *refusals) reportUnreadable(err error) {
	why, ok := errors.AsType[*kerr.Error](err)
	if !ok {
		why = errNoByte
	}
	e := event.FrameRefused{Outcome: event.FrameClosed, Why: event.FrameFaultOf(why)}
	if why.Field != "size" && why.Field != "payload" { // or else the fault is in the size, at 0
		e.Pos = r.frame.Origin(wire.LenPrefix + int(why.Pos)) // the decoder counts from the payload
	} else if errors.Is(why, wire.ErrUnexpectedEOF) {
		e.Outcome = event.FrameAwaited
	}
	r.request.Edited.IsClosed = e.Outcome == event.FrameClosed
	r.report(e)
}

// reportEntries reports each entry that the broker has refused. Only its first call does so.
func (r *refusals) reportEntries() {
	if r.hasReportedEntries {
		return
	}
	r.hasReportedEntries = true
	batches := map[int]*sim.Batch{}
	for _, b := range r.request.Batches {
		batches[b.Entry] = b
	}
	edited := &r.request.Edited
	for i, at := range placesOfEntries(r.frame.Bytes) {
		why, isRefused := errors.AsType[*kerr.Error](r.request.Decoded.Entries[i].Err)
		b := batches[i]
		if !isRefused || b != nil && isInLog(b) {
			continue
		}
		e := event.FrameRefused{Outcome: event.FrameAnswered, Why: event.FrameFaultOf(why),
			Pos: r.frame.Origin(at.of(why))}
		if b == nil {
			edited.Err = cmp.Or(edited.Err, why.Code)
		} else {
			e.Batch = b.ID
		}
		// Without a response, closing is the only way to tell the producer.
		// Source: KafkaApis.handleProduceRequest, 4.1.0.
		edited.IsClosed = r.request.Acks == partition.AcksNone
		r.report(e)
	}
}

// isInLog reports whether the log has a batch, so that its error can only be about replication.
func isInLog(b *sim.Batch) bool {
	return b.Written.Size > 0 || b.Verdict() == producer.Duplicate.String()
}

// report emits a refusal, with the name of the field at its position.
func (r *refusals) report(e event.FrameRefused) {
	e.Field = r.frame.original.Layout().FieldAt(e.Pos)
	r.request.Node.Emit(e)
}

// places has the positions of the fields that concern one entry of a request.
type places struct{ transactionalID, acks, topicID, index, records, batch int }

// placesOfEntries returns those of each entry of a frame that the broker has decoded.
func placesOfEntries(frame []byte) (all []places) {
	w := layout.Walk{Bytes: frame}
	w.Envelope(headerVersion)
	var at places
	for _, f := range w.Fields {
		switch f.Name {
		case "transactional_id":
			at.transactionalID = f.From
		case "acks":
			at.acks = f.From
		case "topic_id":
			at.topicID = f.From
		case "index":
			at.index = f.From
		case "records":
			at.records = f.From
		case "batch":
			at.batch = f.From
			all = append(all, at)
		}
	}
	return all
}

// of returns the position of the field for which a broker has refused the entry.
func (at places) of(why *kerr.Error) int {
	switch why.Code {
	case kerr.TransactionalIDAuthorizationFailed:
		return at.transactionalID
	case kerr.InvalidRequiredAcks, kerr.NotEnoughReplicas:
		return at.acks
	case kerr.UnknownTopicID, kerr.InvalidTopicException:
		return at.topicID
	case kerr.UnknownTopicOrPartition, kerr.NotLeaderOrFollower, kerr.KafkaStorageError:
		return at.index
	case kerr.InvalidTxnState:
		return at.batch + batch.PosAttributes
	case kerr.InvalidTimestamp:
		return at.batch + batch.PosBaseTimestamp
	case kerr.InvalidProducerEpoch:
		return at.batch + batch.PosProducerEpoch
	}
	switch {
	case errors.Is(why, request.ErrTwice):
		return at.index
	case why.Field == "recordsCount": // the log notices a wrong count only at the batch's end
		return at.batch + batch.PosCount
	case why.Pos == kerr.NoPos, why.Field == "records":
		return at.records
	}
	return at.batch + int(why.Pos)
}
