package run

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"unicode"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/refusal"
	"kaenlog/engine/wire/layout"
	"kaenlog/scripts/check/testtier"
)

// frameSetups each leave a frame to edit.
var frameSetups = []string{
	"send tea --drop request",
	"producer app --idempotent;send k=tea rice",
	"config partitions=3 replicas=3 min.insync.replicas=2;send a=1 b=2 c=3 d=4 --acks all",
	"config partitions=3 cleanup.policy=compact segment.bytes=200;send a=1 b=2 c=3 d=4",
	"producer t --transactional;txn begin;send x;producer app --idempotent;send tea --drop request",
	"demo produce --until frame",
	"demo produce",
	"demo dedup --until gap",
	"demo dedup --seq 1..1",
}

// editWriter makes random edits of a session's last frame.
type editWriter struct{ *scriptWriter }

// request returns a line that changes one or two fields. Half of the lines then repair the size and
// the CRCs, or few would get past those checks.
func (w editWriter) request(s *Session) string {
	frame := s.mode.(*stepMode).step.LastFrame()
	if frame == nil {
		return "send tea"
	}
	fields, data := frame.Layout().Fields, bytes.Clone(frame.Bytes)
	for range 1 + w.IntN(2) {
		f := fields[w.IntN(len(fields))]
		pos := min(f.From+[]int{0, f.Size - 1, w.IntN(f.Size)}[w.IntN(3)], len(data)-1)
		switch value := []byte{0, 1, 2, 0x10, 0x20, 0x40, 0x80, 0xff}[w.IntN(8)]; w.IntN(8) {
		case 0:
			data = append(data[:pos:pos], append([]byte{value}, data[pos:]...)...)
		case 1:
			data = append(data[:pos], data[min(pos+1+w.IntN(f.Size), len(data)-1):]...)
		case 2, 3:
			data[pos] = value
		default:
			data[pos] ^= value
		}
	}
	if frame.HeaderVersion == 1 && len(data) > 27 {
		data = append(data[:27:27], append([]byte{0}, data[27:]...)...)
	}
	if w.IntN(2) == 0 {
		repair(data)
	}
	return replacingLine(frame.Bytes, data)
}

// replacingLine returns the request that sends any bytes instead of a frame.
func replacingLine(frame, data []byte) string {
	line := fmt.Sprintf("request --remove 0..%d", len(frame)-1)
	if len(data) > 0 {
		line += fmt.Sprintf(" --insert 0=%x", data)
	}
	return line
}

// repair corrects a frame's size, and the CRC of each batch that can be found in it.
func repair(frame []byte) {
	if len(frame) < 4 {
		return
	}
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	w := layout.Walk{Bytes: frame}
	w.Envelope(2)
	for _, f := range w.Fields {
		if b := frame[f.From:][:f.Size]; f.Name == "batch" && f.Size >= batch.HeaderSize {
			sum := crc32.Checksum(b[batch.PosAttributes:], crc32.MakeTable(crc32.Castagnoli))
			binary.BigEndian.PutUint32(b[batch.PosAttributes-4:], sum)
		}
	}
}

// checkRequest runs a request. It fails if a frame of which the broker appends nothing changes any
// file, if a producer's state changes, or if a refusal lacks its place or its Thai.
func checkRequest(t *testing.T, s *probe, line string) {
	t.Helper()
	var refusals []event.FrameRefused
	s.onEvent = func(e event.Event) {
		if refused, ok := e.What.(event.FrameRefused); ok {
			refusals = append(refusals, refused)
		}
	}
	frame := s.inStepMode().step.LastFrame()
	producer := s.inStepMode().producers[frame.From]
	state := fmt.Sprint(producer.ID, producer.Epoch, producer.Sequences)
	before := truthOf(s)
	impossible, err := s.runLine(line)
	if err != nil {
		t.Fatalf("%v after %s", err, line)
	}
	isAppended := false
	for _, b := range s.last.batches {
		isAppended = isAppended || impossible == nil && b.Written.Size > 0
	}
	if isSame := reflect.DeepEqual(before, truthOf(s)); isSame == isAppended {
		t.Fatalf("%s: appended is %v, and unchanged is %v", line, isAppended, isSame)
	}
	if s.inStepMode().step.LastFrame() != frame ||
		state != fmt.Sprint(producer.ID, producer.Epoch, producer.Sequences) {
		t.Fatalf("%s changes the producer or its frame", line)
	}
	isThai := func(r rune) bool { return unicode.Is(unicode.Thai, r) }
	for _, e := range refusals {
		reason := refusal.Reason(narration.Language{Thai: true}, e)
		if !strings.ContainsFunc(reason, isThai) || strings.Contains(reason+" ", "  ") ||
			e.Pos < 0 || e.Pos > len(frame.Bytes) || !isPlain(reflect.ValueOf(e)) {
			t.Fatalf("%s: %+v is told as %q", line, e, reason)
		}
	}
}

func playSetup(t *testing.T, setup string) *probe {
	s := newProbe(Options{JSON: true, Story: true})
	for line := range strings.SplitSeq(setup, ";") {
		if impossible, err := s.runLine(line); impossible != nil || err != nil {
			t.Fatal(line, impossible, err)
		}
	}
	return s
}

// seeds returns how many a tier tries.
func seeds(fast, ci, full uint64) uint64 {
	if testtier.Includes(testtier.Full) {
		return full
	} else if testtier.Includes(testtier.CI) {
		return ci
	}
	return fast
}

func TestARefusedFrameChangesNothingAndHasItsReason(t *testing.T) {
	results := map[string]int{}
	for seed := range seeds(18, 90, 3000) {
		w := editWriter{&scriptWriter{Rand: rand.New(rand.NewPCG(seed, 0))}}
		s := playSetup(t, frameSetups[int(seed)%len(frameSetups)])
		for range 20 {
			checkRequest(t, s, w.request(s.Session))
			result, _ := s.last.actual("error", func(string) bool { return true })
			results[result]++
		}
	}
	for _, result := range []string{noError, syntax.ErrorClosed, syntax.ErrorLost, "CORRUPT_MESSAGE",
		"INVALID_RECORD"} {
		if results[result] == 0 {
			t.Errorf("no edit has led to %s: %v", result, results)
		}
	}
}

// The script goes on at random after each request, so that every command meets the odd batches that
// a broker accepts.
func TestTheStoriesOfEditedFramesAddUpToTheFiles(t *testing.T) {
	for seed := range seeds(4, 36, 1000) {
		w := editWriter{&scriptWriter{Rand: rand.New(rand.NewPCG(seed, 1)), left: 40}}
		w.queued = strings.Split(frameSetups[int(seed)%len(frameSetups)], ";")
		told := checkStory(t, func(s *Session) string {
			if len(w.queued) == 0 && w.left > 0 && w.IntN(2) == 0 {
				return w.request(s)
			}
			return w.next(s)
		})
		checkDocumented(t, told)
	}
}

// FuzzFrame sends any bytes to the broker's frame reader and decoder, as the command request does.
func FuzzFrame(f *testing.F) {
	for i, setup := range frameSetups {
		s := Play([]byte(strings.ReplaceAll(setup, ";", "\n")), Options{Unwatched: true})
		f.Add(uint8(i), s.mode.(*stepMode).step.LastFrame().Bytes, true)
	}
	f.Add(uint8(0), []byte{}, false)
	f.Fuzz(func(t *testing.T, setup uint8, data []byte, isRepaired bool) {
		if data = bytes.Clone(data); isRepaired {
			repair(data)
		}
		s := playSetup(t, frameSetups[int(setup)%len(frameSetups)])
		checkRequest(t, s, replacingLine(s.inStepMode().step.LastFrame().Bytes, data))
		for _, line := range []string{"poll", "show log", "wait 31s", "roll", "compact", "restart"} {
			if _, err := s.runLine(line); err != nil {
				t.Fatalf("%v after %s", err, line)
			}
		}
		s.JSON()
	})
}
