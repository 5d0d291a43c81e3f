package wire

import (
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
)

// disableAutoCreate continues the script on a broker with auto.create.topics.enable=false.
func (c *client) disableAutoCreate() {
	const name = "auto.create.topics.enable"
	c.disconnect()
	switch b := c.broker.(type) {
	case *ourBroker:
		if err := b.cfg.Set(name, "false"); err != nil {
			c.t.Fatal(err)
		}
		b.restart()
	case kafkaBroker:
		b.Broker = referee.StartBroker(c.t, realkafka.Options{Settings: map[string]string{name: "false",
			"broker.session.timeout.ms": "20000"}})
		c.broker = b
		b.create(c, c.topic)
		b.create(c, c.topic+"-a.b")
	}
}

func autoCreation(enable bool) func(*client) {
	return func(c *client) {
		c.newTopic("a.b")
		if !enable { // the default is true
			c.disableAutoCreate()
		}
		forbid := func(r *kmsg.MetadataRequest) { r.AllowAutoTopicCreation = false }
		one := part{0, plain(1).bytes()}
		for _, name := range []string{c.topic, c.topic + "-forbidden", "a b", "__transaction_state"} {
			if name == "__transaction_state" && enable {
				continue // the shared Kafka may have it by now
			}
			c.ask("Metadata that forbids "+name, with(metadata(13, name), forbid))
			c.ask("Produce to "+name, produce(12, name, one))
		}
		for _, name := range []string{c.topic + "-a_b", "a b", "__cluster_metadata"} {
			c.ask("Metadata that allows "+name, metadata(13, name))
		}
		for _, version := range []int16{0, 3, 4, 13} {
			name := fmt.Sprint(c.topic, "-new", version)
			c.ask(fmt.Sprint("a new topic, version ", version), metadata(version, name))
			if enable {
				c.awaitLeader(name, 0)
			}
		}
		if _, isKafka := c.broker.(kafkaBroker); isKafka && !enable {
			time.Sleep(time.Second) // in which it would create them
		}
		c.ask("all topics", metadata(13))
	}
}
