package sim

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// controllerNode is the machine that runs the controller in Kafka mode. A crash loses nothing.
type controllerNode struct {
	*controller.Controller
	cluster  *Cluster
	up       bool
	deadline *Timer
}

func newControllerNode(c *Cluster) *controllerNode {
	k := &controllerNode{cluster: c, up: true}
	k.Controller = controller.New(c.metadata, k.observe)
	k.deadline = c.NewTimer(BrokersTurn, func() error {
		k.Poll(c.nowMs)
		k.publish()
		return nil
	})
	k.Activate(c.nowMs)
	return k
}

func (k *controllerNode) observe(e controller.Change) {
	if c, p := k.cluster, e.Partition; p == nil {
		c.emit(c.nodes[e.Broker], nil, event.BrokerChanged{Cause: e.Cause})
	} else {
		c.Emit(p, event.PartitionChanged{From: e.From, To: p.Leadership, Cause: e.Cause,
			Subject: e.Broker, Source: e.Source})
	}
}

// publish follows whatever the controller does. It sends the metadata to the brokers that are
// behind.
func (k *controllerNode) publish() {
	k.deadline.Set(k.NextDeadline())
	image := k.Image()
	for _, n := range k.cluster.nodes {
		if m := n.member; m != nil && m.connected() && m.image.Version < image.Version {
			k.cluster.transmit(func() error {
				if !m.connected() {
					return nil
				}
				return m.learn(image)
			})
		}
	}
}

// ControllerUp reports whether the controller of a cluster in Kafka mode is running.
func (c *Cluster) ControllerUp() bool { return c.controller.up }

// CanPlace reports whether a new partition would get a leader.
func (c *Cluster) CanPlace() bool {
	return c.controller == nil || c.controller.up && c.controller.Active() != 0
}

// PowerController crashes the controller, or starts it. A running one restarts.
//
// Errors: only failures of the simulation.
func (c *Cluster) PowerController(up bool) (err error) {
	k := c.controller
	k.up = up
	if c.Emit(nil, event.ControllerPower{Up: up}); !up {
		k.deadline.Stop()
		return nil
	}
	k.Activate(c.nowMs)
	k.publish()
	for _, n := range c.nodes {
		if n.member != nil {
			err = errors.Join(err, n.member.heartbeat())
		}
	}
	return err
}

// ElectLeader asks for a preferred or an unclean election, as kafka-leader-election does.
func (c *Cluster) ElectLeader(p *meta.Partition, unclean bool) kerr.Code {
	code := kerr.RequestTimedOut
	if k := c.controller; k.up {
		code = k.Elect(p, unclean)
		k.publish()
	}
	if code != kerr.None {
		c.Emit(p, event.ElectionRefused{Unclean: unclean, Err: code})
	}
	return code
}
