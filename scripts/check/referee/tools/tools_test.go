package tools

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

func TestMain(m *testing.M) {
	if referee.Live() {
		suite.Main(m)
	}
	os.Exit(m.Run()) // no case runs, so none can show a kept difference
}

// target is a broker as the tools see it.
type target struct {
	addr, nodeID, dir string
	settle            func() error // waits until a command's changes are visible
	member            *kgo.Client

	producers     map[string]*kgo.Client // by transactional id
	producerNames map[string]string      // by producer id
}

func newTarget(addr, nodeID, dir string, settle func() error) *target {
	return &target{addr: addr, nodeID: nodeID, dir: dir, settle: settle,
		producers: map[string]*kgo.Client{}, producerNames: map[string]string{}}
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
	klog, dir := buildKlog(t), t.TempDir()
	ours := newTarget(startKlog(t, klog, dir), "0", dir, func() error { return nil })
	broker := referee.StartBroker(t, realkafka.Options{
		Settings: map[string]string{"broker.session.timeout.ms": "20000"}})
	kafka := newTarget(broker.Addr, "1", broker.LogDir, broker.Settle)
	for i, command := range strings.Split(string(session), "\n") {
		if command != "" && command[0] != '#' {
			suite.Compare(t, fmt.Sprintf("session.txt:%d: %s", i+1, command),
				kafka.run(t, tools, command), ours.run(t, tools, command))
		}
	}
	for _, b := range []*target{kafka, ours} {
		checkOffsetsLog(t, klog, filepath.Join(b.dir, "__consumer_offsets-0"))
	}
	if out, err := exec.Command(klog, "verify", dir).CombinedOutput(); err != nil {
		t.Errorf("klog verify: %v\n%s", err, out)
	}
}

// checkOffsetsLog fails unless klog dump decodes every record in a partition of __consumer_offsets.
func checkOffsetsLog(t *testing.T, klog, dir string) {
	out, err := exec.Command(klog, "dump", filepath.Join(dir, "00000000000000000000.log"),
		"--records", "--format", "json").Output()
	count := func(text string) int { return strings.Count(string(out), text) }
	commits, groups := count(`"offsetCommit"`), count(`"groupMetadata"`)
	consumerGroups := count(`"consumerGroup"`)
	if err != nil || min(commits, groups, consumerGroups) == 0 ||
		commits+groups+consumerGroups != count(`"type":"record"`) {
		t.Errorf("klog dump decoded %d commits, and %d and %d records of classic and consumer groups, "+
			"in %s: %v\n%s", commits, groups, consumerGroups, dir, err, out)
	}
}

func buildKlog(t *testing.T) string {
	klog := filepath.Join(t.TempDir(), "klog.exe")
	out, err := exec.Command("go", "build", "-o", klog, "../../../klog").CombinedOutput()
	if err != nil {
		t.Fatalf("building klog: %v\n%s", err, out)
	}
	return klog
}

// startKlog starts klog serve as the manual does for the tools, and returns its address.
func startKlog(t *testing.T, klog, dir string) string {
	cmd := exec.CommandContext(t.Context(), klog, "serve", "--addr", "127.0.0.1:0", "--quiet",
		"--dir", dir)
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

func (b *target) run(t *testing.T, tools *realkafka.Tools, command string) recording.Facts {
	line, input, _ := strings.Cut(command, " < ")
	args := strings.Fields(line)
	for i, arg := range args {
		args[i] = strings.NewReplacer("NODE", b.nodeID, "DIR", b.dir).Replace(arg)
	}
	switch args[0] {
	case "join":
		b.member = startMember(t, b.addr, args[1:])
		return recording.Facts{{Key: "member", Value: "assigned"}}
	case "leave":
		b.member.Close()
		return recording.Facts{{Key: "member", Value: "closed"}}
	case "begin":
		return done(t, command, b.begin(t.Context(), args[1], args[2], args[3:]))
	case "commit", "abort":
		return done(t, command, b.end(t.Context(), args[1], args[0] == "commit"))
	case "kafka-dump-log":
	case "kafka-transactions": // it takes the option only before its command
		args = slices.Insert(args, 1, "--bootstrap-server", b.addr)
	default:
		args = append(args, "--bootstrap-server", b.addr)
	}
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
	return b.describe(args[0], result)
}

func done(t *testing.T, command string, err error) recording.Facts {
	if err != nil {
		t.Fatalf("%s: %v", command, err)
	}
	return recording.Facts{{Key: "producer", Value: "done"}}
}
