// Package referee lets a real Kafka judge kaen-log. Each package below it is a suite of tests that
// gives both the same input and compares their answers. README.md describes the suites.
//
// Kafka's answers are committed as recordings, which `make test` compares with. `make test-kafka`
// sets REAL_KAFKA=1, which asks a running Kafka and checks the recordings too. With UPDATE_GOLDEN=1
// as well, it rewrites them. KAFKA_VERSION selects a newer release, whose answers are compared with
// the recordings instead of with ours.
package referee

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

// Live reports whether the tests may run Kafka.
func Live() bool { return os.Getenv("REAL_KAFKA") == "1" }

// StartBroker starts a Kafka broker that is killed when the test ends. An empty o.Dir means a
// temporary directory. If the test fails, it logs the broker's output.
func StartBroker(t testing.TB, o realkafka.Options) *realkafka.Broker {
	t.Helper()
	if o.Dir == "" {
		o.Dir = t.TempDir()
	}
	b, err := realkafka.Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		b.Kill()
		if t.Failed() {
			t.Logf("Kafka's output:\n%s", b.Output())
		}
	})
	return b
}

// StartCluster is StartBroker for a cluster. Outside the package cluster, the name of a test that
// calls it must end in OnACluster, which moves it from `make test-kafka` to `make test-cluster`.
func StartCluster(t testing.TB, o realkafka.ClusterOptions) *realkafka.Cluster {
	t.Helper()
	if o.Dir == "" {
		o.Dir = t.TempDir()
	}
	c, err := realkafka.StartCluster(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		c.Close()
		if t.Failed() && testing.Verbose() { // every fault fills it with warnings
			t.Logf("Kafka's output:\n%s", c.Output())
		}
	})
	return c
}

// howToRecord names the command that records the answers of this test alone.
func howToRecord(t testing.TB, version string) string {
	env := "TEST_TIER=full REAL_KAFKA=1 UPDATE_GOLDEN=1"
	if version != recording.ReferenceVersion {
		env += " KAFKA_VERSION=" + version
	}
	dir, _ := os.Getwd() // go test runs in the suite's folder
	return fmt.Sprintf("to record it, run\n%s go test ./scripts/check/referee/%s -run '%s$'", env,
		filepath.Base(dir), t.Name())
}

func mayRecord() bool { return os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == "" }

func recordingFile(name string) string {
	return filepath.Join("testdata", filepath.FromSlash(name)+".txt")
}

// Answers returns what Kafka answers to input, which must describe the case completely. That is
// the recording testdata/NAME.txt or, when Live, the result of ask, which must equal it.
// OnNewerKafka, it returns the recording, and checks how the result of ask differs from it.
func Answers(t testing.TB, name, input string, ask func() recording.Facts) recording.Facts {
	t.Helper()
	const version = recording.ReferenceVersion
	file := recordingFile(name)
	recorded, err := recording.Read(file, input)
	if !Live() || OnNewerKafka() {
		if err != nil {
			t.Fatalf("%v; %s", err, howToRecord(t, version))
		}
		if OnNewerKafka() {
			checkRerun(t, name, input, Differences(name, recorded.Facts, ask()))
		}
		return recorded.Facts
	}
	facts := ask()
	diffs := Differences(name, facts, recorded.Facts)
	switch {
	case err == nil && len(diffs) == 0 && recorded.Version == version:
	case mayRecord():
		r := recording.Recording{Version: version, Facts: facts}
		if err := recording.Write(file, input, r); err != nil {
			t.Fatal(err)
		}
		t.Errorf("%s was recorded: review it, then run without UPDATE_GOLDEN", file)
	case err != nil:
		t.Errorf("%v; %s", err, howToRecord(t, version))
	default:
		t.Errorf("%s is not what Kafka %s answers; %s\n%s", file, version, howToRecord(t, version),
			describe(diffs, "recorded"))
	}
	return facts
}
