package kafkaapi

import (
	"cmp"

	"kaenlog/engine/kerr"
)

// What the handlers of CreateTopics, DeleteTopics and CreatePartitions share.

var (
	errTopicTwice = kerr.New(kerr.InvalidRequest, "the request names this topic more than once")
	errNoTimeout  = kerr.New(kerr.RequestTimedOut, "nothing was done, since the request's timeout "+
		"is not positive: set a longer one in the client")
)

// firstMentions returns the first item with each key, and counts the items that have it.
func firstMentions[T any, K comparable](items []T, key func(T) K) (first []T, counts map[K]int) {
	counts = make(map[K]int, len(items))
	for _, item := range items {
		if counts[key(item)]++; counts[key(item)] == 1 {
			first = append(first, item)
		}
	}
	return first, counts
}

// mayChange returns why a request may not change a topic that it names so many times, or nil.
//
// Source: ControllerApis, 4.1.0. Its controller drops a request whose deadline has passed.
func (c call) mayChange(topic string, mentions int, timeoutMs int32) (err error) {
	if timeoutMs <= 0 {
		err = errNoTimeout
	} else if mentions > 1 {
		err = errTopicTwice
	}
	return cmp.Or(c.injected(topic), err)
}

// adminResult returns the error code and the message for a topic in a response.
func (b *Broker) adminResult(topic string, err error) (code int16, message *string) {
	if err == nil {
		return 0, nil
	}
	return b.report(printable(topic), err), new(explainLimit(err).Error())
}
