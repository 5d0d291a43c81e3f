package step

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// markerSender carries the transaction coordinator's markers to the partitions. Each is a message,
// so that a script can crash a machine between two of them.
type markerSender struct {
	cluster  *sim.Cluster
	attempts map[txn.Marker]*attempt    // the last, for each marker that is not written yet
	offsets  map[string][]pendingOffset // by transactional id
	appended int                        // the markers that leaders have appended so far

	// isCrashing is set when the coordinator's power is about to fail, so it records no response.
	isCrashing bool
}

// pendingOffset says where an open transaction has committed an offset.
type pendingOffset struct {
	group     string
	partition *meta.Partition
}

// attempt is one sending of a marker, with the state of its partition at that time.
type attempt struct {
	broker      *broker.Broker // nil if the leader was down
	leaderEpoch int32
	isr         replica.Set
	isWaiting   bool // for the leader's response
	timedOut    bool
}

// isWorthRepeating reports whether another attempt may end differently. Kafka's coordinator retries
// all the time, which would only fill the transcript.
func (a *attempt) isWorthRepeating(leader *sim.Replica) bool {
	switch {
	case !leader.Up():
		return false
	case leader.Core() != a.broker:
		return true
	case a.isWaiting:
		return false
	}
	p := leader.Partition
	return a.timedOut || p.Epoch != a.leaderEpoch || p.ISR != a.isr
}

func newMarkerSender(cluster *sim.Cluster) *markerSender {
	return &markerSender{
		cluster:  cluster,
		attempts: map[txn.Marker]*attempt{},
		offsets:  map[string][]pendingOffset{},
	}
}

// forgetAttempts is called when the coordinator restarts. It then sends all due markers again.
func (s *markerSender) forgetAttempts() { clear(s.attempts) }

// due returns the markers that the decided transactions still lack.
func (s *markerSender) due() []txn.Marker { return s.cluster.Coordinator().Txns().Markers() }

// unmarkedPartitions returns the brokers' partitions that lack the marker of a decided transaction.
func (s *markerSender) unmarkedPartitions(transactionalID string) (partitions []*meta.Partition) {
	for _, m := range s.due() {
		p := s.cluster.PartitionOf(m.Partition)
		if m.ID == transactionalID && p != nil {
			partitions = append(partitions, p)
		}
	}
	return partitions
}

func (s *markerSender) sendAll() {
	for _, m := range s.due() {
		s.send(m)
	}
}

// sendFirstBeforeCrash sends the first marker of a transaction, if it has any, without recording
// that it is written.
func (s *markerSender) sendFirstBeforeCrash(transactionalID string) {
	for _, m := range s.due() {
		if m.ID == transactionalID {
			s.isCrashing = true
			s.send(m)
			s.isCrashing = false
			return
		}
	}
}

// send sends a marker, unless it is on its way or bound to fail again.
func (s *markerSender) send(m txn.Marker) {
	s.cluster.Spend(sim.MemberOperations)
	p := s.cluster.PartitionOf(m.Partition)
	if p == nil {
		s.writeToOffsetsLog(m)
		return
	}
	leader := s.cluster.LeaderOf(p)
	last := s.attempts[m]
	if last == nil || last.isWorthRepeating(leader) {
		s.sendToLeader(m, leader)
	}
}

func (s *markerSender) sendToLeader(m txn.Marker, leader *sim.Replica) {
	s.cluster.Spend(sim.WriteOperations)
	p := leader.Partition
	body := event.TxnMessage{
		API:        event.WriteMarker,
		ID:         m.ID,
		Producer:   m.Producer,
		Retry:      s.attempts[m] != nil,
		Commit:     m.Commit,
		Partitions: []string{p.Name()},
		Offset:     -1,
	}
	a := &attempt{broker: leader.Core(), leaderEpoch: p.Epoch, isr: p.ISR, isWaiting: leader.Up()}
	s.attempts[m] = a
	sent := s.cluster.Request(sim.CoordinatorActor, leader.Actor(), p, leader.ArrivalFate(), body)
	if !leader.Up() {
		return
	}

	// The leader responds at once, or in a later Poll when its followers have the marker.
	respond := func(offset int64, err error) {
		if leader.Core() != a.broker { // the power has failed during this Poll
			return
		}
		body.Offset = max(offset, body.Offset)
		body.Err = kerr.CodeOf(err)
		body.LastStable = leader.Log().LastStableOffset()
		a.isWaiting = false
		a.timedOut = body.Err == kerr.RequestTimedOut
		if s.attempts[m] != a { // the coordinator has restarted, or has turned to a new leader
			sent.Respond(event.Unreachable, body)
			return
		}
		sent.Respond(event.Delivered, body)
		if err == nil {
			s.recordWritten(m)
		}
	}
	endBefore := leader.Log().LogEnd()
	leader.Core().WriteMarker(m, respond)
	if leader.Log().LogEnd() > endBefore {
		body.Offset = endBefore
		s.appended++
	}
	if a.isWaiting {
		body.Waited = true
		sent.Body = body
		sent.Park()
	}
}

// noteOffsets remembers which offsets a transaction has committed, for the event of its marker.
func (s *markerSender) noteOffsets(transactionalID string, req *group.Commit) {
	for _, o := range req.Offsets {
		pending := pendingOffset{group: req.Group, partition: s.cluster.PartitionOf(o.Partition)}
		s.offsets[transactionalID] = append(s.offsets[transactionalID], pending)
	}
}

// writeToOffsetsLog writes a marker into the coordinator's own log, which takes no message.
func (s *markerSender) writeToOffsetsLog(m txn.Marker) {
	s.cluster.Spend(sim.WriteOperations)
	coordinator := s.cluster.Coordinator()
	offset, err := coordinator.Groups().WriteMarker(m)
	coordinator.Fail(err)
	e := event.OffsetsMarked{ID: m.ID, Commit: m.Commit, Offset: offset}
	for _, pending := range s.offsets[m.ID] {
		e.Committed = append(e.Committed, event.GroupOffset{
			Group:     pending.group,
			Partition: pending.partition.Name(),
			Offset:    coordinator.Committed(pending.group, pending.partition).Offset,
		})
	}
	delete(s.offsets, m.ID)
	s.cluster.Emit(nil, e)
	s.recordWritten(m)
}

func (s *markerSender) recordWritten(m txn.Marker) {
	delete(s.attempts, m)
	if !s.isCrashing {
		coordinator := s.cluster.Coordinator()
		coordinator.Fail(coordinator.Txns().MarkerWritten(m))
	}
}
