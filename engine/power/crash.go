package power

import (
	"bytes"
	"errors"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
)

// The two batches, of one record each.
const (
	earlierKey  = "order-0"
	sentKey     = "order-1"
	recordValue = `{"item":"khao soi","qty":2,"baht":130}`
)

// start starts a broker on the disk. sink may be nil.
func start(disk *crashfs.FS, syncs bool, sink trace.Sink) (*step.Cluster, error) {
	c := step.New(sim.Config{NowMs: sim.StartMs, Disk: disk, IgnoreSyncs: !syncs, Trace: sink,
		Demo: broker.Demo{TooFewReplicas: true}})
	return c, c.Leader().Start()
}

// send sends a batch of one record, and also returns it as the log would store it.
func send(c *step.Cluster, key string, acks int16, f sim.Faults) (*sim.Batch, []byte, error) {
	p := c.NewProducer("", acks, false)
	b, err := p.NextBatch(c.Leader().Partition, []batch.NewRecord{
		{Timestamp: c.NowMs(), Key: []byte(key), Value: []byte(recordValue)}})
	if err != nil {
		return nil, nil, err
	}
	offset := c.Leader().Log().LogEnd()
	r, err := p.SendBatch(p.Adopt(b), acks, f)
	b.Stamp(offset, 0)
	return r, b, err
}

// beliefAfter returns what the producer knows from the response alone.
func beliefAfter(r *sim.Batch) (Belief, error) {
	switch {
	case r.Acks == partition.AcksNone:
		return Unasked, nil
	case r.Response == nil:
		return Unanswered, nil
	case r.Result.Code == kerr.None:
		return Written, nil
	case r.Result.Code == kerr.NotEnoughReplicasAfterAppend:
		return NotReplicated, nil
	}
	return "", fmt.Errorf("the broker returned %v", r.Result.Code)
}

// prepare returns a disk whose log holds one acknowledged batch, and that batch.
func prepare() (*crashfs.FS, []byte, error) {
	disk := crashfs.New()
	c, err := start(disk, true, nil)
	if err != nil {
		return nil, nil, err
	}
	r, stored, err := send(c, earlierKey, partition.AcksLeader, sim.Faults{})
	if err = errors.Join(err, c.Leader().Stop()); err != nil {
		return nil, nil, err
	}
	if belief, _ := beliefAfter(r); belief != Written {
		return nil, nil, errors.New("the batch was not acknowledged")
	}
	all := make(crashfs.Choice, len(disk.Pending()))
	for i := range all {
		all[i] = crashfs.Whole
	}
	return disk.Crash(all), stored, nil
}

// failure is a request during which the power failed.
type failure struct {
	request *sim.Batch
	stored  []byte        // the batch as the log would store it
	events  []trace.Entry // of the broker, up to the failure
	left    []*crashfs.FS // every state that the disk can be in
}

// Emit implements trace.Sink. It keeps the events from the arrival of the request on.
func (f *failure) Emit(e trace.Event) {
	if _, arrived := e.(trace.FrameRead); arrived || len(f.events) > 0 {
		f.events = append(f.events, trace.Entry{Step: len(f.events) + 1, Event: e})
	}
}

// fail sends the request to a broker on this disk and cuts the power.
func fail(disk *crashfs.FS, s Setup, after event.Stage) (*failure, error) {
	f := &failure{}
	c, err := start(disk, s.SyncFirst, f)
	if err != nil {
		return nil, err
	}
	f.request, f.stored, err = send(c, sentKey, s.Acks, sim.Faults{CrashAfter: after,
		BeforeCrash: func(disk *crashfs.FS) {
			for _, left := range disk.States() {
				f.left = append(f.left, left)
			}
		}})
	if err == nil && f.request.Reached != after {
		err = errors.New("the request never reached that stage")
	}
	return f, err
}

// count recovers one state that the crash left, and counts what is in its log.
func (o *Outcome) count(left *crashfs.FS, earlier, full []byte) error {
	c, err := start(left, true, nil)
	if err != nil {
		return err
	}
	node := c.Leader()
	torn := node.Log().TornBytes() > 0
	if _, err := node.Log().TruncateTail(); err != nil {
		return err
	}
	log, err := node.Log().Read(0, len(full))
	if err != nil {
		return err
	}
	if size := node.Active().Size; size != int64(len(log)) {
		return fmt.Errorf("recovery kept %d of the log's %d bytes", size, len(log))
	}
	hasEarlier := bytes.HasPrefix(log, earlier)
	if hasEarlier {
		o.Earlier++
	}
	o.States++
	switch {
	case bytes.Equal(log, full):
		o.Whole++
	case hasEarlier && len(log) > len(earlier):
		return fmt.Errorf("recovery left %d bytes that were never sent", len(log)-len(earlier))
	case torn:
		o.Torn++
	default:
		o.Gone++
	}
	return node.Stop()
}
