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

// Source: NetworkClient.processDisconnection, 4.1.0, for the levels.
func (c *logger) disconnected(e event.Disconnected) {
	level := Info
	if e.Why == event.ConnectRefused {
		level = Warn
	}
	c.fold(lineKind{level: level, template: breaks[e.Why], subject: e.Broker}, e.Broker)
}

var (
	firstMetadata = message{
		"Metadata: {0} has {1:partition}, led by {2}.",
		"metadata: {0} มี {1} partition โดย leader คือ {2}"}
	morePartitions = message{
		"Metadata: {0} now has {1} partitions instead of {3}, led by {2}.",
		"metadata: {0} เพิ่มจาก {3} เป็น {1} partition โดย leader คือ {2}"}
	newLeader = message{
		"Metadata: the leader of {0} is now broker {1} (epoch {2}).",
		"metadata: leader ของ {0} เปลี่ยนเป็น broker {1} (epoch {2})"}
	noLeader = message{"Metadata: {0} has no leader.", "metadata: {0} ไม่มี leader"}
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
	case known[p.Index] != leader:
		known[p.Index] = leader
		c.flush()
		if e.Leader == "" {
			c.info(noLeader, p.Name)
		} else {
			c.info(newLeader, p.Name, leader, int(e.Epoch))
		}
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
			c.info(morePartitions, t.Name, len(leaders), list(leaders), countBefore)
		} else if c.client.Role == event.ProducerRole {
			c.info(firstMetadata, t.Name, len(leaders), list(leaders))
		}
	}
}
