//go:build linux || darwin

package compat

import (
	"encoding/binary"
	"fmt"
	"slices"
	"syscall"
	"testing"

	"kaenlog/engine/kafkaapi"
)

// clientState is what the clients of a recorded data directory knew when its broker was killed.
type clientState struct {
	TimeMs      int64   // of every batch of an idempotent producer
	ProducerIDs []int64 // all that were handed out
	Retries     []retry // the last five batches of a producer, and then a new one
}

type retry struct {
	Batch  []byte // for orders-0
	Answer string
}

// The directory "compacted" has gaps between and inside its segments. Its broker had the policy
// from --config, so no file in it says why. It must not be taken for one that has lost a segment.
func TestDataDirectoriesOpenWithAllOfTheirRecords(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	for _, stored := range slices.Concat(recorded(t, "data"), recorded(t, "compacted")) {
		t.Run(recordName(stored), func(t *testing.T) {
			k.requireSound(t, stored, func(c client) {
				requireEqual(t, stored+"-records.txt", c.consumeAll())
			})
		})
	}
}

// requireSound starts klog serve with default settings on a copy of a directory: as it was stored,
// after a clean stop, and after a kill. Each start must be without a warning, and klog verify must
// pass before and after it. use gets a client of each broker.
func (k klog) requireSound(t *testing.T, stored string, use func(client)) {
	dir := copyOf(t, stored)
	verify := func(when string) {
		if out, status := k.run(t, dir, "verify ."); status != 0 {
			t.Errorf("klog verify %s: exit status %d\n%s", when, status, out)
		}
	}
	verify("before the first start")
	for i, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL, syscall.SIGTERM} {
		b := k.serve(t, dir, "--dir . --quiet")
		use(b.client)
		if warnings := b.stop(signal); len(warnings) > 0 {
			t.Errorf("start %d warns:\n%s", i+1, warnings)
		}
		verify(fmt.Sprint("after start ", i+1))
	}
}

// openAt opens a data directory in this process, on the caller's clock.
func openAt(t *testing.T, dir string, nowMs *int64) (*kafkaapi.Broker, client) {
	disk, name := onDisk(t, dir)
	b, err := kafkaapi.Open(kafkaapi.Config{FS: disk, Dir: name,
		NowMs: func() int64 { return *nowMs }})
	check(t, err)
	return b, clientOf(t, b, &kafkaapi.Conn{})
}

func TestDataDirectoriesRememberTheirProducers(t *testing.T) {
	for _, stored := range recorded(t, "data") {
		t.Run(recordName(stored), func(t *testing.T) {
			requireProducerState(t, copyOf(t, stored), clientsOf[clientState](t, stored))
		})
	}
}

// requireProducerState opens dir with a clock that stands before the release's broker started. So
// no producer has expired, and only the directory can keep new producer ids above the old ones.
func requireProducerState(t *testing.T, dir string, state clientState) {
	b, c := openAt(t, dir, &state.TimeMs)
	defer func() { check(t, b.Close()) }()
	end := c.listOffset("orders", 0, -1)
	for _, r := range state.Retries {
		if got := c.produce("orders", 0, r.Batch); got != r.Answer {
			t.Errorf("sequence %d: got %s, want %s", binary.BigEndian.Uint32(r.Batch[53:]), got, r.Answer)
		}
	}
	if got := c.listOffset("orders", 0, -1); got != end+1 {
		t.Errorf("five retries and one new record moved the log end from %d to %d", end, got)
	}
	if id := c.newProducerID(); id <= slices.Max(state.ProducerIDs) {
		t.Errorf("producer id %d is not above those of the release, %v", id, state.ProducerIDs)
	}
}
