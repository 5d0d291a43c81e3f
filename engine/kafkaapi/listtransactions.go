package kafkaapi

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// maxPatternBytes bounds the memory of a compiled pattern, which repeats can multiply by 1,000.
const maxPatternBytes = 1024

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

// idFilter returns a filter that passes the ids which a pattern matches whole. Its syntax is RE2's,
// as in Kafka.
func (b *Broker) idFilter(pattern string) (func(id string) bool, error) {
	if pattern == "" {
		return func(string) bool { return true }, nil
	}
	var re *regexp.Regexp
	err := fmt.Errorf("it has more than %d bytes", maxPatternBytes)
	if len(pattern) <= maxPatternBytes {
		b.withWorkspace(func(*workspace) { re, err = regexp.Compile(pattern) })
	}
	if err != nil {
		b.warn("invalid pattern for transactional ids: %.200q", err.Error())
		return nil, kerr.New(kerr.InvalidRegularExpression, "invalid pattern")
	}
	re.Longest()
	return func(id string) bool { return slices.Equal(re.FindStringIndex(id), []int{0, len(id)}) }, nil
}
