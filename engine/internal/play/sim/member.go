package sim

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// member is one run of a broker in Kafka mode, as a member of the cluster: it registers with the
// controller, sends heartbeats and ISR changes to it, and acts on the metadata that comes back.
//
// Source: BrokerLifecycleManager, 4.1.0.
//
// Differs from Kafka: a broker that cannot register keeps trying. There it exits after a minute.
type member struct {
	node        *Node
	incarnation int
	epoch       int64 // 0 until it has registered
	cleanEpoch  int64 // the last run's, until the controller gives it an epoch
	refused     bool  // its registration, at least once
	serving     bool
	image       *controller.Image
	fetchedIn   [meta.MaxScenarioBrokers]int64 // the broker epoch of each follower's latest fetch

	stopping  bool
	afterStop func() error // may be nil

	beat, deadline *Timer
	timers         []*Timer // these and all others, which end with the process
}

// join makes a broker that has just opened its logs a member. It has no roles until it learns them.
func (n *Node) join() *member {
	m := &member{node: n, incarnation: n.runs, image: &controller.Image{}}
	m.beat, m.deadline = m.newTimer(m.heartbeat), m.newTimer(n.poll)
	m.beat.Set(n.cluster.nowMs)
	m.scheduleTasks()
	n.member, m.cleanEpoch, n.cleanEpoch = m, n.cleanEpoch, 0
	n.runs++
	return m
}

func (m *member) newTimer(fire func() error) *Timer {
	t := m.node.cluster.NewTimer(BrokersTurn, fire)
	m.timers = append(m.timers, t)
	return t
}

func (m *member) running() bool { return m.node.member == m }

// connected reports whether messages pass between the process and the controller.
func (m *member) connected() bool {
	return m.running() && !m.node.cutOff && m.node.cluster.controller.up
}

// ask has the controller handle a request. Unless the process has ended by then, done is called
// when the response has arrived, or would have.
func (m *member) ask(handle func(*controllerNode), done func(answered bool) error) {
	c := m.node.cluster
	c.transmit(func() error {
		arrived := m.connected()
		if arrived {
			handle(c.controller)
			c.controller.publish()
		}
		c.transmit(func() error {
			if !m.running() {
				return nil
			}
			return done(arrived && m.connected())
		})
		return nil
	})
}

// heartbeat sends one or, first, the registration.
func (m *member) heartbeat() error {
	n, c := m.node, m.node.cluster
	if m.beat.Set(c.nowMs + c.metadata.Settings.BrokerHeartbeatMs); !m.connected() {
		return nil
	} else if m.epoch == 0 {
		m.register()
		return nil
	}
	stopping, mayExit := m.stopping, false
	m.ask(func(k *controllerNode) { mayExit = k.Heartbeat(n.ID, m.epoch, stopping, c.nowMs) },
		func(answered bool) error {
			if answered && mayExit {
				return m.exit()
			}
			return n.poll() // an ISR change may have waited for the connection
		})
	return nil
}

func (m *member) register() {
	n, c := m.node, m.node.cluster
	epoch, accepted := int64(0), false
	m.ask(func(k *controllerNode) {
		if epoch, accepted = k.Register(n.ID, m.incarnation, m.cleanEpoch, c.nowMs); accepted {
			m.cleanEpoch = epoch
		}
	}, func(answered bool) error {
		if answered && accepted {
			m.epoch = epoch
			return m.heartbeat()
		} else if answered && !m.refused {
			m.refused = true
			c.emit(n, nil, event.RegistrationRefused{})
		}
		return nil
	})
}

// learn acts on the metadata, once that includes this run's registration.
func (m *member) learn(image *controller.Image) (err error) {
	n := m.node
	self := image.Brokers[n.ID]
	if image.Version <= m.image.Version || self.Incarnation != m.incarnation {
		return nil
	}
	m.image, m.epoch, m.serving = image, self.Epoch, m.serving || !self.Fenced
	for _, r := range n.replicas {
		if l, ok := image.Partitions[r.Partition]; ok && l.PartitionEpoch > r.known().PartitionEpoch {
			err = errors.Join(err, r.learn(l))
		}
	}
	return errors.Join(err, n.poll())
}

// Serving reports whether the broker accepts connections. In Kafka mode, it does so only once the
// controller has unfenced it.
func (n *Node) Serving() bool { return n.Up() && (n.member == nil || n.member.serving) }

// Knows returns a running broker's copy of a partition's metadata, which may be out of date.
func (n *Node) Knows(p *meta.Partition) meta.Leadership { return n.Replica(p).known() }

// KnowsAlive reports whether a serving broker believes that another one is not fenced.
func (n *Node) KnowsAlive(id replica.ID) bool { return !n.member.image.Brokers[id].Fenced }

// mayJoinISR reports whether a leader on this node would add a follower that has caught up.
//
// Source: Partition.isReplicaIsrEligible, 4.1.0.
func (n *Node) mayJoinISR(id replica.ID) bool {
	m := n.member
	if m == nil {
		return n.cluster.nodes[id].Reachable()
	}
	return m.image.Brokers[id].Active() && m.image.Brokers[id].Epoch == m.fetchedIn[id]
}

// poll lets the broker, if it runs, act on what has changed: see broker.Broker.Poll.
func (n *Node) poll() error {
	if !n.Up() {
		return nil
	}
	err := n.broker.Poll()
	if m := n.member; m != nil {
		for _, r := range n.replicas {
			m.requestISR(r)
		}
		// An unchanged deadline keeps its turn, or a command between two waits would reorder timers.
		if ms, ok := n.broker.NextDeadline(); ok && (m.deadline.index < 0 || m.deadline.atMs != ms) {
			m.deadline.Set(ms)
		}
	}
	return err
}

// proposal is an ISR that a leader has proposed, until the controller has decided.
type proposal struct {
	controller.AlterPartition
	inFlight bool
}

// requestISR sends a leader's proposal to the controller, again if it has had no response. The
// leader hears that it was accepted, or overtaken, from the metadata.
//
// Source: Partition.submitAlterPartition and handleAlterPartitionError, 4.1.0.
func (m *member) requestISR(r *Replica) {
	if hosted := r.hosted(); r.proposal == nil && hosted.Proposal() != 0 {
		r.proposal = &proposal{AlterPartition: controller.AlterPartition{Partition: r.Partition,
			PartitionEpoch: hosted.Known.PartitionEpoch, ISR: hosted.Proposal(), Brokers: m.image.Brokers}}
	}
	p := r.proposal
	if p == nil || p.inFlight || !m.connected() {
		return
	}
	var outcome controller.Outcome
	p.inFlight = true
	m.ask(func(k *controllerNode) { outcome = k.AlterPartition(p.AlterPartition) },
		func(answered bool) error {
			if p.inFlight = false; answered && outcome == controller.Ineligible && r.proposal == p {
				r.proposal = nil
				r.hosted().WithdrawProposal()
			}
			return m.node.poll()
		})
}
