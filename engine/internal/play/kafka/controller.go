package kafka

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// controllerNode is the machine that runs the controller. Its metadata survives a crash.
type controllerNode struct {
	*controller.Controller
	cluster  *Cluster
	isUp     bool
	deadline *sim.Timer // for the controller's next Poll
}

func newControllerNode(c *Cluster) *controllerNode {
	n := &controllerNode{cluster: c, isUp: true}
	n.Controller = controller.New(c.Metadata(), n.report)
	n.deadline = c.NewTimer(sim.BrokersTurn, func() error {
		n.Poll(c.NowMs())
		n.publish()
		return nil
	})
	n.Activate(c.NowMs())
	return n
}

// report emits a decision of the controller.
func (n *controllerNode) report(change controller.Change) {
	p := change.Partition
	if p == nil {
		n.cluster.brokers[change.Broker].Emit(event.BrokerChanged{Cause: change.Cause})
		return
	}
	e := event.PartitionChanged{
		From:    change.From,
		To:      p.Leadership,
		Cause:   change.Cause,
		Subject: change.Broker,
		Source:  change.Source,
	}
	if p.IsOffsetsLog() {
		n.cluster.Emit(nil, event.OffsetsLogChanged{PartitionChanged: e})
	} else {
		n.cluster.Emit(p, e)
	}
}

// publish must follow whatever the controller does. It sets the controller's timer, and sends the
// metadata to the brokers that are behind.
func (n *controllerNode) publish() {
	n.deadline.Set(n.NextDeadline())
	image := n.Image()
	for _, b := range n.cluster.brokers {
		p := b.process
		if p == nil || !p.reachesController() || !p.member.IsBehind(image) {
			continue
		}
		n.cluster.transmit(func() error {
			if !p.reachesController() {
				return nil
			}
			return p.receiveMetadata(image)
		})
	}
}

// ControllerUp reports whether the controller is running.
func (c *Cluster) ControllerUp() bool { return c.controller.isUp }

// CanPlace reports whether a new partition would get a leader. CreateTopic and AddPartitions need
// that.
func (c *Cluster) CanPlace() bool { return c.controller.isUp && c.controller.Active() != 0 }

// AlterTopic changes some settings of a topic, as kafka-configs does. The controller must be up.
// A broker that cannot reach it keeps the old settings until it can.
//
// Errors: those of meta.Cluster.AlterTopic.
func (c *Cluster) AlterTopic(t *meta.Topic, overrides []meta.Override) error {
	changed, err := c.Metadata().AlterTopic(t, overrides)
	if err != nil {
		return err
	}
	c.Emit(nil, event.TopicAltered{
		Topic:     t.Name,
		Changed:   changed,
		Settings:  *t.Settings(),
		Overrides: t.Overrides(),
	})
	c.controller.TopicAltered(t, changed, c.NowMs())
	c.controller.publish()
	return nil
}

// CrashController cuts the controller's power.
func (c *Cluster) CrashController() {
	c.controller.isUp = false
	c.controller.deadline.Stop()
	c.Emit(nil, event.ControllerPower{Up: false})
}

// RestartController starts the controller, whether or not it is running. The brokers reconnect to
// it at once.
func (c *Cluster) RestartController() (err error) {
	c.controller.isUp = true
	c.Emit(nil, event.ControllerPower{Up: true})
	c.controller.Activate(c.NowMs())
	c.controller.publish()
	for _, b := range c.brokers {
		if b.Up() {
			err = errors.Join(err, b.process.heartbeat())
		}
	}
	return err
}

// ElectLeader asks for a preferred or an unclean election, as kafka-leader-election does.
func (c *Cluster) ElectLeader(p *meta.Partition, unclean bool) kerr.Code {
	code := kerr.RequestTimedOut
	if c.controller.isUp {
		code = c.controller.Elect(p, unclean)
		c.controller.publish()
	}
	refused := event.ElectionRefused{Unclean: unclean, Err: code}
	switch {
	case code == kerr.None:
	case p.IsOffsetsLog():
		c.Emit(nil, refused)
	default:
		c.Emit(p, refused)
	}
	return code
}
