package kafkaapi

import (
	"errors"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// What the handlers of the transaction APIs share.

// txnCoordinator returns the coordinator for a request about a transaction, or the error to answer.
func (b *Broker) txnCoordinator(c call) (*broker.TxnCoordinator, error) {
	if err := c.injected(""); err != nil {
		return nil, err
	}
	return b.core.TxnCoordinator()
}

// protocol returns the transaction protocol that an EndTxn or TxnOffsetCommit request follows.
func (c call) protocol() txn.Version {
	if c.APIVersion >= 5 {
		return txn.V2
	}
	return txn.V1
}

// forVersion gives an error the code that the request's version has for it.
//
// Source: KafkaApis and AddPartitionsToTxnManager, 4.1.0.
func (c call) forVersion(err error) error {
	var older bool
	code, key := kerr.CodeOf(err), kmsg.Key(c.APIKey)
	switch code {
	case kerr.ProducerFenced:
		code, older = kerr.InvalidProducerEpoch, c.APIVersion < 2 ||
			key == kmsg.InitProducerID && c.APIVersion < 4
	case kerr.TransactionAbortable:
		code, older = kerr.InvalidTxnState, c.APIVersion < 4 || key == kmsg.Produce && c.APIVersion < 11
	}
	if !older || isInjected(err) {
		return err
	}
	return kerr.New(code, err.Error())
}

// txnCode returns the error code for a request that would change a transaction. It narrates a
// refusal, and warns if a limit has caused it. The coordinator itself warns of its log's errors.
func (b *Broker) txnCode(c call, id string, p txn.Producer, err error) int16 {
	if err == nil || isInjected(err) {
		return int16(wireCode(err))
	}
	if errors.Is(err, txn.ErrLimit) || errors.Is(err, txn.ErrTimeout) {
		b.warn("transactional id %s: %v", printable(id), err)
	}
	err = c.forVersion(err)
	b.narrateTxnRefusal(c, id, p, err)
	return int16(wireCode(err))
}
