//go:build linux || darwin

package compat

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

// broker is a klog serve process, and a client of it.
type broker struct {
	client
	cmd    *exec.Cmd
	addr   string
	rest   chan []byte // the standard output after the first line
	stderr bytes.Buffer
}

// serve starts klog serve in dir, on a free port.
func (k klog) serve(t *testing.T, dir, flags string) *broker {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), string(k),
		strings.Fields("serve --addr 127.0.0.1:0 "+flags)...)
	b := &broker{cmd: cmd, rest: make(chan []byte, 1)}
	b.client = client{t, b.exchange}
	cmd.Dir, cmd.Stderr = dir, &b.stderr
	pipe, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	defer time.AfterFunc(hangTimeout, func() { cmd.Process.Kill() }).Stop()
	stdout := bufio.NewReader(pipe)
	firstLine, _ := stdout.ReadString('\n')
	go func() {
		rest, _ := io.ReadAll(stdout)
		b.rest <- rest
		close(b.rest)
	}()
	t.Cleanup(func() { b.stop(syscall.SIGKILL) })
	b.addr = regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(firstLine)
	if b.addr == "" {
		t.Fatalf("klog serve %s printed no address:\n%s%s", flags, firstLine, b.stop(syscall.SIGKILL))
	}
	return b
}

// stop returns all that the broker has printed, apart from the line with its address.
func (b *broker) stop(signal syscall.Signal) []byte {
	b.cmd.Process.Signal(signal)
	rest := <-b.rest
	b.cmd.Wait()
	return append(rest, b.stderr.Bytes()...)
}

// exchange uses a new connection for each request.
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
