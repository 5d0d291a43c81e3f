package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func consumerOffsets(c *client) {
	g, other := c.newConsumerGroup(""), c.newTopic("other")
	a := g.consumer("a")
	a.skewed(1).probe("of a missing group")
	a.join("")
	for _, version := range []int16{2, 8, 9} {
		a.commit(version, "")
		g.outsider().v(version).commit("")
		g.fetchOffsets(version, "")
	}
	a.skewed(-2).commit(9, "in epoch -1")
	a.skewed(-2).fetchOffsets("in epoch -1")
	g.consumer("").skewed(-1).fetchOffsets("with an empty id")
	g.member("a").as("a").skewed(1).commit("to another topic", commitsOf(other, committed(0, 1)))
	g.deleteOffsets("", partitionsOf(c.topic, 0), partitionsOf(other, 0))
	a.frozen().leave("")
	a.probe("after leaving")
	g.outsider().v(2).commit("to the empty group")
	g.deleteOffsets("of the empty group", partitionsOf(c.topic, 0))
}

// consumerTransactions commits in a transaction, for a member whose epoch is 1.
func consumerTransactions(x *transactions, p producer) {
	x.exchange(&heartbeatRequest{Version: 1, Group: x.id, MemberID: "a",
		RebalanceTimeoutMillis: longMs, SubscribedTopicNames: []string{x.topic},
		Topics: []ownedTopic{}})
	p.sendOffset()
	for _, id := range []string{"a", "nobody", ""} {
		for _, epoch := range []int32{-1, 0, 1, 2} {
			p.commitOffset(fmt.Sprintf("as %q in epoch %d", id, epoch),
				func(r *offsetsRequest) { r.MemberID, r.Generation = id, epoch })
		}
	}
	x.offsets("pending")
	p.commit("")
	x.offsets("")
}

// groupsInEachState returns an Empty, an Assigning, a Reconciling and a Stable group. Each has an
// offset, and has or had the member that is returned for it.
func groupsInEachState(c *client) (members []consumer) {
	for _, state := range []string{"empty", "assigning", "reconciling", "stable"} {
		g := c.newConsumerGroup(state)
		a, b := g.consumer("a").claiming("s").preferring("range"), g.consumer("b")
		a.join("", func(r *heartbeatRequest) { r.RackID = new("r") })
		a.commit(9, "")
		switch state {
		case "empty":
			a.frozen().leave("")
		case "assigning":
			b.join("")
			b.leave("")
		case "reconciling":
			b.join("")
			a.heartbeat("is told to give up partitions")
		}
		members = append(members, a)
	}
	return members
}

func consumerAdmin(c *client) {
	members, g := groupsInEachState(c), c.newConsumerGroup("classic")
	form(g.member("a"))
	g.ask("", &kmsg.ListGroupsRequest{})
	for _, states := range [][]string{{"stable"}, {"Assigning", "RECONCILING"}, {"Empty"}} {
		g.ask(fmt.Sprint(states), &kmsg.ListGroupsRequest{Version: 4, StatesFilter: states})
	}
	for _, types := range [][]string{nil, {"Consumer"}, {"classic"}, {"share"}} {
		g.ask(fmt.Sprint(types), &kmsg.ListGroupsRequest{Version: 5, TypesFilter: types})
	}
	stable := members[3].g
	g.ask("of no group", &kmsg.ConsumerGroupDescribeRequest{})
	g.ask("of several", &kmsg.ConsumerGroupDescribeRequest{IncludeAuthorizedOperations: true,
		Groups: []string{"", stable.id, g.id, "missing", " ", stable.id}})
	stable.describeIt(5, "")
	for _, m := range members {
		m.g.describeConsumers(1, "")
		m.g.describeIt(6, "")
		m.g.deleteIt(2, "")
		m.g.fetchOffsets(9, "")
	}
	members[0].join("after the deletion")

	admin := stable.member("admin")
	stable.consumer("b").join("")
	stable.consumer("d").join("")
	admin.as("nobody").leave("unknown or fenced", admin.as("b").claiming("s"), admin.claiming("x"))
	admin.as("b").v(0).leave("")
	admin.as("").claiming("s").leave("by instance")
	admin.as("d").leave("twice", admin.as("d"))
	members[3].heartbeat("after its removal")
}

// changingProtocol needs Kafka's group.consumer.migration.policy=disabled.
func changingProtocol(c *client) {
	g := c.newConsumerGroup("")
	classic, a := g.member("k"), g.consumer("a")
	form(classic)
	classic.commit("")
	a.join("a classic group")
	a.skewed(1).probe("in a classic group")
	a.leave("a classic group")
	classic.leave("")
	a.skewed(1).heartbeat("in an empty classic group")
	a.join("an empty classic group")
	a.fetchOffsets("")
	classic.probe("in a consumer group")
	classic.as("a").probe("with the id of a")
	a.frozen().leave("")
	classic.heartbeat("in an empty consumer group")
	form(classic)
	g.fetchOffsets(9, "")
	a.heartbeat("after the change")

	g = c.newConsumerGroup("simple")
	g.outsider().commit("")
	g.consumer("a").join("a group that has only offsets")
	g.fetchOffsets(9, "")

	// Kafka admits this member under any policy, with a random id. So only the code is noted.
	subscription := kmsg.ConsumerMemberMetadata{Topics: []string{c.topic}}
	joined := c.exchange(&kmsg.JoinGroupRequest{Group: g.id, SessionTimeoutMillis: longMs,
		ProtocolType: "consumer", Protocols: []kmsg.JoinGroupRequestProtocol{
			{Name: "range", Metadata: subscription.AppendTo(nil)}}}).(*kmsg.JoinGroupResponse)
	c.facts.Add("JoinGroup in a consumer group", fmt.Sprint("ErrorCode=", joined.ErrorCode))
}

// consumersAfterRestart checks that a group comes back in each state.
func consumersAfterRestart(c *client) {
	members, g := groupsInEachState(c), c.newConsumerGroup("away")
	away := g.consumer("a").claiming("s")
	away.join("")
	away.frozen().stepOut("")

	c.disconnect()
	c.broker.restart()
	c.awaitCoordinator()
	c.awaitLeader(c.topic, 0)
	for _, m := range append(members, away) {
		m.g.describeConsumers(1, "after the restart")
		m.probe("")
		m.g.consumer("d").claiming("s").join("with the instance of a")
	}
}
