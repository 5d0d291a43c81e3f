// Package broker routes requests to partitions and holds the requests that must wait.
//
// It has no goroutines, sockets or clock of its own. A driver hands it requests, and calls Poll
// whenever replicas have made progress or NextDeadline has passed. Package sim is such a driver.
package broker

import (
	"errors"
	"sync"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/request"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Config applies to all partitions of a broker.
type Config struct {
	NowMs    func() int64
	Trace    trace.Sink // may be nil
	SkipSync bool       // acknowledge without fsync; opening, rolling and stopping still sync
}

// Replicas is what a leader knows about the in-sync replicas of a partition.
type Replicas interface {
	// End returns the lowest log end offset among the in-sync followers.
	End() int64

	// Enough reports whether there are at least min.insync.replicas.
	Enough() bool
}

// Broker is a set of open partitions.
//
// Concurrency: all methods may be called from many goroutines.
type Broker struct {
	cfg Config

	mu         sync.Mutex
	partitions map[request.Partition]*hosted
	opened     []*hosted // the same in order, so that runs are deterministic
	waiting    []*waiting
}

// hosted is a partition that this broker leads.
type hosted struct {
	*partition.Partition
	replicas Replicas // nil if the leader is the only replica
}

// New returns a broker without partitions.
func New(cfg Config) *Broker {
	return &Broker{cfg: cfg, partitions: map[request.Partition]*hosted{}}
}

// Open opens the partition in dir with the broker's clock and trace, and routes requests for
// cfg.TopicID and cfg.Index to it. replicas is nil for a partition without followers.
//
// Errors: those of partition.Open.
func (b *Broker) Open(fsys vfs.FS, dir string, cfg partition.Config,
	replicas Replicas) (*partition.Partition, error) {
	cfg.NowMs, cfg.Trace = b.cfg.NowMs, b.cfg.Trace
	p, err := partition.Open(fsys, dir, cfg)
	if err != nil {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	h := &hosted{p, replicas}
	b.partitions[request.Partition{Topic: cfg.TopicID, Index: cfg.Index}] = h
	b.opened = append(b.opened, h)
	return p, nil
}

func (b *Broker) find(id request.Partition) (*hosted, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if h := b.partitions[id]; h != nil {
		return h, nil
	}
	for known := range b.partitions {
		if known.Topic == id.Topic {
			return nil, partition.ErrUnknownPartition
		}
	}
	return nil, partition.ErrUnknownTopic
}

// Fetch returns whole batches from the one that holds offset up to the high watermark: as many as
// fit in maxBytes, and always the first.
//
// Errors: an unknown partition; those of partition.Partition.Read, if the first batch has one.
// Source: ReplicaManager.readFromLog, 4.1.0.
//
// Differs from Kafka: one fetch continues across segments.
func (b *Broker) Fetch(id request.Partition, offset int64, maxBytes int) ([]batch.Batch, error) {
	h, err := b.find(id)
	if err != nil {
		return nil, err
	}
	var batches []batch.Batch
	for {
		data, err := h.Read(offset, maxBytes)
		if len(batches) == 0 && err != nil {
			return nil, err
		}
		if len(data) == 0 || len(batches) > 0 && len(data) > maxBytes {
			return batches, nil
		}
		maxBytes -= len(data)
		for len(data) > 0 {
			one := batch.Batch(data[:batch.Batch(data).Size()])
			batches, offset, data = append(batches, one), one.LastOffset()+1, data[len(one):]
		}
	}
}

// Close syncs and closes all partitions. Waiting requests get no response.
func (b *Broker) Close() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	var err error
	for _, h := range b.opened {
		err = errors.Join(err, h.Flush(h.LogEnd()), h.Close())
	}
	b.opened, b.waiting = nil, nil
	clear(b.partitions)
	return err
}
