package step

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// This file has a transactional producer's requests to the coordinator, and their faults. Each
// method that sends one is a stage of a Call, or the main part of a stage.

// TxnFaults is what goes wrong with a request to the coordinator. The producer then sends it again.
type TxnFaults struct {
	DropRequest, DropAck, Delay bool
	CrashAfter                  CrashPoint // only for EndTxn
}

// CrashPoint is where the coordinator loses power while it ends a transaction.
type CrashPoint string

// The crash points.
const (
	AfterPrepare CrashPoint = "prepare" // it has stored the decision, and has sent no marker
	AfterMarker  CrashPoint = "marker"  // it has sent the first marker
)

// injectFaults returns a stage that applies faults to the call's next request.
func injectFaults(faults TxnFaults) stage {
	return func(call *Call) event.Obstacle {
		call.faults = faults
		return stageDone
	}
}

// requestEpoch sends InitProducerId.
func (t *Transactor) requestEpoch(call *Call) event.Obstacle {
	body := &event.TxnMessage{API: event.InitTransactions}
	obstacle := t.request(call, body, func(c *sim.Coordinator) (err error) {
		timeoutMs := int32(t.cluster.Metadata().Settings.TransactionTimeoutMs)
		body.Result, err = c.Txns().Init(t.TransactionalID, timeoutMs, body.Producer)
		return err
	})
	if obstacle == stageDone && call.Err == kerr.None {
		t.setIdentity(body.Result)
	}
	return obstacle
}

// addPartitions sends AddPartitionsToTxn, if there are any. Under transaction.version 2 it sends
// nothing, because each leader adds its partitions.
func (t *Transactor) addPartitions(call *Call, added []*meta.Partition) event.Obstacle {
	if t.Version == txn.V2 || added == nil {
		return stageDone
	}
	var partitions []txn.Partition
	for _, p := range added {
		partitions = append(partitions, sim.TopicPartition(p))
	}
	body := &event.TxnMessage{API: event.AddPartitionsToTxn, Partitions: sim.PartitionNames(added)}
	return t.request(call, body, func(c *sim.Coordinator) error {
		outcomes := c.Txns().AddPartitions(t.TransactionalID, body.Producer, partitions)
		return cmp.Or(outcomes...)
	})
}

// addOffsets sends AddOffsetsToTxn, which only transaction.version 1 needs.
func (t *Transactor) addOffsets(call *Call, group string) event.Obstacle {
	if t.Version == txn.V2 {
		return stageDone
	}
	body := &event.TxnMessage{API: event.AddOffsetsToTxn, Group: group}
	return t.request(call, body, func(c *sim.Coordinator) error {
		return c.Txns().AddOffsets(t.TransactionalID, body.Producer, group)
	})
}

// commitOffsets sends TxnOffsetCommit.
func (t *Transactor) commitOffsets(call *Call, group string, commit client.Commit) event.Obstacle {
	t.hasSent = true
	body := &event.TxnMessage{
		API:        event.TxnOffsetCommit,
		Consumer:   commit.Event.Consumer,
		Group:      group,
		Partitions: commit.Event.Partitions,
		Offsets:    commit.Event.Offsets,
	}
	return t.request(call, body, func(c *sim.Coordinator) error {
		// The coordinator writes its errors into the request, so each attempt needs a copy.
		req := commit.Request
		req.Offsets = slices.Clone(req.Offsets)
		t.cluster.markers.noteOffsets(t.TransactionalID, &req)
		body.Offset = c.CommitOffsets(t.TransactionalID, body.Producer, t.Version, &req)
		return req.Offsets[0].Err
	})
}

// requestEnd sends EndTxn, unless the transaction is empty.
func (t *Transactor) requestEnd(call *Call) event.Obstacle {
	if !t.hasSent {
		return stageDone
	}
	body := &event.TxnMessage{API: event.EndTxn, Commit: call.Kind == event.CallCommit}
	obstacle := t.request(call, body, func(c *sim.Coordinator) (err error) {
		before := c.Transaction(t.TransactionalID)
		body.Result, err = c.Txns().End(txn.End{
			ID:       t.TransactionalID,
			Producer: body.Producer,
			Commit:   body.Commit,
			Version:  t.Version,
		})
		wasDecided := before.State != txn.Ongoing && before.Producer == body.Result
		body.Repeat = err == nil && wasDecided
		return err
	})
	if obstacle == stageDone && call.Err == kerr.None {
		t.setIdentity(body.Result)
	}
	return obstacle
}

// txnHandler passes a request to the coordinator, and returns the error of the response. It adds
// the rest of the response to the request's body.
type txnHandler func(*sim.Coordinator) error

// request sends a request with the call's faults, each of which acts once. If it returns stageDone,
// the response has arrived, and the call has its error.
func (t *Transactor) request(call *Call, body *event.TxnMessage, handle txnHandler) event.Obstacle {
	body.ID = t.TransactionalID
	body.Producer = t.identity()
	body.Retry = call.lastAPI == body.API
	call.lastAPI = body.API
	call.Sent = true
	t.cluster.Spend(sim.WriteOperations)

	switch {
	case call.faults.DropRequest:
		t.reportRequest(event.Dropped, body)
	case call.faults.Delay:
		t.delayRequest(body, handle)
	default:
		return t.deliverRequest(call, body, handle)
	}
	// The coordinator has not seen this attempt, so its crash is left for the next.
	call.faults = TxnFaults{CrashAfter: call.faults.CrashAfter}
	return awaitsRetry
}

// deliverRequest lets the coordinator handle a request at once, and carries the response back.
func (t *Transactor) deliverRequest(call *Call, body *event.TxnMessage,
	handle txnHandler) event.Obstacle {
	faults := call.faults
	call.faults = TxnFaults{}
	sent := t.reportRequest(event.Delivered, body)
	body.Err = kerr.CodeOf(handle(t.cluster.Coordinator()))

	if faults.CrashAfter != "" && body.Err == kerr.None {
		t.cluster.crashCoordinatorAt(faults.CrashAfter, t.TransactionalID)
		return awaitsRetry
	}
	if faults.DropAck {
		sent.Respond(event.Dropped, *body)
		return awaitsRetry
	}
	sent.Respond(event.Delivered, *body)
	if body.Err == kerr.ConcurrentTransactions {
		return event.AwaitsMarkers
	}
	call.Err = body.Err
	return stageDone
}

// delayRequest leaves a request in the network. When it arrives, nobody waits for its response.
func (t *Transactor) delayRequest(body *event.TxnMessage, handle txnHandler) {
	coordinator := t.cluster.Coordinator()
	held := t.reportRequest(event.Delayed, body)
	t.cluster.delay(func() (Delivery, error) {
		late := held.ArriveLate(event.Delivered)
		body.Err = kerr.CodeOf(handle(coordinator))
		late.Respond(event.Unreachable, *body)
		return Delivery{Err: body.Err}, coordinator.Err()
	})
}

func (t *Transactor) reportRequest(fate event.Fate, body *event.TxnMessage) sim.Sent {
	return t.cluster.Request(t.Actor(), sim.CoordinatorActor, nil, fate, *body)
}
