package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/segment"
	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/plain"
)

// startup is the cost of a broker from its launch to its first ack.
type startup struct {
	took         time.Duration
	memory, read int64
}

// firstAck produces to a broker that was launched at the given time, and must hold so many records.
func (b *bench) firstAck(topic *brokers.Topic, launched time.Time, stored int) (startup, error) {
	offset, acked, err := topic.Ping(b.ctx)
	if err == nil && offset != int64(stored) {
		err = fmt.Errorf("the first record after the start got offset %d, want %d", offset, stored)
	}
	return startup{acked.Sub(launched), topic.Memory(), topic.BytesRead()}, err
}

// klogStarts is how often klog starts in a round: a single start is too short to be steady.
const klogStarts = 25

// How many times less time and memory than Kafka a start must take.
const (
	startGoal  = 200
	memoryGoal = 35
)

// starts measures a start on an empty directory.
func (b *bench) starts() ([]measure.Row, error) {
	targets, err := b.klogTargets()
	if err != nil {
		return nil, err
	}
	targets = append(targets, brokers.ColdKafka(b.ctx, kafkaShipped, b.dir))
	samples, err := measure.Sample(b.ctx, b.longRounds, len(targets), func(i int) (startup, error) {
		if targets[i].Name == kafkaShipped {
			return b.medianStart(targets[i], 1)
		}
		return b.medianStart(targets[i], b.scaled(klogStarts))
	})
	if err != nil {
		return nil, err
	}
	names := targetNames(targets)
	took := compareFigure("start on an empty directory, to the first ack", names,
		samples.Figure(func(s startup) float64 { return float64(s.took) }), nanoseconds)
	took.goals[kafkaShipped] = startGoal
	rows := took.rows()
	memory := samples.Figure(func(s startup) float64 { return float64(s.memory) })
	if memory.Of(0).Least > 0 {
		resident := compareFigure("memory at that ack", names, memory, byteSize)
		resident.goals[kafkaShipped] = memoryGoal
		rows = append(rows, resident.rows()...)
	}
	return rows, nil
}

// medianStart starts a broker n times, and returns the start that took the median time.
func (b *bench) medianStart(target brokers.Target, n int) (_ startup, err error) {
	defer wrap(&err, target.Name)
	all := make([]startup, n)
	for i := range all {
		launched := time.Now()
		topic, err := target.Open()
		if err != nil {
			return startup{}, err
		}
		all[i], err = b.firstAck(topic, launched, 0)
		if err := errors.Join(err, topic.Close()); err != nil {
			return startup{}, err
		}
	}
	slices.SortFunc(all, func(x, y startup) int { return cmp.Compare(x.took, y.took) })
	return all[n/2], nil
}

// The two ways in which a broker ends before a restart.
const (
	afterKill = iota
	afterStop
)

// restarted is the cost of both restarts on an active segment of some size.
type restarted struct {
	after [2]startup
	size  int64
}

// restarts measures a start on a directory with a large active segment.
func (b *bench) restarts() (rows []measure.Row, err error) {
	versions, err := b.klogVersions()
	if err != nil {
		return nil, err
	}
	var names []string
	for _, v := range versions {
		names = append(names, v.name)
	}
	samples, err := measure.Sample(b.ctx, b.longRounds, len(names), func(i int) (restarted, error) {
		return b.restart(versions[i], b.scaled(128<<20/brokers.StreamRecordSize))
	})
	if err != nil {
		return nil, err
	}
	for after, c := range []struct {
		event  string
		passes float64 // the most times that the start may read the segment
	}{afterKill: {"a kill", 1.1}, afterStop: {"a clean stop", 0.1}} {
		took := samples.Figure(func(r restarted) float64 { return float64(r.after[after].took) })
		rows = append(rows, compareFigure("start with an active segment of 128 MiB after "+c.event+
			", to the first ack", names, took, nanoseconds).rows()...)

		read := samples.Figure(func(r restarted) float64 { return float64(r.after[after].read) })
		if read.Of(0).Least == 0 {
			continue
		}
		passes := samples.Figure(func(r restarted) float64 {
			return float64(r.after[after].read) / float64(r.size)
		})
		row := measure.Row{What: "bytes read by the start after " + c.event + ", in segment sizes",
			Here: byteSize(read.Of(0).Median), Beside: "–", There: "–",
			Ratio: passes.Of(0), Reach: c.passes, AtMost: true}
		if old := slices.Index(names, release); old >= 0 {
			row.Beside, row.There = release, byteSize(read.Of(old).Median)
			row.Released = passes.Of(old).Median
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// restart writes count records, kills the broker, starts it, stops it and starts it again. Each
// sample writes its own log, because a start or a stop may leave a snapshot that shortens the next.
func (b *bench) restart(v version, count int) (r restarted, err error) {
	defer wrap(&err, v.name)
	dir, remove, err := plain.Dir(b.dir)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, remove()) }()
	p, err := v.serve.Start(b.ctx, dir)
	if err != nil {
		return r, err
	}
	_, err = p.Write(b.ctx, count, kgo.ProducerBatchMaxBytes(64<<10))
	p.Kill()
	if err != nil {
		return r, err
	}
	active, err := os.Stat(filepath.Join(dir, p.Name+"-0", segment.FileName(0, segment.LogSuffix)))
	if err != nil {
		return r, err
	}
	r.size = active.Size()
	for after := range r.after {
		launched := time.Now()
		if p, err = v.serve.Start(b.ctx, dir); err != nil {
			return r, err
		}
		r.after[after], err = b.firstAck(&p.Topic, launched, count)
		if err := errors.Join(err, p.Stop()); err != nil {
			return r, err
		}
		count++
	}
	return r, nil
}
