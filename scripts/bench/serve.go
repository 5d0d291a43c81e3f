package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
	"kaenlog/scripts/bench/plain"
	"kaenlog/scripts/internal/tree"
)

const (
	topic = "orders"

	// fakeCommand makes this program a kfake broker: bench kfake DIR.
	fakeCommand = "kfake"
)

func serveFake(ctx context.Context, dir string) error {
	c, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, topic), kfake.DataDir(dir),
		kfake.SyncWrites())
	if err != nil {
		return err
	}
	defer c.Close()
	fmt.Printf("listening on %s;\n", c.ListenAddrs()[0])
	<-ctx.Done()
	return nil
}

func (b *bench) buildKlog(dir string) error {
	module, err := tree.Root()
	if err != nil {
		return err
	}
	root := filepath.Join(module, "..", "..")
	return b.command(root, "go", "build", "-o", dir, "./scripts/klog").Run()
}

// broker is a running server with an empty data directory.
type broker struct {
	addr string
	pid  int
	stop func() error
}

// startBroker runs a command whose last argument, the data directory, it adds.
func (b *bench) startBroker(command []string) (*broker, error) {
	dir, remove, err := plain.Dir(b.dir)
	if err != nil {
		return nil, err
	}
	cmd := b.command(dir, command[0], append(command[1:len(command):len(command)], dir)...)
	out, err := cmd.StdoutPipe()
	if err := errors.Join(err, cmd.Start()); err != nil {
		return nil, err
	}
	line, err := bufio.NewReader(out).ReadString(';')
	return &broker{addr: strings.TrimSuffix(strings.TrimPrefix(line, "listening on "), ";"),
		pid: cmd.Process.Pid, stop: func() error {
			_, _ = cmd.Process.Kill(), cmd.Wait() // its data is not needed
			return remove()
		}}, err
}

func (s *broker) client(opts ...kgo.Opt) (*kgo.Client, error) {
	return kgo.NewClient(append(opts, kgo.SeedBrokers(s.addr), kgo.DefaultProduceTopic(topic),
		kgo.ProducerBatchCompression(kgo.NoCompression()))...)
}

// servers compares klog serve with kfake.
func (b *bench) servers() (rows []measure.Row, err error) {
	at, errDir := b.below("serve")
	self, errSelf := os.Executable()
	if err := errors.Join(errDir, errSelf, b.buildKlog(at)); err != nil {
		return nil, err
	}
	klog := []string{filepath.Join(at, "klog"), "serve", "--addr", "127.0.0.1:0", "--quiet", "--dir"}
	fake := []string{self, fakeCommand}
	for _, c := range []struct {
		producers, records int
		reach              float64
	}{{1, records, 1.3}, {1, 1, 1.3}, {16, records, 5}, {16, 1, 5}} {
		t, err := b.compare(8, 20*c.producers, b.producing("klog", klog, c.producers, c.records),
			b.producing("kfake", fake, c.producers, c.records))
		if err != nil {
			return nil, err
		}
		rows = append(rows, speed(t, fmt.Sprintf("produce over TCP, %s, %s of %d B",
			counted(c.producers, "producer"), counted(c.records, "record"), recordSize),
			0, 1, "kfake", c.reach))
	}
	more, err := b.consuming(klog, fake)
	return append(rows, more...), err
}

// producing returns a subject whose operation is one acknowledged batch.
func (b *bench) producing(name string, command []string, producers, count int) measure.Subject {
	content := ours.Records(count, recordSize)
	return measure.Subject{Name: name, Begin: func() (measure.Work, error) {
		s, err := b.startBroker(command)
		if err != nil {
			return measure.Work{}, err
		}
		clients := make([]*kgo.Client, producers)
		for i := range clients {
			if clients[i], err = s.client(); err != nil {
				return measure.Work{End: s.stop}, err
			}
		}
		do := func(n int) error {
			errs := make([]error, producers)
			var all sync.WaitGroup
			for i, c := range clients {
				all.Go(func() {
					batch := make([]*kgo.Record, count)
					for k := 0; k < n/producers && errs[i] == nil; k++ {
						for j, r := range content {
							batch[j] = kgo.KeySliceRecord(r.Key, r.Value)
						}
						errs[i] = c.ProduceSync(b.ctx, batch...).FirstErr()
					}
				})
			}
			all.Wait()
			return errors.Join(errs...)
		}
		return measure.Work{Do: do, End: func() error {
			for _, c := range clients {
				c.Close()
			}
			return s.stop()
		}}, do(producers) // connects, and gets the producer ids
	}}
}

const consumedRecords, consumedRecordSize = 1 << 20, 1 << 10

func (b *bench) consuming(commands ...[]string) (rows []measure.Row, err error) {
	var subjects []measure.Subject
	var brokers []*broker
	for _, command := range commands {
		s, err := b.startBroker(command)
		if err != nil {
			return nil, err
		}
		defer s.stop()
		if err := s.fill(b.ctx); err != nil {
			return nil, err
		}
		brokers = append(brokers, s)
		subjects = append(subjects, once(command[1], func() error { return s.consume(b.ctx) }))
	}
	t, err := b.compare(1, 1, subjects...)
	if err != nil {
		return nil, err
	}
	rows = append(rows, speed(t, "consume 1 GiB over TCP", 0, 1, "kfake", 1))
	if peak := brokers[0].peakMiB(); peak > 0 {
		rows = append(rows, measure.Row{What: "peak memory of the broker for that", Here: "–",
			Beside: "kfake", There: fmt.Sprintf("%.0f MiB", brokers[1].peakMiB()), Reach: 100,
			AtMost: true, Unit: " MiB", Ratio: measure.Spread{Median: peak, Least: peak, Most: peak}})
	}
	return rows, nil
}

func (s *broker) fill(ctx context.Context) error {
	c, err := s.client()
	if err != nil {
		return err
	}
	defer c.Close()
	batch, content := make([]*kgo.Record, 4096), ours.Records(4096, consumedRecordSize)
	for sent := 0; sent < consumedRecords && err == nil; sent += len(batch) {
		for i, r := range content {
			batch[i] = kgo.KeySliceRecord(r.Key, r.Value)
		}
		err = c.ProduceSync(ctx, batch...).FirstErr()
	}
	return err
}

func (s *broker) consume(ctx context.Context) error {
	c, err := s.client(kgo.ConsumeTopics(topic))
	if err != nil {
		return err
	}
	defer c.Close()
	for read := 0; read < consumedRecords && err == nil; {
		fetches := c.PollFetches(ctx)
		read, err = read+fetches.NumRecords(), fetches.Err()
	}
	return err
}

// peakMiB returns the broker's peak resident set, or 0 on a system without /proc.
func (s *broker) peakMiB() (peak float64) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", s.pid))
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	_, _ = fmt.Sscan(rest, &peak)
	return peak / 1024
}
