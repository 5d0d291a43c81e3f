package wire

import (
	"fmt"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func fetchVersions(c *client) {
	const zstd = 4
	c.fill(c.topic, 0, 2)
	c.send("zstd", plain(2).in(zstd).bytes())
	c.fill(c.topic, 1, 2)
	other := c.newTopic("other")
	for _, version := range []int16{4, 12, 13, 15, 16, 18} {
		ask := func(label string, edit func(*fetchRequest), positions ...position) {
			c.ask(fmt.Sprint("version ", version, ", ", label),
				with(fetch(version, c.topic, positions...), edit))
		}
		committed := func(r *fetchRequest) { r.IsolationLevel = 1 }
		ask("zstd", committed, from(0, 4))
		ask("cut, and too large", committed, upTo(0, 0, 100), upTo(1, 0, 80))
		ask("no room left", func(r *fetchRequest) { r.IsolationLevel, r.MaxBytes = 1, 90 },
			from(0, 0), from(1, 0))
		ask("topics in turn", func(r *fetchRequest) {
			r.Topics = slices.Concat(fetch(version, "unknown", from(0, 0), from(1, 0)).Topics, r.Topics,
				fetch(version, other, from(0, 0)).Topics, fetch(version, c.topic, from(0, 6)).Topics)
		}, from(0, 0), from(1, 4), from(2, 0))
		c.ask(fmt.Sprint("version ", version, ", an unknown topic does not wait"),
			waiting(1, fetch(version, "unknown", from(0, 0))))
		for _, epoch := range []int32{-1, 0} {
			ask(fmt.Sprint("a replica in epoch ", epoch), func(r *fetchRequest) {
				if r.ReplicaID = 2; version >= 15 { // kmsg would send the tag in any version
					r.ReplicaState.ID, r.ReplicaState.Epoch = 2, 5
				}
				r.Topics[0].Partitions[0].CurrentLeaderEpoch = epoch
			}, from(0, 6), from(2, 0))
		}
		ask("fields for others", func(r *fetchRequest) {
			r.ClusterID, r.Rack = new("another"), "a"
			r.ForgottenTopics = []kmsg.FetchRequestForgottenTopic{
				{Topic: "unknown", TopicID: unknownID, Partitions: []int32{0}}}
			p := &r.Topics[0].Partitions[0]
			if p.LogStartOffset = 3; version == 18 {
				p.ReplicaDirectoryID, p.HighWatermark = unknownID, 1
			}
			p.UnknownTags.Set(9, []byte("x"))
		}, from(1, 2))
	}
	for _, version := range []int16{12, 18} {
		for _, at := range [][2]int32{{-2, 2}, {0, -1}, {0, 2}, {0, 9}, {1, 2}} {
			c.ask(fmt.Sprint("version ", version, ", last epoch ", at[0], " at offset ", at[1]),
				with(waiting(1, fetch(version, c.topic, from(1, int64(at[1])))), func(r *fetchRequest) {
					r.IsolationLevel, r.Topics[0].Partitions[0].LastFetchedEpoch = 1, at[0]
				}))
		}
	}
}

// largeFetches asks for more than the broker's fetch.max.bytes of 55 MiB.
func largeFetches(c *client) {
	records := sized(1_000_000)
	for i := range 59 {
		c.exchange(produce(8, c.topic, part{int32(min(i/3, 1)), records}))
	}
	c.ask("everything", fetch(18, c.topic, from(0, 0), from(1, 0)))
	c.ask("1 MiB for each partition", fetch(4, c.topic, upTo(0, 0, 1<<20), upTo(1, 0, 1<<20)))
}

func fetchDeletedTopic(c *client) {
	for _, version := range []int16{4, 18} {
		topic := c.newTopic(fmt.Sprint(version))
		req := waiting(1, fetch(version, topic, from(0, 0)))
		c.fillIDs(req)
		check := c.start(fmt.Sprint("version ", version), req)
		c.exchange(&kmsg.DeleteTopicsRequest{Version: 1, TimeoutMillis: minuteMs,
			TopicNames: []string{topic}})
		check("after the deletion", patience)
		c.ask(fmt.Sprint("version ", version, ", again"), req)
	}
}
