package realkafka

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const propertiesFile = "node.properties"

// process is one run of a node's JVM.
type process struct {
	cmd        *exec.Cmd
	exited     chan struct{}
	outputFile string
}

func writeProperties(dir string, settings map[string]string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	var text []byte
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		text = fmt.Appendf(text, "%s=%s\n", name, settings[name])
	}
	return os.WriteFile(filepath.Join(dir, propertiesFile), text, 0o644)
}

// nodeCommand returns the command for the node whose properties are in dir. Further arguments are
// options for formatting its storage.
func nodeCommand(dir string, jvmFlags []string) (*exec.Cmd, error) {
	return java(jvmFlags, "Node", filepath.Join(dir, propertiesFile), "--cluster-id", ClusterID)
}

// startProcess starts a nodeCommand, and does not wait for it.
func startProcess(dir string, cmd *exec.Cmd) (*process, error) {
	p := &process{cmd, make(chan struct{}), filepath.Join(dir, "output.txt")}
	output, err := os.Create(p.outputFile)
	if err != nil {
		return nil, err
	}
	defer output.Close()
	cmd.Stdout, cmd.Stderr = output, output
	// The pipe closes when this process ends, however it ends, and Node then halts.
	if _, err := cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	go func() {
		_ = cmd.Wait() // the status is in cmd.ProcessState
		close(p.exited)
	}()
	return p, nil
}

func (p *process) running() bool {
	select {
	case <-p.exited:
		return false
	default:
		return true
	}
}

// Pid returns the process id of the node's JVM.
func (p *process) Pid() int { return p.cmd.Process.Pid }

// Stop shuts the node down cleanly. It does nothing to one that has ended.
func (p *process) Stop() error {
	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	select {
	case <-p.exited:
		return nil
	case <-time.After(timeout):
		p.Kill()
		return fmt.Errorf("stopping Kafka: it was killed after %v\n%s", timeout, p.Output())
	}
}

// Kill ends the node as kill -9 does. It does nothing to one that has ended.
func (p *process) Kill() {
	_ = p.cmd.Process.Kill() // fails only if it has ended
	<-p.exited
}

// Output returns the last lines that the node has logged since it was last started: warnings and
// errors, unless the environment sets KAFKA_LOG_LEVEL.
func (p *process) Output() string {
	data, err := os.ReadFile(p.outputFile)
	if err != nil {
		return err.Error()
	}
	lines := strings.SplitAfter(string(data), "\n")
	return strings.Join(lines[max(0, len(lines)-100):], "")
}
