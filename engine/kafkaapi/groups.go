package kafkaapi

import (
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

// What the handlers of the group APIs share.

// coordinator returns the coordinator for a request about a group, or the error to answer.
func (b *Broker) coordinator(c call, groupID string) (*broker.Coordinator, error) {
	if err := c.forGroup(groupID).injected(""); err != nil {
		return nil, err
	}
	return b.core.Coordinator()
}

// errWaitEnded makes a client find the coordinator again, and repeat its request.
var errWaitEnded = kerr.New(kerr.NotCoordinator, "the broker has stopped waiting for the group")

// awaitGroup waits until done is closed. After an error the coordinator may still write the result,
// so the caller must not read it. The member stays in its group, as in Kafka.
func (c call) awaitGroup(done <-chan struct{}) error {
	isDone := func() bool {
		select {
		case <-done:
			return true
		default:
			return false
		}
	}
	if !isDone() && c.conn.Wait != nil {
		c.conn.Wait(done, GroupWaitMs)
	}
	if !isDone() {
		return errWaitEnded
	}
	return nil
}

// groupCode returns the wireCode of a group's error, and warns if a limit or a mix of protocols has
// caused it. The coordinator itself warns of its log's errors.
func (b *Broker) groupCode(groupID string, err error) int16 {
	code := wireCode(err)
	isLimit := code == kerr.PolicyViolation || code == kerr.GroupMaxSizeReached ||
		code == kerr.InvalidSessionTimeout || code == kerr.OffsetMetadataTooLarge
	isMixed := errors.Is(err, group.ErrClassicGroup) || errors.Is(err, group.ErrConsumerGroup)
	if (isLimit || isMixed) && !isInjected(err) {
		b.warn("group %s: %v", printable(groupID), err)
	}
	return int16(code)
}

// maxRepeatedBytes limits how much of a response answers what the request has named before. Kafka
// answers every mention, so a small request could ask for gigabytes.
const maxRepeatedBytes = 1 << 20

// entryBytes is more than the fixed fields of any entry in a response about groups or transactions.
const entryBytes = 32

var errRepeats = fmt.Errorf("a request names groups, ids or partitions so often that the repeated "+
	"answers exceed %d bytes", maxRepeatedBytes)

// responseSize estimates the bytes of a response. The zero value is ready for use.
type responseSize struct {
	total, repeated int
	seen            map[any]bool
}

// add counts an answer about key.
func (s *responseSize) add(key any, bytes int) error {
	if s.seen == nil {
		s.seen = map[any]bool{}
	}
	if s.total += bytes; s.seen[key] {
		s.repeated += bytes
	}
	if s.seen[key] = true; s.repeated > maxRepeatedBytes {
		return errRepeats
	}
	return nil
}

// largeFrame is call.frame for a response that may be far larger than its request.
func (b *Broker) largeFrame(c call, response kmsg.Response, size int) (frame []byte) {
	if size <= maxRequestBytes {
		return c.frame(response, size)
	}
	b.withWorkspace(func(*workspace) { frame = c.frame(response, size) })
	return frame
}

// nullIfEmpty is the inverse of nameOrEmpty.
func nullIfEmpty(name string) *string {
	if name == "" {
		return nil
	}
	return &name
}
