package main

import (
	"errors"
	"fmt"
	"time"

	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
)

const (
	// transactionsGoal is the least rate of transactions, as a multiple of Kafka's.
	transactionsGoal = 1.5

	// While the last transaction's markers are being written, Kafka retries a Produce after 20 ms.
	// That wait can be most of a transaction's time, so a second Kafka runs with a short one.
	retryBackoff   = "add.partitions.to.txn.retry.backoff.ms"
	kafkaQuickTxns = kafkaFsync + " and " + retryBackoff + "=1"

	// A fetch reads each header from the last index entry to its offset. That distance differs
	// between two logs by chance, so the fetches cover many intervals of the index.
	fetchedRecords = 200
)

// transactions compares the transactions of one Java producer, with fsync on both sides.
func (b *bench) transactions() (rows []measure.Row, err error) {
	targets, err := b.klogTargets()
	if err != nil {
		return nil, err
	}
	java, err := brokers.StartJavaProducers(b.ctx)
	if err != nil {
		return nil, err
	}
	defer java.Close()
	klog := committing(java, targets[0]) // the last release has no transactions
	warm := measure.Plan{Rounds: 1, Turns: 1, Ops: b.scaled(10_000)}
	if _, err := measure.Compare(b.ctx, warm, []measure.Subject{klog}); err != nil {
		return nil, err
	}
	for _, c := range []struct {
		name     string
		settings map[string]string
	}{{kafkaFsync, nil}, {kafkaQuickTxns, map[string]string{retryBackoff: "1"}}} {
		t, err := b.besideKafkaWith(c.name, c.settings, java, klog)
		if err != nil {
			return nil, err
		}
		rate := func(i int) string {
			return fmt.Sprintf("%.0f a second", float64(time.Second)/float64(t.Op(i)))
		}
		rows = append(rows, comparison{what: "transactions of 1 record, 1 Java producer",
			names: []string{thisTree, c.name}, speed: t.Speed, cost: rate,
			goals: map[string]float64{kafkaFsync: transactionsGoal}}.rows()...)
	}
	return rows, nil
}

// besideKafkaWith compares klog with a Kafka of its own, which has these settings.
func (b *bench) besideKafkaWith(name string, settings map[string]string,
	java *brokers.JavaProducers, klog measure.Subject) (_ measure.Times, err error) {
	kafka, err := brokers.StartKafkaWith(b.dir, settings)
	if err != nil {
		return measure.Times{}, err
	}
	defer func() { err = errors.Join(err, kafka.Close()) }()
	b.tell("warming up " + name)
	target := kafka.Target(b.ctx, name, true)
	topic, err := target.Open()
	if err == nil { // one transaction creates the coordinator's log
		err = errors.Join(topic.Transact(b.ctx, 1, true), kafka.SyncTransactionLog(b.ctx),
			topic.Transact(b.ctx, b.scaled(15_000), true))
	}
	if err != nil {
		return measure.Times{}, err
	}
	return b.compare(6, 25, klog, committing(java, target))
}

// committing returns a subject whose operation is one committed transaction.
func committing(java *brokers.JavaProducers, target brokers.Target) measure.Subject {
	return measure.Subject{Name: target.Name, Begin: func() (measure.Work, error) {
		topic, err := target.Open()
		if err != nil {
			return measure.Work{}, err
		}
		do := func(n int) error { return java.Commit(topic, n) }
		end := func() error { return errors.Join(do(0), topic.Close()) }
		return measure.Work{Do: do, End: end}, do(1) // connects, and gets a producer id
	}}
}

// aborts compares a read_committed fetch after many aborts with one after as many commits.
func (b *bench) aborts() (_ []measure.Row, err error) {
	if _, err := b.klogVersions(); err != nil {
		return nil, err
	}
	count := b.scaled(100_000)
	var subjects []measure.Subject
	for _, commit := range []bool{false, true} {
		topic, errOpen := b.unsyncedKlog().Open()
		if errOpen != nil {
			return nil, errOpen
		}
		defer func() { err = errors.Join(err, topic.Close()) }()
		if err := topic.Transact(b.ctx, count, commit); err != nil {
			return nil, err
		}
		producer, err := topic.Producer(ours.Records(1, 100))
		if err != nil {
			return nil, err
		}
		end, err := producer.Send(b.ctx, fetchedRecords)
		producer.Close()
		offset := end - fetchedRecords
		if err == nil && offset != 2*int64(count) { // a record and a marker each
			err = fmt.Errorf("%d transactions end at offset %d", count, offset)
		}
		if err := errors.Join(err, topic.Sync()); err != nil {
			return nil, err
		}
		subjects = append(subjects, measure.Subject{Name: fmt.Sprint("commit=", commit),
			Begin: func() (measure.Work, error) {
				reader, err := topic.ReadCommitted(b.ctx, offset, end)
				if err != nil {
					return measure.Work{}, err
				}
				do := func(n int) error { return reader.Fetch(b.ctx, n) }
				return measure.Work{Do: do, End: func() error { reader.Close(); return nil }}, do(1)
			}})
	}
	t, err := b.compare(20, fetchedRecords, subjects...)
	if err != nil {
		return nil, err
	}
	return []measure.Row{speed(t, "a read_committed fetch of 1 record after 100,000 aborts", 0, 1,
		"after 100,000 commits", releaseGoal)}, nil
}
