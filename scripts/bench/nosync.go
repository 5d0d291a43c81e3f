package main

import (
	"errors"
	"fmt"
	"math"
	"path/filepath"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
)

// The least speed of klog serve, as a multiple of Kafka's, when neither syncs.
const (
	produceGoal = 1.5
	readGoal    = 1.2
)

// unsyncedTargets returns klog serve with Kafka's default flush.messages, and Kafka.
func (b *bench) unsyncedTargets() ([]brokers.Target, error) {
	_, shipped, err := b.kafkaTargets()
	if err == nil {
		_, err = b.klogVersions()
	}
	return []brokers.Target{b.unsyncedKlog(), shipped}, err
}

// unsyncedKlog needs the binary that klogVersions builds.
func (b *bench) unsyncedKlog() brokers.Target {
	return brokers.Klog(filepath.Join(b.binaries(thisTree), "klog"), 1, "--config",
		fmt.Sprint("flush.messages=", int64(math.MaxInt64))).Target(b.ctx, thisTree, b.dir)
}

// unsynced measures producers that wait for each ack, with no fsync on either side.
func (b *bench) unsynced() (rows []measure.Row, err error) {
	targets, err := b.unsyncedTargets()
	if err == nil {
		rows, err = b.acknowledged("produce without fsync", targets, 8)
	}
	for i := range rows {
		rows[i].Reach = produceGoal
	}
	return rows, err
}

// reading measures reading 1 GiB with a client that only counts bytes.
func (b *bench) reading() (rows []measure.Row, err error) {
	targets, err := b.unsyncedTargets()
	if err != nil {
		return nil, err
	}
	count := b.scaled(1 << 30 / brokers.StreamRecordSize)
	var topics []*brokers.Topic
	for _, target := range targets {
		topic, errFill := b.filled(target, count)
		if errFill != nil {
			return nil, errFill
		}
		defer func() { err = errors.Join(err, topic.Close()) }()
		topics = append(topics, topic)
	}
	for _, limit := range []int32{brokers.ResponseBytes, 1 << 20} {
		var subjects []measure.Subject
		for i, topic := range topics {
			subjects = append(subjects, once(targets[i].Name, func() error {
				size, err := topic.CountBytes(b.ctx, count, limit)
				if err == nil && size < int64(count)*brokers.StreamRecordSize {
					err = fmt.Errorf("%d records have only %d bytes", count, size)
				}
				return err
			}))
		}
		t, err := b.compare(1, 1, subjects...)
		if err != nil {
			return nil, err
		}
		what := fmt.Sprintf("read 1 GiB and only count bytes, %d MiB per fetch", limit>>20)
		rows = append(rows, speed(t, what, 0, 1, kafkaShipped, readGoal))
	}
	return rows, nil
}

// filled returns a new topic with count records, which are on disk and in the page cache.
func (b *bench) filled(target brokers.Target, count int, opts ...kgo.Opt) (_ *brokers.Topic,
	err error) {
	defer wrap(&err, target.Name)
	topic, err := target.Open()
	if err != nil {
		return nil, err
	}
	if _, err = topic.Write(b.ctx, count, opts...); err == nil {
		err = topic.Sync()
	}
	if err != nil {
		return nil, errors.Join(err, topic.Close())
	}
	return topic, nil
}
