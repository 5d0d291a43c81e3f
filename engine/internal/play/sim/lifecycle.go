package sim

import (
	"errors"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/event"
)

// How a broker's process ends and starts in Kafka mode. Each method returns only failures of the
// simulation, or ErrDown if it needs a running broker.

const (
	// handoverMs is how long a former leader still runs, and tells its clients where to go.
	handoverMs = 500

	// shutdownTimeoutMs is how long a controlled shutdown waits for the controller.
	//
	// Source: KafkaBroker.shutdown, 4.1.0.
	shutdownTimeoutMs = 300_000
)

// Stopping reports whether the broker is in a controlled shutdown.
func (n *Node) Stopping() bool { return n.member != nil && n.member.stopping }

// Shutdown begins a controlled shutdown. Its first heartbeat takes no time, so that a script's
// stops happen in their order.
func (n *Node) Shutdown() error {
	m, c := n.member, n.cluster
	if m == nil {
		return ErrDown
	} else if m.afterStop = nil; m.stopping {
		return nil
	}
	m.stopping = true
	c.emit(n, nil, event.Stopping{})
	mayExit := !m.serving
	if m.connected() {
		mayExit = c.controller.Heartbeat(n.ID, m.epoch, true, c.nowMs) || mayExit
		c.controller.publish()
	}
	if mayExit {
		return m.exit()
	}
	m.beat.Set(c.nowMs + min(handoverMs, c.metadata.Settings.BrokerHeartbeatMs))
	m.newTimer(m.exit).Set(c.nowMs + shutdownTimeoutMs)
	return nil
}

// exit ends a controlled shutdown.
//
// Differs from Kafka: a broker that is still starting stops cleanly too, where Kafka's just dies.
func (m *member) exit() error {
	m.node.cleanEpoch = max(m.epoch, m.cleanEpoch)
	if err := m.node.Stop(); err != nil || m.afterStop == nil {
		return err
	}
	return m.afterStop()
}

// Kill ends the process. The machine keeps its page cache, and resets the connections.
func (n *Node) Kill() error {
	if !n.Up() {
		return ErrDown
	}
	n.halt()
	n.releaseFiles()
	for _, r := range n.replicas {
		r.markChanged() // its high watermark is that of the last checkpoint now
	}
	n.cluster.emit(n, nil, event.Killed{})
	n.resetConnections()
	return nil
}

// Restart starts the broker, on an empty disk if asked to. A running one shuts down first, which
// may take time.
func (n *Node) Restart(blank bool) error {
	if m := n.member; m != nil {
		if err := n.Shutdown(); err != nil || m.running() {
			m.afterStop = func() error { return n.Restart(blank) }
			return err
		}
	}
	if blank {
		n.mount(crashfs.New())
		if err := n.listSegments(); err != nil {
			return err
		}
		n.cleanEpoch = 0
		n.cluster.emit(n, nil, event.Wiped{})
	}
	n.resetConnections()
	err := n.Start()
	if err != nil {
		return err
	}
	for _, r := range n.Replicas() {
		err = errors.Join(err, r.Recover(true))
	}
	n.join()
	return err
}

// Powered reports whether the machine answers at all, if only to refuse a connection.
func (n *Node) Powered() bool { return !n.powerCut }

func (n *Node) resetConnections() {
	resets := n.onReset
	n.onReset = nil
	for _, reset := range resets {
		reset()
	}
}
