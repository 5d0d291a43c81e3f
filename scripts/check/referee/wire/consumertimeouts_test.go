package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// consumerTimeoutStories are like timeoutStories. Member a has just joined, and both its session
// and its rebalance timeout are short.
var consumerTimeoutStories = []struct {
	name    string
	prepare func(a consumer) (later func())
}{
	{"silent", func(consumer) func() { return func() {} }},
	{"heartbeat", func(a consumer) func() { return func() { a.heartbeat("") } }},
	{"commit", func(a consumer) func() { return func() { a.commit(9, "") } }},
	{"fenced", func(a consumer) func() { return func() { a.skewed(1).heartbeat("ahead") } }},
	{"away", func(a consumer) func() { return func() { a.stepOut("") } }},
	{"keeps", func(a consumer) func() {
		a.frozen().reading().subscribe("with no topic")
		return func() { a.heartbeat("still owns its partitions") }
	}},
	{"releases", func(a consumer) func() {
		a.reading().subscribe("with no topic")
		return func() { a.heartbeat("has given up its partitions") }
	}},
}

func consumerTimeouts(c *client) {
	var groups []*group
	for _, story := range consumerTimeoutStories {
		groups = append(groups, c.newConsumerGroup(story.name))
	}
	c.shortenSessions(groups)
	var actions []func()
	for i, g := range groups {
		a := g.consumer("a").claiming("s").within(shortMs)
		g.mark()
		a.join("")
		actions = append(actions, consumerTimeoutStories[i].prepare(a))
	}
	for i, g := range groups {
		g.after(4)
		actions[i]()
	}
	for _, seconds := range []int{10, 14} {
		for _, g := range groups {
			g.after(seconds)
		}
	}
}

// shortenSessions changes the setting of our broker, and on the shared Kafka that of the groups.
func (c *client) shortenSessions(groups []*group) {
	var err error
	switch b := c.broker.(type) {
	case *ourBroker:
		err = b.cfg.Set("group.consumer.session.timeout.ms", fmt.Sprint(shortMs))
		c.disconnect()
		b.restart()
	case kafkaBroker:
		for _, g := range groups {
			c.exchange(alterConfigs(1, changesTo(kmsg.ConfigResourceTypeGroupConfig, g.id,
				fmt.Sprint("set consumer.session.timeout.ms=", shortMs))))
		}
		err = b.Settle()
	}
	if err != nil {
		c.t.Error(err)
	}
}
