//go:build linux || darwin

package main

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// testClientID marks a test's own clients, whose requests a proxy passes on unseen.
const testClientID = "test"

// A moment is a point in the life of a request.
type moment struct {
	stage string
	api   kmsg.Key
}

const (
	beforeRequest = "before" // the broker never gets it
	duringRequest = "during" // the broker has had it for up to a millisecond
	afterRequest  = "after"  // the broker has answered, but the client never gets that
)

func (m moment) String() string { return m.stage + " " + m.api.Name() }

// proxy stands between klog serve and its clients. It sees which versions they use, and can hold
// a request at a chosen moment, for a test to kill either side there.
type proxy struct {
	addr, broker string

	mu       sync.Mutex
	versions map[kmsg.Key]map[int16]bool
	requests map[kmsg.Key]int
	trap     *trap // the next request that reaches its moment takes it

	lastProduce []byte // the frame of the latest Produce request
}

// A trap holds one request until it is released, and then closes the request's connection.
type trap struct {
	moment
	sprung, released chan struct{}
}

// proxiedBroker is klog serve, with every client's connections going through a proxy.
type proxiedBroker struct {
	*testGroup
	proxy *proxy
}

func serveBehindProxy(t *testing.T, limit time.Duration, args ...string) proxiedBroker {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	p := &proxy{addr: listener.Addr().String(), versions: map[kmsg.Key]map[int16]bool{},
		requests: map[kmsg.Key]int{}}
	g := serveGroupFor(t, limit, 1, append(args, "--advertise", p.addr)...)
	p.broker = g.addr
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go p.serve(g.ctx, client)
		}
	}()
	return proxiedBroker{g, p}
}

// restart kills the broker and starts it again.
func (b proxiedBroker) restart() {
	b.end(syscall.SIGKILL)
	b.start()
}

// interrupt calls start, and then kill while the next request of d is at this moment.
func (b proxiedBroker) interrupt(d *driver, m moment, start, kill func()) {
	b.t.Helper()
	next := &trap{m, make(chan struct{}), make(chan struct{})}
	defer close(next.released)
	b.proxy.mu.Lock()
	b.proxy.trap = next
	b.proxy.mu.Unlock()
	start()
	select {
	case <-next.sprung:
		kill()
	case <-d.exited: // also when the test gives up
		b.t.Fatalf("%s ended, and never came to the moment %v\n%s", d.client, m, b.stop(b.t))
	}
}

// dial waits for a broker that is down: clients take a connection that is accepted and then closed
// for a sign of wrong security settings.
func (p *proxy) dial(ctx context.Context) (net.Conn, error) {
	for ; ; time.Sleep(10 * time.Millisecond) {
		if conn, err := net.Dial("tcp", p.broker); err == nil || ctx.Err() != nil {
			return conn, err
		}
	}
}

func (p *proxy) serve(ctx context.Context, client net.Conn) {
	defer client.Close()
	broker, err := p.dial(ctx)
	if err != nil {
		return
	}
	defer broker.Close()
	var awaited sync.Map // the API of each request, by its correlation id
	go func() {
		defer client.Close()
		for response := readFrame(broker); response != nil; response = readFrame(broker) {
			api, seen := awaited.LoadAndDelete(string(response[4:8]))
			if seen && p.take(afterRequest, api.(kmsg.Key)).spring() {
				return
			}
			client.Write(response) // a failure shows in the next read
		}
	}()
	for request := readFrame(client); request != nil; request = readFrame(client) {
		api, seen := p.observe(request)
		if !seen {
			broker.Write(request)
			continue
		}
		if p.take(beforeRequest, api).spring() {
			return
		}
		during := p.take(duringRequest, api)
		if during != nil {
			client.SetWriteDeadline(time.Now()) // so that it gets no answer
		}
		awaited.Store(string(request[8:12]), api)
		if broker.Write(request); during != nil {
			time.Sleep(rand.N(time.Millisecond))
			during.spring()
			return
		}
	}
}

// readFrame returns a request or a response with its size, or nil if the connection has ended.
func readFrame(conn net.Conn) []byte {
	frame := make([]byte, 4)
	if _, err := io.ReadFull(conn, frame); err != nil {
		return nil
	}
	frame = append(frame, make([]byte, binary.BigEndian.Uint32(frame))...)
	if _, err := io.ReadFull(conn, frame[4:]); err != nil {
		return nil
	}
	return frame
}

// observe counts a request, unless it is the test's own.
func (p *proxy) observe(request []byte) (api kmsg.Key, seen bool) {
	field := func(pos int) int16 { return int16(binary.BigEndian.Uint16(request[pos:])) }
	api, version, clientID := kmsg.Key(field(4)), field(6), request[14:][:max(field(12), 0)]
	if string(clientID) == testClientID {
		return api, false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.requests[api]++; p.versions[api] == nil {
		p.versions[api] = map[int16]bool{}
	}
	p.versions[api][version] = true
	if api == kmsg.Produce {
		p.lastProduce = request
	}
	return api, true
}

// take returns the trap if it is set for this moment, and otherwise nil.
func (p *proxy) take(stage string, api kmsg.Key) (t *trap) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.trap != nil && p.trap.moment == (moment{stage, api}) {
		t, p.trap = p.trap, nil
	}
	return t
}

// spring waits until the test releases the trap. It returns false for a nil trap.
func (t *trap) spring() bool {
	if t != nil {
		close(t.sprung)
		<-t.released
	}
	return t != nil
}

func (p *proxy) count(api kmsg.Key) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.requests[api]
}

// wantRequests matches a pattern against the requests that show a producer's protocol, each with
// every version that was sent: "Produce 13, TxnOffsetCommit 5, EndTxn 5".
func (b proxiedBroker) wantRequests(pattern string) {
	b.t.Helper()
	b.proxy.mu.Lock()
	defer b.proxy.mu.Unlock()
	var used []string
	for _, api := range []kmsg.Key{kmsg.Produce, kmsg.AddPartitionsToTxn, kmsg.AddOffsetsToTxn,
		kmsg.TxnOffsetCommit, kmsg.EndTxn} {
		for _, version := range slices.Sorted(maps.Keys(b.proxy.versions[api])) {
			used = append(used, fmt.Sprint(api.Name(), " ", version))
		}
	}
	sent := strings.Join(used, ", ")
	if b.t.Log("the client sent", sent); !regexp.MustCompile("^" + pattern + "$").MatchString(sent) {
		b.t.Error("want", pattern)
	}
}
