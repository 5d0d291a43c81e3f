package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee/realkafka"
)

const (
	brokerCount = realkafka.Controller

	shutdownMs       = 500    // how long a controlled shutdown takes on the script's clock
	maxStartMs       = 15_000 // how much of that clock a start may take in real time
	writebackMs      = 30_000
	writebackCheckMs = 250
)

// pauseKey begins the fact for how long the script's clock stood still.
const pauseKey = "pause for the start of node "

var nodeIDs = map[string]int32{"A": 0, "B": 1, "C": 2, "controller": realkafka.Controller}

// node is what the script has done to a broker or the controller.
type node struct {
	down, starting, cutOff bool
	stopped                chan error // of a shutdown that nobody has waited for yet
	busyUntilMs            int64      // when that shutdown, or a dead process's session, ends
	restartedMs            int64
}

// pageCache says how much of a replica a power cut would leave.
type pageCache struct{ synced, dirtySinceMs int64 }

// state returns the controller's view of a partition.
func (p *player) state(of *partition) *realkafka.Partition {
	m, err := p.kafka.Metadata()
	must(p.t, err)
	return m.Topics[of.topic][of.index]
}

// lastLeader returns the leader or, without one, the broker that led last.
func (p *player) lastLeader(of *partition) int32 {
	state := p.state(of)
	if state.Leader >= 0 {
		return state.Leader
	}
	known := slices.Concat(state.LastKnown, state.ISR) // the latter without ELR
	if len(known) == 0 {
		// A change of min.insync.replicas has cleared them.
		p.t.Fatalf("the controller has forgotten the last leader of %s: name a broker", of.topic)
	}
	return known[0]
}

func (p *player) log(id int32, of *partition) ([]*kgo.Record, int64) {
	records, end, err := p.kafka.Log(id, of.topic, of.index)
	must(p.t, err)
	return records, end
}

// nodeOf returns the node that a step names, by default the first partition's leader.
func (p *player) nodeOf(s step) (int32, *node) {
	id, named := nodeIDs[s.subject()]
	if !named {
		id = p.lastLeader(p.partitions[0])
	}
	return id, &p.nodes[id]
}

func (p *player) reachesController(n *node) bool {
	return !n.cutOff && !p.nodes[realkafka.Controller].down
}

func (p *player) stop(s step) { p.shutDown(s, func() error { return nil }) }

// shutDown stops a node while the script goes on, and then calls next.
func (p *player) shutDown(s step, next func() error) {
	id, n := p.nodeOf(s)
	if !p.reachesController(n) {
		p.t.Fatalf("line %d: the cluster cannot play a shutdown without the controller, "+
			"which takes five minutes", s.Line)
	}
	p.awaitStop(id)
	stopped := make(chan error, 1)
	n.down, n.starting, n.stopped, n.busyUntilMs = true, false, stopped, p.nowMs+shutdownMs
	go func() {
		err := p.kafka.Stop(id)
		if err == nil {
			err = next()
		}
		stopped <- err
	}()
}

func (p *player) awaitStop(id int32) {
	if n := &p.nodes[id]; n.stopped != nil {
		must(p.t, <-n.stopped)
		n.stopped = nil
	}
}

// awaitStops waits for the stops that are due.
func (p *player) awaitStops() {
	for id := range p.nodes {
		if p.nowMs >= p.nodes[id].busyUntilMs {
			p.awaitStop(int32(id))
		}
	}
}

// pauseForStarts stops the script's clock until each restarted node serves, since ours need no time
// to start. In real time, the clock first runs on for maxStartMs.
func (p *player) pauseForStarts() {
	for id := realkafka.Controller; id >= 0; id-- {
		n := &p.nodes[id]
		dueMs := n.busyUntilMs
		if p.plan.inRealTime {
			dueMs = n.restartedMs + maxStartMs
		}
		if !n.starting || p.nowMs < dueMs || !p.reachesController(n) {
			continue
		}
		start := time.Now()
		p.awaitStop(id)
		must(p.t, p.kafka.AwaitServing(id))
		n.starting = false
		pause := time.Since(start).Round(time.Millisecond)
		p.zero = p.zero.Add(pause)
		p.facts.Add(fmt.Sprint(pauseKey, id), fmt.Sprint(pause.Milliseconds(), "ms"))
	}
}

// end ends a node's process abruptly.
func (p *player) end(s step, how func(int32)) int32 {
	id, n := p.nodeOf(s)
	p.awaitStop(id)
	if how(id); !n.down && id != realkafka.Controller {
		n.busyUntilMs = p.nowMs + number(p.plan.cluster.Settings[sessionTimeout])
	}
	n.down, n.starting = true, false
	return id
}

func (p *player) kill(s step) {
	c := p.consumerNamed(s.subject())
	switch {
	case p.plan.namesNode(s):
		p.end(s, p.kafka.Kill)
	case c != nil:
		p.killConsumer(c)
	default:
		p.killProducer(s.subject())
	}
}

func (p *player) crash(s step) {
	id := p.end(s, func(id int32) { must(p.t, p.kafka.CutPower(id)) })
	for _, of := range p.storedPartitions() {
		if id != realkafka.Controller && !of.flushes {
			must(p.t, p.kafka.LoseUnsynced(id, of.topic, of.index, of.caches[id].synced))
		}
	}
}

// writeBack stands in for the operating system, since no real machine loses power here.
func (p *player) writeBack() {
	for _, of := range p.storedPartitions() {
		for id := range p.plan.replicas {
			c := &of.caches[id]
			if _, end := p.log(id, of); end <= c.synced || p.nowMs >= c.dirtySinceMs+writebackMs {
				c.synced, c.dirtySinceMs = end, p.nowMs
			}
		}
	}
}

func (p *player) restart(s step) {
	id, n := p.nodeOf(s)
	start := func() error {
		if s.has("--blank") {
			if err := p.kafka.Wipe(id); err != nil {
				return err
			}
		}
		return p.kafka.Start(id)
	}
	if n.down {
		p.awaitStop(id)
		must(p.t, start())
	} else {
		p.shutDown(s, start)
	}
	n.down, n.starting = false, true
	n.restartedMs = p.nowMs
}

func (p *player) isolate(s step) {
	id, n := p.nodeOf(s)
	if p.kafka.Isolate(id); s.has("--controller") {
		p.kafka.CutOff(id)
		n.cutOff = true
	}
}

func (p *player) slow(s step) {
	id, _ := p.nodeOf(s)
	p.kafka.Slow(id, time.Duration(number(s.args[1]))*time.Millisecond)
}

func (p *player) heal(s step) {
	for name, id := range nodeIDs {
		if s.subject() == "" || s.subject() == name {
			p.kafka.Heal(id)
			p.nodes[id].cutOff = false
		}
	}
}

func (p *player) elect(s step) {
	if p.nodes[realkafka.Controller].down {
		p.t.Fatalf("line %d: the cluster cannot play an election without the controller", s.Line)
	}
	partitions := p.storedPartitions()
	if s.has("--topic") || s.has("--partition") {
		partitions = p.selected(s)
	}
	var needed []int16
	for _, of := range partitions {
		request := kmsg.NewPtrElectLeadersRequest()
		request.Topics = []kmsg.ElectLeadersRequestTopic{
			{Topic: of.topic, Partitions: []int32{of.index}}}
		if request.Version = 1; s.has("--unclean") {
			request.ElectionType = 1
		}
		r, err := p.kafka.Request(realkafka.Controller, request)
		must(p.t, err)
		code := r.(*kmsg.ElectLeadersResponse).Topics[0].Partitions[0].ErrorCode
		if code != kerr.ElectionNotNeeded.Code {
			needed = append(needed, code)
		}
	}
	switch failure := cmp.Or(needed...); {
	case needed == nil:
		p.adminResult = kerr.ElectionNotNeeded.Message
	case failure == 0:
		p.adminResult = "NONE"
	default:
		p.adminResult = kerr.TypedErrorForCode(failure).Message
	}
}
