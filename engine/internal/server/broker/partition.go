package broker

import (
	"cmp"
	"errors"
	"path"
	"sync/atomic"

	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/partition"
)

// Partition is a broker's copy of a partition. Read Log freely, but change it through the broker,
// which has to wake the requests that wait for it.
type Partition struct {
	*meta.Partition
	Log   *partition.Partition
	Known meta.Leadership // see ApplyRole

	broker   *Broker
	replica  *replica.Replica
	settings atomic.Pointer[meta.Settings]

	flushing    flushState
	damaged     atomic.Pointer[string] // the last log file that was found damaged while it was active
	cleanFailed bool                   // guarded by Broker.cleaning

	// Produce requests wait for the high watermark or the role to change, fetches for any change.
	producers, consumers delay.Key
}

// dir returns the directory of a partition.
func (c *Config) dir(p *meta.Partition) string {
	return cmp.Or(c.Demo.Dir, path.Join(c.Dir, p.Name()))
}

// Host opens or creates partitions that are new in the cluster's metadata, as Start does. Their
// logs recover by Kafka's rule, which the scenarios and the demos teach.
func (b *Broker) Host(partitions []*meta.Partition) error {
	for _, m := range partitions {
		cfg := b.logConfig(m, m.Topic.Settings())
		cfg.CutIntactBatches = true
		log, err := partition.Open(b.cfg.FS, b.cfg.dir(m), cfg)
		if err != nil {
			return err
		}
		p := b.newPartition(m, log)
		if !b.replicates() {
			p.replica.LeadAlone(log, nil)
		} else if err := p.replica.Load(log); err != nil {
			return errors.Join(err, log.Close())
		}
		b.add(p)
	}
	return nil
}

// add routes requests to partitions.
func (b *Broker) add(partitions ...*Partition) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range partitions {
		b.byID[p.ID()], b.partitions = p, append(b.partitions, p)
	}
}

func (b *Broker) newPartition(m *meta.Partition, log *partition.Partition) *Partition {
	s, c := m.Topic.Settings(), &b.cfg
	p := &Partition{Partition: m, Log: log, Known: meta.UnknownLeadership, broker: b,
		replica: replica.New(
			replica.Config{Count: int(s.Replicas), MinISR: m.EffectiveMinISR(s),
				LagTimeMaxMs:            cmp.Or(s.ReplicaLagTimeMaxMs, replica.DefaultLagTimeMaxMs),
				FetchMaxBytes:           int(cmp.Or(s.ReplicaFetchMaxBytes, replica.DefaultFetchMaxBytes)),
				TruncateToHighWatermark: s.TruncateToHighWatermark},
			replica.Host{ID: c.ID, FS: c.FS, Dir: c.dir(m), SkipSync: !syncsEachBatch(s), NowMs: c.NowMs,
				Trace: b.sink(m), Checkpoints: b.checkpoints, Alive: c.Alive})}
	p.settings.Store(s)
	p.flushing.lastMs.Store(c.NowMs())
	return p
}

// Settings returns the topic's settings as this broker knows them, which may be out of date.
func (p *Partition) Settings() *meta.Settings { return p.settings.Load() }

// Reconfigure applies new settings of the topic, from the next request on. If min.insync.replicas
// has fallen, the next Poll may advance the high watermark.
//
// Errors: those of partition.Partition.Reconfigure; the file system's.
// Source: LogManager.updateTopicConfig, 4.1.0.
func (p *Partition) Reconfigure(s *meta.Settings) (err error) {
	p.settings.Store(s)
	if p.broker.replicates() {
		p.replica.Reconfigure(p.EffectiveMinISR(s), !syncsEachBatch(s))
		if syncsEachBatch(s) { // the high watermark cannot pass the records that are still unsynced
			err = p.flushByCount(s, p.Log.LogEnd())
		}
	}
	p.broker.flushTimer.wake()
	return errors.Join(err, p.Log.Reconfigure(p.broker.logConfig(p.Partition, s)))
}

func (b *Broker) logConfig(m *meta.Partition, s *meta.Settings) partition.Config {
	c := &b.cfg
	cfg := partition.Config{
		SegmentBytes: s.SegmentBytes, SegmentMs: s.SegmentMs,
		IndexBytes: s.IndexBytes, IndexIntervalBytes: s.IndexIntervalBytes,
		RollByTimestamp: c.AsKafka, RestartAsKafka: c.AsKafka, Label: c.Demo.Label, Trace: b.sink(m),
		NowMs: c.NowMs, MaxMessageBytes: s.MaxMessageBytes, RequireKeys: s.Compacts,
		Decompress: c.Codec.Stored, Compress: c.Codec.Compress,
		NoSnapshots: !s.Snapshots, NoFencing: !s.Fencing,
		ProducerIDExpirationMs: s.ProducerIDExpirationMs, Transactions: b.takesTransactions(),
	}
	if s.Snapshots { // or they grow for ever
		cfg.ProducerIDExpirationMs = cmp.Or(s.ProducerIDExpirationMs,
			partition.DefaultProducerIDExpirationMs)
	}
	if isLimited(m.Topic) {
		cfg.Admit = b.admit
	}
	return cfg
}

// EnableTransactions turns transactions on in the open partitions, and through the cluster's
// settings in all that are opened later. With Config.AsKafka they are always on.
//
// Concurrency: not beside other calls.
func (b *Broker) EnableTransactions() {
	b.cfg.Metadata.Settings.Transactions = true
	for _, p := range b.Partitions() {
		if err := p.Log.Reconfigure(b.logConfig(p.Partition, p.Settings())); err != nil {
			b.warn("%s: %v", p.Name(), err) // and it refuses markers
		}
	}
}

// changed has the next Poll check the fetches that wait for this partition.
func (p *Partition) changed() { p.broker.waiting.Wake(&p.consumers) }

// committed does the same for all its requests.
func (p *Partition) committed() {
	p.broker.waiting.Wake(&p.producers)
	p.changed()
}

// Roll starts a new segment: see partition.Partition.Roll.
func (p *Partition) Roll() error {
	defer p.changed()
	return p.Log.Roll()
}

// Sync makes the whole log durable.
func (p *Partition) Sync() error { return p.Log.Flush(p.Log.LogEnd()) }
