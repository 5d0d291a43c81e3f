package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// consumerRebalances lets a group grow and shrink, under each assignor.
func consumerRebalances(c *client) {
	for _, assignor := range []string{"uniform", "range"} {
		g := c.newConsumerGroup(assignor)
		var members []consumer
		for _, id := range []string{"b", "d", "a", "c"} {
			m := g.consumer(id).preferring(assignor)
			m.join("")
			members = append(members, m)
			reconcile(members...)
		}
		for i, m := range members {
			m.leave("")
			reconcile(members[i+1:]...)
		}
	}

	g := c.newConsumerGroup("slow")
	a, b, d := g.consumer("a"), g.consumer("b").v(0), g.consumer("d")
	a.join("")
	b.join("")
	a.frozen().heartbeat("is told to give up partitions")
	a.heartbeat("still owns them")
	a.heartbeat("does not say what it owns", withoutOwned)
	b.heartbeat("waits")
	d.join("meanwhile")
	a.subscribe("")
	reconcile(a, b, d)

	g = c.newConsumerGroup("vote")
	g.consumer("a").join("without an assignor")
	g.consumer("b").preferring("range").join("with range")
	g.consumer("c").preferring("range").join("with range")
	g.consumer("d").preferring("uniform").join("outvoted")
	g.consumer("c").preferring("uniform").skewed(3).subscribe("changes its vote")
	g.consumer("e").join("")
}

// addTopic creates a further topic, and waits until the coordinator can know it.
func (c *client) addTopic(suffix string, partitions int32) string {
	name := c.topic + "-" + suffix
	c.change("creating "+suffix, creation(4, spec(name, partitions, 1)))
	c.id(name)
	return name
}

// consumerSubscriptions changes subscriptions and topics. Kafka's uniform assignor goes by topic
// ids, which are random, if all members have the same several topics. So that never happens here.
func consumerSubscriptions(c *client) {
	other := c.addTopic("other", 5)
	for _, assignor := range []string{"uniform", "range"} {
		g := c.newConsumerGroup(assignor)
		a, b := g.consumer("a").reading(c.topic, other).preferring(assignor), g.consumer("b")
		d := g.consumer("d").reading(other, other)
		gather(a, b, d)
		a.reading(other, c.topic).subscribe("in another order")
		b.reading(other).subscribe("with the other topic")
		reconcile(a, b, d)
		d.reading().subscribe("with no topic")
		reconcile(a, b, d)
		a.heartbeat("with a rack", func(r *heartbeatRequest) { r.RackID = new("r") })
		a.within(minuteMs).subscribe("with another timeout")
		g.describeConsumers(1, "")
	}
	g := c.newConsumerGroup("copartitioned")
	gather(g.consumer("a").reading(c.topic, other).preferring("range"),
		g.consumer("b").reading(c.topic, other))

	g = c.newConsumerGroup("topics")
	a := g.consumer("a").reading(c.topic+"-late", "not a name")
	a.join("before its topic exists")
	late := c.addTopic("late", 1)
	g.look("created")
	a.heartbeat("")
	c.change("growing", growth(3, late, 3))
	a.heartbeat("after it has grown")
	c.change("deleting", deletion(5, late))
	g.describeConsumers(1, "after its deletion")
	reconcile(a)

	g = c.newConsumerGroup("nothing")
	g.consumer("a").reading().join("with no topic")
	g.consumer("b").reading().join("with no topic")
}

// consumerPatterns subscribes by regular expression, which Kafka resolves in the background.
func consumerPatterns(c *client) {
	matching := func(pattern string) func(*heartbeatRequest) {
		return func(r *heartbeatRequest) {
			r.SubscribedTopicNames, r.SubscribedTopicRegex = nil, &pattern
		}
	}
	c.addTopic("x", 1)
	c.addTopic("xy", 2)
	for i, suffix := range []string{"-x", "-x.*", "(|-x|-xy)", `-(?i)\pLY$`} {
		g, pattern := c.newConsumerGroup(fmt.Sprint("pattern", i)), matching(c.topic+suffix)
		g.awaitsPattern = true
		a := g.consumer("a").preferring("range")
		a.join("by pattern", pattern)
		a.heartbeat("in full", a.inFull, pattern)
		g.describeConsumers(1, "")
		if i == 0 {
			b := g.consumer("b")
			b.join("by the same pattern", pattern)
			g.deleteOffsets("", partitionsOf(c.topic+"-x", 0), partitionsOf(c.topic, 0))
			a.heartbeat("with an invalid pattern", matching("("))
			a.heartbeat("by name", matching(""), a.inFull)
			b.leave("")
		}
		a.leave("")
	}
	for i, pattern := range []string{"[", "(?=a)", `(a)\1`, "a)(b", "a{1001}", ""} {
		c.newConsumerGroup(fmt.Sprint("odd", i)).consumer("a").join("", matching(pattern))
	}
}

// consumerEpochs loses responses, and sends epochs that are not the member's.
func consumerEpochs(c *client) {
	g := c.newConsumerGroup("")
	a, b := g.consumer("a"), g.consumer("b")
	a.frozen().join("and misses the answer")
	a.join("again")
	a.skewed(1).probe("ahead")
	b.join("")
	greedy := a.frozen()
	a.heartbeat("is told to give up partitions")
	a.commit(9, "before it does")
	a.frozen().heartbeat("has done so, and misses the answer")
	greedy.heartbeat("in the last epoch with all partitions")
	a.heartbeat("in the last epoch without its partitions", withoutOwned)
	old := a.frozen()
	a.probe("in the last epoch")
	b.frozen().heartbeat("misses its partitions")
	b.heartbeat("")
	b.subscribe("")
	b.leave("")
	b.leave("again")
	g.consumer("b").skewed(2).probe("after leaving")
	a.heartbeat("")
	old.probe("two epochs behind")
	a.join("as a member")
	a.heartbeat("owns what does not exist", func(r *heartbeatRequest) {
		r.Topics = []ownedTopic{{TopicID: unknownID, Partitions: []int32{-1, 99, 99}}}
	})
}

func staticConsumers(c *client) {
	g := c.newConsumerGroup("")
	a, b, d := g.consumer("a").claiming("s"), g.consumer("b"), g.consumer("d").claiming("s")
	gather(a, b)
	d.join("while the instance is in use")
	a.join("again")
	d.skewed(2).probe("with the instance of a")
	d.leave("with the instance of a")
	a.claiming("unknown").probe("with an unknown instance")
	a.claiming("unknown").stepOut("with an unknown instance")
	a.heartbeat("without its instance", func(r *heartbeatRequest) { r.InstanceID = nil })
	a.frozen().stepOut("")
	a.frozen().stepOut("again")
	g.describeConsumers(1, "")
	a.probe("while it is away")
	b.heartbeat("")
	d.join("in its place")
	a.probe("replaced")
	d.stepOut("")
	d.join("with the same id")
	d.stepOut("")
	b.leave("")
	a.reading().join("with another subscription")
	reconcile(a)
	a.leave("for good")

	g = c.newConsumerGroup("revoking")
	a, b = g.consumer("a").claiming("z").preferring("range"), g.consumer("b").claiming("y")
	d = g.consumer("d").claiming("z").preferring("range")
	a.join("")
	b.join("")
	a.heartbeat("is told to give up partitions")
	a.stepOut("")
	b.heartbeat("")
	d.join("in its place")
	reconcile(b, d)
}

// replacedDuringRebalance replaces a static member with a heartbeat that also computes the group's
// target. The member's own target stays the same.
func replacedDuringRebalance(c *client) {
	other := c.addTopic("other", 2)
	for _, successor := range []string{"a", "d"} {
		g := c.newConsumerGroup("left-" + successor)
		a, b := g.consumer("a").claiming("s"), g.consumer("b").reading(other)
		gather(a, b)
		a.stepOut("")
		b.leave("")
		g.consumer(successor).claiming("s").join("after another has left")

		g = c.newConsumerGroup("subscribed-" + successor)
		a = g.consumer("a").claiming("s")
		a.join("")
		a.stepOut("")
		g.consumer(successor).claiming("s").reading(c.topic, "unknown").join("with one more topic")
	}
}

var oddJoins = []struct {
	name string
	edit func(*heartbeatRequest)
}{
	{"no group", func(r *heartbeatRequest) { r.Group = "" }},
	{"a blank group", func(r *heartbeatRequest) { r.Group = " " }},
	{"no id", func(r *heartbeatRequest) { r.MemberID = "" }},
	{"a blank id", func(r *heartbeatRequest) { r.MemberID = " \t" }},
	{"no id in epoch 1",
		func(r *heartbeatRequest) { r.Version, r.MemberID, r.MemberEpoch = 0, "", 1 }},
	{"no id to leave", func(r *heartbeatRequest) { r.Version, r.MemberID, r.MemberEpoch = 0, "", -1 }},
	{"an empty instance", func(r *heartbeatRequest) { r.InstanceID = new("") }},
	{"a blank instance", func(r *heartbeatRequest) { r.InstanceID = new(" ") }},
	{"an empty rack", func(r *heartbeatRequest) { r.RackID = new("") }},
	{"a blank rack", func(r *heartbeatRequest) { r.RackID = new(" ") }},
	{"no timeout", func(r *heartbeatRequest) { r.RebalanceTimeoutMillis = -1 }},
	{"null partitions", withoutOwned},
	{"partitions", func(r *heartbeatRequest) { r.Topics = []ownedTopic{{TopicID: unknownID}} }},
	{"no subscription", func(r *heartbeatRequest) { r.SubscribedTopicNames = nil }},
	{"an unknown assignor", func(r *heartbeatRequest) { r.ServerAssignor = new("Range") }},
	{"an empty assignor", func(r *heartbeatRequest) { r.ServerAssignor = new("") }},
	{"epoch 1", inEpoch(1)},
	{"epoch -1", inEpoch(-1)},
	{"epoch -2", inEpoch(-2)},
	{"epoch -3", inEpoch(-3)},
	{"a negative timeout", func(r *heartbeatRequest) { r.RebalanceTimeoutMillis = -5 }},
}

func refusedHeartbeats(c *client) {
	missing, live := c.newConsumerGroup("missing"), c.newConsumerGroup("live")
	live.consumer("a").join("")
	for _, g := range []*group{missing, live} {
		for _, odd := range oddJoins {
			g.consumer("b").join("with "+odd.name, odd.edit)
		}
	}

	// In version 0, the broker chooses an id for a member that has none.
	req := &heartbeatRequest{Group: c.topic, RebalanceTimeoutMillis: longMs,
		SubscribedTopicNames: []string{c.topic}, Topics: []ownedTopic{}}
	joined := c.exchange(req).(*kmsg.ConsumerGroupHeartbeatResponse)
	req.MemberID, req.MemberEpoch = *joined.MemberID, joined.MemberEpoch
	next := c.exchange(req).(*kmsg.ConsumerGroupHeartbeatResponse)
	c.facts.Add("with the broker's id", fmt.Sprint("ErrorCode=", next.ErrorCode,
		" MemberEpoch=", next.MemberEpoch))
}
