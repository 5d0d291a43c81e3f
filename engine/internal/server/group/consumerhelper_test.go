package group

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
)

// fakeTopics holds each topic's number of partitions. A topic's id is its name.
type fakeTopics map[string]int32

func (topics fakeTopics) Topic(name string) (Topic, bool) {
	t := Topic{Partitions: topics[name]}
	copy(t.ID[:], name)
	return t, t.Partitions > 0
}

func (fakeTopics) Name(id [16]byte) string { return strings.TrimRight(string(id[:]), "\x00") }

func (topics fakeTopics) match(glob string) (names []string, _ error) {
	for name := range topics {
		ok, err := path.Match(glob, name)
		if err != nil {
			return nil, err
		}
		if ok {
			names = append(names, name)
		}
	}
	return names, nil
}

const intervalMs = 1000

// newConsumerFixture has the topic "orders", with six partitions.
func newConsumerFixture(t *testing.T, s Settings) *fixture {
	s.ConsumerSessionTimeoutMs = sessionMs
	s.ConsumerHeartbeatIntervalMs = intervalMs
	f := newFixture(t, s)
	f.topics["orders"] = 6
	return f
}

// client is a member of the consumer protocol, which sends all fields in each heartbeat.
type client struct {
	ConsumerHeartbeat
	f *fixture
}

func (f *fixture) client(name string) *client {
	f.ids[name] = name
	return &client{f: f, Identity: f.identity(name),
		ClientID: name, RebalanceTimeoutMs: rebalanceMs, Topics: []string{"orders"},
		Owned: []TopicPartitions{}}
}

// send sends a heartbeat, and does not act on the response.
func (c *client) send() (ConsumerHeartbeatResult, error) {
	defer c.f.drain()
	return c.f.c.ConsumerHeartbeat(&c.ConsumerHeartbeat, c.f.nowMs)
}

// beat sends a heartbeat, and takes the response's epoch and partitions.
func (c *client) beat() error {
	result, err := c.send()
	if err == nil {
		c.Epoch = result.Epoch
		c.Owned = result.Assignment
	}
	return err
}

func (c *client) leave(epoch int32) {
	c.f.Helper()
	c.Epoch = epoch
	c.f.want(c.beat(), nil)
}

// settle sends enough heartbeats to join, revoke, acknowledge and take over.
func (f *fixture) settle(clients ...*client) {
	f.Helper()
	for range 4 {
		for _, c := range clients {
			f.want(c.beat(), nil)
		}
	}
}

// wantOwned takes the clients' partitions as in "012 345". A topic other than "orders" is named.
func (f *fixture) wantOwned(want string, clients ...*client) {
	f.Helper()
	var each []string
	for _, c := range clients {
		text := ""
		for _, t := range c.Owned {
			text += strings.TrimPrefix(t.Topic, "orders")
			for _, index := range t.Partitions {
				text += fmt.Sprint(index)
			}
		}
		each = append(each, text)
	}
	if got := strings.Join(each, " "); got != want {
		f.Fatalf("the members own %q, want %q", got, want)
	}
}

// compact keeps only the last of the log's first n records with each key.
func (f *fixture) compact(n int) {
	last := map[string]int{}
	for i, r := range f.log[:n] {
		last[string(r.Key)] = i
	}
	var kept []Record
	for i, r := range f.log[:n] {
		if last[string(r.Key)] == i {
			kept = append(kept, r)
		}
	}
	f.log = slices.Concat(kept, f.log[n:])
}
