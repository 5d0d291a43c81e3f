package realkafka

import (
	"bufio"
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"kaenlog/scripts/internal/procgroup"
)

// toolClasses has the main class that each script in Kafka's bin folder runs.
var toolClasses = map[string]string{
	"kafka-topics":           "org.apache.kafka.tools.TopicCommand",
	"kafka-configs":          "kafka.admin.ConfigCommand",
	"kafka-cluster":          "org.apache.kafka.tools.ClusterTool",
	"kafka-get-offsets":      "org.apache.kafka.tools.GetOffsetShell",
	"kafka-delete-records":   "org.apache.kafka.tools.DeleteRecordsCommand",
	"kafka-console-producer": "org.apache.kafka.tools.ConsoleProducer",
	"kafka-console-consumer": "org.apache.kafka.tools.consumer.ConsoleConsumer",
	"kafka-consumer-groups":  "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
	"kafka-transactions":     "org.apache.kafka.tools.TransactionsCommand",
	"kafka-dump-log":         "kafka.tools.DumpLogSegments",
}

// Tools is a JVM that runs Kafka's command-line tools, which saves a start for each. It ends with
// the process that started it, at the latest.
type Tools struct {
	cmd       *exec.Cmd
	requests  io.Writer
	responses *bufio.Reader
}

// ToolResult is how a tool ended. Its log is part of Stderr.
type ToolResult struct {
	Status         int
	Stdout, Stderr string
}

// StartTools starts the JVM. Relative paths in a tool's arguments start at dir.
func StartTools(dir string) (*Tools, error) {
	cmd, err := Java("Tools")
	if err != nil {
		return nil, err
	}
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	procgroup.NewSession(cmd) // or a cluster's JVMs can starve a tool until it times out
	requests, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	responses, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	return &Tools{cmd, requests, bufio.NewReader(responses)}, cmd.Start()
}

// Run runs a tool, such as kafka-topics, to its end.
//
// Errors: the tool is unknown; the JVM has ended, or was killed because the tool took too long.
func (t *Tools) Run(tool, stdin string, args ...string) (ToolResult, error) {
	class, ok := toolClasses[tool]
	if !ok {
		return ToolResult{}, fmt.Errorf("unknown tool %q: add it to toolClasses", tool)
	}
	defer time.AfterFunc(timeout, func() { _ = t.cmd.Process.Kill() }).Stop()
	fields := append([]string{class, stdin}, args...)
	for i, field := range fields {
		fields[i] = base64.StdEncoding.EncodeToString([]byte(field))
	}
	_, _ = fmt.Fprintln(t.requests, strings.Join(fields, " ")) // a failure shows in the read
	line, err := t.responses.ReadString('\n')
	if err != nil {
		return ToolResult{}, fmt.Errorf("%s ended its JVM, or ran for over %v: %w", tool, timeout, err)
	}
	if fields = strings.Split(strings.TrimRight(line, "\r\n"), " "); len(fields) == 3 {
		status, err1 := strconv.Atoi(fields[0])
		stdout, err2 := base64.StdEncoding.DecodeString(fields[1])
		stderr, err3 := base64.StdEncoding.DecodeString(fields[2])
		if err1 == nil && err2 == nil && err3 == nil {
			return ToolResult{status, string(stdout), string(stderr)}, nil
		}
	}
	return ToolResult{}, fmt.Errorf("running %s: invalid response %q", tool, line)
}

// Close ends the JVM.
func (t *Tools) Close() {
	_ = t.cmd.Process.Kill() // fails only if it has ended
	_ = t.cmd.Wait()
}
