package realkafka

import (
	"net"
	"sync"
)

// usedAddrs has the addresses that this process has chosen. A node's port is unbound until its JVM
// is up, and again while it is down, so the system may offer it to another cluster.
var usedAddrs sync.Map

// listenOnNewPort listens on a loopback port that this process has not chosen before.
func listenOnNewPort() (net.Listener, error) {
	for {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		_, isUsed := usedAddrs.LoadOrStore(l.Addr().String(), true)
		if !isUsed {
			return l, nil
		}
		l.Close()
	}
}
