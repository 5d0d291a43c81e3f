package sim

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
)

// This file has the Coordinator's part in transactions: their state and its log. The caller
// carries the messages between the coordinator and the leaders.

// HasTransactions reports whether a transactional producer has started.
func (c *Cluster) HasTransactions() bool {
	return c.coordinator != nil && c.coordinator.txns != nil
}

// StartTransactions prepares the coordinator and the brokers for the first transactional id.
func (c *Cluster) StartTransactions() error {
	coordinator, err := c.StartCoordinator()
	if err != nil || c.HasTransactions() {
		return err
	}
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.EnableTransactions()
		}
	}
	c.metadata.Settings.Transactions = true // also if all are down
	return coordinator.openTransactions()
}

func (c *Coordinator) openTransactions() (err error) {
	cluster := c.cluster
	c.txns, err = c.core.OpenTransactions(broker.ScenarioTxns{
		Version:       cluster.metadata.Settings.Txns.Protocol(),
		Observe:       func(e txn.Event) { cluster.Emit(nil, event.TxnChanged{Event: e}) },
		NewProducerID: func() (int64, error) { return cluster.metadata.ProducerIDs.Next(cluster.nowMs) }})
	return err
}

// Transaction returns a transactional id as the coordinator knows it. It sends no message.
func (c *Coordinator) Transaction(id string) txn.Description {
	d, _ := c.txns.Describe(id) // the state says that it is missing
	return d
}

// Transactions returns all transactional ids in order. The Coordinator may be nil.
func (c *Coordinator) Transactions() []txn.Description {
	if c == nil || c.txns == nil {
		return nil
	}
	all, err := c.txns.List()
	c.Fail(err)
	return all
}

// TransactionRecords returns the records of TransactionsDir, oldest first.
func (c *Coordinator) TransactionRecords() (all []event.StoredTransaction, _ error) {
	c.SpendOnLog()
	records, err := c.txns.Records()
	for _, r := range records {
		if t, ok := kafkafmt.ParseTransaction(r.Key, r.Value); ok {
			all = append(all, event.StoredTransaction{LogOffset: r.LogOffset,
				Description: txn.DescriptionOf(t)})
		}
	}
	return all, err
}

// PartitionOf returns a partition of a transaction, or nil for OffsetsDir.
func (c *Cluster) PartitionOf(p txn.Partition) *meta.Partition {
	if t := c.metadata.Topic(p.Topic); t != nil {
		return t.Partitions()[p.Index]
	}
	return nil
}

// Txns returns the running transaction coordinator, for a client's requests.
func (c *Coordinator) Txns() *broker.TxnCoordinator { return c.txns }

// CommitOffsets passes on a TxnOffsetCommit, and returns the log offset of its first record.
func (c *Coordinator) CommitOffsets(id string, by txn.Producer, version txn.Version,
	req *group.Commit) int64 {
	c.addGroup(req.Group)
	return c.txns.CommitOffsets(id, by, version, req)
}
