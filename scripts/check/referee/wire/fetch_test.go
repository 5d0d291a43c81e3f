package wire

import (
	"fmt"
	"math"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type fetchRequest = kmsg.FetchRequest

// fill sends batches of two records and 81 bytes to a partition.
func (c *client) fill(topic string, index int32, batches int) {
	for range batches {
		c.exchange(produce(8, topic, part{index, plain(2).bytes()}))
	}
	fmt.Fprintln(c.input, topic, index, batches)
}

func fetchRequests(c *client) {
	c.read("an empty log", 0)
	c.fill(c.topic, 0, 2)
	c.fill(c.topic, 1, 1)
	for version := int16(4); version <= 18; version++ {
		c.ask(fmt.Sprint("version ", version),
			fetch(version, c.topic, from(2, 0), from(0, 3), from(1, 9)))
	}
	for _, offset := range []int64{-1, 0, 1, 4, 5, math.MaxInt64} {
		c.read(fmt.Sprint("offset ", offset), offset)
	}
	edited := func(label string, edit func(*fetchRequest), positions ...position) {
		c.ask(label, with(fetch(11, c.topic, positions...), edit))
	}
	committed := func(r *fetchRequest) { r.IsolationLevel = 1 }
	edited("read_committed", committed, from(0, 2), from(1, 2))
	edited("read_committed with errors", committed, from(0, 9), from(2, 0))
	edited("isolation level 2", func(r *fetchRequest) { r.IsolationLevel = 2 }, from(0, 4))
	edited("a rack", func(r *fetchRequest) { r.Rack = "a" }, from(0, 4))
	for _, epoch := range []int32{-2, -1, 0, 1} {
		for _, replica := range []int32{-1, -2, 0, 1, 2} {
			edited(fmt.Sprint("epoch ", epoch, ", replica ", replica), func(r *fetchRequest) {
				r.ReplicaID, r.Topics[0].Partitions[0].CurrentLeaderEpoch = replica, epoch
			}, from(0, 4))
		}
	}
	edited("a replica, with other errors", func(r *fetchRequest) { r.ReplicaID = 2 },
		from(0, 9), from(2, 0))
	for _, session := range [][2]int32{{0, 0}, {0, 1}, {5, -1}, {5, 0}, {5, 1}, {0, -2}} {
		edited(fmt.Sprint("session ", session[0], ", epoch ", session[1]), func(r *fetchRequest) {
			r.SessionID, r.SessionEpoch = session[0], session[1]
		}, from(0, 4))
	}
	c.ask("a partition twice", fetch(11, c.topic, from(0, 0), from(1, 2), from(0, 2)))
	c.ask("an unknown partition twice", fetch(11, c.topic, from(-1, 0), from(-1, 0)))
	edited("topics in turn", func(r *fetchRequest) {
		r.Topics = slices.Concat(fetch(11, "unknown", from(0, 0)).Topics, r.Topics,
			fetch(11, c.newTopic("other"), from(0, 0)).Topics, fetch(11, c.topic, from(1, 2)).Topics)
	}, from(0, 4))
	c.ask("no partitions", fetch(11, c.topic))
	edited("no topics", func(r *fetchRequest) { r.Topics = nil })
}

func fetchLimits(c *client) {
	c.fill(c.topic, 0, 2)
	c.fill(c.topic, 1, 2)
	for _, limit := range []int32{-1, 0, 1, 81, 100, 162, 243} {
		c.ask(fmt.Sprint(limit, " bytes for each partition"),
			fetch(11, c.topic, upTo(0, 0, limit), upTo(1, 0, limit)))
		c.ask(fmt.Sprint(limit, " bytes in all"), with(fetch(11, c.topic, from(1, 0), from(0, 0)),
			func(r *fetchRequest) { r.MaxBytes = limit }))
	}
	c.ask("the first partition with data ignores the limit",
		fetch(11, c.topic, upTo(0, 4, 1), upTo(1, 0, 1)))
}

func fetchAcrossSegments(c *client) {
	c.fill(c.topic, 0, 2)
	c.read("from an older segment", 0)
	c.read("from the active segment", 2)
	c.ask("an older segment does not wait", waiting(1000, fetch(11, c.topic, upTo(0, 0, 81))))
}

func waiting(minBytes int32, req *fetchRequest) *fetchRequest {
	req.MinBytes, req.MaxWaitMillis = minBytes, longWaitMs
	return req
}

func waitingFetches(c *client) {
	check := c.start("at the log end", waiting(1, fetch(11, c.topic, from(0, 0))))
	c.fill(c.topic, 1, 1)
	check("after a write elsewhere", glance)
	c.fill(c.topic, 0, 1)
	check("after a write", patience)

	check = c.start("for 243 bytes", waiting(243, fetch(11, c.topic, from(0, 2), from(1, 0))))
	c.fill(c.topic, 0, 1)
	check("with 162", glance)
	c.fill(c.topic, 1, 1)
	check("with 243", patience)

	check = c.start("beside an unknown partition",
		waiting(1, fetch(11, c.topic, from(2, 0), from(0, 4))))
	c.fill(c.topic, 0, 1)
	check("after a write", patience)

	c.ask("enough already", waiting(81, fetch(11, c.topic, from(0, 4))))
	c.ask("min bytes 0", waiting(0, fetch(11, c.topic, from(0, 6))))
	c.ask("min bytes -1", waiting(-1, fetch(11, c.topic, from(0, 6))))
	c.ask("an oversized batch counts", waiting(81, fetch(11, c.topic, upTo(0, 0, 1))))
	c.ask("min bytes over max bytes", with(waiting(1000, fetch(11, c.topic, from(0, 0))),
		func(r *fetchRequest) { r.MaxBytes = 81 }))
	c.ask("out of range", waiting(1, fetch(11, c.topic, from(0, 6), from(1, 99))))
	c.ask("only an unknown partition", waiting(1, fetch(11, c.topic, from(2, 0))))
	c.ask("no partitions", waiting(1, fetch(11, c.topic)))
	c.ask("an epoch ahead", with(waiting(1, fetch(11, c.topic, from(0, 6))), func(r *fetchRequest) {
		r.Topics[0].Partitions[0].CurrentLeaderEpoch = 1
	}))
	for _, maxWaitMs := range []int32{-1, 20} {
		c.ask(fmt.Sprint("max wait ", maxWaitMs), with(waiting(1000, fetch(11, c.topic, from(0, 4))),
			func(r *fetchRequest) { r.MaxWaitMillis = maxWaitMs }))
	}
}

func listOffsetsRequests(c *client) {
	type request = kmsg.ListOffsetsRequest
	for _, ms := range []int64{-2, -1, 0} {
		c.find(fmt.Sprint("an empty log at ", ms), ms)
	}
	c.send("first", stamped(pastMs+10, pastMs+30, pastMs+20).bytes())
	c.send("earlier", stamped(pastMs+5, -1).bytes())
	c.send("later", stamped(pastMs+30, pastMs+40).bytes())
	for version := int16(1); version <= 5; version++ {
		for _, ms := range []int64{-2, -1, pastMs + 15} {
			c.ask(fmt.Sprint("version ", version, " at ", ms),
				listOffsets(version, c.topic, query{2, ms, nil}, query{0, ms, nil}))
		}
	}
	for _, ms := range []int64{math.MinInt64, -6, -5, -4, -3, 0, pastMs + 5, pastMs + 10, pastMs + 30,
		pastMs + 31, pastMs + 41, math.MaxInt64} {
		c.find(fmt.Sprint("at ", ms), ms)
	}
	for _, epoch := range []int32{-2, 0, 1} {
		c.ask(fmt.Sprint("epoch ", epoch), listOffsets(4, c.topic, query{0, -1, &epoch},
			query{1, -3, &epoch}, query{2, -1, &epoch}))
	}
	for _, replica := range []int32{-2, 2} {
		c.ask(fmt.Sprint("replica ", replica), with(listOffsets(5, c.topic, query{0, -1, nil}),
			func(r *request) { r.ReplicaID = replica }))
	}
	for _, level := range []int8{1, 2} {
		c.ask(fmt.Sprint("isolation level ", level),
			with(listOffsets(5, c.topic, query{0, -1, nil}), func(r *request) { r.IsolationLevel = level }))
	}
	c.ask("a partition twice",
		listOffsets(5, c.topic, query{0, -1, nil}, query{1, -1, nil}, query{0, -2, nil}))
	c.ask("a topic twice", with(listOffsets(5, c.topic, query{0, -1, nil}, query{2, -1, nil}),
		func(r *request) {
			r.Topics = slices.Concat(r.Topics, listOffsets(5, "unknown", query{}).Topics,
				listOffsets(5, c.topic, query{1, -1, nil}, query{2, -3, nil}).Topics)
		}))
	c.ask("a bad name", listOffsets(5, "a b", query{0, -1, nil}))
	c.ask("no partitions", listOffsets(5, c.topic))
	c.ask("no topics", with(listOffsets(5, c.topic), func(r *request) { r.Topics = nil }))
}
