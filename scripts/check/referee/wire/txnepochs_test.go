package wire

import (
	"bytes"
	"math"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// shortTimeoutMs leaves a story's first steps enough time, also on a busy machine.
const shortTimeoutMs = 3000

// timedOut are the first requests of a producer whose transaction has timed out.
var timedOut = []story{
	{"commit", func(_ *transactions, p producer) { p.commit("") }},
	{"abort", func(_ *transactions, p producer) { p.abort("").abort("again") }},
	{"produce", func(_ *transactions, p producer) { p.produce("", 0).produce("", 1).add("", 0) }},
	{"offsets", func(x *transactions, p producer) {
		x.offsets("")
		p.addOffsets("").commitOffset("")
	}},
	{"own-epoch", func(_ *transactions, p producer) { p.bump("").init("anew") }},
}

// transactionTimeouts lets the transactions time out together, since Kafka's clock is the real one.
// Each has partitions of its own, or the order of the markers would be left to chance.
func transactionTimeouts(c *client) {
	var later []func()
	for _, s := range timedOut {
		for protocol := 1; protocol <= 2; protocol++ {
			x := c.newTransactions(s.name, protocol)
			x.topic = c.newTopic(x.prefix[:len(x.prefix)-1])
			x.skipLogs()
			p := x.producer().within(shortTimeoutMs).init("")
			if p.write(0); s.name == "offsets" {
				p.sendOffset()
			}
			later = append(later, func() {
				x.await("a timeout", func() bool { return x.describeTransaction(x.id).State != "Ongoing" })
				x.look("after its timeout")
				s.play(x, p)
			})
		}
	}
	for _, play := range later {
		play()
	}
}

// firstFeatureVersion plays what depends on the broker's transaction.version, with version 1.
func firstFeatureVersion(c *client) {
	switch b := c.broker.(type) {
	case *ourBroker:
		if err := b.cfg.Set("transaction.version", "1"); err != nil {
			c.t.Fatal(err)
		}
		c.disconnect()
		b.restart()
	case kafkaBroker:
		const upgrade, downgrade = 1, 2
		c.setFeature(1, downgrade)
		defer c.setFeature(2, upgrade)
	}
	c.ask("ApiVersions", &kmsg.ApiVersionsRequest{Version: 4, ClientSoftwareName: "a",
		ClientSoftwareVersion: "1"})
	underBothProtocols(slices.Concat(fencingStories[1:3], endStories[1:2])...)(c)
	transactionTimeouts(c)
}

func (c *client) setFeature(level int16, upgradeType int8) {
	response := c.exchange(&kmsg.UpdateFeaturesRequest{Version: 2, TimeoutMillis: minuteMs,
		FeatureUpdates: []kmsg.UpdateFeaturesRequestFeatureUpdate{
			{Feature: "transaction.version", MaxVersionLevel: level, UpgradeType: upgradeType}}})
	if r := response.(*kmsg.UpdateFeaturesResponse); r.ErrorCode != 0 {
		c.t.Fatalf("setting transaction.version: %+v", r)
	}
	if err := c.broker.(kafkaBroker).Settle(); err != nil {
		c.t.Fatal(err)
	}
}

// lastEpoch ends a transaction in the highest epoch that a producer can get.
func lastEpoch(c *client) {
	x := c.newTransactions("", 2)
	p := x.producer()
	frame := encode(p.initRequest(*p.session), requestID)
	const steps, together = math.MaxInt16 - 1, 127 // which divides it
	for range steps / together {
		go c.connection().Write(bytes.Repeat(frame, together)) // a pipe has no buffer
		for range together {
			c.conn.receive(patience)
		}
	}
	x.skipLogs()
	old := p.init("").write(0).sendOffset().frozen()
	p.commit("")
	old.frozen().commit("again")
	old.frozen().abort("the opposite")
	old.frozen().produce("late", 0)
	x.offsets("")
	p.write(0).commit("")
	x.describeProducers("")
	old.bump("the old producer id")
}
