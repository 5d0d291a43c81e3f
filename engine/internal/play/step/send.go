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

// Send is the records that an application has handed to a producer in one call.
type Send struct {
	Number  int    // from 1, once it has batches
	From    string // the producer's name
	Acks    int16
	Placed  []*meta.Partition // for each record
	Batches []sim.Outgoing    // by partition

	records    []event.Record
	transactor *Transactor // that has made its batches, or nil
}

// Partitions returns those that get records, in order.
func (s *Send) Partitions() []*meta.Partition {
	if len(s.Placed) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Placed[0].Topic.Partitions()),
		func(p *meta.Partition) bool { return !slices.Contains(s.Placed, p) })
}

// Sends returns the sends that have batches, by their Number.
func (c *Cluster) Sends() []*Send { return c.sends }

// SendOf returns the send that a batch belongs to.
func (c *Cluster) SendOf(b sim.Outgoing) *Send {
	after := sort.Search(len(c.sends), func(i int) bool { return c.sends[i].Batches[0].ID > b.ID })
	return c.sends[after-1]
}

// Queue takes records for a topic, and chooses their partitions unless only is given. A
// transactional producer that has failed takes none.
//
// Differs from Kafka: the Java client moves on after batch.size bytes, to a random partition.
func (c *Producer) Queue(records []batch.NewRecord, t *meta.Topic, only *meta.Partition) *Send {
	s := &Send{From: c.Name, Acks: c.Acks, transactor: c.Txn}
	if c.Txn != nil && c.Txn.Err != kerr.None {
		return s
	}
	all, turn := t.Partitions(), c.nextPartition[t]
	s.Placed, s.records = make([]*meta.Partition, len(records)), make([]event.Record, len(records))
	for i, r := range records {
		var index, hash int
		switch {
		case only != nil:
			s.Placed[i] = only
		case r.Key == nil:
			s.Placed[i], c.nextPartition[t] = all[turn], (turn+1)%len(all)
		default:
			index, hash = client.PartitionForKey(r.Key, len(all))
			s.Placed[i] = all[index]
		}
		s.records[i] = c.newRecord(s.Placed[i], r.Key, r.Value)
		s.records[i].Hash = hash
	}
	c.cluster.Emit(nil, event.RecordsQueued{Records: s.records, Partitioned: only == nil})
	return s
}

// Batching is how a send's batches are made.
type Batching struct {
	SpacingMs int64 // between the timestamps of its records, the last of which is now

	// If not nil, these replace the producer's own, as no real client would.
	Epoch    *int16
	Sequence *int32
}

// Dispatch makes the batches of a send, and transmits them for the first time.
//
// Errors: those of NextBatch and Transmit.
func (c *Producer) Dispatch(s *Send, how Batching, faults sim.Faults) (sent []*sim.Batch, _ error) {
	if how.Epoch != nil || how.Sequence != nil {
		epoch, sequences := c.Epoch, maps.Clone(c.Sequences)
		defer func() { c.undoOverride(sent, epoch, sequences) }()
	}
	if how.Epoch != nil {
		if *how.Epoch > c.Epoch {
			clear(c.Sequences)
		}
		c.Epoch = *how.Epoch
	}
	if err := c.encode(s, how); err != nil {
		return nil, err
	}
	c.cluster.sends = append(c.cluster.sends, s)
	s.Number, s.records = len(c.cluster.sends), nil
	return c.Transmit(s, faults)
}

// encode makes a batch for each partition that gets records.
func (c *Producer) encode(s *Send, how Batching) error {
	records, partitions := make([]batch.NewRecord, 0, len(s.records)), s.Partitions()
	ids, times := make([]int, 0, len(s.records)), make([]int64, 0, len(s.records)) // of all batches
	for part, p := range partitions {
		e := event.BatchCreated{Send: len(c.cluster.sends) + 1}
		if records = records[:0]; len(partitions) > 1 {
			e.Part = part + 1
		}
		for i, r := range s.records {
			if s.Placed[i] == p {
				timeMs := max(c.cluster.NowMs()-int64(len(s.records)-1-i)*how.SpacingMs, 0)
				records = append(records, batch.NewRecord{Timestamp: timeMs, Key: r.Key, Value: r.Value})
				ids, times = append(ids, r.ID), append(times, timeMs)
			}
		}
		first := len(ids) - len(records)
		e.Records, e.TimesMs = slices.Clip(ids[first:]), slices.Clip(times[first:])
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
	}
	return nil
}

// undoOverride returns to the epoch and the sequences from before a send that replaced them, except
// where the broker has appended its batch. The epoch never falls.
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
	c.Epoch, c.Sequences = epoch, sequences
	c.ReportState()
}

// Transmit makes a request for each leader of a send's batches, which may be those of an earlier
// run. It returns the batches by partition.
//
// Errors: only failures of the simulation.
func (c *Producer) Transmit(s *Send, faults sim.Faults) (sent []*sim.Batch, _ error) {
	for _, batches := range byLeader(s.Batches) {
		r, err := c.produce(batches, s.Acks, s.transactor, faults)
		if err != nil {
			return sent, err
		}
		sent = append(sent, r.Batches...)
	}
	slices.SortFunc(sent, func(a, b *sim.Batch) int { return a.ID - b.ID })
	return sent, nil
}

// byLeader groups batches into one request for each leader, in the order of their first batches.
func byLeader(batches []sim.Outgoing) (requests [][]sim.Outgoing) {
	for _, b := range batches {
		i := slices.IndexFunc(requests, func(r []sim.Outgoing) bool {
			return r[0].Partition.Leader == b.Partition.Leader
		})
		if i < 0 {
			i, requests = len(requests), append(requests, nil)
		}
		requests[i] = append(requests[i], b)
	}
	return requests
}
