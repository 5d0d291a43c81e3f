// Package kafkaserver puts a kafkaapi.Broker on a TCP listener, and limits what connections can
// cost. Each connection has a goroutine that handles one request at a time, as Kafka does.
package kafkaserver

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net"
	"sync"
	"time"

	"kaenlog/engine/kafkaapi"
)

// Limits are the limits of a Server. All must be positive.
type Limits struct {
	Connections   int64
	FrameBytes    int64 // of one request
	BufferedBytes int64 // of all requests and responses in memory
	IdleMs        int64 // for a request to arrive in full, a fetch to wait, or a response to be sent
}

const (
	expiryInterval = 10 * time.Minute // Kafka's producer.id.expiration.check.interval.ms
	stopTime       = 5 * time.Second  // for a slow client to read its last response
)

// Server serves one broker.
type Server struct {
	Broker *kafkaapi.Broker
	Limits Limits
	Warn   func(line string)

	// Host and Port are the address that clients are told to use. If Host is empty, it is the one that
	// each has connected to.
	Host string
	Port int32

	mu       sync.Mutex
	conns    map[*conn]int64 // the bytes that each has buffered
	buffered int64
}

// Serve accepts connections until ctx ends or a listener is closed. Then it closes the listeners,
// answers the requests that are being handled, and returns when all connections are closed.
func (s *Server) Serve(ctx context.Context, listeners ...net.Listener) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	s.conns = map[*conn]int64{}
	var running sync.WaitGroup
	running.Go(func() { s.expireProducers(ctx) })
	running.Go(func() { RunTimer(ctx, s.Broker.PollCoordinators) })
	for _, listener := range listeners {
		context.AfterFunc(ctx, func() { listener.Close() })
		running.Go(func() {
			defer stop()
			s.accept(ctx, listener, &running)
		})
	}
	running.Wait()
}

func (s *Server) accept(ctx context.Context, listener net.Listener, running *sync.WaitGroup) {
	for {
		socket, err := listener.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil: // most likely no file descriptor is free
			s.Warn(err.Error() + "; raise the limit on open files (ulimit -n)")
			time.Sleep(100 * time.Millisecond)
			continue
		}
		c := &conn{server: s, socket: socket, ctx: ctx}
		if !s.add(c) {
			socket.Close()
			s.Warn(fmt.Sprintf("refusing connections: %d are open (max.connections)", s.Limits.Connections))
			continue
		}
		running.Go(c.serve)
	}
}

func (s *Server) expireProducers(ctx context.Context) {
	for tick := time.Tick(expiryInterval); ; {
		select {
		case <-tick:
			s.Broker.ExpireProducers()
		case <-ctx.Done():
			return
		}
	}
}

// RunTimer calls poll whenever it has asked to be called, until ctx ends. See Broker.FlushDue.
func RunTimer(ctx context.Context, poll func() (waitMs int64, sooner <-chan struct{})) {
	for ctx.Err() == nil {
		var due <-chan time.Time
		waitMs, sooner := poll()
		if waitMs < math.MaxInt64/int64(time.Millisecond) {
			due = time.After(time.Duration(waitMs) * time.Millisecond)
		}
		select {
		case <-ctx.Done():
		case <-sooner:
		case <-due:
		}
	}
}

func (s *Server) add(c *conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if int64(len(s.conns)) >= s.Limits.Connections {
		return false
	}
	s.conns[c] = 0
	return true
}

func (s *Server) remove(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.buffered -= s.conns[c]
	delete(s.conns, c)
}

// buffer records that c now holds size bytes. If the total is over the limit, it closes the
// connections that hold the most. To wait for room instead would let a stalled client block all.
func (s *Server) buffer(c *conn, size int64) {
	for _, evicted := range s.account(c, size) {
		evicted.socket.Close()
		s.Warn(fmt.Sprintf("closing the connection that buffers the most: the total is over %d bytes "+
			"(queued.max.request.bytes)", s.Limits.BufferedBytes))
	}
}

func (s *Server) account(c *conn, size int64) (evicted []*conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before, open := s.conns[c]
	if !open {
		return nil
	}
	s.conns[c], s.buffered = size, s.buffered+size-before
	for s.buffered > s.Limits.BufferedBytes {
		largest := c
		for other, size := range s.conns {
			if size > s.conns[largest] {
				largest = other
			}
		}
		s.buffered -= s.conns[largest]
		delete(s.conns, largest)
		evicted = append(evicted, largest)
	}
	return evicted
}
