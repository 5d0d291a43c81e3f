package broker

import (
	"fmt"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// The errors of a Produce request with transactional batches.
var (
	ErrNoTransactionalID = kerr.New(kerr.TransactionalIDAuthorizationFailed,
		"a transactional batch needs a transactional id in its request")
	ErrTwoProducers = kerr.New(kerr.InvalidProducerIDMapping,
		"the transactional batches of a request must have one producer id and epoch")

	// errUnchecked has the code that every client retries.
	errUnchecked = kerr.New(kerr.NotEnoughReplicas,
		"the coordinator cannot confirm the transaction now; try again")
)

// produceRules returns what a topic's settings ask of a new batch.
func (b *Broker) produceRules(s *meta.Settings) partition.ProduceRules {
	c := &b.cfg
	rules := partition.ProduceRules{CorrectMaxTimestamp: true, Renumber: c.AsKafka,
		Decompress: c.Codec.Produced, LogAppendTime: s.LogAppendTime,
		TimestampBeforeMaxMs: s.TimestampBeforeMaxMs, TimestampAfterMaxMs: s.TimestampAfterMaxMs}
	rules.Codec, rules.Convert = targetCodec(s.Compression)
	return rules
}

// targetCodec returns the codec that compression.type names, or false to keep the producer's.
//
// Source: BrokerCompressionType.targetCompression, 4.1.0.
func targetCodec(compressionType string) (batch.Codec, bool) {
	for c := batch.CodecGzip; c.Known(); c++ {
		if c.String() == compressionType {
			return c, true
		}
	}
	return batch.CodecNone, compressionType == "uncompressed"
}

func (b *Broker) takesTransactions() bool {
	return b.cfg.AsKafka || b.cfg.Metadata.Settings.Transactions
}

// protocolOf returns the transaction protocol that a request follows.
func protocolOf(req *request.Produce) txn.Version {
	if req.Version >= 12 {
		return txn.V2
	}
	return txn.V1
}

// producerOf returns who has sent an entry, if its batch is transactional.
func producerOf(e *request.Entry) (txn.Producer, bool) {
	b := batch.Batch(e.Records)
	if e.Err != nil || len(b) < batch.HeaderSize || !b.IsTransactional() {
		return txn.NoProducer, false
	}
	return txn.Producer{ID: b.ProducerID(), Epoch: b.ProducerEpoch()}, true
}

// transactionalProducer returns the producer of a request's transactional batches, if it has any.
// If they cannot be one transaction's, it refuses all entries.
//
// Source: ReplicaManager.handleProduceAppend, 4.1.0.
func (b *Broker) transactionalProducer(req *request.Produce) (first txn.Producer, found bool) {
	if req.TransactionalID == nil || !b.takesTransactions() {
		return first, false
	}
	var err error
	for i := range req.Entries {
		switch p, ok := producerOf(&req.Entries[i]); {
		case !ok:
		case found && p != first:
			err = ErrTwoProducers
		default:
			first, found = p, true
		}
	}
	for i := 0; err != nil && i < len(req.Entries); i++ {
		req.Entries[i].Err = request.Refuse(b.sink(nil), err)
	}
	return first, found && err == nil
}

// checkTransaction refuses the transactional batches that the coordinator would not end.
func (b *Broker) checkTransaction(req *request.Produce, producer txn.Producer) {
	var entries []*request.Entry
	var partitions []*Partition
	for i := range req.Entries {
		e := &req.Entries[i]
		if _, ok := producerOf(e); !ok || producer.ID == batch.NoProducerID {
			continue
		}
		// append refuses the others.
		if p := b.Partition(e.Partition); p != nil && !meta.IsInternal(p.Topic.Name) &&
			p.replica.CheckProduce(partition.AcksLeader) == nil {
			entries, partitions = append(entries, e), append(partitions, p)
		}
	}
	check := txn.Check{ID: *req.TransactionalID, Producer: producer, Version: protocolOf(req)}
	for i, err := range joinTransaction(check, partitions, b.cfg.Transactions.Check) {
		if code := kerr.CodeOf(err); code == kerr.NotCoordinator ||
			code == kerr.ConcurrentTransactions && check.Version == txn.V1 {
			err = errUnchecked.WithCause(err)
		}
		if err != nil {
			entries[i].Err = request.Refuse(b.sink(partitions[i].Partition), err)
		}
	}
}

// askOwnCoordinator is the TxnHooks.Check of a broker with a data root.
func (b *Broker) askOwnCoordinator(req txn.Check) []error {
	c, err := b.TxnCoordinator()
	if err != nil {
		return slices.Repeat([]error{err}, len(req.Partitions))
	}
	return c.Check(req)
}

// joinTransaction returns, for each partition, why it may not take a batch of the producer's
// transaction. It asks about those that have none yet. The producer is locked.
//
// Source: UnifiedLog.maybeStartTransactionVerification and AddPartitionsToTxnManager, 4.1.0.
func joinTransaction(req txn.Check, partitions []*Partition, ask func(txn.Check) []error) []error {
	outcomes := make([]error, len(partitions))
	var asked []int
	for i, p := range partitions {
		if seen := p.Log.ProducerEpoch(req.Producer.ID); seen > req.Producer.Epoch {
			outcomes[i] = partition.ErrFenced.WithMsg(fmt.Sprintf(
				"the producer has epoch %d, and the partition has seen %d", req.Producer.Epoch, seen))
		} else if !p.Log.InTransaction(req.Producer.ID, req.Producer.Epoch) {
			asked, req.Partitions = append(asked, i), append(req.Partitions, p.name())
		}
	}
	if len(asked) == 0 {
		return outcomes
	}
	for i, err := range ask(req) {
		if kerr.CodeOf(err) == kerr.ProducerFenced { // Produce and TxnOffsetCommit have no such code
			err = partition.ErrFenced.WithMsg("the coordinator has another epoch for the producer")
		}
		outcomes[asked[i]] = err
	}
	return outcomes
}
