package wire

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee/recording"
)

// What can become of a request.
const (
	answered   = "answered"
	closed     = "closed"
	unanswered = "unanswered"
)

const (
	// patience is far longer than any answer takes, and shorter than longWaitMs.
	patience   = 30 * time.Second
	longWaitMs = 2 * minuteMs

	// glance is how long a request that should be waiting is given to answer by mistake.
	glance = 40 * time.Millisecond
)

// client plays a script on one broker, and notes its answers.
type client struct {
	t      *testing.T
	broker broker
	topic  string // exists from the start
	nowMs  int64  // the broker's time at the start

	conn      *connection
	ids       []knownID
	producers []int64 // see learnProducer
	labels    map[string]bool
	input     hash.Hash // of the labels and the requests
	facts     recording.Facts
	asked     []apiVersion // of the answered requests in facts
}

func play(t *testing.T, tc testCase, b broker, nowMs int64) *client {
	c := &client{t: t, broker: b, topic: tc.name, nowMs: nowMs, labels: map[string]bool{},
		input: sha256.New()}
	b.create(c, c.topic)
	tc.script(c)
	c.disconnect()
	return c
}

type connection struct {
	net.Conn
	in *bufio.Reader
}

func (c *client) dial() *connection {
	conn := c.broker.dial()
	return &connection{conn, bufio.NewReader(conn)}
}

func (c *client) connection() *connection {
	if c.conn == nil {
		c.conn = c.dial()
	}
	return c.conn
}

func (c *client) disconnect() {
	if c.conn != nil {
		c.conn.Close()
		c.conn = nil
	}
}

const requestID, probeID = 7, 8

func encode(req kmsg.Request, correlationID int32) []byte {
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID("referee"))
	return formatter.AppendRequest(nil, req, correlationID)
}

// receive returns the next frame's payload, or why there is none.
func (conn *connection) receive(limit time.Duration) (payload []byte, outcome string) {
	_ = conn.SetReadDeadline(time.Now().Add(limit))
	prefix, err := conn.in.Peek(4)
	if err == nil {
		_ = conn.SetReadDeadline(time.Now().Add(patience))
		payload = make([]byte, 4+binary.BigEndian.Uint32(prefix))
		_, err = io.ReadFull(conn.in, payload)
	}
	switch {
	case errors.Is(err, os.ErrDeadlineExceeded):
		return nil, unanswered
	case err != nil:
		return nil, closed
	}
	return payload[4:], answered
}

// decode fails the test unless payload is exactly one response to req.
func (c *client) decode(req kmsg.Request, payload []byte) kmsg.Response {
	response, body := req.ResponseKind(), payload[4:]
	if req.Key() != kmsg.ApiVersions.Int16() {
		if response.IsFlexible() {
			body = body[1:] // the header's tagged fields
		}
	} else if binary.BigEndian.Uint16(body) == 35 {
		response.SetVersion(0)
	}
	err := response.ReadFrom(body)
	if err != nil || binary.BigEndian.Uint32(payload) != requestID ||
		len(response.AppendTo(nil)) != len(body) {
		c.t.Fatalf("invalid %T % x: %v", response, payload[:min(len(payload), 200)], err)
	}
	return response
}

// exchange sends a request that only prepares the case, and is not compared.
func (c *client) exchange(req kmsg.Request) kmsg.Response {
	c.fillIDs(req)
	_, _ = c.connection().Write(encode(req, requestID))
	payload, outcome := c.conn.receive(patience)
	if outcome != answered {
		c.t.Fatalf("%T: %s", req, outcome)
	}
	return c.decode(req, payload)
}

// ask sends a request, and notes the answer under a label that is unique in the case.
func (c *client) ask(label string, req kmsg.Request) {
	c.fillIDs(req)
	c.askFrame(label, req, encode(req, requestID), patience)
}

// askFrame is ask for a frame that is made by hand, or that may get no answer.
func (c *client) askFrame(label string, req kmsg.Request, frame []byte, limit time.Duration) {
	c.noteInput(label, frame)
	// With acks=0, only the answer to a later request shows that none is coming.
	produce, ok := req.(*kmsg.ProduceRequest)
	if ok && produce.Acks == 0 {
		frame = append(frame, encode(&kmsg.ApiVersionsRequest{}, probeID)...)
	}
	_, _ = c.connection().Write(frame) // a closed connection shows in the read
	payload, outcome := c.conn.receive(limit)
	if outcome != answered {
		c.disconnect()
	} else if binary.BigEndian.Uint32(payload) == probeID {
		outcome = unanswered
	}
	c.note(label, req, payload, outcome)
}

// start sends a request that should wait, on a connection of its own. Each call of check notes
// whether it is answered within a limit.
func (c *client) start(label string, req kmsg.Request) (check func(string, time.Duration)) {
	c.fillIDs(req)
	conn, frame := c.dial(), encode(req, requestID)
	c.t.Cleanup(func() { conn.Close() })
	_, _ = conn.Write(frame)
	check = func(when string, limit time.Duration) {
		c.noteInput(label+", "+when, frame)
		payload, outcome := conn.receive(limit)
		c.note(label+", "+when, req, payload, outcome)
	}
	check("at first", glance)
	return check
}

func (c *client) noteInput(label string, frame []byte) {
	if c.labels[label] {
		c.t.Fatalf("the label %q is used twice", label)
	}
	c.labels[label] = true
	fmt.Fprintf(c.input, "%s\n%s", label, c.withoutIDs(frame))
}

func (c *client) note(label string, req kmsg.Request, payload []byte, outcome string) {
	if outcome == answered {
		c.asked = append(c.asked, apiVersion{req.Key(), req.GetVersion()})
		c.describe(label, c.decode(req, payload))
	} else {
		c.facts.Add(label, outcomeField+"="+outcome)
	}
}

// await polls until something that Kafka does in the background has happened.
func (c *client) await(what string, happened func() bool) {
	for deadline := time.Now().Add(patience); !happened(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatalf("still waiting for %s", what)
		}
	}
}

func (c *client) offsetAt(topic string, index int32,
	timestampMs int64) kmsg.ListOffsetsResponseTopicPartition {
	response := c.exchange(listOffsets(5, topic, query{index: index, timestampMs: timestampMs}))
	return response.(*kmsg.ListOffsetsResponse).Topics[0].Partitions[0]
}

func (c *client) awaitLeader(topic string, index int32) {
	c.await("a leader of "+topic, func() bool { return c.offsetAt(topic, index, -1).ErrorCode == 0 })
}

// newTopic creates a further topic with the case's settings.
func (c *client) newTopic(suffix string) string {
	c.broker.create(c, c.topic+"-"+suffix)
	return c.topic + "-" + suffix
}

// send produces to partition 0 of the case's topic.
func (c *client) send(label string, records []byte) {
	c.ask(label, produce(8, c.topic, part{0, records}))
}

// read fetches partition 0 of the case's topic from an offset.
func (c *client) read(label string, offset int64) {
	c.ask(label, fetch(11, c.topic, from(0, offset)))
}

// find lists an offset of partition 0 of the case's topic.
func (c *client) find(label string, timestampMs int64) {
	c.ask(label, listOffsets(5, c.topic, query{timestampMs: timestampMs}))
}
