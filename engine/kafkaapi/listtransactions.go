package kafkaapi

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// knownStates are the names that a filter may have. No id is ever listed in the last two.
var knownStates = []txn.State{txn.Empty, txn.Ongoing, txn.PrepareCommit, txn.PrepareAbort,
	txn.CompleteCommit, txn.CompleteAbort, txn.Dead, "PrepareEpochFence"}

// listTransactions lists the transactional ids that pass every filter. An empty filter passes all.
//
// Source: TransactionStateManager.listTransactionStates, 4.1.0.
func (b *Broker) listTransactions(c call, req *kmsg.ListTransactionsRequest) ([]byte, error) {
	var all []txn.Description
	matches, err := b.idFilter(nameOrEmpty(req.TransactionalIDPattern))
	if injected := c.injected(""); injected != nil {
		err = injected
	} else if err == nil {
		all, err = b.core.ListTransactions()
	}
	response, size := &kmsg.ListTransactionsResponse{ErrorCode: int16(wireCode(err))}, 0
	states, _ := firstMentions(req.StateFilters, func(name string) string { return name })
	for _, name := range states {
		if err == nil && !slices.Contains(knownStates, txn.State(name)) {
			response.UnknownStateFilters = append(response.UnknownStateFilters, name)
		}
	}
	hasState, hasProducer, nowMs := filterOf(states), filterOf(req.ProducerIDFilters), b.cfg.NowMs()
	for _, d := range all {
		isOld := req.DurationFilterMillis < 0 || nowMs-d.StartMs > req.DurationFilterMillis
		if isOld && hasState(string(d.State)) && hasProducer(d.Producer.ID) && matches(d.ID) {
			response.TransactionStates = append(response.TransactionStates,
				kmsg.ListTransactionsResponseTransactionState{TransactionalID: d.ID,
					ProducerID: d.Producer.ID, TransactionState: string(d.State)})
			size += entryBytes + len(d.ID)
		}
	}
	return b.largeFrame(c, response, size), nil
}

// filterOf returns a filter that passes the values or, if there are none, everything.
func filterOf[T comparable](values []T) func(T) bool {
	_, counts := firstMentions(values, func(v T) T { return v })
	return func(v T) bool { return len(values) == 0 || counts[v] > 0 }
}

// idFilter is compilePattern, except that an empty pattern passes every id.
func (b *Broker) idFilter(pattern string) (matches func(id string) bool, err error) {
	if pattern == "" {
		return func(string) bool { return true }, nil
	}
	b.withWorkspace(func(*workspace) { matches, err = compilePattern(pattern) })
	if err != nil {
		b.warn("invalid pattern for transactional ids: %.200q", err.Error())
		return nil, kerr.New(kerr.InvalidRegularExpression, "invalid pattern")
	}
	return matches, nil
}
