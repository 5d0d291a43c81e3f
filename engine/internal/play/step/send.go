package step

import (
	"maps"
	"slices"
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file turns an application's records into batches and requests. The caller passes the records
// to Queue, and the result to Dispatch. Transmit sends the same batches again.

// Send holds the records that an application has handed to a producer in one call.
type Send struct {
	Number  int    // counts from 1; it is 0 until Dispatch
	From    string // the producer's name
	Acks    int16
	Placed  []*meta.Partition // the partition of each record
	Batches []sim.Outgoing    // one for each of Partitions, after Dispatch

	records    []event.Record // nil once they are in Batches
	transactor *Transactor    // the producer that has queued the records, if it is transactional
}

// Partitions returns the partitions that get records, ordered by index.
func (s *Send) Partitions() []*meta.Partition {
	if len(s.Placed) == 0 {
		return nil
	}
	all := slices.Clone(s.Placed[0].Topic.Partitions())
	getsNothing := func(p *meta.Partition) bool { return !slices.Contains(s.Placed, p) }
	return slices.DeleteFunc(all, getsNothing)
}

// Sends returns the sends that have been dispatched, oldest first.
func (c *Cluster) Sends() []*Send { return c.sends }

// SendOf returns the send that a batch belongs to.
func (c *Cluster) SendOf(b sim.Outgoing) *Send {
	isLater := func(i int) bool { return c.sends[i].Batches[0].ID > b.ID }
	firstLater := sort.Search(len(c.sends), isLater)
	return c.sends[firstLater-1]
}

// Queue chooses a partition of a topic for each record. If only is not nil, all go there. Otherwise
// a record goes where the hash of its key says. Records without a key stay together, and those of
// the next send go to the next partition.
//
// A transactional producer that has failed returns a send without records.
//
// Differs from Kafka: for records without a key, the Java client moves on after batch.size bytes,
// to a random partition.
func (c *Producer) Queue(records []batch.NewRecord, t *meta.Topic, only *meta.Partition) *Send {
	s := &Send{From: c.Name, Acks: c.Acks, transactor: c.Txn}
	if c.Txn != nil && c.Txn.Err != kerr.None {
		return s
	}
	s.Placed = make([]*meta.Partition, len(records))
	s.records = make([]event.Record, len(records))
	partitions := t.Partitions()
	keylessIndex := c.nextPartition[t]
	for i, r := range records {
		var index, hash int
		switch {
		case only != nil:
			s.Placed[i] = only
		case r.Key == nil:
			s.Placed[i] = partitions[keylessIndex]
			c.nextPartition[t] = (keylessIndex + 1) % len(partitions)
		default:
			index, hash = client.PartitionForKey(r.Key, len(partitions))
			s.Placed[i] = partitions[index]
		}
		s.records[i] = c.newRecord(s.Placed[i], r.Key, r.Value)
		s.records[i].Hash = hash
	}
	c.cluster.Emit(nil, event.RecordsQueued{Records: s.records, Partitioned: only == nil})
	return s
}

// Batching says how a send's batches are made.
type Batching struct {
	// SpacingMs is the time between the timestamps of two records. The last has the current time.
	SpacingMs int64

	// If not nil, these override the producer's own numbers, which no real client allows.
	Epoch    *int16
	Sequence *int32
}

// Dispatch makes the batches of a send, and transmits them for the first time.
//
// Errors: those of NextBatch and Transmit.
func (c *Producer) Dispatch(s *Send, how Batching, faults sim.Faults) (sent []*sim.Batch, _ error) {
	if how.Epoch != nil || how.Sequence != nil {
		ownEpoch := c.Epoch
		ownSequences := maps.Clone(c.Sequences)
		defer func() { c.undoOverride(sent, ownEpoch, ownSequences) }()
	}
	if how.Epoch != nil {
		if *how.Epoch > c.Epoch {
			clear(c.Sequences)
		}
		c.Epoch = *how.Epoch
	}

	number := len(c.cluster.sends) + 1
	partitions := s.Partitions()
	for i, p := range partitions {
		e := event.BatchCreated{Send: number}
		if len(partitions) > 1 {
			e.Part = i + 1
		}
		if err := c.addBatch(s, p, how, e); err != nil {
			return nil, err
		}
	}
	s.Number = number
	s.records = nil
	c.cluster.sends = append(c.cluster.sends, s)
	return c.Transmit(s, faults)
}

// addBatch encodes a send's records for one partition. It lists them in the event, and emits that.
func (c *Producer) addBatch(s *Send, p *meta.Partition, how Batching, e event.BatchCreated) error {
	count := s.countIn(p)
	records := make([]batch.NewRecord, 0, count)
	e.Records = make([]int, 0, count)
	e.TimesMs = make([]int64, 0, count)
	for i, r := range s.records {
		if s.Placed[i] != p {
			continue
		}
		laterRecords := int64(len(s.records) - 1 - i)
		timeMs := max(c.cluster.NowMs()-laterRecords*how.SpacingMs, 0)
		records = append(records, batch.NewRecord{Timestamp: timeMs, Key: r.Key, Value: r.Value})
		e.Records = append(e.Records, r.ID)
		e.TimesMs = append(e.TimesMs, timeMs)
	}

	if how.Sequence != nil {
		c.Sequences[p] = *how.Sequence
	}
	b, err := c.NextBatch(p, records)
	if err != nil {
		return err
	}
	if c.Txn != nil {
		c.Txn.unacked[p] = append(c.Txn.unacked[p], client.ProducerOf(b))
	}
	s.Batches = append(s.Batches, c.Register(p, b, e))
	return nil
}

// countIn returns how many of the records go to a partition.
func (s *Send) countIn(p *meta.Partition) (count int) {
	for _, placed := range s.Placed {
		if placed == p {
			count++
		}
	}
	return count
}

// undoOverride restores the epoch and the sequences that a send has overridden. Where a broker has
// appended the send's batch, the producer continues after that batch instead, and keeps its epoch
// if that is higher.
func (c *Producer) undoOverride(sent []*sim.Batch, epoch int16,
	sequences map[*meta.Partition]int32) {
	for _, b := range sent {
		if b.Written.Size == 0 {
			continue
		}
		if c.Epoch > epoch {
			epoch = c.Epoch
			clear(sequences)
		}
		sequences[b.Partition] = c.Sequences[b.Partition]
	}
	c.Epoch = epoch
	c.Sequences = sequences
	c.ReportState()
}

// Transmit sends the batches of a send, in one request for each leader. An earlier run of the
// producer may have made them. The result has the order of s.Batches.
func (c *Producer) Transmit(s *Send, faults sim.Faults) (sent []*sim.Batch, _ error) {
	for _, batches := range groupByLeader(s.Batches) {
		r, err := c.produce(batches, s.Acks, s.transactor, faults)
		if err != nil {
			return sent, err
		}
		sent = append(sent, r.Batches...)
	}
	slices.SortFunc(sent, func(a, b *sim.Batch) int { return a.ID - b.ID })
	return sent, nil
}

// groupByLeader returns a list of batches for each leader, in the order of their first batches.
func groupByLeader(batches []sim.Outgoing) (lists [][]sim.Outgoing) {
	for _, b := range batches {
		i := slices.IndexFunc(lists, func(list []sim.Outgoing) bool {
			return list[0].Partition.Leader == b.Partition.Leader
		})
		if i < 0 {
			lists = append(lists, []sim.Outgoing{b})
		} else {
			lists[i] = append(lists[i], b)
		}
	}
	return lists
}
