package wire

import (
	"net"
	"sync"
)

// Our side of a case of groups or transactions runs in a bubble of testing/synctest. Time passes
// there only when every goroutine is blocked, so a timeout costs nothing, and a request that is
// unanswered is certainly waiting. A bubble cannot use sockets.

var pipeAddr = &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 9092}

// pipeListener is a net.Listener in memory.
type pipeListener struct {
	accepted chan net.Conn
	closed   chan struct{}
	once     sync.Once
}

func listenOnPipes() net.Listener {
	return &pipeListener{accepted: make(chan net.Conn), closed: make(chan struct{})}
}

func listenOnLoopback() net.Listener { return must(net.Listen("tcp", "127.0.0.1:0")) }

func (l *pipeListener) dial() net.Conn {
	near, far := net.Pipe()
	l.accepted <- pipe{far}
	return near
}

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.accepted:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *pipeListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

func (l *pipeListener) Addr() net.Addr { return pipeAddr }

// pipe looks to the server like a connection on loopback.
type pipe struct{ net.Conn }

func (pipe) LocalAddr() net.Addr  { return pipeAddr }
func (pipe) RemoteAddr() net.Addr { return pipeAddr }

// Write skips an empty write, which in a pipe would wait for a reader.
func (p pipe) Write(data []byte) (int, error) {
	if len(data) == 0 {
		return 0, nil
	}
	return p.Conn.Write(data)
}
