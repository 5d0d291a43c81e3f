package main

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestAStalledReaderBlocksNoWriteAndLearnsHowManyLinesItMissed(t *testing.T) {
	const count = 3 * maxQueuedBytes / 1000
	r, w := io.Pipe()
	q := newLineQueue(w, "%s")
	for i := range count {
		fmt.Fprintf(q, "%999d\n", i)
	}
	next, skipped := 0, 0
	for lines := bufio.NewScanner(r); next < count && lines.Scan(); {
		n := 1
		if _, err := fmt.Sscanf(lines.Text(), "skipped %d lines", &n); err == nil {
			skipped += n
		} else if got := strings.TrimSpace(lines.Text()); got != fmt.Sprint(next) {
			t.Fatalf("line %s, want %d", got, next)
		}
		next += n
	}
	if lost := q.close(); next != count || skipped == 0 || lost != 0 {
		t.Errorf("%d lines accounted for, %d of them skipped; %d lost", next, skipped, lost)
	}
}

func TestClosingGivesUpOnAReaderThatNeverReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, w := io.Pipe()
		defer r.Close()
		q := newLineQueue(w, "%s")
		io.WriteString(q, "one\ntwo\n")
		if lost := q.close(); lost != 2 {
			t.Errorf("%d lines lost, want 2", lost)
		}
	})
}

func TestALineHasTheTimeAtWhichItWasWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		q := newLineQueue(&out, "%s")
		q.timestamps = true
		time.Sleep(1500 * time.Millisecond)
		io.WriteString(q, "tea\n")
		q.close()
		stamp, line, _ := strings.Cut(out.String(), " ")
		if at, err := time.Parse(time.RFC3339, stamp); !at.Equal(time.Now()) || line != "tea\n" {
			t.Errorf("%q: %v", &out, err)
		}
	})
}

func TestTheAddressComesBeforeWhatTheStartHasNarrated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		log := &brokerLog{stdout: newLineQueue(&out, "%s")}
		log.narrate("timed out")
		log.announce("listening")
		log.narrate("sends")
		if log.stdout.close(); out.String() != "listening\ntimed out\nsends\n" {
			t.Error(&out)
		}
	})
}
