package partition

import (
	"slices"

	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// DefaultProducerIDExpirationMs is Kafka's producer.id.expiration.ms.
const DefaultProducerIDExpirationMs = 24 * 60 * 60 * 1000

// ProducerState is what DescribeProducers reports about a producer. What it lacks is -1.
type ProducerState struct {
	ID               int64
	Epoch            int16
	LastSequence     int32 // in this epoch
	LastTimestampMs  int64 // of its last batch or marker
	CoordinatorEpoch int32 // of its last marker
	TransactionStart int64 // the first offset of its open transaction
}

// Producers returns those of ProducerIDs, and then by id those that have only a marker in their
// current epoch.
//
// Source: UnifiedLog.activeProducers, 4.1.0.
func (p *Partition) Producers() (states []ProducerState) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range p.knownIDs() {
		states = append(states, p.producerState(id))
	}
	return states
}

func (p *Partition) producerState(id int64) ProducerState {
	state := ProducerState{id, -1, -1, -1, -1, -1}
	if w, ok := p.window(id); ok {
		last := w.At(w.Len() - 1)
		state.Epoch, state.LastSequence, state.LastTimestampMs = w.Epoch(), last.LastSeq, last.TimestampMs
	}
	if s := p.txns.producers[id]; s != nil {
		state.Epoch, state.LastTimestampMs = s.epoch, s.timestampMs
		state.CoordinatorEpoch, state.TransactionStart = s.coordinatorEpoch, s.first
	}
	return state
}

// window returns a producer's window, unless a marker has begun a later epoch.
func (p *Partition) window(id int64) (producer.Window, bool) {
	w, ok := p.table.Window(id)
	if s := p.txns.producers[id]; s != nil && s.epoch != w.Epoch() {
		return producer.Window{}, false
	}
	return w, ok
}

// windowIDs returns the producers that have a window, in the order in which they were first seen.
func (p *Partition) windowIDs() []int64 {
	if !p.txns.used {
		return p.table.IDs()
	}
	return slices.DeleteFunc(p.table.IDs(), func(id int64) bool {
		_, ok := p.window(id)
		return !ok
	})
}

// knownIDs returns all producers, in the order of Producers.
func (p *Partition) knownIDs() []int64 {
	ids := p.windowIDs()
	windows := len(ids)
	for id := range p.txns.producers {
		if _, ok := p.window(id); !ok {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids[windows:])
	return ids
}

// ExpireProducers forgets the producers whose last batch or marker is stamped
// ProducerIDExpirationMs ago or earlier, unless they have an open transaction. Opening does so too;
// after that, the caller decides how often to check.
//
// Source: ProducerStateManager.removeExpiredProducers, 4.1.0.
func (p *Partition) ExpireProducers() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expireProducers()
}

func (p *Partition) expireProducers() {
	if p.cfg.ProducerIDExpirationMs <= 0 || p.cfg.NowMs == nil {
		return
	}
	cutoffMs := p.cfg.NowMs() - p.cfg.ProducerIDExpirationMs
	expired := p.table.ExpireIf(func(id, newestMs int64) bool {
		s := p.txns.producers[id]
		if s == nil {
			return newestMs <= cutoffMs
		} else if s.isIdle(cutoffMs) {
			delete(p.txns.producers, id)
		}
		return s.isIdle(cutoffMs)
	})
	inTable := len(expired)
	for id, s := range p.txns.producers {
		if s.isIdle(cutoffMs) {
			delete(p.txns.producers, id)
			expired = append(expired, id)
		}
	}
	slices.Sort(expired[inTable:])
	for _, id := range expired {
		p.emit(trace.ProducerExpired{Producer: id})
	}
	for id, a := range p.txns.attempts {
		if a.timestampMs <= cutoffMs {
			delete(p.txns.attempts, id)
		}
	}
}

// forgetProducers empties the producer state. The index of aborted transactions stays.
func (p *Partition) forgetProducers() {
	p.table = producer.NewTable()
	p.table.Fencing, p.table.AnyFirstSequence = !p.cfg.NoFencing, p.cfg.ProducerIDExpirationMs > 0
	p.txns = transactions{aborted: p.txns.aborted}
}

func (p *Partition) traceWindows() {
	for _, id := range p.windowIDs() {
		w, _ := p.table.Window(id)
		p.emit(trace.WindowRebuilt{Producer: id, Window: w.Ranges()})
	}
}
