//go:build linux || darwin

package main

import (
	"slices"
	"strconv"
	"syscall"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

// The page cache outlives the process, so only a power cut can lose what is not synced.
func TestAKillLosesNoUnsyncedRecord(t *testing.T) {
	dir := t.TempDir()
	b := serveBroker(t, "--quiet", "--dir", dir, "--config", "flush.ms=3600000")
	c := b.client(t, kgo.ProducerLinger(0))
	var sent []string
	for i := range 50 {
		sent = append(sent, strconv.Itoa(i))
		record := &kgo.Record{Topic: "t", Value: []byte(sent[i])}
		if err := c.ProduceSync(within(t), record).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	c.Close()
	b.end(syscall.SIGKILL)
	b = serveBroker(t, "--quiet", "--dir", dir)
	if got := b.consume(t, "t"); !slices.Equal(got, sent) {
		t.Errorf("after the kill: %v", got)
	}
	b.stop(t)
	wantVerified(t, dir)
}
