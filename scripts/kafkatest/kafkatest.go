// Package kafkatest runs the broker of klog serve inside a Go test, for real Kafka clients to
// connect to. site/docs/serve.md has a complete test.
package kafkatest

import (
	"context"
	"net"
	"sync"
	"testing"
	"time"

	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/vfs"
	"kaenlog/scripts/internal/kafkaserver"
)

// Start opens a broker on a free loopback port, and returns it with its HOST:PORT. It stops the
// broker when the test ends, and fails the test if the broker cannot start.
//
// The zero Config is a broker in memory, on the system's clock, that writes its warnings to the
// test's log. Retention and compaction run only when the test calls the broker's Clean, and
// flush.ms needs its FlushDue.
func Start(t testing.TB, cfg kafkaapi.Config) (broker *kafkaapi.Broker, addr string) {
	t.Helper()
	if cfg.Warn == nil {
		cfg.Warn = func(line string) { t.Log("kafkatest: " + line) }
	}
	broker, err := open(cfg)
	if err != nil {
		t.Fatal("kafkatest:", err)
	}
	t.Cleanup(func() {
		if err := broker.Close(); err != nil {
			t.Error("kafkatest:", err)
		}
	})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal("kafkatest:", err)
	}
	server := &kafkaserver.Server{Broker: broker, Limits: kafkaserver.LimitsOf(&cfg), Warn: cfg.Warn}
	// Not t.Context, which ends before the cleanups of the test's own clients.
	ctx, stop := context.WithCancel(context.Background())
	var serving sync.WaitGroup
	serving.Go(func() { server.Serve(ctx, listener) })
	t.Cleanup(func() {
		stop()
		serving.Wait()
	})
	return broker, listener.Addr().String()
}

func open(cfg kafkaapi.Config) (_ *kafkaapi.Broker, err error) {
	if cfg.NowMs == nil {
		cfg.NowMs = func() int64 { return time.Now().UnixMilli() }
	}
	if cfg.FS == nil {
		kafkaserver.SetMemoryDefaults(&cfg)
		if cfg.FS, err = vfs.NewMemory(); err != nil {
			return nil, err
		}
	}
	return kafkaapi.Open(cfg)
}
