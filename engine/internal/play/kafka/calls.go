package kafka

import (
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

// Leader is who leads a partition, as a broker tells a client.
type Leader struct {
	Broker *Broker // nil for none
	Epoch  int32
}

func (n *Broker) knownLeader(p *meta.Partition) Leader {
	l := n.Replica(p).Known()
	if l.Leader == meta.NoLeader {
		return Leader{Epoch: l.Epoch}
	}
	return Leader{n.cluster.brokers[l.Leader], l.Epoch}
}

// LeaderHint returns the leader that the broker names along with an error, or the zero value.
//
// Source: KafkaApis.getCurrentLeader, 4.1.0.
func (n *Broker) LeaderHint(p *meta.Partition, code kerr.Code) Leader {
	if code != kerr.NotLeaderOrFollower && code != kerr.FencedLeaderEpoch {
		return Leader{}
	}
	return n.knownLeader(p)
}

// Metadata is a Metadata request and, once it is answered, one broker's view of the cluster.
type Metadata struct {
	Call
	Brokers []*Broker       // that are not fenced
	Results []TopicMetadata // for each of Topics
}

// TopicMetadata is the part of a Metadata response for one topic.
type TopicMetadata struct {
	Err        kerr.Code
	Partitions []*meta.Partition
	Leaders    []Leader // for each of them
}

// NewMetadata returns a request for the brokers, and the leaders of some topics.
func NewMetadata(topics []string) *Metadata {
	m := &Metadata{Call: Call{API: "Metadata", Topics: topics, Body: event.Metadata{Topics: topics}}}
	m.Handle = func(n *Broker) error {
		c := n.cluster
		m.Brokers = slices.DeleteFunc(slices.Clone(c.brokers),
			func(other *Broker) bool { return n.process.member.BelievesFenced(other.ID) })
		for _, name := range topics {
			result := TopicMetadata{Err: m.Injected(name)}
			if t := c.Metadata().Topic(name); t == nil {
				result.Err = cmp.Or(result.Err, kerr.UnknownTopicOrPartition)
			} else if result.Err == kerr.None {
				result.Partitions = t.Partitions()
			}
			for _, p := range result.Partitions {
				result.Leaders = append(result.Leaders, n.knownLeader(p))
			}
			c.Spend(int64(len(result.Partitions)))
			m.Results = append(m.Results, result)
		}
		m.Reply(m.Body)
		return nil
	}
	return m
}

// InitProducerID is an idempotent producer's request for its id and, once it is answered, the id.
type InitProducerID struct {
	Call
	ID  int64
	Err kerr.Code
}

// NewInitProducerID returns such a request.
//
// Differs from Kafka: a broker needs no block of ids from the controller.
func NewInitProducerID() *InitProducerID {
	r := &InitProducerID{Call: Call{API: "InitProducerId", Body: event.InitProducerID{}},
		ID: batch.NoProducerID}
	r.Handle = func(n *Broker) (err error) {
		if r.Err = r.Injected(""); r.Err == kerr.None {
			r.ID, err = n.Core().InitProducerID()
		}
		r.Reply(event.InitProducerID{ID: r.ID})
		return err
	}
	return r
}

// produceCall is a Produce request and, once it is answered, its response.
type produceCall struct {
	Call
	request *sim.Request
	hints   []Leader // for each batch: see Broker.LeaderHint
}

// newProduce returns a request for a broker. If the faults drop it or its response, the connection
// closes, as it does under a fault rule.
func newProduce(from *client.Producer, to *Broker, batches []sim.Outgoing, acks int16,
	timeoutMs int64, faults sim.Faults) *produceCall {
	body := wire.ProduceRequest{Acks: acks, TimeoutMs: int32(timeoutMs)}
	r := from.NewRequest(to.Node, batches, body)
	r.Faults = faults
	p := &produceCall{request: r, hints: make([]Leader, len(batches))}
	p.Call = Call{
		API:     "Produce",
		OneWay:  acks == partition.AcksNone,
		Body:    r.Body(),
		Handle:  p.handle,
		produce: r,
	}
	for _, b := range batches {
		p.Topics = append(p.Topics, b.Partition.Topic.Name)
	}
	if faults.DropRequest {
		p.faults = fault.Hits{{Action: fault.DropRequest}}
	} else if faults.DropAck {
		p.faults = fault.Hits{{Action: fault.DropResponse}}
	}
	return p
}

func (p *produceCall) handle(at *Broker) error {
	r := p.request
	for _, b := range r.Batches {
		b.Refusal = fault.Injected(p.Injected(b.Partition.Topic.Name))
	}
	r.OnResponse = func([]byte) { p.sendResponse(at) }
	r.OnWaitEnd = func() { at.cluster.After(0, at.cluster.ReportEndedProduces) }
	if err := p.conn.stream.Receive(r); err != nil {
		return err
	}
	r.ReportHandled()
	return nil
}

// sendResponse answers the request. With acks=0, an error closes the connection instead.
func (p *produceCall) sendResponse(from *Broker) {
	for i, b := range p.request.Batches {
		p.hints[i] = from.LeaderHint(b.Partition, b.Result.Code)
		if p.OneWay && b.Result.Code != kerr.None {
			p.hangsUp = true
		}
	}
	p.Reply(p.request.Body())
}
