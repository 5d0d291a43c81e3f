package kafka

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/member"
	"kaenlog/engine/internal/server/replica"
)

// Broker is a broker's machine, through all runs of its process. Its methods are what a script can
// do to it. The Node's Crash cuts its power.
type Broker struct {
	*sim.Node
	cluster *Cluster

	process    *process // nil while the broker is down
	runs       int      // of the process, so far
	cleanEpoch int64    // the broker epoch that the last run saved, if it stopped cleanly

	isCutOff     bool          // from the controller; it is Isolated then too
	fetchDelayMs int64         // see Slow
	connections  []*connection // that it has accepted since it last reset them all
}

// Serving reports whether the broker accepts connections: see member.Member.Serving.
func (b *Broker) Serving() bool { return b.process != nil && b.process.member.Serving() }

// Stopping reports whether the broker is in a controlled shutdown.
func (b *Broker) Stopping() bool { return b.process != nil && b.process.member.Stopping() }

// isInformed reports whether the broker serves clients, and is not cut off from the controller.
func (b *Broker) isInformed() bool { return b.Serving() && !b.isCutOff }

func (b *Broker) mayJoinISR(follower replica.ID) bool {
	return b.process != nil && b.process.member.MayJoinISR(follower)
}

// Shutdown begins a controlled shutdown. It cancels a Restart that waits for one.
//
// Errors: sim.ErrDown.
func (b *Broker) Shutdown() error {
	if !b.Up() {
		return sim.ErrDown
	}
	return b.process.shutDown(nil)
}

// Kill ends the process at once. The machine keeps its page cache, and resets the connections.
//
// Errors: sim.ErrDown.
func (b *Broker) Kill() error {
	if err := b.Node.Kill(); err != nil {
		return err
	}
	b.resetConnections()
	return nil
}

// Restart starts the broker, on an empty disk if blank is set. A running broker shuts down first,
// which may take time.
func (b *Broker) Restart(blank bool) error {
	if b.Up() {
		return b.process.shutDown(func() error { return b.Restart(blank) })
	}
	if blank {
		b.cleanEpoch = 0
		if err := b.Wipe(); err != nil {
			return err
		}
	}
	b.resetConnections() // after a power cut, the clients only now learn that they are broken
	err := b.Start()
	if !b.Up() {
		return err
	}
	for _, r := range b.Replicas() {
		err = errors.Join(err, r.Recover(true))
	}
	b.startProcess()
	return err
}

// startProcess follows the start of the node's broker, which has no roles until it learns them.
func (b *Broker) startProcess() {
	b.process = newProcess(b, member.New(member.Config{
		ID:          b.ID,
		Incarnation: b.runs,
		CleanEpoch:  b.cleanEpoch,
		HeartbeatMs: b.cluster.Metadata().Settings.BrokerHeartbeatMs,
	}))
	b.cleanEpoch = 0
	b.runs++
}

// endProcess follows the end of the node's broker. There is no process if its start has failed.
func (b *Broker) endProcess() {
	if b.process != nil {
		b.process.stopTimers()
		b.process = nil
	}
}

func (b *Broker) resetConnections() {
	for _, conn := range b.connections {
		conn.reset()
	}
	b.connections = nil
}

// Isolate cuts the broker off from the other brokers. Clients always reach it.
func (b *Broker) Isolate() { b.setIsolation(true, b.isCutOff) }

// CutOff isolates the broker from the controller too.
func (b *Broker) CutOff() { b.setIsolation(true, true) }

// Heal reconnects the broker to the other brokers and to the controller, and ends its slowness.
func (b *Broker) Heal() {
	b.Slow(0)
	b.setIsolation(false, false)
}

// Slow delays each fetch that the broker sends as a follower from now on, also after a restart. A
// fetch that is on its way keeps its delay.
func (b *Broker) Slow(delayMs int64) {
	if delayMs != b.fetchDelayMs {
		b.fetchDelayMs = delayMs
		b.Emit(event.Slowed{DelayMs: delayMs, TimesOut: b.fetchesTimeOut()})
	}
}

func (b *Broker) fetchesTimeOut() bool { return b.fetchDelayMs >= replicaFetchTimeoutMs }

func (b *Broker) setIsolation(fromBrokers, fromController bool) {
	if fromBrokers == b.Isolated && fromController == b.isCutOff {
		return
	}
	if b.Up() && b.isCutOff { // it reconnects to the controller at once
		b.process.heartbeatTimer.Set(b.cluster.NowMs())
	}
	b.Isolated = fromBrokers
	b.isCutOff = fromController
	b.Emit(event.Isolation{Isolated: fromBrokers, FromController: fromController})
	for _, other := range b.cluster.brokers {
		if other.Up() {
			other.process.resumeFollowers()
		}
	}
}
