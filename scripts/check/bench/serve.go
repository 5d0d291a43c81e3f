package main

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/scripts/check/bench/brokers"
	"kaenlog/scripts/check/referee/realkafka"
)

// serveRow returns a row from the costs of Kafka, this tree and the release, in that order.
func serveRow(what, unit string, values [][]float64) row {
	return compared(what, unit, values[1:]).beside("Kafka", values[0])
}

// workload measures a new topic of each broker.
type workload func([]*brokers.Topic) (costs, error)

// serve compares klog serve with Kafka and the release.
func (b *bench) serve() (rows []row, err error) {
	if err := realkafka.Install(); err != nil {
		return nil, err
	}
	binaries, err := b.buildKlog()
	if err != nil {
		return nil, err
	}
	beside := func(kafka brokers.Target, fsync bool) (targets []brokers.Target) {
		for _, binary := range binaries {
			targets = append(targets, brokers.Klog(b.ctx, binary, b.dir, fsync))
		}
		return slices.Insert(targets, 0, kafka)
	}
	started, err := sample(b.ctx, 5, beside(brokers.ColdKafka(b.ctx, b.dir), true), b.start)
	if err != nil {
		return nil, err
	}
	rows = []row{serveRow("from launch to the first ack", "ms", started.ms)}
	if started.memory[0][0] > 0 {
		rows = append(rows, serveRow("resident memory then", "MiB", started.memory))
	}
	kafka, err := brokers.StartKafka(b.dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, kafka.Close()) }()
	synced, unsynced := kafka.Target(b.ctx, true), kafka.Target(b.ctx, false)
	// The JVM compiles a path fully after about 15,000 calls.
	for _, warmUp := range []workload{b.produce(16, 1), b.produce(16, 100), b.read(48<<20, 4<<10)} {
		if _, err := warmUp.on(unsynced); err != nil {
			return nil, fmt.Errorf("warming up Kafka: %w", err)
		}
	}
	for _, c := range []struct {
		what    string
		work    workload
		targets []brokers.Target
	}{
		{"1 producer, 1 record, with fsync", b.produce(1, 1), beside(synced, true)},
		{"16 producers, 100 records, without fsync", b.produce(16, 100), beside(unsynced, false)},
		{"reading 1 GiB", b.read(1<<30, 1<<20), beside(unsynced, false)},
	} {
		measured, err := c.work.on(c.targets...)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.what, err)
		}
		rows = append(rows, serveRow(c.what, "ms", measured.ms))
	}
	return rows, nil
}

func (w workload) on(targets ...brokers.Target) (_ costs, err error) {
	var topics []*brokers.Topic
	for _, open := range targets {
		topic, errOpen := open()
		if errOpen != nil {
			return costs{}, errOpen
		}
		defer func() { err = errors.Join(err, topic.Close()) }()
		topics = append(topics, topic)
	}
	return w(topics)
}

// start launches a broker on an empty directory, and waits for its first ack. It returns the
// median of a second of starts, because one of klog is too short to be steady.
func (b *bench) start(open brokers.Target) (cost, error) {
	var ms, memory []float64
	for begin := time.Now(); time.Since(begin) < time.Second; {
		launched := time.Now()
		topic, err := open()
		if err != nil {
			return cost{}, err
		}
		p, err := topic.Producer(brokers.Records(1, 100))
		if err == nil {
			_, err = p.Send(b.ctx, 1)
			ms, memory = append(ms, msSince(launched)), append(memory, float64(topic.Memory())/(1<<20))
			p.Close()
		}
		if err := errors.Join(err, topic.Close()); err != nil {
			return cost{}, err
		}
	}
	return cost{quantile(ms, 0.5), quantile(memory, 0.5)}, nil
}

// produce measures the elapsed time for each batch, from producers that wait for every ack.
func (b *bench) produce(producers, records int) workload {
	batches := max(20, 100/producers) // of a producer in a round
	return func(topics []*brokers.Topic) (costs, error) {
		clients := make([][]*brokers.Producer, len(topics))
		for i, topic := range topics {
			for range producers {
				p, err := topic.Producer(brokers.Records(records, 100))
				if err != nil {
					return costs{}, err
				}
				defer p.Close()
				clients[i] = append(clients[i], p)
			}
		}
		return sample(b.ctx, 41, clients, func(all []*brokers.Producer) (cost, error) {
			errs, start := make([]error, producers), time.Now()
			var sending sync.WaitGroup
			for i, p := range all {
				sending.Go(func() { _, errs[i] = p.Send(b.ctx, batches) })
			}
			sending.Wait()
			return cost{ms: msSince(start) / float64(producers*batches)}, errors.Join(errs...)
		})
	}
}

// read measures fetching size bytes from the page cache, in batches of up to 1 MB.
func (b *bench) read(size int, fetchBytes int32) workload {
	count, batchLimit := size/brokers.StreamRecordSize, kgo.ProducerBatchMaxBytes(min(fetchBytes, 1e6))
	return func(topics []*brokers.Topic) (costs, error) {
		for _, topic := range topics {
			if err := errors.Join(topic.Write(b.ctx, count, batchLimit), topic.Sync()); err != nil {
				return costs{}, err
			}
		}
		return sample(b.ctx, 5, topics, func(topic *brokers.Topic) (cost, error) {
			start := time.Now()
			got, err := topic.CountBytes(b.ctx, count, fetchBytes)
			if err == nil && got < int64(size) {
				err = fmt.Errorf("%d records have only %d bytes", count, got)
			}
			return cost{ms: msSince(start)}, err
		})
	}
}
