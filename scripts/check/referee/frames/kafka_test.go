package frames

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/wire"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
)

const (
	// deadline fails the test. No outcome is inferred from the time that has passed.
	deadline = time.Minute

	probeID      = 0x70726f62 // a correlation id that no case has
	topicsAtOnce = 50
)

// kafka is a broker that gives each frame a topic that no other case has changed.
type kafka struct {
	t       *testing.T
	broker  *realkafka.Broker
	unused  []topic
	created int
}

type topic struct {
	name string
	id   [16]byte
}

func startKafka(t *testing.T) *kafka {
	return &kafka{t: t, broker: referee.StartBroker(t, realkafka.Options{Settings: map[string]string{
		"auto.create.topics.enable": "false",
		"log.retention.ms":          "-1", // a scenario's records are from 2023
	}})}
}

func (k *kafka) must(err error) {
	k.t.Helper()
	if err != nil {
		k.t.Fatal(err)
	}
}

// answers returns the outcome of each edit of a frame.
func (k *kafka) answers(f frame, edits []edit) (outcomes []string) {
	var current topic
	var before []byte
	for _, e := range edits {
		if current.name == "" || !bytes.Equal(k.log(current), before) {
			current = k.newTopic()
			if f.isDelivered {
				k.exchange(forTopic(f.bytes, f.topicID, current), nil)
			}
			before = k.log(current)
		}
		sent := forTopic(edited(k.t, f.bytes, e.options), f.topicID, current)
		seen := k.exchange(sent, f.bytes)
		added := k.log(current)[len(before):]
		if seen[0] == waits {
			added = nil // only the completed frame can have been appended
		}
		outcomes = append(outcomes, outcome(seen, sent, added))
	}
	return outcomes
}

// forTopic gives a frame the id that Kafka has chosen for its topic, which is all that differs from
// the bytes that our broker gets. If an edit has changed the id, or has made it part of other
// fields, the frame stays as it is. So no answer depends on the random bytes of Kafka's id.
func forTopic(sent []byte, ourID [16]byte, to topic) []byte {
	request, ok := decodeProduce(sent)
	if !ok {
		return sent
	}
	for _, named := range request.Topics {
		if named.TopicID == ourID {
			return bytes.ReplaceAll(sent, ourID[:], to.id[:])
		}
	}
	return sent
}

// decodeProduce reads the start of data as header v2 and Produce version 13, with franz-go. It
// ignores the frame's length.
func decodeProduce(data []byte) (request kmsg.ProduceRequest, ok bool) {
	r := kbin.Reader{Src: data}
	r.Int32()
	if r.Int16() != wire.APIProduce || r.Int16() != wire.ProduceVersion {
		return request, false
	}
	r.Int32()
	r.NullableString()
	kmsg.SkipTags(&r)
	request.Version = wire.ProduceVersion
	ok = r.Ok() && request.ReadFrom(r.Src) == nil
	return request, ok
}

// exchange sends bytes on a new connection, and returns what the client sees.
//
// Kafka handles a connection's requests in order, so the response to a probe behind the bytes shows
// that no other response will come. A frame that is shorter than its length is completed first,
// with the rest of the unedited frame and then with zeros. If Kafka answers the probe behind those,
// it has waited for them.
func (k *kafka) exchange(sent, unedited []byte) (seen []string) {
	conn, err := net.Dial("tcp", k.broker.Addr)
	k.must(err)
	defer conn.Close()
	k.must(conn.SetDeadline(time.Now().Add(deadline)))

	whole, rest := splitFrames(sent)
	isShort := whole == 0
	stream := sent
	if isShort {
		stream = completed(sent, unedited)
	}
	// Bytes behind the last whole frame would swallow the probe.
	hasProbe := isShort || len(rest) == 0
	if hasProbe {
		probe := kmsg.NewRequestFormatter().AppendRequest(nil, &kmsg.ApiVersionsRequest{}, probeID)
		stream = slices.Concat(stream, probe)
	}
	_, _ = conn.Write(stream) // a closed connection shows in the read

	for hasProbe || len(seen) == 0 {
		payload, isOpen := k.receive(conn)
		switch {
		case !isOpen:
			return append(seen, closes)
		case binary.BigEndian.Uint32(payload) != probeID:
			seen = append(seen, k.describe(stream, payload)...)
		case isShort:
			return []string{waits}
		case len(seen) == 0:
			return []string{noResponse}
		default:
			return seen
		}
	}
	return seen
}

// splitFrames counts the whole frames at the start of data, and returns the bytes behind them.
func splitFrames(data []byte) (whole int, rest []byte) {
	for len(data) >= wire.LenPrefix {
		size := wire.LenPrefix + int64(binary.BigEndian.Uint32(data))
		if size > int64(len(data)) {
			break
		}
		whole, data = whole+1, data[size:]
	}
	return whole, data
}

// completed returns a short frame with the bytes that its length announces, or with one more than
// Kafka's limit.
func completed(short, unedited []byte) []byte {
	data := slices.Concat(short, unedited[min(len(short), len(unedited)):])
	length := min(binary.BigEndian.Uint32(data), wire.MaxFrameBytes+1)
	frame := make([]byte, wire.LenPrefix+length)
	copy(frame, data)
	return frame
}

// receive returns the payload of the next frame, unless Kafka has closed the connection.
func (k *kafka) receive(conn net.Conn) (payload []byte, isOpen bool) {
	var length uint32
	err := binary.Read(conn, binary.BigEndian, &length)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		k.t.Fatalf("Kafka has neither answered nor closed the connection: %v", err)
	}
	if err != nil {
		return nil, false
	}
	payload = make([]byte, length)
	_, err = io.ReadFull(conn, payload)
	k.must(err)
	return payload, true
}

// describe returns what the client sees in a response.
func (k *kafka) describe(sent, payload []byte) []string {
	route := kbin.Reader{Src: sent[wire.LenPrefix:]}
	if route.Int16() != wire.APIProduce || route.Int16() != wire.ProduceVersion {
		return []string{otherRequest}
	}
	r, response := kbin.Reader{Src: payload}, kmsg.ProduceResponse{Version: wire.ProduceVersion}
	r.Int32() // the correlation id
	kmsg.SkipTags(&r)
	k.must(response.ReadFrom(r.Src))
	var codes []int16
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			codes = append(codes, p.ErrorCode)
		}
	}
	return describeResults(codes)
}

// newTopic returns an empty topic with one partition.
func (k *kafka) newTopic() topic {
	if len(k.unused) == 0 {
		k.createTopics()
	}
	next := k.unused[0]
	k.unused = k.unused[1:]
	return next
}

func (k *kafka) createTopics() {
	request := &kmsg.CreateTopicsRequest{Version: 7, TimeoutMillis: int32(deadline.Milliseconds())}
	for range topicsAtOnce {
		k.created++
		request.Topics = append(request.Topics, kmsg.CreateTopicsRequestTopic{
			Topic: fmt.Sprint("orders", k.created), NumPartitions: 1, ReplicationFactor: 1})
	}
	conn, err := net.Dial("tcp", k.broker.Addr)
	k.must(err)
	defer conn.Close()
	response, err := realkafka.Exchange(conn, request)
	k.must(err)
	for _, created := range response.(*kmsg.CreateTopicsResponse).Topics {
		k.must(kerr.ErrorForCode(created.ErrorCode))
		k.unused = append(k.unused, topic{created.Topic, created.TopicID})
	}
	k.must(k.broker.Settle())
}

// log returns the bytes of a topic's segments. Kafka writes them before it answers or closes.
func (k *kafka) log(of topic) (data []byte) {
	files, err := filepath.Glob(filepath.Join(k.broker.LogDir, of.name+"-0", "*.log"))
	k.must(err)
	for _, file := range files {
		segment, err := os.ReadFile(file)
		k.must(err)
		data = append(data, segment...)
	}
	return data
}
