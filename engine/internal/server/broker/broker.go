// Package broker routes requests to partitions and holds the requests that must wait.
//
// It has no goroutines, sockets or clock of its own. A driver hands it requests, and calls Poll
// whenever replicas have made progress or NextDeadline has passed. Its drivers are the packages
// sim and kafkaapi.
package broker

import (
	"errors"
	"slices"
	"sync"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Config applies to all partitions of a broker.
type Config struct {
	NowMs    func() int64
	Trace    trace.Sink // may be nil
	SkipSync bool       // acknowledge without fsync; opening, rolling and stopping still sync

	Rules partition.ProduceRules
}

// Replicas is what a leader knows about the in-sync replicas of a partition.
type Replicas interface {
	// End returns the lowest log end offset among the in-sync followers.
	End() int64

	// Enough reports whether there are at least min.insync.replicas.
	Enough() bool
}

// Leadership is implemented by the Replicas of a partition whose leader can change.
type Leadership interface {
	// CheckProduce returns why a batch with these acks is refused before it is appended, or nil.
	CheckProduce(acks int16) error

	// CheckFetch returns why a client that knows this leader epoch may not read, or nil.
	CheckFetch(leaderEpoch int32) error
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

	fetchMu sync.Mutex // taken after mu
	parked  []*parked
}

// hosted is a partition on this broker.
type hosted struct {
	*partition.Partition
	replicas Replicas // nil if the leader is the only replica
}

func (h *hosted) checkProduce(acks int16) error {
	if l, ok := h.replicas.(Leadership); ok {
		return l.CheckProduce(acks)
	}
	return nil
}

func (h *hosted) checkFetch(leaderEpoch int32) error {
	if l, ok := h.replicas.(Leadership); ok {
		return l.CheckFetch(leaderEpoch)
	}
	return nil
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

// ClosePartition closes an open partition that has no request in progress.
func (b *Broker) ClosePartition(id request.Partition) error {
	b.mu.Lock()
	h := b.partitions[id]
	delete(b.partitions, id)
	b.opened = slices.DeleteFunc(b.opened, func(other *hosted) bool { return other == h })
	b.mu.Unlock()
	return h.Close()
}

// ExpireProducers forgets idle producers: see partition.Partition.ExpireProducers.
func (b *Broker) ExpireProducers() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, h := range b.opened {
		h.ExpireProducers()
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
