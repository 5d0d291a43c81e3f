//go:build linux || darwin

package main

import (
	"context"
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
	"time"

	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/internal/procgroup"
)

// goDriver builds the driver of the Go clients.
var goDriver = sync.OnceValues(func() (string, error) {
	path, _ := filepath.Abs("../../.build/tools/clients")
	out, err := exec.Command("go", "-C", "../check/clients", "build", "-o", path, ".").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("building scripts/check/clients: %w\n%s", err, out)
	}
	return path, nil
})

// confluentKafka is pinned, and brings librdkafka 2.17. A system's package may be older than 2.12,
// the first release in which the consumer protocol is generally available.
const confluentKafka = "confluent-kafka==2.17.0"

// installConfluentKafka returns the directory that has the package, and keeps it for later runs.
var installConfluentKafka = sync.OnceValues(func() (string, error) {
	dir, _ := filepath.Abs("../../.build/tools/" + confluentKafka)
	check := exec.Command("env", "PYTHONPATH="+dir, python(), "-S", "-c", "import confluent_kafka")
	if check.Run() == nil { // -S hides the system's package
		return dir, nil
	}
	return dir, errors.Join(os.RemoveAll(dir), pipInstall(dir, confluentKafka))
})

func pipInstall(dir, release string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	pip := exec.CommandContext(ctx, python(), "-m", "pip", "install", "--target", dir, release)
	out, err := pip.CombinedOutput()
	if err != nil {
		return fmt.Errorf("installing %s: %w\n%s", release, err, out)
	}
	return nil
}

// driverCommand returns the start of the command line of a client's driver, which
// scripts/check/clients/main.go describes.
func driverCommand(client string) ([]string, error) {
	switch client {
	case "librdkafka":
		return []string{"sh", "../check/clients/kcat.sh"}, nil
	case "confluent-kafka":
		dir, err := installConfluentKafka()
		return []string{"env", "PYTHONPATH=" + dir, python(), "../check/clients/confluent_group.py"}, err
	case "kafka-python":
		return []string{python(), "../check/clients/kafka_python.py"}, nil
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
	return g.startDriverOn("t", client, settings...)
}

func (g *testGroup) startDriverOn(topic, client string, settings ...string) *driver {
	g.t.Helper()
	return g.startProgram(client, g.driverArgs(topic, client, settings...))
}

// driverArgs returns a member's command line. For the classic protocol it adds no setting, so that
// the tests show what a client does by default.
func (g *testGroup) driverArgs(topic, client string, settings ...string) []string {
	g.t.Helper()
	command, err := driverCommand(client)
	g.must(err)
	args := []string{g.addr, "g", topic}
	if g.protocol == consumerProtocol {
		args = append(args, "group.protocol=consumer")
	}
	return slices.Concat(command, args, settings)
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
