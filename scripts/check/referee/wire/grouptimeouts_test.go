package wire

// The short timeout is 8 seconds. Each group is prepared at 0 seconds, may act at 4, and is looked
// at after 10 and 14. That leaves Kafka 2 seconds on either side of each deadline.
const shortMs, longMs = 8000, 30 * minuteMs

// timeoutStories each prepare a group, and return what happens at 4 seconds. Member a has a short
// session, and r a short rebalance timeout.
var timeoutStories = []struct {
	name    string
	prepare func(g *group, a, r member) (later func())
}{
	{"silent", func(g *group, a, _ member) func() {
		form(g.member("b"), a)
		return nil
	}},
	{"heartbeat", func(_ *group, a, _ member) func() {
		form(a)
		return func() { a.heartbeat("") }
	}},
	{"commit", func(_ *group, a, _ member) func() {
		form(a)
		return func() { a.commit("") }
	}},
	{"stale", func(_ *group, a, _ member) func() {
		form(a)
		return func() { a.skewed(1).probe("ahead") }
	}},
	{"sync", func(_ *group, a, _ member) func() {
		form(a)
		return func() { a.sync("") }
	}},
	{"rejoin", func(g *group, a, _ member) func() {
		form(g.member("b"), a)
		return func() { a.join("unchanged") }
	}},
	{"static", func(_ *group, a, _ member) func() {
		form(a.claiming("a"))
		return nil
	}},
	{"waiting-join", func(g *group, a, _ member) func() {
		form(a, g.member("b"))
		a.join("")
		return nil
	}},
	{"waiting-sync", func(g *group, a, _ member) func() {
		g.member("b").enter("")
		a.enter("")
		g.member("b").join("")
		a.sync("")
		return nil
	}},
	{"pending", func(g *group, a, _ member) func() {
		form(g.member("b"))
		a.join("gets an id")
		g.member("b").join("")
		return nil
	}},
	{"not-rejoined", func(g *group, _, r member) func() {
		form(r)
		g.member("b").timeouts(longMs, shortMs/2).enter("")
		return func() { r.heartbeat("") }
	}},
	{"version-0", func(g *group, a, _ member) func() {
		form(a.v(0))
		g.member("b").timeouts(longMs, shortMs/2).enter("")
		return func() { a.heartbeat("") }
	}},
	{"static-not-rejoined", func(g *group, _, r member) func() {
		form(r.claiming("r"))
		g.member("b").timeouts(longMs, shortMs).enter("")
		return nil
	}},
	{"nobody-rejoined", func(g *group, _, r member) func() {
		b := g.member("b").timeouts(longMs, shortMs)
		form(r.claiming("r"), b)
		b.leave("")
		return nil
	}},
	{"leader-not-synced", func(g *group, _, r member) func() {
		b := g.member("b").timeouts(longMs, shortMs)
		r.enter("")
		b.enter("")
		r.join("")
		b.sync("")
		return func() { r.heartbeat("") }
	}},
	{"follower-not-synced", func(g *group, _, r member) func() {
		r.enter("")
		g.static("b").timeouts(longMs, shortMs).enter("")
		r.join("")
		r.sync("", "r", "b")
		return nil
	}},
}

// groupTimeouts plays the stories side by side, since Kafka's clock is the real one.
func groupTimeouts(c *client) {
	var groups []*group
	var later []func()
	for _, story := range timeoutStories {
		g := c.newGroup(story.name)
		a, r := g.member("a").timeouts(shortMs, longMs), g.member("r").timeouts(longMs, shortMs)
		groups, later = append(groups, g), append(later, story.prepare(g, a, r))
		g.mark()
	}
	for _, seconds := range []int{4, 10, 14} {
		for i, g := range groups {
			if g.after(seconds); seconds == 4 && later[i] != nil {
				later[i]()
			}
		}
	}
	groups[0].member("a").probe("after its session")
}
