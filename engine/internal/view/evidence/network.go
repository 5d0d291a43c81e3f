package evidence

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// This file has the lines that producers and consumers share: connections and metadata.

var breaks = [...]message{
	event.Reset: {
		"The connection to broker {0} was closed.",
		"connection กับ broker {0} ถูกปิด"},
	event.RequestTimeout: {
		"Closed the connection to broker {0}, because a request timed out.",
		"ปิด connection กับ broker {0} เพราะ request timeout"},
	event.ConnectRefused: {
		"Could not connect to broker {0}: the connection was refused.",
		"เชื่อมต่อ broker {0} ไม่ได้: connection ถูกปฏิเสธ"},
	event.ConnectTimeout: {
		"Could not connect to broker {0}: the attempt timed out.",
		"เชื่อมต่อ broker {0} ไม่ได้: รอจน timeout"},
}

// Source: NetworkClient.processDisconnection, 4.1.0.
func breakLevel(why event.Break) Level {
	if why == event.ConnectRefused {
		return Warn
	}
	return Info
}

func (c *logger) disconnected(e event.Disconnected) {
	c.fold(lineKind{level: breakLevel(e.Why), template: breaks[e.Why], subject: e.Broker}, e.Broker)
}

// An application can get these facts from partitionsFor().
var (
	firstMetadata = message{
		"Metadata: {0} has {1:partition}, led by {2}.",
		"metadata: {0} มี {1} partition โดย leader คือ {2}"}
	morePartitions = message{
		"Metadata: {0} now has {1} partitions instead of {3}, led by {2}.",
		"metadata: {0} เพิ่มจาก {3} เป็น {1} partition โดย leader คือ {2}"}
)

func (c *logger) leaderLearned(p *model.Partition, e event.LeaderLearned) {
	leader := cmp.Or(e.Leader, "none")
	known := c.leaders[p.Topic]
	switch {
	case int(p.Index) > len(known): // an earlier run of the producer, which is closing, has heard it
	case int(p.Index) == len(known):
		if e.First {
			c.addPartition(p.Topic, leader)
		}
	default: // Java logs a new leader only at DEBUG
		known[p.Index] = leader
	}
}

// addPartition notes a topic's next partition. All those of one response share a line.
func (c *logger) addPartition(t *model.Topic, leader string) {
	countBefore := len(c.leaders[t])
	c.leaders[t] = append(c.leaders[t], leader)
	if c.logs.onBurstEnd != nil {
		return
	}
	c.logs.onBurstEnd = func() {
		leaders := c.leaders[t]
		if countBefore > 0 {
			c.flush()
			c.applicationInfo(morePartitions, t.Name, len(leaders), list(leaders), countBefore)
		} else if c.client.Role == event.ProducerRole {
			c.applicationInfo(firstMetadata, t.Name, len(leaders), list(leaders))
		}
	}
}
