package main

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
)

// workload is a number of producers that each send batches of some records, one at a time.
type workload struct {
	producers, partitions, records int
	fakeGoal                       float64
}

var workloads = []workload{{1, 1, 1, 1.3}, {1, 1, records, 1.3}, {16, 1, 1, 5}, {16, 1, records, 5}}

const produceSynced = "produce and wait"

// overTCP measures producers that wait for each ack, on klog serve alone.
func (b *bench) overTCP() (rows []measure.Row, err error) {
	targets, err := b.klogTargets()
	if err == nil && len(targets) > 1 {
		rows, err = b.acknowledged(produceSynced, targets, 6)
	}
	if err != nil {
		return nil, err
	}
	more, err := b.partitionsOverTCP(b.versions[0].serve[0])
	return append(rows, more...), err
}

// besideOthers measures the same producers on Kafka and kfake. The rows beside the release are
// overTCP's, which has time for more turns.
func (b *bench) besideOthers() ([]measure.Row, error) {
	targets, err := b.allTargets()
	if err != nil {
		return nil, err
	}
	rows, err := b.acknowledged(produceSynced, targets, 2)
	return slices.DeleteFunc(rows, func(r measure.Row) bool { return r.Beside == release }), err
}

// acknowledged runs every workload on the targets, with this many turns in a round.
func (b *bench) acknowledged(what string, targets []brokers.Target, turns int) (rows []measure.Row,
	err error) {
	for _, w := range workloads {
		var subjects []measure.Subject
		for _, target := range targets {
			subjects = append(subjects, b.producing(target, w))
		}
		each := b.scaled(max(20, 100/w.producers)) // batches of a producer in a turn
		t, err := b.compare(turns, each*w.producers, subjects...)
		if err != nil {
			return nil, err
		}
		rows = append(rows, comparison{
			what: fmt.Sprintf("%s, %s, batches of %s", what, counted(w.producers, "producer"),
				counted(w.records, "record")),
			names: targetNames(targets), speed: t.Speed,
			cost:  func(i int) string { return rounded(t.Op(i)) },
			goals: map[string]float64{release: releaseGoal, fake: w.fakeGoal},
		}.rows()...)
	}
	return rows, nil
}

// producing returns a subject whose operation is one acknowledged batch.
func (b *bench) producing(target brokers.Target, w workload) measure.Subject {
	content := ours.Records(w.records, recordSize)
	return measure.Subject{Name: target.Name, Begin: func() (measure.Work, error) {
		topic, err := target.Open()
		if err != nil {
			return measure.Work{}, err
		}
		var producers []*brokers.Producer
		end := func() error {
			for _, p := range producers {
				p.Close()
			}
			return topic.Close()
		}
		for i := range w.producers {
			p, err := topic.Producer(content)
			if err != nil {
				return measure.Work{End: end}, err
			}
			p.Partition = int32(i % w.partitions)
			producers = append(producers, p)
		}
		do := func(n int) error {
			errs := make([]error, len(producers))
			var all sync.WaitGroup
			for i, p := range producers {
				all.Go(func() { _, errs[i] = p.Send(b.ctx, n/len(producers)) })
			}
			all.Wait()
			return errors.Join(errs...)
		}
		return measure.Work{Do: do, End: end}, do(w.producers) // connects, and gets producer ids
	}}
}

// warmUp runs each kind of request often enough for the JVM to compile its path fully, which takes
// about 15,000 calls. It counts requests, not seconds, so that a slower machine warms up as far.
func (b *bench) warmUp(fsync, shipped brokers.Target) error {
	b.tell("warming up Kafka")
	// The two share nearly all their code, so most requests go to the faster one.
	for _, c := range []struct {
		target   brokers.Target
		requests int
	}{{fsync, 800}, {shipped, 6400}} {
		plan := measure.Plan{Rounds: 1, Turns: 1, Ops: b.scaled(c.requests)}
		for _, w := range workloads {
			_, err := measure.Compare(b.ctx, plan, []measure.Subject{b.producing(c.target, w)})
			if err != nil {
				return err
			}
		}
		if _, err := b.stream(c.target, b.scaled(64<<10)); err != nil {
			return err
		}
	}
	// Small batches and fetches make many requests of few bytes.
	const small = 4 << 10
	count := b.scaled(48 << 10)
	topic, err := b.filled(shipped, count, kgo.ProducerBatchMaxBytes(small))
	if err != nil {
		return err
	}
	_, err = topic.CountBytes(b.ctx, count, small)
	return errors.Join(err, topic.Close())
}

// streamed is what writing a topic and reading it back cost.
type streamed struct {
	write, read time.Duration
	peakMemory  int64
}

// stream writes count records to a new topic, and reads them.
func (b *bench) stream(target brokers.Target, count int) (s streamed, err error) {
	defer wrap(&err, target.Name)
	topic, err := target.Open()
	if err != nil {
		return s, err
	}
	defer func() { err = errors.Join(err, topic.Close()) }()
	if s.write, err = topic.Write(b.ctx, count); err != nil {
		return s, err
	}
	if err := topic.Sync(); err != nil {
		return s, err
	}
	s.read, err = topic.Read(b.ctx, count)
	s.peakMemory = topic.PeakMemory()
	return s, err
}

// streaming measures writing 128 MiB without waiting, and reading it.
func (b *bench) streaming() ([]measure.Row, error) {
	targets, err := b.allTargets()
	if err != nil {
		return nil, err
	}
	samples, err := measure.Sample(b.ctx, b.longRounds, len(targets), func(i int) (streamed, error) {
		return b.stream(targets[i], b.scaled(128<<20/brokers.StreamRecordSize))
	})
	if err != nil {
		return nil, err
	}
	names := targetNames(targets)
	write := compareFigure("write 128 MiB without waiting", names,
		samples.Figure(func(s streamed) float64 { return float64(s.write) }), nanoseconds)
	read := compareFigure("read 128 MiB with franz-go", names,
		samples.Figure(func(s streamed) float64 { return float64(s.read) }), nanoseconds)
	read.goals[fake] = 1
	rows := append(write.rows(), read.rows()...)

	peak := samples.Figure(func(s streamed) float64 { return float64(s.peakMemory) / (1 << 20) })
	if peak.Of(0).Least > 0 {
		row := measure.Row{What: "peak memory while writing and reading 128 MiB", Here: "–",
			Beside: fake, There: fmt.Sprintf("%.0f MiB", peak.Of(slices.Index(names, fake)).Median),
			Ratio: peak.Of(0), Reach: 100, AtMost: true, Unit: " MiB"}
		if old := slices.Index(names, release); old >= 0 {
			row.Released = peak.Of(old).Median
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// wrap puts a broker's name before an error.
func wrap(err *error, name string) {
	if *err != nil {
		*err = fmt.Errorf("%s: %w", name, *err)
	}
}
