// Command joiner prints the milliseconds that a join takes in a group of the consumer protocol.
// The benchmark compiles it with this tree's engine and with the last release's, so it uses only
// the public API.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/vfs"
)

const partitionsPerMember = 3

func main() {
	members := flag.Int("members", 10, "the size of the group after the join")
	flag.Parse()
	// The first run warms up, or else starting the process would hide how the cost grows.
	_, errWarmUp := timeJoin(*members)
	elapsed, err := timeJoin(*members)
	if err := errors.Join(errWarmUp, err); err != nil {
		log.Fatal(err)
	}
	fmt.Println(elapsed.Seconds() * 1000)
}

// timeJoin returns the time from a member's first heartbeat until a group of the consumer protocol
// is stable again, with this many members. The broker is in memory, and nobody waits for a timer.
func timeJoin(members int) (time.Duration, error) {
	fsys, err := vfs.NewMemory()
	if err != nil {
		return 0, err
	}
	broker, err := kafkaapi.Open(kafkaapi.Config{FS: fsys, Dir: "data",
		Partitions: int64(members * partitionsPerMember), NowMs: func() int64 { return 1 }})
	if err != nil {
		return 0, err
	}
	defer broker.Close()
	g := &consumerGroup{broker: broker, conn: &kafkaapi.Conn{Host: "localhost", Port: 9092}}
	g.ask(&kmsg.MetadataRequest{Version: 9, AllowAutoTopicCreation: true,
		Topics: []kmsg.MetadataRequestTopic{{Topic: new("orders")}}})
	for range members - 1 {
		g.join()
	}
	const joins = 100
	var total time.Duration
	for range joins {
		start := time.Now()
		g.join()
		total += time.Since(start)
		g.checkShares()
		g.leave()
	}
	return total / joins, g.err
}

// consumerGroup plays a group's members. After its first error it sends nothing.
type consumerGroup struct {
	broker  *kafkaapi.Broker
	conn    *kafkaapi.Conn
	members []*kmsg.ConsumerGroupHeartbeatRequest // each one's next heartbeat
	err     error
}

func (g *consumerGroup) join() {
	newcomer := &kmsg.ConsumerGroupHeartbeatRequest{Version: 1, Group: "kitchens",
		MemberID: fmt.Sprint("member-", len(g.members)), RebalanceTimeoutMillis: 300_000,
		SubscribedTopicNames: []string{"orders"}, Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
	g.heartbeat(newcomer)
	g.members = append(g.members, newcomer)
	g.heartbeat(g.members...) // the newcomer is last, so the others have released its partitions
}

func (g *consumerGroup) leave() {
	last := len(g.members) - 1
	g.members[last].MemberEpoch = -1
	g.heartbeat(g.members[last])
	g.members = g.members[:last]
	g.heartbeat(g.members...)
}

// heartbeat sends each member's heartbeat, and at once acknowledges a new assignment.
func (g *consumerGroup) heartbeat(members ...*kmsg.ConsumerGroupHeartbeatRequest) {
	for _, m := range members {
		resp := g.ask(m).(*kmsg.ConsumerGroupHeartbeatResponse)
		g.err = errors.Join(g.err, kerr.ErrorForCode(resp.ErrorCode))
		m.MemberEpoch = resp.MemberEpoch
		m.RebalanceTimeoutMillis = -1
		m.SubscribedTopicNames = nil
		if resp.Assignment == nil {
			continue
		}
		m.Topics = m.Topics[:0]
		for _, t := range resp.Assignment.Topics {
			m.Topics = append(m.Topics,
				kmsg.ConsumerGroupHeartbeatRequestTopic{TopicID: t.TopicID, Partitions: t.Partitions})
		}
		g.heartbeat(m)
	}
}

func (g *consumerGroup) checkShares() {
	isUneven := slices.ContainsFunc(g.members, func(m *kmsg.ConsumerGroupHeartbeatRequest) bool {
		return len(m.Topics) != 1 || len(m.Topics[0].Partitions) != partitionsPerMember
	})
	if isUneven && g.err == nil {
		g.err = errors.New("a join has not ended with equal shares")
	}
}

// ask sends a request of a flexible version.
func (g *consumerGroup) ask(req kmsg.Request) kmsg.Response {
	resp := req.ResponseKind()
	frame := kmsg.NewRequestFormatter().AppendRequest(nil, req, 1)
	if g.err == nil {
		frame, g.err = g.broker.Handle(g.conn, frame[4:])
	}
	if g.err == nil {
		g.err = resp.ReadFrom(frame[9:]) // after the size, the correlation id and the header's tags
	}
	return resp
}
