package realkafka

import (
	"net"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// outside stands for a client where a node id is expected.
const outside = -1

// relay is one connection through a proxy. Like a broker, it handles one request at a time.
type relay struct {
	*network
	from, to            int32
	caller, node        net.Conn
	requests, responses chan []byte
	done                chan struct{}
	broken              bool // either side has closed; guarded by mu
}

// accept is the proxy for a node's listener at addr, which serves either nodes or clients.
func (n *network) accept(l net.Listener, to int32, addr string, forNodes bool) {
	for {
		caller, err := l.Accept()
		if err != nil {
			return
		}
		r := &relay{network: n, from: outside, to: to, caller: caller, requests: make(chan []byte),
			responses: make(chan []byte), done: make(chan struct{})}
		go r.run(addr, forNodes)
	}
}

func (r *relay) run(addr string, forNodes bool) {
	defer r.hangUp()
	var err error
	if r.node, err = net.Dial("tcp", addr); err != nil {
		return
	}
	defer r.node.Close()
	go r.read(r.caller, r.requests)
	go r.read(r.node, r.responses)
	serve := r.serveClient
	if forNodes {
		serve = r.serveNode
	}
	for {
		select {
		case <-r.responses: // none is due, so the node has closed the connection
			return
		case frame, ok := <-r.requests:
			if !ok || !serve(frame) {
				return
			}
		}
	}
}

// hangUp closes the caller's connection, as soon as the network lets it know.
func (r *relay) hangUp() {
	close(r.done)
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.silent(r.from, r.to) {
		r.changed.Wait()
	}
	r.caller.Close()
}

func (r *relay) read(conn net.Conn, frames chan<- []byte) {
	defer close(frames)
	for {
		frame, err := readFrame(conn)
		if err != nil {
			r.update(func() { r.broken = true })
			return
		}
		select {
		case frames <- frame:
		case <-r.done:
			return
		}
	}
}

// send reports whether the frame got through.
func (r *relay) send(conn net.Conn, frame []byte) bool {
	r.mu.Lock()
	lost := r.silent(r.from, r.to)
	r.mu.Unlock()
	if lost {
		return false
	}
	_, err := conn.Write(kbin.AppendBytes(nil, frame))
	return err == nil
}

// serveNode relays a node's request and its response, and reports whether the connection lives on.
func (r *relay) serveNode(frame []byte) bool {
	req, err := decodeRequest(frame)
	// The first digit of the client id is the sender: 1, raft-client-1 or broker-1-fetcher-0.
	digit := strings.IndexAny(req.clientID, "0123")
	if err != nil || digit < 0 {
		return false
	}
	r.from = int32(req.clientID[digit] - '0')
	if req.Key() == kmsg.Fetch.Int16() && r.to != Controller {
		time.Sleep(r.fetchDelay())
		if !r.admitFetch() {
			return false
		}
		defer r.update(func() { r.links[r.from].inFlight-- })
	}
	if !r.send(r.node, frame) {
		return false
	}
	response, ok := <-r.responses
	return ok && r.send(r.caller, response)
}

func (r *relay) fetchDelay() time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.links[r.from].delay
}

// admitFetch waits while the follower is held, and reports whether its fetch is now in flight.
func (r *relay) admitFetch() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	l := &r.links[r.from]
	l.waiting[r.to]++
	defer func() { l.waiting[r.to]-- }()
	for ; !r.broken && !r.silent(r.from, r.to); r.changed.Wait() {
		if !l.held || l.allowed[r.to] > 0 {
			l.allowed[r.to] = 0
			l.inFlight++
			return true
		}
	}
	return false
}

// serveClient is serveNode for a client, whose request may meet a fault.
func (r *relay) serveClient(frame []byte) bool {
	req, err := decodeRequest(frame)
	if err != nil {
		return false
	}
	var hook Hook
	var fault Fault
	if r.update(func() { hook = r.hook }); hook != nil {
		fault = hook(r.to, req.clientID, req.Request)
	}
	response, ok := r.answer(req, frame, fault)
	time.Sleep(fault.Delay)
	return ok && !fault.DropResponse && (response == nil || r.send(r.caller, response))
}

// answer returns the response to a client's request, which is nil with acks=0.
func (r *relay) answer(req request, frame []byte, fault Fault) (response []byte, ok bool) {
	switch {
	case fault.DropRequest:
		return nil, false
	case fault.Response != nil: // with acks=0, a broker reports an error by closing
		return req.encodeResponse(fault.Response), hasResponse(req.Request)
	case !r.send(r.node, frame):
		return nil, false
	case !hasResponse(req.Request):
		if fault.Then != nil {
			fault.Then(nil)
		}
		return nil, true
	}
	if response, ok = <-r.responses; !ok || fault.Then == nil {
		return response, ok
	}
	decoded, err := decodeResponse(req.Request, response)
	if err != nil {
		return nil, false
	}
	fault.Then(decoded)
	return req.encodeResponse(decoded), true
}
