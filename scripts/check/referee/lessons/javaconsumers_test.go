package lessons

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"kaenlog/scripts/check/referee/realkafka"
)

// javaConsumers is a JVM that runs KafkaConsumers: see realkafka's java/Consumers.java.
type javaConsumers struct {
	mu      sync.Mutex
	stdin   io.Writer
	replies *json.Decoder
}

// consumerState is what a Java consumer believes after an operation, and that operation's result.
type consumerState struct {
	Assigned   []int
	GivenUp    []int // since the previous operation
	Generation int
	MemberID   string
	Joining    bool // it has sent JoinGroup, and has not taken its assignment yet
	MustJoin   bool

	Records  []record
	Position int64
	Error    string
}

func startConsumers(t *testing.T) *javaConsumers {
	cmd, err := realkafka.Java("Consumers")
	must(t, err)
	log, err := os.Create(filepath.Join(t.TempDir(), "consumers.log"))
	must(t, err)
	cmd.Stderr = log
	stdin, err := cmd.StdinPipe()
	must(t, err)
	stdout, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
		log.Close()
		if output, err := os.ReadFile(log.Name()); err == nil && t.Failed() {
			t.Logf("the consumers' output:\n%s", output[max(0, len(output)-4000):])
		}
	})
	return &javaConsumers{stdin: stdin, replies: json.NewDecoder(stdout)}
}

func (j *javaConsumers) call(t *testing.T, words ...any) (state consumerState) {
	t.Helper()
	j.mu.Lock()
	defer j.mu.Unlock()
	_, err := fmt.Fprintln(j.stdin, words...)
	if err == nil {
		err = j.replies.Decode(&state)
	}
	if err != nil {
		t.Fatalf("Consumers: %v: %v", words, err)
	}
	return state
}
