package kafka

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// Sender is one run of the Java producer: it batches, sends and retries by itself. This file has
// its turn, which sends the batches that are due.
//
// Source: KafkaProducer, RecordAccumulator, Sender and TransactionManager.
type Sender struct {
	producer *client.Producer
	cluster  *Cluster
	settings meta.ProducerSettings
	network  *network
	metadata *metadataCache // the network's
	timer    *sim.Timer
	wakeup   wakeup
	previous *Sender // the run that this one has replaced, which may still be sending
	isKilled bool
	owner    string
	onIdle   func() // if set, it is called when no record waits for a callback

	pending       []pendingRecord // they wait for metadata or memory, oldest first
	freeMemory    int64           // what is left of buffer.memory
	isOutOfMemory bool            // a record has waited for memory since pending was last empty
	sticky        map[*meta.Topic]*stickyPartition

	queues     []*batchQueue    // in the order of first use
	drainStart int              // the index of the queue whose batch last did not fit into a request
	incomplete []*producerBatch // oldest first; a batch that is done stays until it is the first

	nextIDRequestMs int64           // when it may ask for a producer id; never while it is asking
	fatal           event.Exception // if this is set, every batch fails with it
}

// NewSender starts a producer. If one with this name is running, that is closed as if another
// thread had called close(): it stops lingering, and ends after its last callback. Its loads move
// to the new producer. given lists the settings for its log: see event.ProducerStarted.
func (c *Cluster) NewSender(name string, settings meta.ProducerSettings, given ...string) *Sender {
	return c.newSender(name, settings, event.Consumer{}, given)
}

func (c *Cluster) newSender(name string, settings meta.ProducerSettings,
	owner event.Consumer, given []string) *Sender {
	if old, ok := c.senders[name]; ok {
		old.producer.Replaced = true
		old.network.scheduleTurn()
	}
	s := &Sender{
		cluster:    c,
		previous:   c.senders[name],
		owner:      owner.Name,
		settings:   settings,
		wakeup:     wakeup{cluster: c},
		freeMemory: settings.BufferMemory,
		sticky:     map[*meta.Topic]*stickyPartition{},
	}
	s.settings.BatchSize = max(settings.BatchSize, 1)
	s.producer = c.clients.StartProducer(event.ProducerStarted{
		Name:       name,
		Acks:       settings.Acks,
		Idempotent: settings.Idempotent,
		Settings:   settings,
		Given:      given,
		Owner:      owner,
	})
	s.timer = c.NewTimer(sim.TimeoutsTurn, s.runTurn)
	s.network = newNetwork(c, s.producer.Actor(), networkSettings{
		requestTimeoutMs: settings.RequestTimeoutMs,
		maxInFlight:      settings.MaxInFlight,
		retryBackoffMs:   settings.RetryBackoffMs,
	}, s.runTurn)
	s.metadata = s.network.metadata
	c.senders[name] = s
	return s
}

// Sender returns the latest run of a producer, or nil.
func (c *Cluster) Sender(name string) *Sender { return c.senders[name] }

// Kill ends the producer's process, with its loads and with any earlier run that is still closing.
// No more callbacks run. A request that is on its way still reaches the broker.
func (s *Sender) Kill() {
	s.cluster.loads.Stop(s.producer.Name, nil)
	var abandoned []int
	for run := s; run != nil && !run.isKilled && run.owner == s.owner; run = run.previous {
		run.isKilled = true
		run.timer.Stop()
		run.network.close()
		run.reportIfIdle()
		abandoned = append(abandoned, run.waitingRecords()...)
	}
	slices.Sort(abandoned)
	s.cluster.Emit(nil, event.ProducerKilled{Name: s.producer.Name, Records: abandoned})
}

// Owner returns the name of the consumer whose application has this producer, or "".
func (s *Sender) Owner() string { return s.owner }

// Killed reports whether Kill has been called. Such a producer must not be asked to send.
func (s *Sender) Killed() bool { return s.isKilled }

func (s *Sender) takesRecords() bool { return !s.isKilled && !s.producer.Replaced }

// isIdle reports whether no more callbacks are to come.
func (s *Sender) isIdle() bool {
	return s.isKilled || len(s.incomplete) == 0 && len(s.pending) == 0
}

func (s *Sender) reportIfIdle() {
	if s.onIdle != nil && s.isIdle() {
		s.onIdle()
	}
}

// waitingRecords returns the ids of the records that have had no callback.
func (s *Sender) waitingRecords() (ids []int) {
	for _, b := range s.incomplete {
		if !b.isDone {
			ids = append(ids, b.recordIDs...)
		}
	}
	for _, r := range s.pending {
		ids = append(ids, r.id)
	}
	return ids
}

// runTurn does all that the producer can do now, and sets the timer for its next deadline.
func (s *Sender) runTurn() error {
	s.wakeup.reset()
	s.cluster.Spend(int64(len(s.queues)))
	for { // a new batch may fail at once, which frees its memory for more records
		s.expireBatches()
		progressed := s.accumulatePending()
		if !progressed {
			break
		}
	}
	s.bumpEpochIfNeeded()

	needsID := s.settings.Idempotent && s.producer.ID == batch.NoProducerID
	if needsID {
		s.requestProducerID()
	} else if err := s.sendDueBatches(); err != nil {
		return err
	}

	s.timer.Stop()
	s.reportIfIdle()
	if s.producer.Replaced && s.isIdle() {
		s.network.close()
	} else if s.wakeup.atMs != never {
		s.timer.Set(s.wakeup.atMs)
	}
	return nil
}

// sendDueBatches sends requests for as long as a batch is due and its leader can take a request.
func (s *Sender) sendDueBatches() error {
	for _, q := range s.queues {
		for s.batchDueOrSchedule(q) {
			to := s.metadata.findLeader(q.partition).broker
			if !s.network.readyOrConnect(to) {
				break
			}
			if err := s.sendRequest(to); err != nil {
				return err
			}
		}
	}
	return nil
}

// batchDueOrSchedule reports whether a queue's first batch needs a request now. If the batch is
// lingering, it schedules a turn for the end of linger.ms.
func (s *Sender) batchDueOrSchedule(q *batchQueue) bool {
	b := s.findSendable(q)
	if b == nil {
		return false
	}
	skipsLinger := b.isFull || s.isOutOfMemory || s.producer.Replaced
	return skipsLinger || s.wakeup.dueOrSchedule(b.createdMs+s.settings.LingerMs)
}

// findSendable returns a queue's first batch if a request to its leader may take it, or else nil.
// If the batch is backing off, it schedules a turn for the retry.
func (s *Sender) findSendable(q *batchQueue) *producerBatch {
	b := q.first()
	if b == nil {
		return nil
	}
	leader := s.metadata.findLeader(q.partition)
	waitsForEarlierBatch := s.settings.MaxInFlight == 1 && q.inFlight > 0
	if leader.broker == nil || waitsForEarlierBatch {
		return nil
	}
	hasNewLeader := leader.epoch > b.leaderEpoch // which ends a back-off
	if !hasNewLeader && !s.wakeup.dueOrSchedule(b.retryAtMs) {
		return nil
	}
	if s.settings.Idempotent && !s.isNextInSequence(b) {
		return nil
	}
	return b
}

// drain takes one sendable batch from each partition that a broker leads, whether or not it is due,
// up to max.request.size.
//
// Differs from Kafka: Java stops at a batch that waits for an earlier sequence, and so holds up the
// broker's other partitions too.
func (s *Sender) drain(to *Broker) (batches []*producerBatch) {
	var size int64
	for i := range s.queues {
		index := (s.drainStart + i) % len(s.queues)
		q := s.queues[index]
		b := s.findSendable(q)
		if b == nil || s.metadata.findLeader(q.partition).broker != to {
			continue
		}
		size += b.size
		if size > s.settings.MaxRequestSize && len(batches) > 0 {
			s.drainStart = index
			break
		}
		q.remove(b)
		batches = append(batches, b)
	}
	return batches
}

// sendRequest sends one Produce request to a broker that is ready.
func (s *Sender) sendRequest(to *Broker) (err error) {
	batches := s.drain(to)
	outgoing := make([]sim.Outgoing, len(batches))
	var faults sim.Faults
	for i, b := range batches {
		if b.isSealed() {
			err = s.prepareResend(b, to)
		} else {
			err = s.seal(b, to)
		}
		if err != nil {
			return err
		}
		b.queue.inFlight++
		b.leaderEpoch = s.metadata.findLeader(b.queue.partition).epoch
		b.moveFaults(&faults)
		outgoing[i] = b.sealed
	}

	timeoutMs := s.settings.RequestTimeoutMs
	req := newProduceCall(s.producer, to, outgoing, s.settings.Acks, timeoutMs, faults)
	s.network.send(to, &req.call, func(outcome event.Break) {
		for i, b := range batches {
			b.queue.inFlight--
			if outcome == event.Unbroken {
				s.handleResponse(b, to, req.produce.Batches[i], req.hints[i])
			} else {
				s.handleDisconnect(b, to, outcome)
			}
		}
	})
	return nil
}
