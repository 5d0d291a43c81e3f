//go:build linux || darwin

package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"

	"kaenlog/scripts/internal/procgroup"
	"kaenlog/scripts/internal/realkafka"
)

// goDriver builds the driver of the Go clients.
var goDriver = sync.OnceValues(func() (string, error) {
	path, _ := filepath.Abs("../../.build/tools/clients")
	out, err := exec.Command("go", "-C", "../clients", "build", "-o", path, ".").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("building scripts/clients: %w\n%s", err, out)
	}
	return path, nil
})

// driverCommand returns the start of the command line of a client's driver, which
// scripts/clients/main.go describes.
func driverCommand(client string) ([]string, error) {
	switch client {
	case "librdkafka":
		return []string{"sh", "../clients/kcat.sh"}, nil
	case "kafka-python":
		return []string{python(), "../clients/kafka_python.py"}, nil
	case "kafkajs":
		return []string{"node", "../../site/tests/clients/kafkajs.js"}, nil
	case "java":
		return javaCommand("GroupConsumer")
	}
	path, err := goDriver()
	return []string{path, client}, err
}

func javaCommand(class string) ([]string, error) {
	cmd, err := realkafka.Java(class)
	if err != nil {
		return nil, err
	}
	return cmd.Args, nil
}

// driver is a running program that uses one client library.
type driver struct {
	g              *testGroup
	client         string
	cmd            *exec.Cmd
	stdin          io.WriteCloser
	stdout, stderr lines
	exited         chan struct{}
	err            error // set when exited is closed
}

func (g *testGroup) startDriver(client string, settings ...string) *driver {
	g.t.Helper()
	args, err := driverCommand(client)
	g.must(err)
	return g.startProgram(client, slices.Concat(args, []string{g.addr, "g", "t"}, settings))
}

func (g *testGroup) startProgram(client string, args []string, env ...string) *driver {
	g.t.Helper()
	cmd := exec.CommandContext(g.ctx, args[0], args[1:]...)
	procgroup.CancelWith(cmd, syscall.SIGKILL)
	d := &driver{g: g, client: client, cmd: cmd, exited: make(chan struct{})}
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), env...), &d.stdout, &d.stderr
	var err error
	d.stdin, err = cmd.StdinPipe()
	g.must(errors.Join(err, cmd.Start()))
	go func() {
		defer close(d.exited)
		d.err = cmd.Wait()
	}()
	g.t.Cleanup(func() {
		if <-d.exited; g.t.Failed() {
			g.t.Logf("%s printed %q, and ended with %v:\n%s", client, d.printed(), d.err, &d.stderr.text)
		}
	})
	return d
}

func (d *driver) printed() string {
	d.stdout.mu.Lock()
	defer d.stdout.mu.Unlock()
	return d.stdout.text.String()
}

// read returns the values that the consumer has printed, sorted.
func (d *driver) read() []string { return slices.Sorted(strings.FieldsSeq(d.printed())) }

// await returns when check does not fail. The program must not end meanwhile.
func (d *driver) await(check func() error) {
	d.g.t.Helper()
	d.g.await(func() error {
		select {
		case <-d.exited:
			d.g.t.Fatalf("%s ended while %v\n%s", d.client, check(), d.g.stop(d.g.t))
		default:
		}
		return check()
	})
}

func (d *driver) awaitValues(want []string) {
	d.g.t.Helper()
	d.await(func() error {
		for _, value := range want {
			if !slices.Contains(d.read(), value) {
				return fmt.Errorf("%s has not read %s", d.client, value)
			}
		}
		return nil
	})
}

// close closes the consumer, which must have read these values, once each, and no others.
func (d *driver) close(want ...[]string) {
	d.g.t.Helper()
	d.stdin.Close()
	<-d.exited
	all := slices.Sorted(slices.Values(slices.Concat(want...)))
	if d.err != nil || !slices.Equal(d.read(), all) {
		d.g.t.Fatalf("%s must read %q and exit with status 0", d.client, all)
	}
}
