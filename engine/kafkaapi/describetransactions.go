package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
)

// describeTransactions reports each transactional id with the partitions of its open transaction.
//
// Source: TransactionCoordinator.handleDescribeTransactions, 4.1.0.
func (b *Broker) describeTransactions(c call,
	req *kmsg.DescribeTransactionsRequest) ([]byte, error) {
	response := &kmsg.DescribeTransactionsResponse{}
	var size responseSize
	for _, id := range req.TransactionalIDs {
		var d txn.Description
		coordinator, err := b.txnCoordinator(c)
		if err == nil {
			d, err = coordinator.Describe(id)
		}
		if err != nil {
			d = txn.Description{}
		}
		r, bytes := describedTransaction(id, d)
		r.ErrorCode = int16(wireCode(err))
		if err := size.add(id, bytes); err != nil {
			return nil, err
		}
		response.TransactionStates = append(response.TransactionStates, r)
	}
	return b.largeFrame(c, response, size.total), nil
}

func describedTransaction(id string,
	d txn.Description) (r kmsg.DescribeTransactionsResponseTransactionState, size int) {
	r.TransactionalID, r.State, r.TimeoutMillis = id, string(d.State), d.TimeoutMs
	r.StartTimestamp, r.ProducerID, r.ProducerEpoch = d.StartMs, d.Producer.ID, d.Producer.Epoch
	size = entryBytes + len(id) + len(d.State) + 4*len(d.Partitions)
	for _, t := range byTopic(d.Partitions) {
		r.Topics = append(r.Topics, kmsg.DescribeTransactionsResponseTransactionStateTopic{
			Topic: t.Topic, Partitions: t.Partitions})
		size += entryBytes + len(t.Topic)
	}
	return r, size
}
