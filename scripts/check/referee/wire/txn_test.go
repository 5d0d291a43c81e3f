package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// transactions plays the requests of one transactional id, in numbered steps. Kafka answers EndTxn
// before it writes the markers, so each step waits for them. Then it notes the id's state, and what
// the step has written.
type transactions struct {
	*client
	id, prefix string // id also names a group; prefix starts the labels
	topic      string // with two partitions
	step       int
	ownIDs     []int64            // the producer ids that it has had
	protocol   int                // of its producers
	next       map[logName]int64  // the offset to read in each log
	stable     map[logName]string // its last stable offset and high watermark, as last noted
}

// newTransactions returns a transactional id that does not exist yet. The name and the protocol
// together are unique in the case.
func (c *client) newTransactions(name string, protocol int) *transactions {
	c.awaitCoordinator()
	c.await("the transaction coordinator", func() bool {
		c.exchange(&kmsg.FindCoordinatorRequest{Version: 2, CoordinatorKey: "any", CoordinatorType: 1})
		id := c.exchange(&kmsg.InitProducerIDRequest{}).(*kmsg.InitProducerIDResponse)
		return id.ErrorCode == 0 &&
			c.describeTransaction("any").ErrorCode == int16(kerr.TransactionalIDNotFound)
	})
	name = strings.TrimLeft(fmt.Sprint(name, "-v", protocol), "-")
	x := &transactions{client: c, id: c.topic + "." + name, prefix: name + " ", protocol: protocol,
		topic: c.topic, next: map[logName]int64{}, stable: map[logName]string{}}
	x.skipLogs()
	return x
}

// underBothProtocols plays each story with a new transactional id, once for each protocol.
func underBothProtocols(stories ...story) func(*client) {
	return func(c *client) {
		for _, s := range stories {
			for protocol := 1; protocol <= 2; protocol++ {
				x := c.newTransactions(s.name, protocol)
				s.play(x, x.producer().init(""))
			}
		}
	}
}

// story starts with a producer that has epoch 0, and leaves no transaction open.
type story struct {
	name string
	play func(*transactions, producer)
}

func (c *client) describeTransaction(id string) kmsg.DescribeTransactionsResponseTransactionState {
	response := c.exchange(&kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{id}})
	return response.(*kmsg.DescribeTransactionsResponse).TransactionStates[0]
}

func (x *transactions) nextLabel(words ...string) string {
	x.step++
	return strings.TrimSpace(fmt.Sprint(x.prefix, x.step, " ", strings.Join(words, " ")))
}

// exchangeStep is a step that only notes its answer. input is the request as it would be without
// what the earlier answers have put into it.
func (x *transactions) exchangeStep(remark string, req, input kmsg.Request,
	learn func(kmsg.Response)) (label string) {
	label = x.nextLabel(kmsg.NameForKey(req.Key()), fmt.Sprint("v", req.GetVersion()), remark)
	x.noteInput(label, encode(input, requestID))
	x.asked = append(x.asked, apiVersion{req.Key(), req.GetVersion()})
	response := x.exchange(req)
	learn(response)
	x.describe(label, x.normalise(response))
	return label
}

// query is a step with a request that changes nothing, and names no producer.
func (x *transactions) query(remark string, req kmsg.Request) {
	x.exchangeStep(remark, req, req, func(kmsg.Response) {})
}

// observe waits for the markers, and notes what a step has caused.
func (x *transactions) observe(label string) {
	var d kmsg.DescribeTransactionsResponseTransactionState
	x.await("the markers", func() bool {
		d = x.describeTransaction(x.id)
		return !strings.HasPrefix(d.State, "Prepare")
	})
	state := "State=" + cmp.Or(d.State, "Dead")
	if d.ErrorCode == 0 {
		x.learnProducer(d.ProducerID)
		x.ownIDs = append(x.ownIDs, d.ProducerID)
		state += fmt.Sprintf(" Producer=%s/%d Partitions=%s", x.producerText(d.ProducerID),
			d.ProducerEpoch, partitionsText(d.Topics))
	}
	x.facts.Add(label+": Then", state)
	x.noteWritten(label)
}

// look is a step without a request.
func (x *transactions) look(remark string) {
	label := x.nextLabel(remark)
	x.noteInput(label, nil)
	x.observe(label)
}

func partitionsText(topics []kmsg.DescribeTransactionsResponseTransactionStateTopic) string {
	var names []string
	for _, t := range topics {
		for _, index := range t.Partitions {
			names = append(names, fmt.Sprint(t.Topic, "-", index))
		}
	}
	slices.Sort(names)
	return strings.Join(names, ",")
}

// learnProducer gives a producer id the next name: p1, p2 and so on.
func (c *client) learnProducer(id int64) {
	if id >= 0 && !slices.Contains(c.producers, id) {
		c.producers = append(c.producers, id)
	}
}

func (c *client) producerText(id int64) string {
	if i := slices.Index(c.producers, id); i >= 0 {
		return fmt.Sprint("p", i+1)
	}
	return fmt.Sprint(id)
}

// recent replaces a time of the broker's clock with that of the case's start.
func (c *client) recent(ms *int64) {
	if *ms >= c.nowMs && *ms < c.nowMs+hourMs {
		*ms = c.nowMs
	}
}

// ownEpoch replaces a coordinator's epoch, which each restart of Kafka raises, with 0. A script's
// own are -1, or 1000 and more.
func ownEpoch(epoch int32) int32 {
	if epoch > 0 && epoch < 1000 {
		return 0
	}
	return epoch
}

// normalise removes the broker's clock, sorts what Kafka keeps in hash maps, and drops the
// transactional ids of other cases.
func (x *transactions) normalise(response kmsg.Response) kmsg.Response {
	switch r := response.(type) {
	case *kmsg.FetchResponse:
		for _, t := range r.Topics {
			for _, p := range t.Partitions {
				x.normaliseMarkers(p.RecordBatches)
			}
		}
	case *kmsg.ListOffsetsResponse:
		x.recent(&r.Topics[0].Partitions[0].Timestamp)
	case *kmsg.ProduceResponse:
		x.recent(&r.Topics[0].Partitions[0].LogAppendTime)
	case *kmsg.DescribeProducersResponse:
		x.normaliseProducers(r)
	case *kmsg.DescribeTransactionsResponse:
		for i, d := range r.TransactionStates {
			x.recent(&r.TransactionStates[i].StartTimestamp)
			sortTopics(d.Topics)
		}
	case *kmsg.ListTransactionsResponse:
		type listed = kmsg.ListTransactionsResponseTransactionState
		r.TransactionStates = append([]listed(nil), slices.DeleteFunc(r.TransactionStates,
			func(l listed) bool { return !strings.HasPrefix(l.TransactionalID, x.client.topic+".") })...)
		sortBy(r.TransactionStates, func(l listed) string { return l.TransactionalID })
		slices.Sort(r.UnknownStateFilters)
	case *kmsg.AddPartitionsToTxnResponse:
		sortTopics(r.Topics)
	case *kmsg.TxnOffsetCommitResponse:
		sortTopics(r.Topics)
	case *kmsg.WriteTxnMarkersResponse:
		sortBy(r.Markers, func(m kmsg.WriteTxnMarkersResponseMarker) string {
			return x.producerText(m.ProducerID)
		})
		for _, m := range r.Markers {
			sortTopics(m.Topics)
		}
	default:
		sortOffsets(response)
	}
	return response
}

func (x *transactions) normaliseProducers(r *kmsg.DescribeProducersResponse) {
	type active = kmsg.DescribeProducersResponseTopicPartitionActiveProducer
	for _, t := range r.Topics {
		for _, p := range t.Partitions {
			for i := range p.ActiveProducers {
				a := &p.ActiveProducers[i]
				x.recent(&a.LastTimestamp)
				a.CoordinatorEpoch = ownEpoch(a.CoordinatorEpoch)
			}
			sortBy(p.ActiveProducers, func(a active) string { return x.producerText(a.ProducerID) })
		}
	}
}
