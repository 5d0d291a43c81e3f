package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// groupVersions takes a member from its first join to its leave in each version.
func groupVersions(c *client) {
	for version := range int16(10) {
		g := c.newGroup(fmt.Sprint("v", version))
		a := g.member("a").v(version)
		a.join("")
		a.unless(version < 4).join("with its id")
		a.sync("", "a")
		a.heartbeat("")
		g.describeIt(min(version, 6), "")
		a.offering("other").as("").join("with no common assignor")
		a.as("nobody").join("as an unknown member")
		a.skewed(1).sync("in the next generation")
		a.as("nobody").leave("as an unknown member")
		a.leave("")
	}
}

// groupStates sends current, stale and unknown members' requests in each state.
func groupStates(c *client) {
	g := c.newGroup("")
	a, b := g.member("a"), g.member("b")
	strangers := func(state string) {
		a.as("nobody").probe("as an unknown member, " + state)
		a.as("nobody").skewed(1).probe("unknown and ahead, " + state)
		a.as("nobody").v(8).commit("as an unknown member, " + state)
		a.as("nobody").join("as an unknown member, " + state)
		a.as("nobody").leave("as an unknown member, " + state)
		a.as("nobody").v(1).leave("as an unknown member, " + state)
		a.as("").probe("without an id, " + state)
		g.outsider().commit(state)
		g.outsider().as("nobody").commit("with an id, " + state)
		g.outsider().claiming("x").commit("with an instance id, " + state)
		g.describeIt(6, state)
	}
	everyone := func(state string) {
		strangers(state)
		b.skewed(-1).probe("behind, " + state)
		b.skewed(1).probe("ahead, " + state)
		b.withoutGeneration().probe("in generation -1, " + state)
		b.probe(state)
	}
	strangers("no group")
	strangers("empty")
	a.enter("")
	b.enter("")
	a.join("")
	everyone("completing")
	a.sync("", "a", "b")
	everyone("stable")
	a.join("")
	everyone("preparing")
	a.leave("", b)
	everyone("empty again")
}

func refusedJoins(c *client) {
	g := c.newGroup("")
	a, b := g.member("a"), g.member("b")
	for _, sessionMs := range []int32{-1, 0, 5999, 1_800_001} {
		a.timeouts(sessionMs, minuteMs).join(fmt.Sprint("with a session of ", sessionMs))
	}
	a.as("nobody").timeouts(1, 1).v(4).join("unknown, with a short session")
	a.as("nobody").offering().join("unknown, with no assignor")
	a.ofType("").join("with no type")
	a.offering().join("with no assignor")
	form(a)
	b.ofType("connect").join("with another type")
	b.offering("sticky").join("with no common assignor")
	b.offering().join("with no assignor")
	a.ofType("connect").join("alone, with another type")
	a.offering("sticky").join("alone, with another assignor")
	b.as("nobody").offering("sticky").join("unknown, with no common assignor")
	for _, names := range [][2]*string{{nil, nil}, {new("consumer"), nil}, {nil, new("range")},
		{new("connect"), new("range")}, {new("consumer"), new("sticky")}, {new(""), new("")}} {
		a.syncNaming("with a missing or wrong name", names[0], names[1])
	}
	a.skewed(1).offering("sticky").sync("ahead, with a wrong name")
	a.as("nobody").syncNaming("unknown, with no names", nil, nil)
	a.leave("")
	b.ofType("connect").offering("sticky").enter("an empty group takes any type")

	g = c.newGroup("unnamed")
	g.id, a = "", g.member("a")
	a.join("")
	a.v(0).join("")
	a.probe("")
	a.leave("")
	a.v(0).leave("")
	g.outsider().commit("")
	g.fetchOffsets(7, "")
	g.fetchOffsets(9, "")
	g.describeIt(6, "")
	g.deleteOffsets("", partitionsOf(c.topic, 0))
	g.deleteIt(2, "")
}

func rebalances(c *client) {
	g := c.newGroup("")
	a, b, d := g.member("a"), g.member("b"), g.member("d")
	form(a, b)
	b.join("unchanged")
	b.timeouts(20*minuteMs, 10*minuteMs).join("with other timeouts")
	a.sync("again, with a new assignment", "a", "b")
	b.saying("more").join("changed")
	a.join("")
	a.join("unchanged, before its sync")
	b.saying("more").join("unchanged, before its sync")
	b.sync("a follower's assignment is ignored", "a", "b")
	a.sync("leaves b out, and assigns a stranger", "a", "z")
	b.sync("")
	g.describeIt(5, "")
	a.join("the leader, unchanged")
	b.join("")
	b.sync("")
	d.enter("ends the waiting sync")
	b.join("")
	a.join("the leader is last")
	d.sync("")
	b.saying("late").join("changed, before the assignment")
	b.leave("while its join waits")
	d.join("")
	a.leave("the leader, without joining")
	d.sync("", "d")
	d.leave("")
	d.join("with the id that has left")
	d.enter("")
	d.leave("twice in one request", d)
	g.deleteIt(2, "")
	d.enter("the generations start again")

	g = c.newGroup("several")
	a, b, d = g.member("a"), g.member("b"), g.member("d")
	form(a, b, d)
	g.ask("for nobody", &kmsg.LeaveGroupRequest{Version: 5, Group: g.id})
	b.leave("with a stranger and d", a.as("nobody"), d, a.as(""))
	a.join("")

	g = c.newGroup("hangup")
	a, b = g.member("a"), g.member("b")
	form(a)
	b.enter("")
	g.hangUp()
	g.look("after b's connection has closed")
	a.join("")
}

// abandonedRequests makes waiting requests pointless.
func abandonedRequests(c *client) {
	g := c.newGroup("")
	a, b := g.member("a"), g.member("b")
	form(a, b)
	a.join("")
	a.join("repeats a waiting request")
	b.join("")
	b.sync("")
	b.sync("repeats a waiting request")
	a.sync("", "a", "b")
	a.join("")
	b.join("")
	b.sync("")
	b.leave("abandons a waiting request")
	a.join("")
}

func pendingMembers(c *client) {
	g := c.newGroup("")
	a, b, d := g.member("a"), g.member("b"), g.member("d")
	b.join("gets an id")
	b.probe("before it has joined")
	g.describeIt(6, "")
	form(a) // the first rebalance does not wait for b
	d.join("gets an id, and starts no rebalance")
	a.join("waits for both")
	b.offering("sticky").join("with no common assignor")
	b.claiming("b").join("with an instance id")
	b.join("")
	d.leave("")
	a.sync("", "a", "b")
	d.join("with the id that it gave up")
	d.as("").join("gets another id")
	d.leave("from a stable group")
	d.as("").join("gets a third id")
	a.leave("", b)
	g.deleteIt(2, "")
	d.leave("")
	d.as("").join("gets a fourth id")
	d.leave("from an empty group")
	d.as("").join("gets a fifth id")
	g.deleteIt(2, "")
	d.join("after the deletion")
}

func assignorChoice(c *client) {
	for i, offers := range [][][]string{
		{{"x", "y"}, {"y", "x"}, {"y", "x"}},
		{{"y", "x"}, {"x", "y"}, {"x", "y"}},
		{{"x", "y"}, {"x", "y"}, {"z", "y"}},
		{{"z", "x", "y"}, {"z", "x", "y"}, {"y", "x"}},
		{{""}, {"y", ""}},
	} {
		choose(c.newGroup(fmt.Sprint("vote", i)), offers)
	}
	choose(c.newGroup("repeated"), [][]string{{"x"}, {"x", "x"}})
	for i, pair := range [][2]string{{"range", "roundrobin"}, {"roundrobin", "range"},
		{"range", "cooperative-sticky"}, {"cooperative-sticky", "range"}} {
		choose(c.newGroup(fmt.Sprint("tie", i)), [][]string{{pair[0], pair[1]}, {pair[1], pair[0]}})
	}
}

func choose(g *group, offers [][]string) {
	for i, names := range offers {
		g.member(string(rune('a' + i))).offering(names...).enter(fmt.Sprintf("offers %q", names))
	}
	g.member("a").offering(offers[0]...).join("")
}

func staticMembers(c *client) {
	g := c.newGroup("")
	a, b := g.static("a").offering("x", "y"), g.static("b").offering("x", "y")
	form(a, b)
	g.describeIt(3, "")
	g.describeIt(4, "")
	b.saying("new").timeouts(20*minuteMs, 10*minuteMs).enter("returns")
	b.sync("")
	old := b.as("b.previous")
	old.probe("with its old id")
	old.skewed(1).probe("with its old id, ahead")
	old.join("with its old id")
	old.v(5).join("with its old id")
	old.leave("with its old id")
	g.member("b").as("b.previous").probe("with its old id and no instance id")
	g.member("b").probe("with no instance id")
	b.claiming("a").probe("with another's instance id")
	b.claiming("z").probe("with an unknown instance id")
	b.claiming("z").join("with an unknown instance id")
	b.as("").probe("with no id")
	a.enter("the leader returns")
	a.sync("", "a", "b")
	a.v(5).enter("the leader returns")
	a.v(8).enter("the leader returns")
	g.member("other").claiming("b").offering("x", "y").enter("returns with another client id")
	b.offering("z").enter("returns with no common assignor")
	b.offering("y").enter("returns, and changes the assignor")
	b.offering("y").enter("returns while its join waits")
	a.join("")
	b.offering("y").sync("")
	b.enter("returns while its sync waits")
	a.enter("the leader returns during a rebalance")
	a.sync("", "a", "b")
	b.as("").claiming("z").leave("by an unknown instance id")
	b.as("").leave("by its instance id")
	b.heartbeat("after it has left")
	a.join("")
	g.member("a").leave("by its id alone")
	a.enter("as a new member")

	g = c.newGroup("blank")
	a = g.member("a").claiming("")
	a.join("with an empty instance id")
}
