package kafka

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// Sender is one run of the Java producer, for Kafka mode: a Producer that batches, sends and
// retries by itself. This file has its loop. Records enter in accumulator.go, responses are handled
// in retry.go, and idempotence.go keeps the sequences.
//
// Source: KafkaProducer, RecordAccumulator, Sender and TransactionManager.
type Sender struct {
	producer *client.Producer
	cluster  *Cluster
	settings meta.ProducerSettings
	network  *network
	timer    *sim.Timer
	nextMs   int64 // the earliest deadline that the current turn has seen

	blocked    []sentRecord // that wait for metadata or memory, oldest first
	freeMemory int64
	exhausted  bool // the blocked records wait for memory
	sticky     map[*meta.Topic]*stickyPartition

	queues     []*batchQueue    // in the order of first use
	drainFrom  int              // the queue that last did not fit into a request
	incomplete []*producerBatch // oldest first; some behind the first may be done

	initAtMs int64           // when it may ask for a producer id; math.MaxInt64 while it does
	fatal    event.Exception // if set, every batch fails with it
}

// NewSender starts a Java producer. An earlier run of that name is closed as by close() on another
// thread: it stops lingering, and ends after its last callback. Its loads pass to the new run.
func (p *Cluster) NewSender(name string, settings meta.ProducerSettings) *Sender {
	if old := p.senders[name]; old != nil {
		old.producer.Replaced = true
		old.network.poke()
	}
	s := &Sender{cluster: p, settings: settings, freeMemory: settings.BufferMemory,
		sticky: map[*meta.Topic]*stickyPartition{}}
	s.settings.BatchSize = max(settings.BatchSize, 1)
	s.producer = p.clients.StartProducer(event.ProducerStarted{Name: name, Acks: settings.Acks,
		Idempotent: settings.Idempotent, Settings: settings})
	s.timer = p.NewTimer(sim.TimeoutsTurn, s.runOnce)
	s.network = newNetwork(p, s.producer.Actor(), networkSettings{
		requestTimeoutMs: settings.RequestTimeoutMs, maxInFlight: settings.MaxInFlight,
		retryBackoffMs: settings.RetryBackoffMs}, s.runOnce)
	s.network.poke()
	p.senders[name] = s
	return s
}

// Sender returns the latest run of a Java producer, or nil.
func (p *Cluster) Sender(name string) *Sender { return p.senders[name] }

// runOnce does all that is possible now, and sets the timer for the next deadline.
func (s *Sender) runOnce() error {
	s.nextMs = math.MaxInt64
	s.cluster.Spend(int64(len(s.queues)))
	s.expire()
	for s.admit() { // a new batch may fail at once, which frees its memory again
		s.expire()
	}
	s.resolveSequences()
	if s.settings.Idempotent && !s.producer.Idempotent() {
		s.initProducerID()
	} else if err := s.sendDue(); err != nil {
		return err
	}
	s.timer.Stop()
	if s.producer.Replaced && len(s.incomplete) == 0 && len(s.blocked) == 0 {
		s.network.close()
	} else if s.nextMs < math.MaxInt64 {
		s.timer.Set(s.nextMs)
	}
	return nil
}

// reached reports whether a time has come. If not, the loop runs again by then.
func (s *Sender) reached(ms int64) bool {
	if ms <= s.cluster.NowMs() {
		return true
	}
	s.nextMs = min(s.nextMs, ms)
	return false
}

// sendDue sends requests for as long as a batch is due and its leader can take one.
func (s *Sender) sendDue() error {
	for _, q := range s.queues {
		for s.isDue(q) {
			to := s.network.leader(q.partition).Broker
			if !s.network.ready(to) {
				break
			}
			if err := s.sendRequest(to); err != nil {
				return err
			}
		}
	}
	return nil
}

// isDue reports whether a queue's first batch is a reason for a request.
func (s *Sender) isDue(q *batchQueue) bool {
	b := s.sendable(q)
	return b != nil && (b.full || s.exhausted || s.producer.Replaced ||
		s.reached(b.createdMs+s.settings.LingerMs))
}

// sendable returns a queue's first batch if a request to its leader may take it, or else nil.
func (s *Sender) sendable(q *batchQueue) *producerBatch {
	b := q.first()
	if b == nil {
		return nil
	}
	switch leader := s.network.leader(q.partition); {
	case leader.Broker == nil,
		s.settings.MaxInFlight == 1 && q.inFlight > 0,
		leader.Epoch <= b.leaderEpoch && !s.reached(b.retryAtMs),
		s.settings.Idempotent && !s.isInTurn(b):
		return nil
	}
	return b
}

// drain takes one batch from each partition that a broker leads, whether or not it is due.
//
// Differs from Kafka: Java stops at a batch that waits for an earlier sequence, and so holds up the
// broker's other partitions too.
func (s *Sender) drain(to *Broker) (batches []*producerBatch) {
	var size int64
	for i := range s.queues {
		i = (s.drainFrom + i) % len(s.queues)
		q := s.queues[i]
		b := s.sendable(q)
		if b == nil || s.network.leader(q.partition).Broker != to {
			continue
		}
		if size += b.size; size > s.settings.MaxRequestSize && batches != nil {
			s.drainFrom = i
			break
		}
		q.remove(b)
		batches = append(batches, b)
	}
	return batches
}

func (s *Sender) sendRequest(to *Broker) error {
	batches := s.drain(to)
	outgoing := make([]sim.Outgoing, len(batches))
	var faults sim.Faults
	for i, b := range batches {
		if err := s.seal(b, to.Name); err != nil {
			return err
		}
		b.queue.inFlight++
		b.leaderEpoch, outgoing[i] = s.network.leader(b.queue.partition).Epoch, b.sealed
		b.takeFaults(&faults)
	}
	r := newProduce(s.producer, to, outgoing, s.settings.Acks, s.settings.RequestTimeoutMs, faults)
	s.network.send(to, &r.Call, func(broken event.Break) {
		for i, b := range batches {
			b.queue.inFlight--
			s.handleResponse(b, r.request.Batches[i], r.hints[i], broken)
		}
	})
	return nil
}
