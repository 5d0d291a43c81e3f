package run

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
)

var (
	errNoBroker = message{"there is no broker {0}: begin the script with config replicas={1}",
		"ไม่มี broker {0} ถ้าจะใช้ ต้องขึ้นต้น script ด้วย config replicas={1}"}
	errOneBroker = message{"{0} needs several brokers: begin the script with config replicas=3",
		"{0} ต้องมี broker หลายตัว ให้ขึ้นต้น script ด้วย config replicas=3"}
	errIsLeader = message{"{0} is the leader: name a follower, or none for all",
		"{0} เป็น leader ให้ระบุ follower หรือไม่ระบุเพื่อสั่งทุกตัว"}
	errOutOfSync = message{"{0} is not in the ISR ({1}): let it catch up, or add --unclean",
		"{0} ไม่ได้อยู่ใน ISR ({1}) ต้องให้ตามทันก่อน หรือใส่ --unclean"}
)

func (s *runner) canReplicate(c *command, r *model.Log) *Error {
	follows := func(r *model.Log) bool { return !r.Leads() }
	if c.Has("BROKER") && !slices.ContainsFunc(s.targets, follows) {
		return s.impossibleAt(c, r, errIsLeader, r.Name)
	}
	return nil
}

func (s *runner) replicate(c *command) *Error {
	if !c.Has("BROKER") {
		var partitions []*meta.Partition
		for _, l := range s.targets {
			partitions = append(partitions, s.partition(l.Partition))
		}
		return s.failure(c, s.cluster.Replicate(partitions...))
	}
	for _, l := range s.targets {
		if l.Leads() {
			continue
		}
		if err := s.cluster.FetchOnce(s.replica(l)); err != nil {
			return s.failure(c, err)
		}
	}
	return nil
}

func (s *runner) isolate(*command) *Error {
	s.replica(s.target()).Isolate(true)
	return nil
}

// heal reconnects the named broker, or else all.
func (s *runner) heal(c *command) *Error {
	for _, n := range s.cluster.Nodes() {
		if n.ID == s.target().ID || !c.Has("BROKER") {
			n.Isolate(false)
		}
	}
	return nil
}

func (s *runner) canElect(c *command, r *model.Log) *Error {
	if err := cmp.Or(s.needBrokers(c, r), s.needUp(c, r)); err != nil {
		return err
	}
	if isr := r.Partition.ISR; !isr.Has(r.ID) && !c.Has("--unclean") {
		return s.impossibleAt(c, r, errOutOfSync, r.Name, isr.String())
	}
	return nil
}

func (s *runner) elect(c *command, l *model.Log) *Error {
	if s.watcher != nil {
		s.watcher.Electing(l, c.Has("--unclean"))
	}
	return s.failure(c, s.cluster.Elect(s.replica(l), c.Has("--unclean")))
}
