//go:build linux || darwin

package compat

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// broker is a klog serve process, and a client of it.
type broker struct {
	client
	cmd             *exec.Cmd
	addr, firstLine string
	rest            chan []byte // the output after the first line
}

// serve starts klog serve in dir, on a free port.
func (k klog) serve(t *testing.T, dir, flags string) *broker {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), string(k),
		strings.Fields("serve --addr 127.0.0.1:0 "+flags)...)
	cmd.Dir, cmd.Stderr = dir, t.Output()
	pipe, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	defer time.AfterFunc(hangTimeout, func() { cmd.Process.Kill() }).Stop()
	stdout := bufio.NewReader(pipe)
	b := &broker{cmd: cmd, rest: make(chan []byte, 1)}
	b.client = client{t, b.exchange}
	b.firstLine, _ = stdout.ReadString('\n')
	go func() {
		rest, _ := io.ReadAll(stdout)
		b.rest <- rest
		close(b.rest)
	}()
	t.Cleanup(func() { b.stop(syscall.SIGKILL) })
	if b.addr = regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(b.firstLine); b.addr == "" {
		t.Fatalf("klog serve %s: the first line has no address: %q", flags, b.firstLine)
	}
	return b
}

// stop returns the output after the first line, and the exit status.
func (b *broker) stop(signal syscall.Signal) ([]byte, int) {
	b.cmd.Process.Signal(signal)
	rest := <-b.rest
	b.cmd.Wait()
	return rest, b.cmd.ProcessState.ExitCode()
}

// exchange uses a new connection for each request, since the broker's faults close it.
func (b *broker) exchange(frame []byte) ([]byte, error) {
	conn, err := net.Dial("tcp", b.addr)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(hangTimeout))
	if _, err := conn.Write(frame); err != nil {
		return nil, err
	}
	size := make([]byte, 4)
	if _, err := io.ReadFull(conn, size); err != nil {
		return nil, err
	}
	payload := make([]byte, binary.BigEndian.Uint32(size))
	_, err = io.ReadFull(conn, payload)
	return append(size, payload...), err
}

func TestBrokerIsCompatible(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	requireReleased(t, "serve.txt",
		slices.Concat(k.settings(t), k.defaults(t), k.keepsEverything(t), k.faults(t)))
}

// settings lists the defaults that the help states, and the usage errors.
func (k klog) settings(t *testing.T) (f facts) {
	help, _ := k.run(t, "", "serve --help")
	for _, line := range matches(`(?m)^  ([a-z]+\.[a-z.]+ +(?:[^,;\n]|, \d)+)`, help) {
		name, preset, _ := strings.Cut(line, " ")
		f.add("help: %s defaults to %s", name, strings.TrimSpace(preset))
	}
	for _, flag := range []string{"--addr", "--partitions", "--lang"} {
		f.add("help: %s defaults to %s", flag, matches(`  `+flag+` .* default ([\w.:]+)`, help))
	}
	for _, flags := range []string{"--no-such-flag", "--partitions 0", "--config no.such=1",
		"--config segment.bytes=x", "--dir " + firstSegment} {
		_, status := k.run(t, copyOf(t, "testdata/v1/demo/idem"), "serve --addr 127.0.0.1:0 "+flags)
		f.add("klog serve %s: exit status %d", flags, status)
	}
	return f
}

// defaults lists what a broker without flags does.
func (k klog) defaults(t *testing.T) (f facts) {
	dir := t.TempDir()
	b := k.serve(t, dir, "")
	f.add("first line: %q", strings.Replace(b.firstLine, b.addr, "ADDR", 1))
	for _, api := range b.send(&kmsg.ApiVersionsRequest{}).(*kmsg.ApiVersionsResponse).ApiKeys {
		for version := api.MinVersion; version <= api.MaxVersion; version++ {
			f.add("announces API %d (%s) version %d", api.ApiKey, kmsg.NameForKey(api.ApiKey), version)
		}
	}
	for _, allowed := range []bool{true, false} {
		topic := b.metadata(allowed, fmt.Sprint(allowed)).Topics[0]
		f.add("first use of a topic, creation allowed %t: error %d, partitions %d", allowed,
			topic.ErrorCode, len(topic.Partitions))
	}
	node := b.metadata(true, "orders").Brokers[0]
	f.add("advertises its own address: %t", fmt.Sprint(node.Host, ":", node.Port) == b.addr)
	plain := newBatch{timeMs: time.Now().UnixMilli()}
	f.add("a record without a key: %s", b.produce("orders", 0, plain.of(t, "tea")))
	for _, size := range []int{1048588, 1048589} {
		batch := plain.of(t, strings.Repeat("x", size-72))
		f.add("a batch of %d bytes: %s", len(batch), b.produce("orders", 0, batch))
	}
	idempotent := newBatch{timeMs: plain.timeMs, producerID: b.newProducerID()}.of(t, "rice")
	f.add("an idempotent batch, and its retry: %s, %s", b.produce("orders", 0, idempotent),
		b.produce("orders", 0, idempotent))
	out, status := b.stop(syscall.SIGINT)
	f.add("prints batches in English: %t", strings.Contains(string(out), "APPEND at offset 0"))
	files, err := os.ReadDir(dir)
	check(t, err)
	f.add("SIGINT: exit status %d, %d files", status, len(files))
	return f
}

// keepsEverything lists what is left of old records with one key, after many cleaner intervals.
func (k klog) keepsEverything(t *testing.T) (f facts) {
	dir := t.TempDir()
	for topic, flags := range map[string]string{"whole": "", "rolled": " --config segment.bytes=100"} {
		b := k.serve(t, dir, "--dir data --config log.retention.check.interval.ms=1"+flags)
		f.add("first line: %q", strings.Replace(b.firstLine, b.addr, "ADDR", 1))
		b.metadata(true, topic)
		for i, record := range []string{"k=tea", "k=null", "k=rice"} { // years apart, from 2001
			b.produce(topic, 0, newBatch{timeMs: 1e12 + int64(i)*1e11}.of(t, record))
		}
		time.Sleep(100 * time.Millisecond) // on a slow machine this can only miss a deletion
		for _, line := range b.consume(topic, 0) {
			f.add("deletes nothing of %s: %s", topic, strings.TrimSpace(line))
		}
		_, status := b.stop(syscall.SIGTERM)
		logs, err := filepath.Glob(filepath.Join(dir, "data", topic+"-0", "*.log"))
		check(t, err)
		f.add("SIGTERM: exit status %d, segments of %s-0: %d", status, topic, len(logs))
	}
	return f
}

// faults lists what a broker does that is given the other flags and every setting.
func (k klog) faults(t *testing.T) (f facts) {
	flags := "--partitions 3 --advertise localhost:1 --drop-ack 2 --drop-request 3 --quiet --lang th"
	for setting := range strings.FieldsSeq(`segment.bytes=100000 segment.ms=60000
		cleanup.policy=compact,delete retention.ms=3600000 retention.bytes=1000000
		delete.retention.ms=0 min.compaction.lag.ms=1 min.cleanable.dirty.ratio=0.1
		log.retention.check.interval.ms=60000 max.message.bytes=200 producer.id.expiration.ms=60000
		max.memory.bytes=1000000 max.partitions=5 max.connections=100 connections.max.idle.ms=600000
		socket.request.max.bytes=10000 queued.max.request.bytes=10000000`) {
		flags += " --config " + setting
		f.add("accepts --config %s", setting)
	}
	b := k.serve(t, "", flags)
	m := b.metadata(true, "orders")
	f.add("--partitions 3: %d partitions", len(m.Topics[0].Partitions))
	f.add("--advertise localhost:1: host %s, port %d", m.Brokers[0].Host, m.Brokers[0].Port)
	f.add("beyond max.partitions: error %d", b.metadata(true, "more").Topics[0].ErrorCode)
	plain := newBatch{timeMs: time.Now().UnixMilli()}
	for i := range 4 {
		_, err := b.try(produceRequest("orders", 0, plain.of(t, "k=tea")))
		f.add("--drop-ack 2 --drop-request 3: request %d is answered: %t, log end %d", i+1, err == nil,
			b.listOffset("orders", 0, -1))
	}
	f.add("beyond max.message.bytes: %s",
		b.produce("orders", 0, plain.of(t, "k="+strings.Repeat("x", 200))))
	out, _ := b.stop(syscall.SIGTERM)
	f.add("--quiet: %d bytes after the first line", len(out))
	return f
}
