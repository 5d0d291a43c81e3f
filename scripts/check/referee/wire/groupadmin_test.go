package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// groupAdmin lists, describes and deletes a group in each state.
func groupAdmin(c *client) {
	g := c.newGroup("")
	list := func(version int16, states, types []string) {
		g.ask(fmt.Sprintf("%q %q", states, types),
			&kmsg.ListGroupsRequest{Version: version, StatesFilter: states, TypesFilter: types})
	}
	list(5, nil, nil)
	simple, empty, stable := c.newGroup("simple"), c.newGroup("empty"), c.newGroup("stable")
	preparing, completing := c.newGroup("preparing"), c.newGroup("completing")
	simple.outsider().commit("", commitsOf(c.topic, committed(0, 1), committed(1, 2)))
	form(empty.member("a"))
	empty.member("a").commit("")
	empty.member("a").leave("")
	form(stable.member("a"))
	form(preparing.member("a"))
	preparing.member("b").enter("")
	completing.member("a").ofType("connect").enter("")

	for version := range int16(6) {
		list(version, nil, nil)
	}
	for _, states := range [][]string{{"Stable"}, {"EMPTY", "preparingrebalance"}, {" stable "},
		{"CompletingRebalance", "nonsense"}, {"Dead"}, {""}} {
		list(4, states, nil)
	}
	for _, types := range [][]string{{"Classic"}, {"consumer"}, {"nonsense"}, {" classic"},
		{"share", "CLASSIC"}} {
		list(5, []string{"Empty"}, types)
	}
	for version := range int16(7) {
		g.ask("of a missing group", &kmsg.DescribeGroupsRequest{Version: version, Groups: []string{g.id},
			IncludeAuthorizedOperations: true})
	}
	g.ask("of no group", &kmsg.DescribeGroupsRequest{Version: 6})
	g.ask("of several", &kmsg.DescribeGroupsRequest{Version: 6, IncludeAuthorizedOperations: true,
		Groups: []string{simple.id, g.id, empty.id, simple.id}})
	for version := range int16(3) {
		g.deleteIt(version, "of a missing group")
	}
	g.ask("of no group", &kmsg.DeleteGroupsRequest{Version: 2})
	for _, each := range []*group{simple, empty, stable, preparing, completing} {
		each.describeIt(6, "")
		each.deleteIt(2, "")
		each.fetchOffsets(9, "")
	}
	simple.outsider().commit("")
	simple.ask("of several", &kmsg.DeleteGroupsRequest{Groups: []string{simple.id, stable.id, g.id}})
	simple.outsider().commit("")
	simple.ask("twice", &kmsg.DeleteGroupsRequest{Groups: []string{simple.id, simple.id}})
	list(5, nil, nil)
}

// shareGroup tries to join one. Kafka 4.1 has share groups turned off by default.
func shareGroup(c *client) {
	c.ask("ShareGroupHeartbeat", &kmsg.ShareGroupHeartbeatRequest{Version: 1, GroupID: c.topic,
		MemberID: "a", SubscribedTopicNames: []string{c.topic}})
}

// groupsAfterRestart checks that each group comes back as it was last written.
func groupsAfterRestart(c *client) {
	stable, unfinished := c.newGroup("stable"), c.newGroup("unfinished")
	empty, deleted, pending := c.newGroup("empty"), c.newGroup("deleted"), c.newGroup("pending")
	a, b := stable.member("a").offering("range", "x"), stable.static("b").offering("range", "x")
	form(a, b)
	b.enter("returns")
	a.commit("", commitsOf(c.topic, committed(0, 1), committed(1, 2)))

	form(unfinished.member("a"), unfinished.member("b"))
	unfinished.member("b").leave("")
	unfinished.member("a").join("")

	form(empty.member("a"))
	empty.member("a").commit("", commitsOf(c.topic, committed(0, 1), committed(1, 2)))
	empty.member("a").leave("")
	empty.deleteOffsets("", partitionsOf(c.topic, 0))

	form(deleted.member("a"))
	deleted.member("a").commit("")
	deleted.member("a").leave("")
	deleted.deleteIt(2, "")

	pending.member("a").join("gets an id")

	c.disconnect()
	c.broker.restart()
	c.awaitCoordinator()
	c.awaitLeader(c.topic, 0)
	for _, g := range []*group{stable, unfinished, empty, deleted, pending} {
		g.describeIt(6, "after the restart")
		g.fetchOffsets(9, "")
	}
	stable.ask("", &kmsg.ListGroupsRequest{Version: 5})
	a.probe("")
	b.probe("")
	b.as("b.previous").heartbeat("with its old id")
	stable.deleteOffsets("", partitionsOf(c.topic, 0))
	stable.member("d").offering("x").enter("with an assignor that was not stored")
	b.offering("range").join("with the stored assignor")
	b.join("with both assignors")
	a.join("")
	unfinished.member("a").heartbeat("in the forgotten generation")
	unfinished.member("b").skewed(-1).probe("after it had left")
	empty.member("a").enter("")
	deleted.member("a").enter("")
	pending.member("a").join("with its id")
}
