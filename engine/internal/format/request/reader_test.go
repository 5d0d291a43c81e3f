package request_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

func TestRequestsAreReadInTheirOrderHoweverTheBytesArrive(t *testing.T) {
	ids := []int32{3, 9, -1, 3}
	var stream []byte
	for _, id := range ids {
		stream = append(stream, frame(id, 1, topic(1, 0))...)
	}
	for name, in := range map[string]io.Reader{
		"all in one piece":            bytes.NewReader(stream),
		"byte by byte":                iotest.OneByteReader(bytes.NewReader(stream)),
		"half of what was asked for":  iotest.HalfReader(bytes.NewReader(stream)),
		"the end with the last bytes": iotest.DataErrReader(bytes.NewReader(stream)),
	} {
		t.Run(name, func(t *testing.T) {
			r := request.NewReader(in, nil)
			for _, id := range ids {
				if req, err := r.Next(); err != nil || req.CorrelationID != id {
					t.Fatalf("got %+v, %v; want request %d", req, err, id)
				}
			}
			if _, err := r.Next(); err != io.EOF {
				t.Errorf("after the last frame: %v", err)
			}
		})
	}
}

func TestAReaderContinuesWhereTheStreamEnded(t *testing.T) {
	var in bytes.Buffer
	var recorder trace.Recorder
	var want []trace.Event
	r := request.NewReader(&in, &recorder)
	for id := range int32(3) {
		sent := frame(id, 1, topic(1, 0))
		in.Write(sent)
		if _, err := r.Next(); err != nil {
			t.Fatal(err)
		}
		if _, err := r.Next(); err != io.EOF {
			t.Fatalf("after frame %d: %v", id, err)
		}
		size := int64(len(sent))
		want = append(want, trace.FrameRead{CorrelationID: id, Pos: int64(id) * size, Size: size})
	}
	if got := events(&recorder); !slices.Equal(got, want) {
		t.Errorf("the trace is %+v, want %+v", got, want)
	}
}

// edited returns a good frame after a change to its payload, with its length corrected.
func edited(edit func(payload []byte) []byte) []byte {
	return wire.AppendFrame(nil, edit(frame(7, 1, topic(1, 0))[wire.LenPrefix:]))
}

// overwritten returns a good frame with these bytes at a position in its payload.
func overwritten(pos int, data ...byte) []byte {
	return edited(func(p []byte) []byte {
		copy(p[pos:], data)
		return p
	})
}

// afterHeader1 returns a version 13 body after a version 1 header that names this version. Such a
// header lacks the tag section, which is the byte after "kaen".
func afterHeader1(version byte) []byte {
	return edited(func(p []byte) []byte {
		p[3] = version
		return slices.Delete(p, 14, 15)
	})
}

type badFrame struct {
	name string
	data []byte
	kind *kerr.Error
}

func badFrames() []badFrame {
	good := frame(7, 1, topic(1, 0))
	return []badFrame{
		{"length -1", []byte{0xff, 0xff, 0xff, 0xff}, wire.ErrInvalidData},
		{"length 104857601", []byte{6, 0x40, 0, 1}, wire.ErrInvalidData},
		{"length 0", []byte{0, 0, 0, 0}, wire.ErrUnexpectedEOF},
		{"too short for a header", edited(func(p []byte) []byte { return p[:7] }),
			wire.ErrUnexpectedEOF},
		{"the stream ends inside the length", good[:3], wire.ErrUnexpectedEOF},
		{"the stream ends inside the frame", good[:len(good)-1], wire.ErrUnexpectedEOF},
		{"a client id longer than the frame", overwritten(8, 0x7f, 0xff), wire.ErrUnexpectedEOF},
		{"Produce version 2", overwritten(3, 2), wire.ErrUnsupported},
		{"Produce version 8", overwritten(3, 8), wire.ErrUnsupported},
		{"Produce version 12", overwritten(3, 12), wire.ErrUnsupported},
		{"Produce version 14", overwritten(3, 14), wire.ErrUnsupported},
		{"ApiVersions version 99", overwritten(0, 0, 18, 0, 99), wire.ErrUnsupported},
		{"a version 13 body after a version 1 header", afterHeader1(13), wire.ErrInvalidData},
		{"a version 9 body after a version 1 header", afterHeader1(9), wire.ErrUnsupported},
		{"bytes left over after the body", edited(func(p []byte) []byte { return append(p, 0) }),
			wire.ErrInvalidData},
		{"records longer than the frame", edited(func(p []byte) []byte { return p[:len(p)-4] }),
			wire.ErrUnexpectedEOF},
	}
}

func TestABadFrameIsRefusedWithItsPosition(t *testing.T) {
	before := frame(6, 1, topic(1, 0))
	for _, row := range badFrames() {
		t.Run(row.name, func(t *testing.T) {
			var recorder trace.Recorder
			r := request.NewReader(bytes.NewReader(slices.Concat(before, row.data)), &recorder)
			if _, err := r.Next(); err != nil {
				t.Fatal(err)
			}
			req, err := r.Next()
			if req != nil || !errors.Is(err, row.kind) {
				t.Fatalf("got %+v, %v; want %v", req, err, row.kind)
			}
			if !strings.Contains(err.Error(), fmt.Sprintf("frame at byte %d of", len(before))) {
				t.Errorf("%v does not say that the frame starts at %d", err, len(before))
			}
			if got := events(&recorder); len(got) != 2 || got[1].Type() != "refused" {
				t.Errorf("the trace is %+v, want the first frame and a refusal", got)
			}
		})
	}
}

func TestABrokenConnectionKeepsItsError(t *testing.T) {
	broken := errors.New("broken pipe")
	_, err := request.NewReader(iotest.ErrReader(broken), nil).Next()
	if !errors.Is(err, broken) || !errors.Is(err, wire.ErrRead) {
		t.Errorf("got %v", err)
	}
}
