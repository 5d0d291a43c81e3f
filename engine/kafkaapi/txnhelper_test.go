package kafkaapi

import (
	"reflect"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/logtest"
)

// transactor is a producer with a transactional id, which writes to the topic t and commits offsets
// for the group g. Its methods return the first error code of the response.
type transactor struct {
	f *fixture
	txn.Producer
	id        string
	protocol  txn.Version
	sequences [3]int32
}

// transactor starts a producer whose transactions time out after a minute.
func (f *fixture) transactor(id string, protocol txn.Version) *transactor {
	f.t.Helper()
	p := &transactor{f: f, id: id, protocol: protocol}
	if code := p.init(txn.NoProducer); code != 0 {
		f.t.Fatal("InitProducerId: error ", code)
	}
	return p
}

func firstCode(response kmsg.Response) int64 {
	return append(errorCodes(reflect.ValueOf(response)), 0)[0]
}

func (p *transactor) send(req kmsg.Request) int64 {
	p.f.t.Helper()
	return firstCode(ask[kmsg.Response](p.f, req))
}

func (p *transactor) init(current txn.Producer) int64 {
	r := ask[*kmsg.InitProducerIDResponse](p.f, &kmsg.InitProducerIDRequest{Version: 5,
		TransactionalID: &p.id, TransactionTimeoutMillis: 60_000, ProducerID: current.ID,
		ProducerEpoch: current.Epoch})
	if r.ErrorCode == 0 {
		p.Producer, p.sequences = txn.Producer{ID: r.ProducerID, Epoch: r.ProducerEpoch}, [3]int32{}
	}
	return int64(r.ErrorCode)
}

func (p *transactor) addRequest(index int32, topics ...string) *kmsg.AddPartitionsToTxnRequest {
	req := &kmsg.AddPartitionsToTxnRequest{Version: 3, TransactionalID: p.id, ProducerID: p.ID,
		ProducerEpoch: p.Epoch}
	for _, name := range topics {
		req.Topics = append(req.Topics,
			kmsg.AddPartitionsToTxnRequestTopic{Topic: name, Partitions: []int32{index}})
	}
	return req
}

func (p *transactor) produceRequest(index int32, value string) *kmsg.ProduceRequest {
	b, _ := batch.Append(nil,
		batch.Producer{ID: p.ID, Epoch: p.Epoch, BaseSequence: p.sequences[index]},
		[]batch.NewRecord{{Timestamp: p.f.nowMs, Value: []byte(value)}})
	req := produceRequest("t", logtest.Seal(logtest.Overwrite(b, 21, int16(0x10))))
	req.Version, req.TransactionID = 10+int16(p.protocol), &p.id
	req.Topics[0].Partitions[0].Partition = index
	return req
}

// produce sends a record without adding its partition.
func (p *transactor) produce(index int32, value string) int64 {
	code := p.send(p.produceRequest(index, value))
	if code == 0 {
		p.sequences[index]++
	}
	return code
}

// write sends a record as a client does.
func (p *transactor) write(index int32, value string) int64 {
	if p.protocol == txn.V1 {
		if code := p.send(p.addRequest(index, "t")); code != 0 {
			return code
		}
	}
	return p.produce(index, value)
}

func (p *transactor) addOffsetsRequest() *kmsg.AddOffsetsToTxnRequest {
	return &kmsg.AddOffsetsToTxnRequest{Version: 4, TransactionalID: p.id, ProducerID: p.ID,
		ProducerEpoch: p.Epoch, Group: "g"}
}

func (p *transactor) offsetsRequest(index int32, offset int64,
	topics ...string) *kmsg.TxnOffsetCommitRequest {
	req := &kmsg.TxnOffsetCommitRequest{Version: 3 + int16(p.protocol), TransactionalID: p.id,
		Group: "g", ProducerID: p.ID, ProducerEpoch: p.Epoch, Generation: -1}
	for _, name := range topics {
		req.Topics = append(req.Topics, kmsg.TxnOffsetCommitRequestTopic{Topic: name,
			Partitions: []kmsg.TxnOffsetCommitRequestTopicPartition{{Partition: index, Offset: offset}}})
	}
	return req
}

// commitOffset commits an offset as a client does.
func (p *transactor) commitOffset(index int32, offset int64) int64 {
	if p.protocol == txn.V1 {
		if code := p.send(p.addOffsetsRequest()); code != 0 {
			return code
		}
	}
	return p.send(p.offsetsRequest(index, offset, "t"))
}

func (p *transactor) endRequest(commit bool) *kmsg.EndTxnRequest {
	return &kmsg.EndTxnRequest{Version: 3 + int16(p.protocol), TransactionalID: p.id,
		ProducerID: p.ID, ProducerEpoch: p.Epoch, Commit: commit}
}

func (p *transactor) end(commit bool) int64 {
	r := ask[*kmsg.EndTxnResponse](p.f, p.endRequest(commit))
	if next := (txn.Producer{ID: r.ProducerID, Epoch: r.ProducerEpoch}); r.ErrorCode == 0 &&
		p.protocol == txn.V2 && next != p.Producer {
		p.Producer, p.sequences = next, [3]int32{}
	}
	return int64(r.ErrorCode)
}

// abortRequest is what kafka-transactions abort sends for partition 0.
func (p *transactor) abortRequest(topics ...string) *kmsg.WriteTxnMarkersRequest {
	m := kmsg.WriteTxnMarkersRequestMarker{ProducerID: p.ID, ProducerEpoch: p.Epoch}
	for _, name := range topics {
		m.Topics = append(m.Topics,
			kmsg.WriteTxnMarkersRequestMarkerTopic{Topic: name, Partitions: []int32{0}})
	}
	return &kmsg.WriteTxnMarkersRequest{Version: 1, Markers: []kmsg.WriteTxnMarkersRequestMarker{m}}
}

func (f *fixture) describeTransaction(id string) kmsg.DescribeTransactionsResponseTransactionState {
	f.t.Helper()
	return ask[*kmsg.DescribeTransactionsResponse](f,
		&kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{id}}).TransactionStates[0]
}

func committedFetch(index int32, offset int64) *kmsg.FetchRequest {
	req := fetchRequest("t", offset)
	req.IsolationLevel, req.Topics[0].Partitions[0].Partition = readCommitted, index
	return req
}

// committedValues reads a partition of t as a read_committed consumer does. Each batch must have
// one record.
func (f *fixture) committedValues(index int32) (values []string) {
	f.t.Helper()
	for offset := int64(0); ; {
		p := f.fetch(committedFetch(index, offset))
		if len(p.RecordBatches) == 0 {
			return values
		}
		var aborted []logtest.Abort
		for _, a := range p.AbortedTransactions {
			aborted = append(aborted, logtest.Abort{ProducerID: a.ProducerID, FirstOffset: a.FirstOffset})
		}
		var taken []int64
		taken, offset = logtest.ReadCommitted(p.RecordBatches, aborted)
		for b := batch.Batch(p.RecordBatches); len(b) > 0; b = b[b.Size():] {
			if it := b[:b.Size()].Records(); slices.Contains(taken, b.BaseOffset()) && it.Next() {
				values = append(values, string(it.Record().Value))
			}
		}
	}
}
