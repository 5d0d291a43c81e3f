package run

import (
	"errors"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

var (
	errIsLeader = message{"{0} is the leader: name a follower, or none for all",
		"{0} เป็น leader ให้ระบุ follower หรือไม่ระบุเพื่อสั่งทุกตัว"}
	errOutOfSync = message{"{0} is not in the ISR ({1}): let it catch up, or add --unclean",
		"{0} ไม่ได้อยู่ใน ISR ({1}) ต้องให้ตามทันก่อน หรือใส่ --unclean"}
)

// canReplicate returns an error if the named broker leads all of the command's partitions.
func (s *stepMode) canReplicate(c *command, l *model.Log) *Error {
	isFollower := func(target *model.Log) bool { return !target.Leads() }
	if c.Has("BROKER") && !slices.ContainsFunc(s.targets, isFollower) {
		return s.impossibleAt(c, l, errIsLeader, l.Name)
	}
	return nil
}

// replicate makes the named broker fetch once for each partition that it follows. Without a name,
// all followers fetch until nothing changes.
func (s *stepMode) replicate(c *command) *Error {
	if !c.Has("BROKER") {
		var partitions []*meta.Partition
		for _, l := range s.targets {
			partitions = append(partitions, s.partition(l.Partition))
		}
		return s.failure(c, s.step.Replicate(partitions...))
	}
	for _, l := range s.targets {
		if l.Leads() {
			continue
		}
		if err := s.step.FetchOnce(s.replica(l)); err != nil {
			return s.failure(c, err)
		}
	}
	return nil
}

func (s *stepMode) canElect(c *command, l *model.Log) *Error {
	if err := s.needBrokers(c, l); err != nil {
		return err
	}
	if err := s.needUp(c, l); err != nil {
		return err
	}
	isr := l.Partition.ISR
	if !isr.Has(l.ID) && !c.Has("--unclean") {
		return s.impossibleAt(c, l, errOutOfSync, l.Name, isr.String())
	}
	return nil
}

func (s *stepMode) elect(c *command, l *model.Log) *Error {
	if s.watcher != nil {
		s.watcher.Electing(l, c.Has("--unclean"))
	}
	return s.failure(c, s.step.Elect(s.replica(l), c.Has("--unclean")))
}

// noteRefusedElection passes a refused elect command to the watcher. The error asks for --unclean,
// so the watcher adds a note if Kafka could elect that replica without it.
func (s *stepMode) noteRefusedElection() {
	for _, l := range s.targets {
		if !l.Partition.ISR.Has(l.ID) {
			s.watcher.Electing(l, false)
		}
	}
}

func (s *stepMode) isolate(*command) *Error {
	s.step.Isolate(s.replica(s.target()).Node, true)
	return nil
}

// heal reconnects the named broker, or all brokers if the command names none.
func (s *stepMode) heal(c *command) *Error {
	for _, n := range s.cluster.Nodes() {
		if n.ID == s.target().ID || !c.Has("BROKER") {
			s.step.Isolate(n, false)
		}
	}
	return nil
}

func (s *stepMode) restart(c *command) *Error {
	if c.Broker().Text == syntax.Coordinator {
		return s.failure(c, s.step.RestartCoordinator())
	}
	truncate := !c.Has("--no-truncate")
	return s.failure(c, s.restartBroker(truncate))
}

// restartBroker stops the target's broker if it is running. It then starts the broker, recovers its
// logs, and assigns its roles.
func (s *stepMode) restartBroker(truncate bool) error {
	n := s.replica(s.target()).Node
	if n.Up() {
		stopErr := n.Stop()
		settleErr := s.step.Settle() // reports the waiting requests that have ended with the broker
		if err := errors.Join(stopErr, settleErr); err != nil {
			return err
		}
	}
	if err := n.Start(); err != nil {
		return err
	}
	for _, r := range n.Replicas() {
		if err := r.Recover(truncate); err != nil {
			return err
		}
	}
	if s.watcher != nil {
		s.watcher.Restarted(s.target().Broker)
	}
	return s.step.Rejoin(n)
}

func (s *stepMode) canCompact(c *command, l *model.Log) *Error {
	if c.Has("--offsets") {
		return nil
	}
	return s.needIntact(c, l)
}

// compact cleans the command's logs one after another. It stops if --crash-after cuts the power.
func (s *stepMode) compact(c *command) *Error {
	if c.Has("--offsets") {
		return s.failure(c, s.compactOffsets())
	}
	for _, l := range s.targets {
		r := s.replica(l)
		compacted, err := r.Compact(c.Get("--crash-after").Text)
		if err != nil {
			return s.failure(c, err)
		}
		r.Emit(compacted)
		if !r.Up() {
			break
		}
	}
	return nil
}

// compactOffsets cleans the coordinator's log of committed offsets.
func (s *stepMode) compactOffsets() error {
	coordinator, err := s.cluster.StartCoordinator()
	if err != nil {
		return err
	}
	return coordinator.Compact()
}

// retain deletes the segments that a log's retention settings no longer keep.
func (s *stepMode) retain(c *command, l *model.Log) *Error {
	r := s.replica(l)
	retained, err := r.Retain()
	if err != nil {
		return s.failure(c, err)
	}
	r.Emit(retained)
	return nil
}
