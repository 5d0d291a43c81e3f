package tools

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/internal/realkafka"
	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/referee"
)

func TestMain(m *testing.M) {
	if referee.Live() {
		suite.Main(m)
	}
	os.Exit(m.Run()) // no case runs, so none can show a kept difference
}

// target is a broker as the tools see it.
type target struct {
	addr, nodeID string
	settle       func() error // waits until a command's changes are visible
}

func TestToolsPrintWhatTheyPrintWithKafka(t *testing.T) {
	if !referee.Live() {
		t.Skip("needs Kafka's tools: make test-kafka")
	}
	session, err := os.ReadFile("testdata/session.txt")
	if err != nil {
		t.Fatal(err)
	}
	tools, err := realkafka.StartTools("testdata")
	if err != nil {
		t.Fatal(err)
	}
	defer tools.Close()
	ours := target{startKlog(t), "0", func() error { return nil }}
	broker := referee.StartBroker(t, realkafka.Options{
		Settings: map[string]string{"broker.session.timeout.ms": "20000"}})
	kafka := target{broker.Addr, "1", broker.Settle}
	for i, command := range strings.Split(string(session), "\n") {
		if command != "" && command[0] != '#' {
			suite.Compare(t, fmt.Sprintf("session.txt:%d: %s", i+1, command),
				kafka.run(t, tools, command), ours.run(t, tools, command))
		}
	}
}

// startKlog starts klog serve as the manual does for the tools, and returns its address.
func startKlog(t *testing.T) string {
	klog := filepath.Join(t.TempDir(), "klog.exe")
	if out, err := exec.Command("go", "build", "-o", klog, "../../klog").CombinedOutput(); err != nil {
		t.Fatalf("building klog: %v\n%s", err, out)
	}
	cmd := exec.CommandContext(t.Context(), klog, "serve", "--addr", "127.0.0.1:0", "--quiet",
		"--dir", t.TempDir(), "--config", "auto.create.topics.enable=true")
	cmd.Stderr = t.Output()
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the context has killed it
	line, err := bufio.NewReader(out).ReadString('\n')
	addr := regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(line)
	if addr == "" {
		t.Fatalf("klog serve printed %q: %v", line, err)
	}
	return addr
}

func (b target) run(t *testing.T, tools *realkafka.Tools, command string) recording.Facts {
	line, input, _ := strings.Cut(command, " < ")
	args := append(strings.Fields(strings.ReplaceAll(line, "NODE", b.nodeID)),
		"--bootstrap-server", b.addr)
	result, err := tools.Run(args[0], strings.ReplaceAll(input+"|", "|", "\n"), args[1:]...)
	if err == nil {
		err = b.settle()
	}
	if err != nil {
		t.Fatalf("%s: %v", command, err)
	}
	if testing.Verbose() {
		t.Logf("broker %s: %s: status %d\n%s%s", b.nodeID, command, result.Status, result.Stdout,
			result.Stderr)
	}
	return b.describe(result)
}
