package request_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/wire"
)

// Invariants, whatever bytes come from a client, in pieces of whatever sizes:
//
//  1. Nothing panics.
//  2. Each frame that package wire can decode is one request, read without a byte of the next.
//  3. A request has an entry for each partition that it names, in order, and those that it names
//     more than once are marked.
//  4. A request with acks other than 0 has one response frame, with its correlation id, its topics
//     and partitions, and each entry's outcome. kmsg reads it, and writes the same bytes.
//  5. The first frame that cannot be read is an error that names its position. A stream that ends
//     between two frames ends with io.EOF.
func FuzzConnection(f *testing.F) {
	good := frame(1, 1, topic(1, 0))
	f.Add([]byte{}, []byte{})
	f.Add(slices.Concat(good, frame(2, 0, topic(1, 0)), frame(3, -1), frame(4, 5)), []byte{0, 6, 2})
	f.Add(frame(8, 1, topic(1, 0, 1), topic(2, 0), topic(1), topic(1, 0, 7)), []byte{3})
	for _, bad := range badFrames() {
		f.Add(slices.Concat(good, bad.data, good), []byte{})
	}
	f.Fuzz(func(t *testing.T, stream, cuts []byte) {
		in := &pieces{rest: stream, cuts: cuts}
		r := request.NewReader(in, nil)
		for pos := 0; pos < len(stream); {
			req, err := r.Next()
			payload := firstPayload(stream[pos:])
			header, body, malformed := wire.DecodeProduce(payload)
			if malformed != nil {
				_, hasCode := errors.AsType[*kerr.Error](err)
				if !hasCode || !strings.Contains(err.Error(), fmt.Sprintf("frame at byte %d of", pos)) {
					t.Fatalf("the frame at byte %d is malformed, and Next returns %v", pos, err)
				}
				return
			}
			pos += wire.LenPrefix + len(payload)
			if err != nil || len(in.rest) != len(stream)-pos {
				t.Fatalf("the frame that ends at byte %d: %v, %d bytes left", pos, err, len(in.rest))
			}
			checkEntries(t, req, body)
			checkResponse(t, req, header.CorrelationID, body)
		}
		if _, err := r.Next(); err != io.EOF {
			t.Fatalf("after the last frame: %v", err)
		}
	})
}

// pieces is a connection whose bytes arrive in pieces of the sizes in cuts, plus one.
type pieces struct {
	rest, cuts []byte
	turn       int
}

func (c *pieces) Read(p []byte) (int, error) {
	if len(c.rest) == 0 {
		return 0, io.EOF
	}
	if len(c.cuts) > 0 {
		p = p[:min(len(p), 1+int(c.cuts[c.turn%len(c.cuts)]))]
		c.turn++
	}
	n := copy(p, c.rest)
	c.rest = c.rest[n:]
	return n, nil
}

// firstPayload returns nil unless the stream starts with a whole frame.
func firstPayload(stream []byte) []byte {
	if len(stream) < 4 || int64(binary.BigEndian.Uint32(stream)) > int64(len(stream)-4) {
		return nil
	}
	return stream[4 : 4+binary.BigEndian.Uint32(stream)]
}

func checkEntries(t *testing.T, req *request.Produce, body *wire.ProduceRequest) {
	var want []request.Entry
	count := map[request.Partition]int{}
	for _, topic := range body.Topics {
		for _, p := range topic.Partitions {
			id := request.Partition{Topic: topic.ID, Index: p.Index}
			want = append(want, request.Entry{Partition: id, Records: p.Records})
			count[id]++
		}
	}
	for i := range want {
		want[i].Repeated = count[want[i].Partition] > 1
	}
	if !reflect.DeepEqual(req.Entries, want) {
		t.Fatalf("the entries are\n%+v, want\n%+v", req.Entries, want)
	}
}

// checkResponse lets every second entry fail, and gives the others offsets of their own.
func checkResponse(t *testing.T, req *request.Produce, id int32, body *wire.ProduceRequest) {
	want := &wire.ProduceResponse{CorrelationID: id, Topics: []wire.TopicResponse{}}
	var n int64
	for _, topic := range body.Topics {
		results := []wire.PartitionResponse{}
		for _, p := range topic.Partitions {
			e := &req.Entries[n]
			e.Base, e.LogStart = 100+n, n
			result := wire.PartitionResponse{Index: p.Index, BaseOffset: e.Base,
				LogStartOffset: e.LogStart, LogAppendTimeMs: -1}
			if n%2 == 1 {
				e.Err = request.ErrTwice
				result.Code, result.ErrorMessage = kerr.InvalidRecord, new(e.Err.Error())
				result.BaseOffset, result.LogStartOffset = -1, -1
			}
			results = append(results, result)
			n++
		}
		want.Topics = append(want.Topics, wire.TopicResponse{ID: topic.ID, Partitions: results})
	}
	response := req.Response()
	if body.Acks == 0 {
		if response != nil {
			t.Fatalf("acks 0 has the response %x", response)
		}
		return
	}
	if got := decodeResponse(t, response); !reflect.DeepEqual(got, want) {
		t.Fatalf("the response is\n%+v, want\n%+v", got, want)
	}
	const headerEnd = 9 // the length, the correlation id and an empty tag section
	k := kmsg.NewPtrProduceResponse()
	k.SetVersion(wire.ProduceVersion)
	if err := k.ReadFrom(response[headerEnd:]); err != nil || response[headerEnd-1] != 0 ||
		!bytes.Equal(k.AppendTo(nil), response[headerEnd:]) {
		t.Fatalf("kmsg says %v, and reads %+v out of %x", err, k, response)
	}
}
