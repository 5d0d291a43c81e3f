package transcript

import (
	"slices"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// attempt is one batch of a Produce request.
type attempt struct {
	event.Produce
	event.ProducedBatch
	batch *model.Batch
	log   *model.Log // that it was sent to
}

func (w *Writer) attempt(r event.Produce, i int) *attempt {
	b := w.model.Batch(r.Batches[i].ID)
	return &attempt{r, r.Batches[i], b, w.model.Log(r.Broker, b.Partition.Name)}
}

func (w *Writer) attempts(r event.Produce) (all []*attempt) {
	for i := range r.Batches {
		all = append(all, w.attempt(r, i))
	}
	return all
}

// label names a batch by its send, and by a letter if that has several, as in 3b.
func (r *attempt) label() string {
	if r.batch.Part == 0 {
		return strconv.Itoa(r.batch.Send)
	}
	return strconv.Itoa(r.batch.Send) + string(rune('a'+r.batch.Part-1))
}

func (r *attempt) result() string { return syntax.ProduceResult(r.Produce, r.Err) }

func (w *Writer) printSending(r *attempt) {
	b, from, verb, seq := r.batch, w.model.Producer(r.From), sends, ""
	if by := b.Producer; by.ID != batch.NoProducerID {
		seq = ", seq " + producer.Range(by.BaseSequence, b.LastSequence())
		if max(by.Epoch, from.Epoch) > 0 {
			seq = ", epoch " + itoa(int64(by.Epoch)) + seq
		}
		if by.ID != from.ID {
			seq = w.say(oldID, by.ID) + seq
		}
	}
	if b.Attempts > 1 {
		verb = resends
	}
	w.printAt(r.log, "producer", verb, r.From, r.label(), len(b.Records), seq, b.Size,
		narration.Acks(r.Acks))
}

// printResult reports what has become of a request, from the events that are not explained yet.
func (w *Writer) printResult(e event.ProduceHandled) {
	all, isDelivery := w.attempts(e.Produce), e.Late && !e.Delayed
	if isDelivery {
		w.printDelivery(all)
	}
	w.step.request, w.step.explained = w.step.explained, len(w.step.events)
	for _, e := range w.step.events[w.step.request:] {
		w.printTxnEvent(e)
	}
	switch e.Fate {
	case event.Dropped:
		w.print("network", verbatim, w.words.RequestDropped())
	case event.Delayed:
		w.print("network", verbatim, w.held())
	case event.Unreachable:
		w.printOn(all[0].log.Broker, "broker", brokerDown)
	default:
		for _, r := range all {
			w.printDecision(r)
			w.printWrite(r)
		}
	}
	w.printAcks(all)
	for _, r := range all {
		p := r.batch.Partition
		if r.Written.Size > 0 && p == w.model.Partitions[0] { // the step's brokers describe only that
			w.origins[origin{p.Epoch, r.Assigned.Base}] = r.batch
		}
		if r.batch.Attempts == 1 && !isDelivery && r.Verdict() == producer.Duplicate.String() {
			w.step.deduplicated = append(w.step.deduplicated, p)
		}
		w.describeEach(p, "request", "requests",
			func() jsonenc.Object { return w.sendJSON(r, !isDelivery && !w.step.isResending) })
	}
}

func (w *Writer) printDelivery(all []*attempt) {
	result := kerr.None.String()
	for _, r := range all {
		if w.printAt(r.log, "network", deliversBatch, r.label(), r.From); result == kerr.None.String() {
			result = r.result()
		}
	}
	w.describeDelivery(all[0].From, "produce", result)
}

func (w *Writer) describeDelivery(producer, request, result string) {
	w.step.delivered.Add(jsonenc.Object{"producer", producer, "request", request, "error", result})
}

// printAcks says what the producer has heard of a request, and reports a crash in its place.
func (w *Writer) printAcks(all []*attempt) {
	first := all[0]
	if first.Reached == event.NoStage && !first.Delayed {
		w.emit(first.Broker, "", fact{"request-lost", "correlationId", int64(first.CorrelationID)})
	}
	if first.Crashed && first.State != event.Done {
		w.printCrash(first.log.Broker)
	}
	for _, r := range all {
		w.printAt(r.log, "ack", verbatim, w.ack(r))
	}
	if first.Crashed && first.State == event.Done {
		w.printCrash(first.log.Broker)
	}
}

// printDecision says what the broker did with a batch, and why.
func (w *Writer) printDecision(r *attempt) {
	j, at := r.Judged, r.log
	d := narration.Decision{Expected: j.Expected, Got: j.Got,
		Base: r.Assigned.Base, Last: r.Assigned.Last, Judged: j.Verdict != "", LastSeq: j.LastSeq,
		NoWindow: len(j.Window) == 0, Retry: r.batch.Appends > 1}
	for _, kind := range []producer.Kind{producer.Duplicate, producer.OutOfOrder, producer.Fenced} {
		if kind.String() == r.Verdict() {
			d.Kind = kind
		}
	}
	if d.Kind == producer.Duplicate {
		d.Base, d.Last = j.BaseOffset, j.LastOf
	}
	switch refusal := w.step.refusedBatches[r.ID]; {
	case refusal != "":
		w.printAt(at, "broker", verbatim, refusal)
	case d.Kind.String() == r.Verdict():
		w.printAt(at, "broker", verbatim, w.words.Decision(d))
	case r.Reached == event.Assign:
		w.printAt(at, "broker", assigns, w.words.Offsets(d.Base, d.Last))
	default:
		w.printRefusal(at)
	}
	if r.Written.Size > 0 && j.Verdict != "" && !r.Crashed {
		if window := window(at, j.Producer); r.Evicted != "" {
			w.printAt(at, "window", evicts, window, r.Evicted)
		} else {
			w.printAt(at, "window", verbatim, window)
		}
	}
}

var refusals = []struct {
	code kerr.Code
	why  message
}{
	{kerr.InvalidRequiredAcks, refusesAcks},
	{kerr.MessageTooLarge, refusesMessageSize},
	{kerr.RecordListTooLarge, refusesSegmentSize},
	{kerr.NotEnoughReplicas, refusesUnderMinISR},
	{kerr.InvalidRecord, refusesKeyless},
	{kerr.KafkaStorageError, refusesTornTail}, // the simulated disk never fails otherwise
}

func (w *Writer) printRefusal(at *model.Log) {
	for e := range w.eventsAt(at, w.step.request) {
		refused, ok := e.(trace.Refused)
		if !ok {
			continue
		}
		why := refused.Reason
		if code := kerr.Code(refused.Code); w.model.HasTransactions && refusesTransaction(code) {
			why = w.txnRefusal(code)
		}
		for _, known := range refusals {
			if known.code == kerr.Code(refused.Code) {
				why = w.say(known.why)
			}
		}
		w.printAt(at, "broker", verbatim, refused.Name+": "+why)
		return
	}
	w.printAt(at, "broker", reads)
}

func (w *Writer) printWrite(r *attempt) {
	if r.Written.Size == 0 {
		return
	}
	w.printRoll(r.log)
	where, how := "disk", writtenAndSynced
	if w.model.Settings.SkipSync || r.Reached < event.Sync {
		where, how = "cache", writtenToCache
	}
	w.printAt(r.log, where, how, r.Written.Size, r.Written.Pos, r.Assigned.Last+1)
}

// ack says what the producer has heard of a request.
func (w *Writer) ack(r *attempt) string {
	switch code := r.Err; {
	case r.Edited.IsClosed:
		return w.say(ackClosedUnasked)
	case r.Acks == partition.AcksNone:
		return w.say(ackUnasked)
	case r.Delayed:
		return w.say(ackTimesOut)
	case r.Late:
		return w.unheard(r.From)
	case r.State == event.Pending && len(r.Batches) > 1 && !awaitsReplicas(r):
		return w.say(ackWaitsForOthers)
	case r.State == event.Pending:
		return w.say(ackWaits, r.log.HighWatermark, r.log.Partition.ISR.String())
	case !r.Responded && r.State == event.Done:
		return w.words.AckDropped()
	case !r.Responded:
		return w.say(ackMissing)
	case code == kerr.None:
		return w.say(ackSuccess, r.BaseOffset)
	case code == kerr.RequestTimedOut, code == kerr.NotLeaderOrFollower:
		return w.say(ackError, syntax.CodeName(code), int64(code)) + w.say(mayRemain)
	default:
		return w.say(ackError, syntax.CodeName(code), int64(code))
	}
}

// awaitsReplicas reports whether a batch of a waiting request is stored above the high watermark.
func awaitsReplicas(r *attempt) bool {
	if r.Verdict() == producer.Duplicate.String() {
		return r.Judged.LastOf >= r.log.HighWatermark
	}
	return r.Written.Size > 0 && r.Assigned.Last >= r.log.HighWatermark
}

// refusesTransaction reports whether a leader's error is about a transaction.
func refusesTransaction(code kerr.Code) bool {
	return slices.Contains([]kerr.Code{kerr.InvalidProducerEpoch, kerr.ConcurrentTransactions,
		kerr.TransactionAbortable, kerr.InvalidTxnState}, code)
}

// printProduceEnded reports an acks=all request that has waited.
func (w *Writer) printProduceEnded(e event.Produce) {
	for _, r := range w.attempts(e) {
		if e.Edited.IsEdited {
			w.printAt(r.log, "ack", ackOfEdited, w.ack(r))
		} else {
			w.printAt(r.log, "ack", ackOfBatch, r.label(), w.ack(r))
		}
		if w.json {
			w.step.completed.Add(w.locate(r.batch.Partition, r.json()))
		}
	}
	w.printEditedError(e)
	if e.Crashed {
		w.printCrash(w.model.Broker(e.Broker))
	}
}

// json describes a batch, and its request so far.
func (r *attempt) json() jsonenc.Object {
	b := r.batch
	return jsonenc.Object{"batch", b.Send, "producer", r.From, "producerId", b.Producer.ID,
		"firstSeq", int64(b.Producer.BaseSequence), "lastSeq", int64(b.LastSequence()),
		"broker", r.Broker, "acks", int64(r.Acks), "size", b.Size, "error", r.result(),
		"verdict", r.Verdict(), "baseOffset", r.BaseOffset, "responded", r.Responded}
}

// sendJSON describes a batch that has just been sent.
func (w *Writer) sendJSON(r *attempt, withRecords bool) jsonenc.Object {
	o := r.json()
	if r.Written.Size > 0 {
		o = append(o, "written", jsonenc.Object{"file", r.Written.File, "pos", r.Written.Pos,
			"baseOffset", r.Assigned.Base, "lastOffset", r.Assigned.Last})
	}
	if !withRecords {
		return o
	}
	var records jsonenc.Array
	fields := make(jsonenc.Object, 0, 8) // reused
	for _, record := range r.batch.Records {
		if !w.overflows(len(records)) {
			records.Add(fields.WithRecord(record.Key, record.Value))
		}
	}
	return append(o, "records", records)
}
