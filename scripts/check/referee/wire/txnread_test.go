package wire

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// committedReads interleaves two producers and plain batches in partition 0.
func committedReads(c *client) {
	x, y := c.newTransactions("a", 2), c.newTransactions("b", 1)
	a, b := x.producer().init(""), y.producer().init("")
	both := func(remark string, offsets ...int64) {
		for _, offset := range offsets {
			x.read(remark, 0, from(0, offset))
			x.read(remark, 1, from(0, offset))
		}
	}
	both("empty", 0)
	c.send("offset 0", plain(1).bytes())
	a.write(0)
	b.write(0)
	c.send("offset 3", stamped(pastMs+10).bytes())
	both("two are open", 0, 1, 3, 4, 5)
	for _, timestampMs := range []int64{-1, -2, -3, pastMs, pastMs + 10} {
		x.find(timestampMs)
	}
	a.abort("at offset 4")
	both("one is open", 0, 2)
	b.produce("at offset 5", 0).abort("at offset 6")
	a.write(0).commit("at offset 8").write(0).abort("at offset 10")
	for offset := range int64(12) {
		x.read("all have ended", 1, from(0, offset))
	}
	for _, offset := range []int64{0, 1, 5, 7, 8} {
		x.read("one batch", 1, upTo(0, offset, 1))
	}
	x.find(-1)
	x.find(pastMs + 10)
	for _, version := range []int16{4, 18} {
		c.id(c.topic)
		x.query("", with(fetch(version, c.topic, from(0, 9)),
			func(r *kmsg.FetchRequest) { r.IsolationLevel = 1 }))
	}

	c.deleteBefore("inside an aborted transaction", 5)
	x.read("its start is deleted", 1, from(0, 5))
	b.write(0).produce("", 0).produce("", 0)
	c.deleteBefore("inside an open transaction", 12)
	both("its start is deleted", 12)
	x.find(-1)
	x.describeProducers("its start is deleted")
	b.abort("")
	both("its start is deleted", 12)
}

// waitingForCommit shows that only the end of a transaction wakes a read_committed fetch.
func waitingForCommit(c *client) {
	p := c.newTransactions("", 2).producer().init("")
	check := c.start("a fetch", with(fetch(12, c.topic, upTo(0, 0, 1)), func(r *kmsg.FetchRequest) {
		r.IsolationLevel, r.MinBytes, r.MaxWaitMillis = 1, 1, longWaitMs
	}))
	p.write(0)
	check("after a record", glance)
	p.commit("")
	check("after the commit", patience)
}

var offsetStories = []story{
	{"commit", func(x *transactions, p producer) {
		p.sendOffset()
		x.offsets("pending")
		p.commit("")
		x.offsets("committed")
		p.sendOffset().commitOffset("again")
		x.offsets("pending")
		x.query("", with(offsetFetch(7, []topicQuery{partitionsOf(x.topic, 0, 1)}, x.id),
			func(r *kmsg.OffsetFetchRequest) { r.RequireStable = true }))
		p.abort("")
		x.offsets("aborted")
	}},
	{"not-added", func(x *transactions, p producer) {
		p.commitOffset("before a transaction").write(0).commitOffset("inside it").commit("")
		x.offsets("")
	}},
	{"plain-commit", func(x *transactions, p producer) {
		plainCommit := func(offset int64) {
			x.query("", &kmsg.OffsetCommitRequest{Version: 9, Group: x.id, Generation: -1,
				Topics: []topicCommit{commitsOf(x.topic, committed(0, offset), committed(1, offset))}})
		}
		plainCommit(100)
		p.sendOffset()
		x.offsets("after a plain commit")
		plainCommit(200)
		p.commit("")
		x.offsets("the later one wins")
	}},
	{"refused", func(x *transactions, p producer) {
		p.addOffsets("").commitOffset("a generation of no group",
			func(r *offsetsRequest) { r.Generation = 1 })
		p.commitOffset("unknown partitions", func(r *offsetsRequest) {
			t := &r.Topics[0]
			t.Partitions = append(t.Partitions, kmsg.TxnOffsetCommitRequestTopicPartition{Partition: 9})
			r.Topics = append(r.Topics,
				kmsg.TxnOffsetCommitRequestTopic{Topic: "missing", Partitions: t.Partitions[:1]})
		})
		p.commitOffset("long metadata", func(r *offsetsRequest) {
			r.Topics[0].Partitions[0].Metadata = new(strings.Repeat("m", 4097))
		})
		p.commitOffset("an empty group id", func(r *offsetsRequest) { r.Group = "" })
		p.commitOffset("no topics", func(r *offsetsRequest) { r.Topics = nil })
		p.commit("")
		x.offsets("")
	}},
	{"deleted", func(x *transactions, p producer) {
		p.sendOffset()
		x.query("", &kmsg.OffsetDeleteRequest{Group: x.id, Topics: []kmsg.OffsetDeleteRequestTopic{
			{Topic: x.topic, Partitions: []kmsg.OffsetDeleteRequestTopicPartition{{}}}}})
		x.offsets("after OffsetDelete")
		p.commit("").sendOffset()
		x.query("", &kmsg.DeleteGroupsRequest{Version: 2, Groups: []string{x.id}})
		p.commit("")
		x.offsets("after DeleteGroups")
	}},
	{"members", offsetsOfMembers},
}

func offsetsOfMembers(x *transactions, p producer) {
	joined := x.exchange(&kmsg.JoinGroupRequest{Version: 5, Group: x.id, InstanceID: new("s"),
		ProtocolType: "other", SessionTimeoutMillis: longMs, RebalanceTimeoutMillis: longMs,
		Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "x"}}}).(*kmsg.JoinGroupResponse)
	as := func(remark string, generation int32, memberID string, instance *string) {
		p.commitOffset(remark, func(r *offsetsRequest) {
			r.Generation, r.MemberID, r.InstanceID = generation, memberID, instance
			if memberID == "itself" && r.ProducerID != inputID {
				r.MemberID = joined.MemberID
			}
		})
	}
	p.addOffsets("")
	as("during a rebalance", 1, "itself", nil)
	x.exchange(&kmsg.SyncGroupRequest{Version: 3, Group: x.id, Generation: 1,
		MemberID: joined.MemberID, InstanceID: new("s")})
	as("the member", 1, "itself", new("s"))
	as("the member without a generation", -1, "itself", nil)
	as("an old generation", 0, "itself", nil)
	as("an unknown member", 1, "nobody", nil)
	as("a replaced static member", 1, "nobody", new("s"))
	as("a generation without a member", 1, "", nil)
	as("an outsider", -1, "", nil)
	p.v(2).commitOffset("before there were members")
	p.commit("")
	x.offsets("")
}

// transactionAdmin sends what kafka-transactions does.
func transactionAdmin(c *client) {
	var producers []producer
	for _, name := range []string{"empty", "open", "committed", "aborted"} {
		producers = append(producers, c.newTransactions(name, 2).producer().init(""))
	}
	x, open := producers[0].x, producers[1]
	x.describeProducers("none")
	producers[2].write(0, 1).commit("")
	producers[3].add("", 0, 1).produce("", 0).abort("")
	c.ask("an idempotent producer", produce(8, c.topic, part{1, plain(2).by(77, 1, 3).bytes()}))
	open.write(1, 0).sendOffset()
	x.describeProducers("")
	x.query("errors", &kmsg.DescribeProducersRequest{Topics: []kmsg.DescribeProducersRequestTopic{
		{Topic: c.topic, Partitions: []int32{9, -1, 0, 0}}, {Topic: "missing", Partitions: []int32{0}},
		{Topic: "a b", Partitions: []int32{0}}, {Topic: c.topic}}})
	// Only the code: these have the producers of other cases too.
	internal := x.exchange(&kmsg.DescribeProducersRequest{Topics: []kmsg.DescribeProducersRequestTopic{
		{Topic: stateTopic, Partitions: []int32{0}}, {Topic: offsetsTopic, Partitions: []int32{0}}}})
	for _, t := range internal.(*kmsg.DescribeProducersResponse).Topics {
		x.facts.Add("the producers of "+t.Topic, fmt.Sprint("ErrorCode=", t.Partitions[0].ErrorCode))
	}
	x.query("", &kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{x.id, open.x.id,
		producers[2].x.id, producers[3].x.id, "unknown", "", x.id}})
	x.query("nothing", &kmsg.DescribeTransactionsRequest{})
	listTransactions(x, open)
	open.abort("")
}

func listTransactions(x *transactions, open producer) {
	type request = kmsg.ListTransactionsRequest
	list := func(remark string, edit func(*request)) {
		x.query(remark, with(&request{Version: 2, DurationFilterMillis: -1}, edit))
	}
	for version := range int16(3) {
		list("", func(r *request) { r.Version = version })
	}
	for _, states := range [][]string{{"Ongoing"}, {"Empty", "CompleteAbort", "Empty"},
		{"ongoing", "x", "x"}, {"Dead", "PrepareEpochFence", "PrepareCommit", "PrepareAbort"},
		{"CompleteCommit", ""}} {
		list(fmt.Sprint(states), func(r *request) { r.StateFilters = states })
	}
	open.hurried().ask("by producer id", func(s session) kmsg.Request {
		return &request{ProducerIDFilters: []int64{s.id, 1 << 40}}
	})
	list("older than an hour", func(r *request) { r.DurationFilterMillis = hourMs })
	for _, pattern := range []string{"", "open", ".*open.*", "x|.*ted-v2", "(?i).*EMPTY-V\\d", "(",
		"x)|(?:y", "(?=t).*"} {
		list("pattern "+pattern, func(r *request) { r.TransactionalIDPattern = &pattern })
	}
}

// writtenMarkers ends transactions behind the coordinator's back.
func writtenMarkers(c *client) {
	x := c.newTransactions("", 1)
	p := x.producer().init("").init("").write(0, 1).sendOffset()
	at := func(topic string, indexes ...int32) markedTopic {
		return markedTopic{Topic: topic, Partitions: indexes}
	}
	p.skewed(-1).mark("an old epoch", false, 1000, at(c.topic, 0))
	p.mark("aborts one partition", false, -1, at(c.topic, 0))
	x.read("", 1, from(0, 0))
	p.mark("unknown partitions", false, -1, at(c.topic, 9), at("missing", 0))
	p.mark("the offsets", false, -1, at(offsetsTopic, 0))
	x.offsets("")
	p.commit("the rest")
	x.read("", 1, from(0, 0))
	p.mark("again", true, 1001, at(c.topic, 1), at(c.topic, 9))
	p.mark("an old coordinator", true, 1000, at(c.topic, 1))
	p.mark("no coordinator", true, -1, at(c.topic, 1))
	p.stranger().mark("an unknown producer", false, 1000, at(c.topic, 0))
	p.skewed(1).mark("a higher epoch", false, 1000, at(c.topic, 0))
	p.mark("no partitions", false, 1000)
	x.query("no markers", &kmsg.WriteTxnMarkersRequest{Version: 1})
	x.describeProducers("")
}
