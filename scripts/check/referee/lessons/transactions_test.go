package lessons

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee"
)

func hasTransactions(steps []step) bool {
	return slices.ContainsFunc(steps, func(s step) bool { return s.options["--transactional"] != "" })
}

// txnConfig holds a script's settings for transactional producers.
type txnConfig struct {
	v2        bool
	timeoutMs int64
	waits     bool // only then is the timeout shortened, as the waits are
}

func newTxnConfig(steps []step) txnConfig {
	return txnConfig{v2: true, timeoutMs: 60_000,
		waits: slices.ContainsFunc(steps, func(s step) bool { return s.name == "wait" })}
}

// set applies a SETTING=VALUE, and reports whether it is one of transactions.
func (c *txnConfig) set(t *testing.T, arg string) bool {
	switch name, value, _ := strings.Cut(arg, "="); name {
	case "transaction.version":
		c.v2 = value == "2"
	case "transaction.timeout.ms":
		c.timeoutMs = number(t, value)
	default:
		return false
	}
	return true
}

// version chooses a request's version, by which Kafka tells the two protocols apart.
func (c txnConfig) version(v1, v2 int16) int16 {
	if c.v2 {
		return v2
	}
	return v1
}

// txnResult is the outcome of a transactional producer's call.
type txnResult struct {
	Error string
	Epoch int16 // the producer's, afterwards
}

func (r *report) addTransaction(s step, result txnResult) {
	r.add(s, "transaction", fmt.Sprintf("%s, epoch %d", result.Error, result.Epoch))
}

// transaction sends the requests of a transactional producer, as Java's does. It writes them
// itself, so that it can hold one back.
type transaction struct {
	*router
	id         string
	producerID int64
	epoch      int16
	sequences  map[*player]int32

	added      map[*player]bool // to the open transaction
	hasOffsets bool
	failed     bool // a send of the open transaction
	fenced     bool
}

func (r *router) startTransactions(control *player, id string) *transaction {
	x := &transaction{router: r, id: r.prefix + id, producerID: -1, epoch: -1}
	x.ask(func(b *broker) int16 { // the first of these creates __transaction_state
		return call[*kmsg.FindCoordinatorResponse](b, &kmsg.FindCoordinatorRequest{Version: 2,
			CoordinatorKey: x.id, CoordinatorType: 1}).ErrorCode
	})
	x.finish(control, x.init())
	return x
}

// ask repeats a request while Kafka answers that it is not ready.
func (x *transaction) ask(request func(*broker) int16) (code int16) {
	b := x.readers.admin()
	b.retry(func() int16 {
		if code = request(b); code == kerr.ConcurrentTransactions.Code {
			return kerr.RequestTimedOut.Code
		} else if kerr.IsRetriable(kerr.ErrorForCode(code)) {
			return code
		}
		return 0
	})
	return code
}

func (x *transaction) finish(control *player, code int16) {
	x.lastError, x.fenced = errorName(code), code == kerr.ProducerFenced.Code
	control.addTransaction(control.step, txnResult{x.lastError, x.epoch})
}

func (x *transaction) init() int16 {
	timeoutMs := x.txnConfig.timeoutMs
	if x.txnConfig.waits {
		timeoutMs /= speedUp
	}
	return x.ask(func(b *broker) int16 {
		r := call[*kmsg.InitProducerIDResponse](b, &kmsg.InitProducerIDRequest{Version: 5,
			TransactionalID: &x.id, TransactionTimeoutMillis: int32(timeoutMs),
			ProducerID: x.producerID, ProducerEpoch: x.epoch})
		if r.ErrorCode == 0 {
			x.producerID, x.epoch, x.sequences = r.ProducerID, r.ProducerEpoch, map[*player]int32{}
		}
		return r.ErrorCode
	})
}

func (x *transaction) state() (state string) {
	x.readers.admin().retry(func() int16 {
		described := call[*kmsg.DescribeTransactionsResponse](x.readers.admin(),
			&kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{x.id}}).TransactionStates[0]
		state = described.State
		return described.ErrorCode
	})
	return state
}

// awaitMarkers waits for what a scenario's command includes: Kafka answers before the markers.
func (r *router) awaitMarkers() {
	for _, p := range r.producers {
		r.readers.admin().retry(func() int16 {
			if p.txn != nil && strings.HasPrefix(p.txn.state(), "Prepare") {
				return kerr.RequestTimedOut.Code
			}
			return 0
		})
	}
}

func (r *router) deliver() {
	var first int16
	for _, request := range r.delayed {
		if code := request(); first == 0 {
			first = code
		}
		r.awaitMarkers()
	}
	r.delayed, r.lastError = nil, errorName(first)
}

func (r *router) transact(control *player, from *sender) {
	x, code := from.txn, int16(0)
	if x.fenced {
		control.unsupported("a call that a fenced client refuses by itself")
	}
	switch verb := control.step.args[0]; {
	case verb == "begin":
		x.added, x.hasOffsets, x.failed = map[*player]bool{}, false, false
	case x.failed && verb != "abort":
		control.unsupported("a call that the client refuses after a failed send")
	case verb == "offsets":
		code = x.commitOffsets(control)
	case len(x.added) > 0 || x.hasOffsets || x.failed:
		code = x.end(control, verb == "commit")
	}
	x.finish(control, code)
}

// sendAgain plays the fault that a command asks for on a first copy of a request, and then
// returns the answer to the retry.
func (x *transaction) sendAgain(control *player, request func(*broker) int16) int16 {
	if control.option("--delay", "") != "" {
		x.delayed = append(x.delayed, func() int16 { return request(x.readers.admin()) })
	} else if control.option("--drop", "") == "ack" {
		x.ask(request)
	}
	return x.ask(request)
}

func (x *transaction) end(control *player, commit bool) int16 {
	req := &kmsg.EndTxnRequest{Version: x.txnConfig.version(4, 5), TransactionalID: x.id,
		ProducerID: x.producerID, ProducerEpoch: x.epoch, Commit: commit}
	var answer *kmsg.EndTxnResponse
	code := x.sendAgain(control, func(b *broker) int16 {
		answer = call[*kmsg.EndTxnResponse](b, req)
		return answer.ErrorCode
	})
	x.awaitMarkers()
	switch {
	case code != 0:
	case x.txnConfig.v2:
		x.producerID, x.epoch, x.sequences = answer.ProducerID, answer.ProducerEpoch, map[*player]int32{}
	case x.failed: // its sequences are in doubt
		return x.init()
	}
	return code
}

func (x *transaction) commitOffsets(control *player) int16 {
	rs := x.readers
	consumer := rs.current
	if name := control.option("--consumer", ""); name != "" {
		consumer = rs.named(name)
	}
	topic := kmsg.TxnOffsetCommitRequestTopic{Topic: x.prefix + consumer.topic}
	for _, p := range consumer.Assigned {
		topic.Partitions = append(topic.Partitions, kmsg.TxnOffsetCommitRequestTopicPartition{
			Partition: int32(p), Offset: rs.do(consumer, "position", p).Position, LeaderEpoch: -1})
	}
	req := &kmsg.TxnOffsetCommitRequest{Version: x.txnConfig.version(4, 5), TransactionalID: x.id,
		Group: rs.groupID(consumer.group), ProducerID: x.producerID, ProducerEpoch: x.epoch,
		Generation: int32(consumer.Generation), MemberID: consumer.MemberID,
		Topics: []kmsg.TxnOffsetCommitRequestTopic{topic}}
	if !x.txnConfig.v2 {
		if code := x.ask(func(b *broker) int16 {
			return call[*kmsg.AddOffsetsToTxnResponse](b, &kmsg.AddOffsetsToTxnRequest{Version: 4,
				TransactionalID: x.id, ProducerID: x.producerID, ProducerEpoch: x.epoch,
				Group: req.Group}).ErrorCode
		}); code != 0 {
			return code
		}
	}
	x.hasOffsets = true
	return x.sendAgain(control, func(b *broker) int16 {
		return call[*kmsg.TxnOffsetCommitResponse](b, req).Topics[0].Partitions[0].ErrorCode
	})
}

// encode returns the producer's next batch for a partition.
func (x *transaction) encode(p *player, records []record) []byte {
	var all []batch.NewRecord
	for _, r := range records {
		all = append(all, batch.NewRecord{Key: bytesOf(r.Key), Value: bytesOf(r.Value),
			Timestamp: time.Now().UnixMilli()})
	}
	data, err := batch.Append(nil,
		batch.Producer{ID: x.producerID, Epoch: x.epoch, BaseSequence: x.sequences[p]}, all)
	must(x.t, err)
	x.sequences[p] += int32(len(all))
	return referee.AsTransactional(data)
}

func (x *transaction) add(p *player) (code int16) {
	if to := as[*broker](p); !x.added[p] && !x.txnConfig.v2 {
		code = x.ask(func(b *broker) int16 {
			return call[*kmsg.AddPartitionsToTxnResponse](b, &kmsg.AddPartitionsToTxnRequest{Version: 3,
				TransactionalID: x.id, ProducerID: x.producerID, ProducerEpoch: x.epoch,
				Topics: []kmsg.AddPartitionsToTxnRequestTopic{
					{Topic: to.topic, Partitions: []int32{to.index}}},
			}).Topics[0].Partitions[0].ErrorCode
		})
	}
	if code == 0 {
		x.added[p] = true
	}
	return code
}

// produce sends a batch with the faults in p's options, and returns the name of its error.
func (x *transaction) produce(p *player, data []byte) string {
	if x.fenced {
		p.unsupported("a send that a fenced client refuses by itself")
	}
	delay, drop := p.option("--delay", "") != "", p.option("--drop", "")
	if code := x.add(p); code != 0 {
		x.fenced, x.failed = code == kerr.ProducerFenced.Code, true
		return errorName(code)
	}
	to := as[*broker](p)
	request := func(b *broker) int16 {
		answer := call[*kmsg.ProduceResponse](b, &kmsg.ProduceRequest{
			Version: x.txnConfig.version(11, 12), TransactionID: &x.id, Acks: -1,
			TimeoutMillis: int32(timeout.Milliseconds()), Topics: []kmsg.ProduceRequestTopic{{
				Topic:      to.topic,
				Partitions: []kmsg.ProduceRequestTopicPartition{{Partition: to.index, Records: data}}}},
		}).Topics[0].Partitions[0]
		p.produced.baseOffset = answer.BaseOffset
		return answer.ErrorCode
	}
	x.failed = true
	if delay {
		x.delayed = append(x.delayed, func() int16 { return request(to) })
		return kerr.RequestTimedOut.Message
	} else if drop == "request" {
		return lost
	}
	code := x.ask(request)
	x.failed = code != 0 || drop != ""
	return errorName(code)
}

// isolated returns a player of the same partition that fetches at an isolation level.
func (p *player) isolated(readCommitted bool) *player {
	target := *as[*broker](p)
	target.readCommitted = readCommitted
	return &player{t: p.t, target: &target, up: true}
}

func (p *player) observeTransactions(name string) any {
	start, highWatermark, _ := p.target.offsets()
	lastStable := p.target.read(start, 1).lastStable
	switch readable := p.isolated(true).readAll(); name {
	case "last-stable":
		return lastStable
	case "readable":
		return p.spell("values", readable)
	case "aborted":
		if lastStable < highWatermark {
			p.unsupported("expect aborted while a transaction is open")
		}
		return p.spell("values", slices.DeleteFunc(p.readAll(), func(r record) bool {
			return slices.ContainsFunc(readable, func(other record) bool { return other.Offset == r.Offset })
		}))
	}
	var markers []string
	for offset := start; offset < highWatermark; {
		b := batch.Batch(p.target.read(offset, 1).data)
		if it := b.Records(); b.IsControl() && it.Next() {
			markers = append(markers, []string{"abort", "commit"}[it.Record().Key[3]])
		}
		offset = b.LastOffset() + 1
	}
	return strings.Join(markers, ",")
}
