package scenario_test

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/scenario"
)

// The default run is the same every time. Others: -rapid.seed=0 (random) -rapid.checks=100000.
func TestMain(m *testing.M) {
	for name, value := range map[string]string{"seed": "1", "checks": "500", "nofailfile": "true"} {
		if err := flag.Set("rapid."+name, value); err != nil {
			panic(err)
		}
	}
	os.Exit(m.Run())
}

// history is a random scenario, with the model's predictions as expect lines.
type history struct {
	model
	lines     []string
	producers []*modelProducer
	nextID    int
	sent      []*modelBatch
	records   int

	acknowledged   []string // values whose producer received a success
	damaged        bool     // by tear or flip
	windowNarrowed bool     // by a restart
}

func (h *history) add(format string, args ...any) {
	h.lines = append(h.lines, strings.TrimSpace(fmt.Sprintf(format, args...)))
}

func (h *history) startProducer(t *rapid.T) {
	i := rapid.IntRange(0, min(len(h.producers), 1)).Draw(t, "producer")
	p, option := &modelProducer{id: -1}, ""
	if rapid.IntRange(0, 3).Draw(t, "idempotent") > 0 {
		p.id, option = h.nextID, "--idempotent"
		h.nextID++
	}
	if i == len(h.producers) {
		h.producers = append(h.producers, nil)
	}
	h.producers[i] = p
	h.add("producer p%d %s", i, option)
}

var faults = []string{"", "", "", "", "", "", "", "", "--drop ack", "--drop ack", "--drop request",
	"--crash-after receive", "--crash-after assign", "--crash-after page-cache",
	"--crash-after sync", "--crash-after publish", "--crash-after answer"}

func (h *history) send(t *rapid.T) {
	i := rapid.IntRange(0, len(h.producers)-1).Draw(t, "from")
	p := h.producers[i]
	b := &modelBatch{producer: p.id, seq: p.nextSeq}
	for range rapid.IntRange(1, 3).Draw(t, "records") {
		b.values = append(b.values, fmt.Sprintf("v%03d", h.records))
		h.records++
	}
	p.nextSeq += len(b.values)
	h.sent = append(h.sent, b)
	h.transmit(t, b, fmt.Sprintf("send %s --from p%d", strings.Join(b.values, " "), i))
}

func (h *history) transmit(t *rapid.T, b *modelBatch, command string) {
	fault := rapid.SampledFrom(faults).Draw(t, "fault")
	err, offset := h.produce(b, fault)
	if err == "NONE" && fault != "--drop ack" {
		h.acknowledged = append(h.acknowledged, b.values...)
	}
	h.add("%s %s", command, fault)
	h.add("expect error=%s base-offset=%d log-end=%d", err, offset, len(h.values()))
}

// damage tears the log, or flips a byte that a CRC covers.
func (h *history) damage(t *rapid.T) {
	size := sizeOf(h.active())
	if h.damaged = true; rapid.Bool().Draw(t, "tear") {
		n := rapid.IntRange(0, size+h.tail).Draw(t, "bytes")
		h.shorten(size + h.tail - n)
		h.add("tear %d", n)
		return
	}
	i := rapid.IntRange(0, len(h.active())-1).Draw(t, "batch")
	start := sizeOf(h.active()[:i])
	h.add("flip %d", start+rapid.IntRange(21, h.active()[i].size()-1).Draw(t, "pos"))
	h.segments[len(h.segments)-1], h.tail = h.active()[:i], size+h.tail-start
}

func (h *history) step(t *rapid.T) {
	n := rapid.IntRange(0, 19).Draw(t, "command")
	switch {
	case !h.up && n < 15 || n == 15:
		truncate := rapid.IntRange(0, 7).Draw(t, "no-truncate") < 7
		h.restart(truncate)
		h.windowNarrowed = !h.snapshots
		h.add("restart %s", map[bool]string{false: "--no-truncate"}[truncate])
	case !h.up && n > 17 && len(h.active()) > 0:
		h.damage(t)
	case n < 9 || !h.up || len(h.sent) == 0:
		h.send(t)
	case n < 14:
		i := len(h.sent) - rapid.IntRange(1, min(len(h.sent), 8)).Draw(t, "back")
		h.transmit(t, h.sent[i], fmt.Sprint("resend ", i+1))
	case n == 14:
		h.startProducer(t)
	case n == 16:
		h.synced = sizeOf(h.active()) + h.tail
		h.add("fsync")
	case n == 17 && h.tail == 0:
		h.roll()
		h.add("roll")
	default:
		keep := rapid.IntRange(0, 200).Draw(t, "keep")
		h.crash(keep)
		h.add("crash --keep %d", keep)
	}
}

func randomHistory(t *rapid.T) *history {
	h := &history{model: model{fsync: rapid.Bool().Draw(t, "fsync"), segments: [][]stored{nil},
		segmentBytes: rapid.SampledFrom([]int{1 << 20, 500, 100}).Draw(t, "segment.bytes")}}
	h.snapshots = rapid.Bool().Draw(t, "snapshots")
	h.add("config fsync=%t segment.bytes=%d snapshots=%t", h.fsync, h.segmentBytes, h.snapshots)
	h.restart(true)
	h.startProducer(t)
	t.Repeat(map[string]func(*rapid.T){"step": h.step})
	h.restart(true)
	h.lines = slices.Concat(h.lines, []string{"restart"}, h.expectations())
	return h
}

// The invariants, each with its preconditions:
//  1. Always: every result, the log and the segment count are what the model predicts.
//  2. With fsync on, and without tear or flip: every acknowledged record survives.
//  3. Unless a flip hits a base offset, which the generator avoids: offsets have no holes.
//  4. An idempotent batch is stored at most once. A restart narrows the window, so this needs
//     snapshots, one segment or no restart; otherwise a forgotten producer may begin again at 0.
//  5. Always: a replay gives the same transcript, JSON and files.
//  6. Always, after a restart that truncates: klog verify passes the export.
func TestRandomScenariosKeepTheInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h := randomHistory(t)
		script := strings.Join(h.lines, "\n") + "\n"
		fail := func(format string, args ...any) {
			t.Fatalf("%s\n# failure.klog\n%s", fmt.Sprintf(format, args...), script)
		}
		o := scenario.Options{JSON: true}
		s, again := scenario.Play([]byte(script), o), scenario.Play([]byte(script), o)
		if s.Exit() != 0 {
			fail("1: %v", s.Errors()[0])
		}
		steps, copies := playJSON(t, script).Steps, map[string]int{}
		for i, r := range steps[len(steps)-2].Fetch.Records {
			if copies[*r.Value]++; r.Offset != int64(i) {
				fail("3: record %d has offset %d", i, r.Offset)
			}
		}
		for _, value := range h.acknowledged {
			if h.fsync && !h.damaged && copies[value] == 0 {
				fail("2: %s was acknowledged and lost", value)
			}
		}
		for _, b := range h.sent {
			if b.producer >= 0 && (len(h.segments) == 1 || !h.windowNarrowed) && copies[b.values[0]] > 1 {
				fail("4: %s is stored %d times", b.values[0], copies[b.values[0]])
			}
		}
		if !bytes.Equal(s.JSON(), again.JSON()) || fmt.Sprint(s.Files()) != fmt.Sprint(again.Files()) {
			fail("5: the replay differs")
		}
		if r := verify(t, script); r.Exit != 0 {
			fail("6: %s", r.Stdout)
		}
	})
}
