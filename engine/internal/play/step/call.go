package step

import (
	"errors"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// Call is one call of a transactional producer, such as a commit.
//
// In Java such a call blocks. Nothing can block here, so a call is a list of stages. If a stage has
// to wait, the call stays in Cluster.waitingCalls, and Cluster.Settle continues it when it can.
type Call struct {
	event.Call

	transactor *Transactor
	stages     []stage      // the stages that have not finished
	faults     TxnFaults    // for its next request to the coordinator
	lastAPI    event.TxnAPI // of its last such request, to recognize a retry
}

// stage is a part of a Call. It returns stageDone, or else what it waits for, and then it runs
// again later. It ends the call early by setting the call's Err.
type stage func(*Call) event.Obstacle

// A stage returns one of these, event.AwaitsAcks or event.AwaitsMarkers.
const (
	stageDone event.Obstacle = ""

	// awaitsRetry means that a request has had no response. The producer sends it again after the
	// coordinator has had its turn to send markers.
	awaitsRetry event.Obstacle = "turn"
)

// abortableErrors are the coordinator's errors from which a producer can recover with an abort.
var abortableErrors = []kerr.Code{
	kerr.TransactionAbortable,
	kerr.UnknownMemberID,
	kerr.IllegalGeneration,
	kerr.FencedInstanceID,
}

// newCall returns a call. Unless refusal is kerr.None, it fails with that before its first stage.
func (t *Transactor) newCall(kind event.CallKind, refusal kerr.Code) *Call {
	e := event.Call{Name: t.Name, TransactionalID: t.TransactionalID, Kind: kind, Err: refusal}
	return &Call{Call: e, transactor: t}
}

// run starts a call. While Java's producer blocks, the followers keep fetching, so run also
// replicates what the call depends on. The call may still be waiting afterwards.
func (t *Transactor) run(call *Call, stages ...stage) (*Call, error) {
	cluster := t.cluster
	call.stages = stages
	t.Waiting = call
	cluster.waitingCalls = append(cluster.waitingCalls, call)
	t.proceed()

	err := cluster.Settle()
	partitions := t.partitionsToReplicate(call)
	if partitions != nil {
		err = errors.Join(err, cluster.Replicate(partitions...))
	}
	if t.Waiting == call {
		t.report(call)
		call.Waited = true
	}
	return call, errors.Join(err, cluster.Coordinator().Err())
}

// partitionsToReplicate returns the partitions whose acks or markers may be missing, or nil.
func (t *Transactor) partitionsToReplicate(call *Call) []*meta.Partition {
	switch {
	case call.Awaits == event.AwaitsAcks:
		return t.partitions
	case call.Sent:
		return t.cluster.markers.unmarkedPartitions(t.TransactionalID)
	}
	return nil
}

// canProceed reports whether the waiting call's obstacle is gone.
func (t *Transactor) canProceed() bool {
	switch t.Waiting.Awaits {
	case event.AwaitsAcks:
		return t.InFlight == 0
	case event.AwaitsMarkers:
		state := t.cluster.Coordinator().Transaction(t.TransactionalID).State
		return state != txn.PrepareCommit && state != txn.PrepareAbort
	}
	return true
}

// proceed runs the waiting call's stages, until one has to wait or the call ends.
func (t *Transactor) proceed() {
	call := t.Waiting
	call.Awaits = stageDone
	for len(call.stages) > 0 && call.Err == kerr.None {
		call.Awaits = call.stages[0](call)
		if call.Awaits != stageDone {
			return
		}
		call.stages = call.stages[1:]
	}
	t.endCall(call)
}

func (t *Transactor) endCall(call *Call) {
	t.Waiting = nil
	t.cluster.forgetCall(call)
	if call.Sent && call.Err != kerr.None {
		isFatal := !slices.Contains(abortableErrors, call.Err)
		t.fail(call.Err, isFatal)
	}
	// The events of its Produce requests say everything about an ordinary send.
	isOrdinarySend := call.Kind == event.CallSend && call.Err == kerr.None && !call.Waited
	if !isOrdinarySend {
		t.report(call)
	}
}

// report emits the call's outcome, or what it waits for.
func (t *Transactor) report(call *Call) {
	call.Producer = t.identity()
	call.Phase = t.Phase
	t.cluster.Emit(nil, call.Call)
}

func (c *Cluster) forgetCall(call *Call) {
	c.waitingCalls = client.Without(c.waitingCalls, []*Call{call})
}
