package scenario

import (
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// printDecision says what the broker did with a batch, and why.
func (s *Session) printDecision(r *sim.Batch, one *sent) {
	j := r.Judged
	d := narration.Decision{Verdict: producer.Verdict{Expected: j.Expected, Got: j.Got},
		Base: r.Assigned.Base, Last: r.Assigned.Last, Judged: j.Verdict != "", LastSeq: j.LastSeq,
		NoWindow: len(j.Window) == 0, Retry: one.stored}
	for _, kind := range []producer.Kind{producer.Duplicate, producer.OutOfOrder, producer.Fenced} {
		if kind.String() == r.Verdict() {
			d.Kind = kind
		}
	}
	if d.Kind == producer.Duplicate {
		d.Base, d.Last = j.BaseOffset, j.LastOf
	}
	switch {
	case d.Kind.String() == r.Verdict():
		s.print("broker", verbatim, s.words.Decision(d))
	case r.Reached == sim.Assign:
		s.print("broker", assigns, s.words.Offsets(d.Base, d.Last))
	default:
		s.printRefusal()
	}
	if r.Written.Size > 0 && j.Verdict != "" && !r.Crashed {
		if window := s.window(j.Producer); r.Evicted != "" {
			s.print("window", evicts, window, r.Evicted)
		} else {
			s.print("window", verbatim, window)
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

func (s *Session) printRefusal() {
	for _, e := range s.step.events {
		refused, ok := e.Event.(trace.Refused)
		if !ok {
			continue
		}
		why := refused.Reason
		for _, known := range refusals {
			if known.code == kerr.Code(refused.Code) {
				why = s.say(known.why)
			}
		}
		s.print("broker", verbatim, refused.Name+": "+why)
		return
	}
	s.print("broker", reads)
}

func (s *Session) printWrite(r *sim.Batch) {
	if r.Written.Size == 0 {
		return
	}
	s.printRoll()
	where, how := "disk", writtenAndSynced
	if s.config.Settings.SkipSync || r.Reached < sim.Sync {
		where, how = "cache", writtenToCache
	}
	s.print(where, how, r.Written.Size, r.Written.Pos, r.Assigned.Last+1)
}

// ack says what the producer has heard of a request.
func (s *Session) ack(r *sim.Batch) string {
	switch code := r.Result.Code; {
	case r.Acks == partition.AcksNone:
		return s.say(ackUnasked)
	case r.State == sim.Pending:
		return s.say(ackWaits, r.Node.Replica(r.Partition).Log().HighWatermark(),
			r.Partition.ISR.String())
	case r.Response == nil && r.State == sim.Done:
		return s.words.AckDropped()
	case r.Response == nil:
		return s.say(ackMissing)
	case code == kerr.None:
		return s.say(ackSuccess, r.Result.BaseOffset)
	case code == kerr.RequestTimedOut, code == kerr.NotLeaderOrFollower:
		return s.say(ackError, syntax.CodeName(code), int64(code)) + s.say(mayRemain)
	default:
		return s.say(ackError, syntax.CodeName(code), int64(code))
	}
}

// printProduceEnded reports an acks=all request that has waited.
func (s *Session) printProduceEnded(r *sim.Batch) {
	n := s.waiting[r]
	delete(s.waiting, r)
	s.print("ack", ackOfBatch, n, s.ack(r))
	if r.Crashed {
		s.step.node = r.Node.Replica(r.Partition)
		s.printCrash(r.Unsynced, r.Kept)
	}
	if s.options.JSON {
		s.step.completed.Add(s.requestJSON(n, r))
	}
}

// window returns a producer's window as "[0..1 2..2]". The broker must be up.
func (s *Session) window(id int64) string {
	w, _ := s.node().Log().Window(id)
	return "[" + strings.Join(w.Ranges(), " ") + "]"
}
