package step

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// This file decides when the parties of a transaction act: its producer, the coordinator and the
// leaders.

// advanceTransactions lets the producers handle their responses, sends the markers that are due,
// and continues one call that has waited. It reports whether anything was sent or continued, which
// may have woken a waiting request.
func (c *Cluster) advanceTransactions() (acted bool) {
	if !c.HasTransactions() || c.Coordinator().Err() != nil || c.Exhausted() {
		return false
	}
	messagesBefore := c.Messages()
	for _, request := range c.answered {
		for _, b := range request.Batches {
			request.transactor.handleResponse(b)
		}
	}
	c.answered = nil
	c.markers.sendAll()
	for _, call := range c.waitingCalls {
		c.Spend(sim.MemberOperations)
		if call.transactor.canProceed() {
			call.transactor.proceed()
			c.resumedCalls++
			return true // any new markers go out before the next call continues
		}
	}
	return c.Messages() != messagesBefore
}

// transactionProgress returns a number that grows whenever advanceTransactions may have written to
// a partition.
func (c *Cluster) transactionProgress() int { return c.markers.appended + c.resumedCalls }

// expireTransactions aborts the transactions whose time is up.
func (c *Cluster) expireTransactions() error {
	if !c.HasTransactions() {
		return nil
	}
	c.Coordinator().Txns().Poll()
	return c.Settle()
}

// crashCoordinatorAt restarts the coordinator while it ends a transaction.
func (c *Cluster) crashCoordinatorAt(point CrashPoint, transactionalID string) {
	if point == AfterMarker {
		c.markers.sendFirstBeforeCrash(transactionalID)
	}
	c.Coordinator().Fail(c.RestartCoordinator())
}

// checkTransaction carries a leader's question to the coordinator: may this producer append to
// these partitions? It returns an outcome for each partition.
func (c *Cluster) checkTransaction(leader *sim.Node, req txn.Check) []error {
	// If the power fails in the middle of a request, the broker's code still runs to the end of it.
	if !leader.Up() {
		return slices.Repeat([]error{sim.ErrDown}, len(req.Partitions))
	}
	body := event.TxnMessage{
		API:      event.CheckTxn,
		ID:       req.ID,
		Producer: req.Producer,
		Adds:     req.Version == txn.V2,
	}
	for _, p := range req.Partitions {
		body.Partitions = append(body.Partitions, c.PartitionOf(p).Name())
	}
	c.Spend(sim.WriteOperations)
	sent := c.Request(leader.Actor(), sim.CoordinatorActor, nil, event.Delivered, body)
	outcomes := c.Coordinator().Txns().Check(req)
	body.Err = kerr.CodeOf(cmp.Or(outcomes...))
	sent.Respond(event.Delivered, body)
	return outcomes
}
