package step

import (
	"errors"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// Call is one call of a Transactor.
type Call struct {
	event.Call

	transactor *Transactor
	stages     []stage // that remain
	faults     TxnFaults
	asked      event.TxnAPI // its last request
}

// newCall returns a call, which the producer refuses unless err is kerr.None.
func (t *Transactor) newCall(kind event.CallKind, err kerr.Code) *Call {
	return &Call{transactor: t,
		Call: event.Call{Name: t.Name, TransactionalID: t.TransactionalID, Kind: kind, Err: err}}
}

// TxnFaults is what goes wrong with a request to the coordinator. The producer then sends it again.
type TxnFaults struct {
	DropRequest, DropAck, Delay bool
	CrashAfter                  CrashPoint // of EndTxn
}

// CrashPoint is where the coordinator loses power while it ends a transaction.
type CrashPoint string

// The crash points.
const (
	AfterPrepare CrashPoint = "prepare"
	AfterMarker  CrashPoint = "marker" // the first
)

// arm returns a stage that applies faults to the next request.
func (t *Transactor) arm(faults TxnFaults) stage {
	return func(call *Call) event.Obstacle {
		call.faults = faults
		return ""
	}
}

// stage is a part of a Call. It runs again until it returns no obstacle. It may set the call's Err,
// which ends the call.
type stage func(*Call) event.Obstacle

// awaitsTurn is a request without a response. It is sent again after the coordinator's next turn.
const awaitsTurn event.Obstacle = "turn"

// run makes a call. Since that blocks in Java, the followers fetch what it waits for, and its
// markers.
func (t *Transactor) run(call *Call, stages ...stage) (*Call, error) {
	cluster, c := t.cluster, t.cluster.Coordinator()
	call.stages = stages
	t.Waiting, t.cluster.waitingCalls = call, append(t.cluster.waitingCalls, call)
	t.proceed()
	err := cluster.Settle()
	var awaited []*meta.Partition
	if call.Awaits == event.AwaitsAcks {
		awaited = t.partitions
	} else if call.Sent {
		awaited = cluster.markers.unmarkedPartitions(t.TransactionalID)
	}
	if awaited != nil {
		err = errors.Join(err, cluster.Replicate(awaited...))
	}
	if t.Waiting == call {
		t.report(call)
		call.Waited = true
	}
	return call, errors.Join(err, c.Err())
}

// proceed takes the waiting call as far as it can go.
func (t *Transactor) proceed() {
	call := t.Waiting
	call.Awaits = ""
	for ; len(call.stages) > 0 && call.Err == kerr.None; call.stages = call.stages[1:] {
		if call.Awaits = call.stages[0](call); call.Awaits != "" {
			return
		}
	}
	t.Waiting, t.cluster.waitingCalls = nil, client.Without(t.cluster.waitingCalls, []*Call{call})
	if call.Sent && call.Err != kerr.None {
		t.fail(call.Err, !slices.Contains(abortable, call.Err))
	}
	if call.Kind != event.CallSend || call.Err != kerr.None || call.Waited {
		t.report(call)
	}
}

// abortable are the coordinator's errors that are not fatal.
var abortable = []kerr.Code{kerr.TransactionAbortable, kerr.UnknownMemberID, kerr.IllegalGeneration,
	kerr.FencedInstanceID}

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

func (t *Transactor) report(call *Call) {
	call.Producer, call.Phase = t.self(), t.Phase
	t.cluster.Emit(nil, call.Call)
}

// ask sends a request to the coordinator, which handles it whenever it arrives.
func (t *Transactor) ask(call *Call, body *event.TxnMessage,
	handle func(*sim.Coordinator) error) event.Obstacle {
	cluster, c, faults := t.cluster, t.cluster.Coordinator(), call.faults
	body.ID, body.Producer, body.Retry = t.TransactionalID, t.self(), call.asked == body.API
	call.Sent, call.asked, call.faults = true, body.API, TxnFaults{}
	cluster.Spend(sim.WriteOperations)
	if faults.DropRequest || faults.Delay {
		call.faults.CrashAfter = faults.CrashAfter
		if faults.DropRequest {
			cluster.Request(t.Actor(), sim.CoordinatorActor, nil, event.Dropped, *body)
		} else {
			held := cluster.Request(t.Actor(), sim.CoordinatorActor, nil, event.Delayed, *body)
			cluster.delay(func() (Delivery, error) {
				late := held.ArriveLate(event.Delivered)
				body.Err = kerr.CodeOf(handle(c))
				late.Respond(event.Unreachable, *body)
				return Delivery{Err: body.Err}, c.Err()
			})
		}
		return awaitsTurn
	}
	sent := cluster.Request(t.Actor(), sim.CoordinatorActor, nil, event.Delivered, *body)
	switch body.Err = kerr.CodeOf(handle(c)); {
	case faults.CrashAfter != "" && body.Err == kerr.None:
		cluster.crashCoordinatorAt(faults.CrashAfter, t.TransactionalID)
		return awaitsTurn
	case faults.DropAck:
		sent.Respond(event.Dropped, *body)
		return awaitsTurn
	}
	if sent.Respond(event.Delivered, *body); body.Err == kerr.ConcurrentTransactions {
		return event.AwaitsMarkers
	}
	call.Err = body.Err
	return ""
}
