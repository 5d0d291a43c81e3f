package model

import (
	"kaenlog/engine/internal/event"
)

// What the applications of Kafka mode have sent, and what their callbacks have told them.

// Sends counts records.
type Sends struct {
	Sent, Acknowledged, Failed int
	Abandoned                  int   // by a killed producer
	SlowestAckMs               int64 // from the send to a successful callback
}

// Waiting returns how many have yet to get their callback.
func (s Sends) Waiting() int { return s.Sent - s.Acknowledged - s.Failed - s.Abandoned }

func (s *Sends) complete(r *Record, nowMs int64) {
	if r.Abandoned {
		s.Abandoned++
		return
	}
	if r.Failed() {
		s.Failed++
		return
	}
	s.Acknowledged++
	s.SlowestAckMs = max(s.SlowestAckMs, nowMs-r.SentMs)
}

// Acknowledged reports whether the record's application has been told of success.
func (r *Record) Acknowledged() bool { return r.Batch != nil && r.Batch.Acknowledged }

// Failed reports whether the record's callback has got an exception. A log may have it anyway.
func (r *Record) Failed() bool { return r.Callback != nil && r.Callback.Exception.Name != "" }

// CallbackOffset returns the offset that the record's application has been told, or -1.
func (r *Record) CallbackOffset() int64 {
	if r.Callback == nil || r.Callback.BaseOffset < 0 {
		return -1
	}
	return r.Callback.BaseOffset + int64(r.Index)
}

func (m *Model) handedOver(e event.RecordsQueued) {
	from, topic := m.producers[e.From], m.Topic(e.Topic)
	for _, queued := range e.Records {
		r := m.Record(queued.ID)
		r.From, r.Topic, r.SentMs = from, topic, m.NowMs
		r.deadLetterBy = from.owner
	}
	m.Sends.Sent += len(e.Records)
	from.Buffer.Blocked += len(e.Records)
}

func (m *Model) completed(e event.Completed) {
	for _, id := range e.Records {
		r := m.Record(id)
		if r.Callback, r.CompletedMs = &e, m.NowMs; r.Failed() {
			m.LastFailed = m.Record(e.Records[0]) // a batch expires by its first
		} else if !r.Batch.Acknowledged {
			r.Batch.Acknowledged = true
			r.Batch.recount()
		}
		m.endWait(r)
	}
}

func (m *Model) producerKilled(e event.ProducerKilled) {
	for _, id := range e.Records {
		r := m.Record(id)
		r.Abandoned = true
		if r.Outgoing != nil {
			r.Outgoing.State = Finished
		}
		m.endWait(r)
	}
	p := m.producers[e.Name]
	p.Killed = true
	p.Buffer = Buffer{Batched: map[BatchState]int{}}
}

// IsWaiting reports whether the record has yet to get its callback.
func (r *Record) IsWaiting() bool { return r.Callback == nil && !r.Abandoned }

// endWait counts a record that has got its callback, or has been abandoned.
func (m *Model) endWait(r *Record) {
	m.Sends.complete(r, m.NowMs)
	if r.deadLetterBy != nil {
		m.settleDeadLetter(r.deadLetterBy, r)
	}
	if p := r.Partition; p != nil {
		p.Sends.complete(r, m.NowMs)
		for len(p.waiting) > 0 && !p.waiting[0].IsWaiting() {
			p.waiting = p.waiting[1:]
		}
	}
	for m.answered < len(m.records) && !m.records[m.answered].IsWaiting() {
		m.answered++
	}
}

// OldestWaiting returns the first record that has had no callback, or nil.
func (m *Model) OldestWaiting() *Record {
	if m.answered == len(m.records) {
		return nil
	}
	return m.records[m.answered]
}

// OldestWaiting returns the partition's first record that has had no callback, or nil.
func (p *Partition) OldestWaiting() *Record {
	if len(p.waiting) == 0 {
		return nil
	}
	return p.waiting[0]
}

// Reordered returns the batches whose first copy in the log comes after a batch that their producer
// has sent later. Any of the Candidates counts.
func (p *Partition) Reordered() map[*Batch]bool {
	reordered := map[*Batch]bool{}
	for _, l := range p.Candidates() {
		seen, latest := map[*Batch]bool{}, map[*Producer]int{}
		for _, b := range l.history() {
			first := b.Batch.Records[0]
			if !seen[b.Batch] && first.ID < latest[first.From] {
				reordered[b.Batch] = true
			}
			seen[b.Batch], latest[first.From] = true, max(latest[first.From], first.ID)
		}
	}
	return reordered
}
