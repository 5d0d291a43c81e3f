package realkafka

import (
	"fmt"
	"net"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// network is what a cluster's proxies let through.
type network struct {
	listeners []net.Listener

	mu      sync.Mutex
	changed sync.Cond
	links   [nodeCount]link
	hook    Hook
	closed  bool
}

// link is the state of one node's connections.
type link struct {
	powerless, refusing, isolated, cutOff, held bool

	// Its fetches as a follower.
	delay            time.Duration
	inFlight         int
	waiting, allowed [nodeCount]int // by leader
}

// Hook decides what happens to a client's request. Connections call it concurrently.
type Hook func(broker int32, clientID string, req kmsg.Request) Fault

// Fault is what a proxy does to a request. The zero value relays it.
type Fault struct {
	DropRequest, DropResponse bool          // either closes the connection, after Delay
	Delay                     time.Duration // of the response and the connection's later requests
	Response                  kmsg.Response // answers in place of the broker, which gets nothing

	// Then sees the broker's response before the client, and may change it. With acks=0 it gets nil.
	Then func(kmsg.Response)
}

func (n *network) update(change func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	change()
	n.changed.Broadcast()
}

// Intercept sets the hook for clients' requests, or removes it if it is nil.
func (n *network) Intercept(hook Hook) { n.update(func() { n.hook = hook }) }

// Isolate silently drops the traffic between a broker and the other brokers.
func (n *network) Isolate(id int32) { n.update(func() { n.links[id].isolated = true }) }

// CutOff isolates a broker from the controller too. Clients still reach it.
func (n *network) CutOff(id int32) {
	n.update(func() { n.links[id].isolated, n.links[id].cutOff = true, true })
}

// Slow delays each later fetch request of a follower.
func (n *network) Slow(follower int32, delay time.Duration) {
	n.update(func() { n.links[follower].delay = delay })
}

// Heal undoes Isolate, CutOff and Slow. A connection that lost a frame is closed, and a fetch
// that is already delayed stays so.
func (n *network) Heal(id int32) {
	n.update(func() { n.links[id].isolated, n.links[id].cutOff = false, false })
	n.Slow(id, 0)
}

// Hold makes a follower's fetches wait at the proxies, and returns when no leader has one.
func (n *network) Hold(follower int32) error {
	n.update(func() { n.links[follower].held = true })
	return n.awaitFetches(follower, func(l link) bool { return l.inFlight == 0 })
}

// FetchOnce lets one fetch of a held follower pass. It returns when the follower has sent the next,
// and so has acted on the response.
func (n *network) FetchOnce(follower, leader int32) error {
	n.update(func() { n.links[follower].allowed[leader] = 1 })
	return n.awaitFetches(follower, func(l link) bool {
		return l.allowed[leader] == 0 && l.waiting[leader] > 0
	})
}

// Release undoes Hold.
func (n *network) Release(follower int32) { n.update(func() { n.links[follower].held = false }) }

func (n *network) awaitFetches(follower int32, done func(link) bool) error {
	return Await(func() error {
		n.mu.Lock()
		defer n.mu.Unlock()
		if l := n.links[follower]; !done(l) {
			return fmt.Errorf("a fetch of broker %d has not finished: %+v", follower, l)
		}
		return nil
	})
}

// silent reports whether frames vanish on a connection, in both directions. It needs n.mu.
func (n *network) silent(from, to int32) bool {
	switch {
	case n.closed:
		return false
	case n.links[to].powerless:
		return true
	case from == outside || from == to:
		return false
	case to == Controller:
		return n.links[from].cutOff
	}
	return n.links[from].isolated || n.links[to].isolated
}
