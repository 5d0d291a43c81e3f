package main

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"syscall"
)

var localhost = [2]netip.Addr{netip.AddrFrom4([4]byte{127, 0, 0, 1}), netip.IPv6Loopback()}

// listen listens on addr. If that is one of the two addresses of localhost, it also listens on the
// other, where the system has it: some clients try only the one that they resolve first.
func listen(addr string, warn func(string)) ([]net.Listener, error) {
	first, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("%w; choose another address with --addr", err)
	}
	listeners, bound := []net.Listener{first}, boundAddr(first)
	for i, ip := range localhost {
		if bound.Addr() != ip {
			continue
		}
		other := netip.AddrPortFrom(localhost[1-i], bound.Port()).String()
		second, err := net.Listen("tcp", other)
		if err == nil {
			listeners = append(listeners, second)
		} else if errors.Is(err, syscall.EADDRINUSE) {
			warn("warning: another program listens on " + other + "; give clients " + bound.String() +
				", not localhost")
		}
	}
	return listeners, nil
}

func boundAddr(l net.Listener) netip.AddrPort {
	addr := l.Addr().(*net.TCPAddr).AddrPort()
	return netip.AddrPortFrom(addr.Addr().Unmap(), addr.Port())
}

func exposureWarning(addr netip.AddrPort) string {
	if addr.Addr().IsLoopback() {
		return ""
	}
	return "warning: there is no authentication or encryption; whoever can reach " + addr.String() +
		" can read and write every topic"
}
