package run

import (
	"cmp"
	"errors"
	"slices"

	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
)

var (
	errIsLeader = message{"{0} is the leader: name a follower, or none for all",
		"{0} เป็น leader ให้ระบุ follower หรือไม่ระบุเพื่อสั่งทุกตัว"}
	errOutOfSync = message{"{0} is not in the ISR ({1}): let it catch up, or add --unclean",
		"{0} ไม่ได้อยู่ใน ISR ({1}) ต้องให้ตามทันก่อน หรือใส่ --unclean"}
)

func (s *stepMode) canReplicate(c *command, r *model.Log) *Error {
	follows := func(r *model.Log) bool { return !r.Leads() }
	if c.Has("BROKER") && !slices.ContainsFunc(s.targets, follows) {
		return s.impossibleAt(c, r, errIsLeader, r.Name)
	}
	return nil
}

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

func (s *stepMode) canElect(c *command, r *model.Log) *Error {
	if err := cmp.Or(s.needBrokers(c, r), s.needUp(c, r)); err != nil {
		return err
	}
	if isr := r.Partition.ISR; !isr.Has(r.ID) && !c.Has("--unclean") {
		return s.impossibleAt(c, r, errOutOfSync, r.Name, isr.String())
	}
	return nil
}

func (s *stepMode) elect(c *command, l *model.Log) *Error {
	if s.watcher != nil {
		s.watcher.Electing(l, c.Has("--unclean"))
	}
	return s.failure(c, s.step.Elect(s.replica(l), c.Has("--unclean")))
}

// noteRefusedElection covers an elect that is told to add --unclean, where Kafka would not need it.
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

// heal reconnects the named broker, or else all.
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
	n := s.replica(s.target()).Node
	if n.Up() {
		if err := errors.Join(n.Stop(), s.step.Settle()); err != nil {
			return s.failure(c, err)
		}
	}
	if err := n.Start(); err != nil {
		return s.failure(c, err)
	}
	for _, r := range n.Replicas() {
		if err := r.Recover(!c.Has("--no-truncate")); err != nil {
			return s.failure(c, err)
		}
	}
	if s.watcher != nil {
		s.watcher.Restarted(s.target().Broker)
	}
	return s.failure(c, s.step.Rejoin(n))
}

func (s *stepMode) canCompact(c *command, at *model.Log) *Error {
	if c.Has("--offsets") {
		return nil
	}
	return s.needIntact(c, at)
}

// compact cleans its targets in turn, until --crash-after cuts the power.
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

func (s *stepMode) compactOffsets() error {
	coordinator, err := s.cluster.StartCoordinator()
	if err != nil {
		return err
	}
	return coordinator.Compact()
}

func (s *stepMode) retain(c *command, l *model.Log) *Error {
	r := s.replica(l)
	retained, err := r.Retain()
	if err != nil {
		return s.failure(c, err)
	}
	r.Emit(retained)
	return nil
}
