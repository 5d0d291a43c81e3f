package sim

import (
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// Leader is who leads a partition, as a broker tells a client.
type Leader struct {
	Node  *Node // nil for none
	Epoch int32
}

func (n *Node) knownLeader(p *meta.Partition) Leader {
	l := n.Knows(p)
	if l.Leader == meta.NoLeader {
		return Leader{Epoch: l.Epoch}
	}
	return Leader{n.cluster.nodes[l.Leader], l.Epoch}
}

// Informed reports whether the broker serves clients, and hears what the controller decides.
func (n *Node) Informed() bool { return n.Serving() && !n.cutOff }

// LeaderHint returns the leader that the broker names along with an error, or the zero value.
//
// Source: KafkaApis.getCurrentLeader, 4.1.0.
func (n *Node) LeaderHint(p *meta.Partition, code kerr.Code) Leader {
	if code != kerr.NotLeaderOrFollower && code != kerr.FencedLeaderEpoch {
		return Leader{}
	}
	return n.knownLeader(p)
}

// Metadata is a Metadata request and, once it is answered, one broker's view of the cluster.
type Metadata struct {
	Call
	Brokers []*Node         // that are not fenced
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
	m.Handle = func(n *Node) error {
		c := n.cluster
		m.Brokers = slices.DeleteFunc(slices.Clone(c.nodes),
			func(other *Node) bool { return !n.KnowsAlive(other.ID) })
		for _, name := range topics {
			result := TopicMetadata{Err: m.Injected(name)}
			if t := c.metadata.Topic(name); t == nil {
				result.Err = cmp.Or(result.Err, kerr.UnknownTopicOrPartition)
			} else if result.Err == kerr.None {
				result.Partitions = t.Partitions()
			}
			for _, p := range result.Partitions {
				result.Leaders = append(result.Leaders, n.knownLeader(p))
			}
			c.operations += int64(len(result.Partitions))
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
	r.Handle = func(n *Node) (err error) {
		if r.Err = r.Injected(""); r.Err == kerr.None {
			r.ID, err = n.broker.InitProducerID()
		}
		r.Reply(event.InitProducerID{ID: r.ID})
		return err
	}
	return r
}

// NewProduce returns a request whose Call is to be sent on a Conn to a broker. A drop closes that
// connection, as a fault rule does. Faults.Delay is only for step mode.
func (c *Link) NewProduce(to *Node, batches []Outgoing, acks int16, timeoutMs int64,
	f Faults) *Request {
	r := c.newRequest(to, batches, acks, timeoutMs, f)
	call := &Call{API: "Produce", OneWay: acks == partition.AcksNone, Body: r.Body(), produce: r}
	call.Handle = func(*Node) error { return r.arrive(call.conn.stream) }
	for _, b := range batches {
		call.Topics = append(call.Topics, b.Partition.Topic.Name)
	}
	if f.DropRequest {
		call.faults = fault.Hits{{Action: fault.DropRequest}}
	} else if f.DropAck {
		call.faults = fault.Hits{{Action: fault.DropResponse}}
	}
	r.Call = call
	return r
}

// reply answers a request on a Conn. With acks=0, an error closes the connection instead.
func (r *Request) reply() {
	for _, b := range r.Batches {
		b.Hint = r.Node.LeaderHint(b.Partition, b.Result.Code)
		r.Call.hangsUp = r.Call.hangsUp || r.Call.OneWay && b.Result.Code != kerr.None
	}
	r.Call.Reply(r.Body())
}
