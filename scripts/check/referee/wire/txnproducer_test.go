package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// txnTimeoutMs is Kafka's maximum, and longer than a run of the suite.
const txnTimeoutMs = 15 * minuteMs

// inputID stands for the producer id in a recording's input, which must not depend on the answers.
const inputID = 1 << 41

// session is what a producer has learned from its answers.
type session struct {
	id        int64
	epoch     int16
	sequences [3]int32 // the next, by partition
}

// producer sends transactional requests. A method that returns a producer returns a changed copy
// with the same session, as in p.v(1).skewed(-1).commit("with the last epoch").
type producer struct {
	x *transactions
	*session

	txnID     *string
	protocol  int
	version   int16 // of its requests, or -1 for the highest of its protocol
	skew      int16 // is added to the epoch
	gap       int32 // is added to the sequence
	foreign   bool  // it claims a producer id that nobody has
	timeoutMs int32
	hurries   bool // the next step does not wait for its markers
}

func (x *transactions) producer() producer {
	return producer{x: x, session: &session{id: -1, epoch: -1}, txnID: &x.id, protocol: x.protocol,
		version: -1, timeoutMs: txnTimeoutMs}
}

func (p producer) v(version int16) producer      { p.version = version; return p }
func (p producer) under(protocol int) producer   { p.protocol = protocol; return p }
func (p producer) skewed(by int16) producer      { p.skew = by; return p }
func (p producer) skipping(count int32) producer { p.gap = count; return p }
func (p producer) named(id *string) producer     { p.txnID = id; return p }
func (p producer) stranger() producer            { p.foreign = true; return p }
func (p producer) within(ms int32) producer      { p.timeoutMs = ms; return p }
func (p producer) hurried() producer             { p.hurries = true; return p }

// frozen returns a copy with a session of its own: requests that are delayed in the network.
func (p producer) frozen() producer { p.session = new(*p.session); return p }

// versionOf chooses between the highest versions of the two protocols, unless one was set.
func (p producer) versionOf(v1, v2 int16) int16 {
	if p.version >= 0 {
		return p.version
	}
	return [...]int16{1: v1, 2: v2}[p.protocol]
}

// ask is a step. build gets the producer id and the epoch to send.
func (p producer) ask(remark string, build func(session) kmsg.Request) producer {
	claim := func(s session) kmsg.Request {
		if s.epoch += p.skew; p.foreign {
			s.id = 1 << 40
		}
		return build(s)
	}
	label := p.x.exchangeStep(remark, claim(*p.session), claim(session{id: inputID}), p.learn)
	if !p.hurries {
		p.x.observe(label)
	}
	return p
}

func (p producer) learn(response kmsg.Response) {
	switch r := response.(type) {
	case *kmsg.InitProducerIDResponse:
		if r.ErrorCode == 0 {
			*p.session = session{id: r.ProducerID, epoch: r.ProducerEpoch}
		}
	case *kmsg.EndTxnResponse:
		if r.ErrorCode == 0 && r.Version >= 5 && (r.ProducerID != p.id || r.ProducerEpoch != p.epoch) {
			*p.session = session{id: r.ProducerID, epoch: r.ProducerEpoch}
		}
	case *kmsg.ProduceResponse:
		for _, result := range r.Topics[0].Partitions {
			if next := &p.sequences[result.Partition]; result.ErrorCode == 0 {
				*next = max(*next, *next+p.gap+1)
			}
		}
	}
	p.x.learnProducer(p.id)
}

// init asks for an epoch as a new producer does.
func (p producer) init(remark string) producer {
	return p.ask(remark, func(session) kmsg.Request {
		return p.initRequest(session{id: -1, epoch: -1})
	})
}

// bump asks for the next epoch with the present one.
func (p producer) bump(remark string) producer {
	return p.ask(remark+" with its epoch", func(s session) kmsg.Request { return p.initRequest(s) })
}

func (p producer) initRequest(s session) kmsg.Request {
	return &kmsg.InitProducerIDRequest{Version: p.versionOf(5, 5), TransactionalID: p.txnID,
		TransactionTimeoutMillis: p.timeoutMs, ProducerID: s.id, ProducerEpoch: s.epoch}
}

type addedTopic = kmsg.AddPartitionsToTxnRequestTopic

func (p producer) addRequest(s session, topics ...addedTopic) kmsg.Request {
	return &kmsg.AddPartitionsToTxnRequest{Version: p.versionOf(3, 3), TransactionalID: *p.txnID,
		ProducerID: s.id, ProducerEpoch: s.epoch, Topics: topics}
}

func (p producer) addTopics(remark string, topics ...addedTopic) producer {
	return p.ask(remark, func(s session) kmsg.Request { return p.addRequest(s, topics...) })
}

func (p producer) add(remark string, indexes ...int32) producer {
	return p.addTopics(remark, addedTopic{Topic: p.x.topic, Partitions: indexes})
}

// addWhenFree repeats AddPartitionsToTxn while the last transaction's markers are being written.
func (p producer) addWhenFree(index int32) {
	p.x.await("the end of the last transaction", func() bool {
		response := p.x.exchange(p.addRequest(*p.session,
			addedTopic{Topic: p.x.topic, Partitions: []int32{index}}))
		return response.(*kmsg.AddPartitionsToTxnResponse).Topics[0].Partitions[0].ErrorCode !=
			int16(kerr.ConcurrentTransactions)
	})
}

// produceAs sends a batch with one record to each partition of the case's topic.
func (p producer) produceAs(attributes int16, remark string, indexes ...int32) producer {
	remark = fmt.Sprint("to ", indexes, " ", remark)
	return p.ask(remark, func(s session) kmsg.Request {
		var parts []part
		for _, index := range indexes {
			d := plain(1).by(s.id, s.epoch, s.sequences[index]+p.gap)
			d.Attributes = attributes
			parts = append(parts, part{index, d.bytes()})
		}
		req := produce(p.versionOf(11, 12), p.x.topic, parts...)
		req.TransactionID = p.txnID
		return req
	})
}

func (p producer) produce(remark string, indexes ...int32) producer {
	return p.produceAs(transactionalBit, remark, indexes...)
}

// write is what a client does for its first record in some partitions.
func (p producer) write(indexes ...int32) producer {
	if p.protocol == 1 {
		p.v(-1).add("", indexes...)
	}
	return p.produce("", indexes...)
}

func (p producer) addOffsets(remark string) producer {
	return p.ask(remark, func(s session) kmsg.Request {
		return &kmsg.AddOffsetsToTxnRequest{Version: p.versionOf(4, 4), TransactionalID: *p.txnID,
			ProducerID: s.id, ProducerEpoch: s.epoch, Group: p.x.id}
	})
}

type offsetsRequest = kmsg.TxnOffsetCommitRequest

// commitOffset commits the step's number for partition 0, from outside the group, unless edits
// change that.
func (p producer) commitOffset(remark string, edits ...func(*offsetsRequest)) producer {
	offset := int64(p.x.step + 1)
	return p.ask(remark, func(s session) kmsg.Request {
		req := &offsetsRequest{Version: p.versionOf(4, 5), TransactionalID: *p.txnID, Group: p.x.id,
			ProducerID: s.id, ProducerEpoch: s.epoch, Generation: -1,
			Topics: []kmsg.TxnOffsetCommitRequestTopic{{Topic: p.x.topic,
				Partitions: []kmsg.TxnOffsetCommitRequestTopicPartition{
					{Offset: offset, LeaderEpoch: 3, Metadata: new("m")}}}}}
		for _, edit := range edits {
			edit(req)
		}
		return req
	})
}

// sendOffset is what a client does to commit an offset in its transaction.
func (p producer) sendOffset() producer {
	if p.protocol == 1 {
		p.v(-1).addOffsets("")
	}
	return p.commitOffset("")
}

func (p producer) commit(remark string) producer { return p.end(true, "commit "+remark) }
func (p producer) abort(remark string) producer  { return p.end(false, "abort "+remark) }

func (p producer) end(commit bool, remark string) producer {
	return p.ask(remark, func(s session) kmsg.Request {
		return &kmsg.EndTxnRequest{Version: p.versionOf(4, 5), TransactionalID: *p.txnID,
			ProducerID: s.id, ProducerEpoch: s.epoch, Commit: commit}
	})
}

// probe sends each request that carries an epoch, with a session of its own.
func (p producer) probe(remark string) {
	p.frozen().add(remark, 1).produce(remark, 0).produce(remark, 1).addOffsets(remark).
		commitOffset(remark).commit(remark).abort(remark)
}

type markedTopic = kmsg.WriteTxnMarkersRequestMarkerTopic

// mark writes markers as kafka-transactions does.
func (p producer) mark(remark string, commit bool, coordinatorEpoch int32,
	topics ...markedTopic) producer {
	return p.ask(remark, func(s session) kmsg.Request {
		return &kmsg.WriteTxnMarkersRequest{Version: 1, Markers: []kmsg.WriteTxnMarkersRequestMarker{{
			ProducerID: s.id, ProducerEpoch: s.epoch, Committed: commit,
			CoordinatorEpoch: coordinatorEpoch, Topics: topics}}}
	})
}

// read fetches from the case's topic under an isolation level.
func (x *transactions) read(remark string, isolation int8, at position) {
	req := fetch(12, x.topic, at)
	req.IsolationLevel = isolation
	x.query(fmt.Sprint("isolation ", isolation, " from ", at.FetchOffset, " ", remark), req)
}

// find lists an offset of partition 0 under both isolation levels.
func (x *transactions) find(timestampMs int64) {
	for isolation := range int8(2) {
		req := listOffsets(10, x.topic, query{timestampMs: timestampMs})
		req.IsolationLevel = isolation
		x.query(fmt.Sprint("isolation ", isolation, " at ", x.timestamp(timestampMs)), req)
	}
}

// offsets fetches the group's offsets: with and without require_stable, by name and all of them.
func (x *transactions) offsets(remark string) {
	for _, stable := range []bool{false, true} {
		for _, topics := range [][]topicQuery{{partitionsOf(x.topic, 0, 1)}, nil} {
			req := offsetFetch(9, topics, x.id)
			req.RequireStable = stable
			x.query(fmt.Sprint(remark, ", stable ", stable, ", all ", topics == nil), req)
		}
	}
}

func (x *transactions) describeProducers(remark string) {
	x.query(remark, &kmsg.DescribeProducersRequest{Topics: []kmsg.DescribeProducersRequestTopic{
		{Topic: x.topic, Partitions: []int32{0, 1}}}})
}
