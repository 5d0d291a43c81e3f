package kafka

import (
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// membership is the part of a Loop that depends on its group's protocol: classicProtocol,
// consumerProtocol or standalone.
type membership interface {
	// runBackground does what needs no poll, such as heartbeats.
	runBackground()

	// stepInPoll takes a poll's next step towards an assignment, if it has one. Unless mayRead is
	// set, this pass through the poll ends there.
	stepInPoll() (progressed, mayRead bool)

	// mayUpdatePositions reports whether a poll gets as far as asking for positions, or validating
	// them with a new leader.
	mayUpdatePositions() bool

	// mayFetch reports whether the consumer takes more records of a partition that it owns.
	mayFetch(p *meta.Partition) bool

	// mayAutoCommit reports whether a periodic auto-commit that is due goes out.
	mayAutoCommit() bool

	// commit is Loop.sendCommit, with whatever the protocol does before and after it.
	commit(commit client.Commit, done func(kerr.Code)) (sent bool)

	// isStale reports whether a request has failed only because the member has a newer epoch.
	isStale(outcome kerr.Code) bool

	// watchesSession reports whether the consumer gives up a coordinator that has accepted no
	// heartbeat for session.timeout.ms.
	watchesSession() bool

	// leave is called when the consumer closes, after its last commit.
	leave()
}

func newMembership(l *Loop) membership {
	switch {
	case !l.IsMember:
		return standalone{l}
	case l.Settings.UsesConsumerProtocol:
		return &consumerProtocol{Loop: l, member: client.NewConsumerMember(l.Member)}
	}
	return &classicProtocol{Loop: l}
}

// SetFrozen pauses the process of a member, or lets it continue.
func (l *Loop) SetFrozen(frozen bool) {
	l.wake()
	l.Member.SetFrozen(frozen)
}

// standalone implements membership for a consumer that chooses its own partitions.
type standalone struct{ loop *Loop }

func (s standalone) commit(commit client.Commit, done func(kerr.Code)) (sent bool) {
	return s.loop.sendCommit(commit, done)
}

func (standalone) runBackground()                         {}
func (standalone) stepInPoll() (progressed, mayRead bool) { return false, true }
func (standalone) mayUpdatePositions() bool               { return true }
func (standalone) mayFetch(*meta.Partition) bool          { return true }
func (standalone) mayAutoCommit() bool                    { return true }
func (standalone) isStale(kerr.Code) bool                 { return false }
func (standalone) watchesSession() bool                   { return false }
func (standalone) leave()                                 {}
