package referee

import (
	"os"
	"path/filepath"
	"testing"

	"kaenlog/scripts/check/referee/realkafka"
)

// The suites rely on this to tell a clean stop from a kill.
func TestKafkaStopsCleanlyOnlyWhenAsked(t *testing.T) {
	if !Live() {
		t.Skip("needs Kafka: make test-kafka")
	}
	b := StartBroker(t, realkafka.Options{})
	stoppedCleanly := func() bool {
		_, err := os.Stat(filepath.Join(b.LogDir, ".kafka_cleanshutdown"))
		return err == nil
	}
	if b.Kill(); stoppedCleanly() {
		t.Error("Kill left the marker of a clean shutdown")
	}
	if err := b.Restart(); err != nil {
		t.Fatal(err)
	}
	if err := b.Stop(); err != nil || !stoppedCleanly() {
		t.Errorf("Stop left no marker of a clean shutdown: %v", err)
	}
}
