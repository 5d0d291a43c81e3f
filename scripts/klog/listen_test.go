//go:build linux || darwin

package main

import (
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestServeAnswersOnBothAddressesOfLocalhost(t *testing.T) {
	taken, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		t.Skip("no IPv6:", err)
	}
	defer taken.Close()
	_, port, _ := net.SplitHostPort(taken.Addr().String())
	b := serveBroker(t, "--addr", "127.0.0.1:"+port)
	if out := b.stop(t); !strings.Contains(out, "another program listens on [::1]:"+port) {
		t.Error(out)
	}
	taken.Close()
	b = serveBroker(t, "--addr", "127.0.0.1:"+port)
	b.addr = "[::1]:" + port
	if err := b.client(t).ProduceSync(within(t), &kgo.Record{Topic: "t"}).FirstErr(); err != nil {
		t.Error(err)
	}
}

func TestServeNamesFilesAsTheyWereTyped(t *testing.T) {
	dir := t.TempDir()
	b := startBroker(t, exec.CommandContext(t.Context(), "sh", "-c",
		`ulimit -f 1; exec klog serve --addr 127.0.0.1:0 --dir "$0"`, dir))
	// This creates the topic, which a client without retries cannot do.
	if err := b.client(t).ProduceSync(within(t), &kgo.Record{Topic: "t"}).FirstErr(); err != nil {
		t.Fatal(err)
	}
	c := b.client(t, kgo.RecordRetries(0), kgo.DisableIdempotentWrite(),
		kgo.ProducerBatchCompression(kgo.NoCompression()))
	if c.ProduceSync(within(t), &kgo.Record{Topic: "t", Value: make([]byte, 5000)}).FirstErr() == nil {
		t.Error("the write did not fail")
	}
	out, file := b.stop(t), filepath.Join(dir, "t-0", "00000000000000000000.log")
	if !strings.Contains(out, " "+file) || strings.Contains(out, " "+file[1:]) {
		t.Error(out)
	}
}
