package brokers_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/scripts/check/bench/brokers"
)

// newTopic builds and starts klog serve, which must leave nothing behind.
func newTopic(t *testing.T, fsync bool) *brokers.Topic {
	t.Helper()
	klog, dir := filepath.Join(t.TempDir(), "klog.exe"), t.TempDir()
	out, err := exec.Command("go", "-C", "../../../klog", "build", "-o", klog).CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	topic, err := brokers.Klog(t.Context(), klog, dir, fsync)()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		topic.Close()
		requireEmpty(t, dir)
	})
	return topic
}

func requireEmpty(t *testing.T, dir string) {
	t.Helper()
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

func TestAProducerSendsWholeBatches(t *testing.T) {
	topic := newTopic(t, true)
	p, err := topic.Producer(brokers.Records(100, 100))
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	if end, err := p.Send(t.Context(), 50); err != nil || end != 5000 {
		t.Fatalf("the log ends at %d, %v; want 5000", end, err)
	}
	log, err := os.ReadFile(filepath.Join(topic.Dir, "orders-0",
		segment.FileName(0, segment.LogSuffix)))
	if err != nil {
		t.Fatal(err)
	}
	var counts []int
	for b := batch.Batch(log); len(b) > 0; b = b[b.Size():] {
		counts = append(counts, int(b.Count()))
	}
	// franz-go can still be draining after its first flush, and then splits the second batch.
	if len(counts) == 51 {
		counts = slices.Replace(counts, 1, 3, counts[1]+counts[2])
	}
	if !slices.Equal(counts, slices.Repeat([]int{100}, 50)) {
		t.Errorf("records per request: %v, want 50 times 100", counts)
	}
}

func TestATargetStoresWhatIsWrittenAndLeavesNothing(t *testing.T) {
	ctx, topic := t.Context(), newTopic(t, false)
	const count = 3000
	if err := topic.Write(ctx, count); err != nil {
		t.Fatal(err)
	}
	if err := topic.Sync(); err != nil {
		t.Error(err)
	}
	for _, limit := range []int32{1, brokers.ResponseBytes} {
		const least = count * brokers.StreamRecordSize
		if size, err := topic.CountBytes(ctx, count, limit); size < least || size > least*11/10 {
			t.Errorf("fetches of %d bytes counted %d, %v", limit, size, err)
		}
	}
	if _, err := topic.CountBytes(ctx, count+1, 1); err == nil {
		t.Error("CountBytes accepted a log that is too short")
	}
	if err := topic.Write(ctx, 1); err == nil {
		t.Error("Write accepted a log that ends at another offset than its count")
	}
	if _, err := os.Stat("/proc/self/status"); err == nil && topic.Memory() < 1<<20 {
		t.Errorf("memory is %d bytes", topic.Memory())
	}
}

func TestABrokerThatDoesNotStartIsReported(t *testing.T) {
	dir := t.TempDir()
	for binary, want := range map[string]string{
		"go": "instead of its address", "./missing-binary": "missing-binary",
	} {
		_, err := brokers.Klog(t.Context(), binary, dir, true)()
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want an error with %s", err, want)
		}
		requireEmpty(t, dir)
	}
}
