package kafkaapi

import (
	"errors"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// AddFault adds a fault rule for the broker to start with, as klog serve --fault does. See
// Broker.AddFault for the syntax.
//
// Errors: an invalid rule; c is unchanged.
func (c *Config) AddFault(rule string) error {
	r, err := parseRule(rule)
	if err == nil {
		c.faults = append(slices.Clip(c.faults), r) // copies of c share the old array
	}
	return err
}

// AddFault sets a fault rule, and returns a function that lifts it. A rule is
//
//	API[,topic=NAME][,group=ID][,client=ID],ACTION[,WHEN]
//
// where API is Kafka's name of a request; ACTION is drop-request, drop-response, delay=TIME or
// error=NAME; and WHEN is once, always (the default), or any of after=N, every=N and times=N, as in
// "Produce,topic=orders,error=NOT_LEADER_OR_FOLLOWER,every=3". site/docs/faults.md has the details.
//
// Errors: an invalid rule.
//
// Concurrency: both may be called at any time, and affect the requests that arrive afterwards.
// Calling lift again does nothing.
func (b *Broker) AddFault(rule string) (lift func(), err error) {
	r, err := parseRule(rule)
	if err != nil {
		return nil, err
	}
	return b.faults.add(r), nil
}

// rules returns the fault rules that a broker starts with.
func (c *Config) rules() []rule {
	rules := slices.Clone(c.faults)
	if c.DropRequest > 0 {
		rules = append(rules, rule{api: kmsg.Produce, action: dropRequest, every: c.DropRequest})
	}
	if c.DropAck > 0 {
		rules = append(rules, rule{api: kmsg.Produce, action: dropResponse, every: c.DropAck})
	}
	return rules
}

// ruleSet holds a broker's fault rules, in the order in which they were added.
type ruleSet struct {
	size atomic.Int64 // spares a broker without rules the lock

	mu    sync.Mutex
	rules []*countedRule
}

type countedRule struct {
	rule
	matched int64 // requests so far
}

func (s *ruleSet) add(r rule) (remove func()) {
	added := &countedRule{rule: r}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rules = append(s.rules, added)
	s.size.Store(int64(len(s.rules)))
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.rules = slices.DeleteFunc(s.rules, func(r *countedRule) bool { return r == added })
		s.size.Store(int64(len(s.rules)))
	}
}

// count counts a request for each rule that it matches, and returns the rules that are due.
func (s *ruleSet) count(api kmsg.Key, client string, topics, groups []string) (due hits) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.rules {
		if r.api != api || r.topic != "" && !slices.Contains(topics, r.topic) ||
			r.group != "" && !slices.Contains(groups, r.group) || r.client != "" && r.client != client {
			continue
		}
		if r.matched++; r.isDue(r.matched) {
			due = append(due, r.rule)
		}
	}
	return due
}

// hits are the rules that act on one request.
type hits []rule

func (h hits) has(a action) bool {
	return slices.ContainsFunc(h, func(r rule) bool { return r.action == a })
}

// errorFor returns the first rule with an error for a topic, or nil.
func (h hits) errorFor(topic string) *rule {
	for i, r := range h {
		if r.action == answerError && (r.topic == "" || r.topic == topic) {
			return &h[i]
		}
	}
	return nil
}

// forGroup returns the rules that cover a group.
func (h hits) forGroup(id string) hits {
	return slices.DeleteFunc(slices.Clone(h), func(r rule) bool {
		return r.group != "" && r.group != id
	})
}

// effective leaves out the rules that others outrank. A dropped request has no response to fail or
// to drop, and a topic gets only one error.
func (h hits) effective() (kept hits) {
	dropped := h.has(dropRequest)
	for _, r := range h {
		switch {
		case dropped && (r.action == answerError || r.action == dropResponse):
		case r.action == answerError && kept.forGroup(r.group).errorFor(r.topic) != nil:
		default:
			kept = append(kept, r)
		}
	}
	return kept
}

// withFaults handles a request under the fault rules. req is nil if it names nothing.
//
// A delay comes after the request is handled, so that a client that times out and retries meets
// its own first attempt, however soon it gives up.
func (b *Broker) withFaults(c call, req kmsg.Request,
	handle func(call) ([]byte, error)) (frame []byte, err error) {
	if b.faults.size.Load() == 0 {
		return handle(c)
	}
	api := kmsg.Key(c.APIKey)
	c.faults = b.faults.count(api, nameOrEmpty(c.ClientID), b.topicsOf(req), groupsOf(req)).effective()
	b.narrateFaults(c)
	// A dropped Produce request still passes its handler, which only narrates its batches.
	if !c.faults.has(dropRequest) || api == kmsg.Produce {
		frame, err = handle(c)
	}
	for _, r := range c.faults {
		if r.action == delay && c.conn.Wait != nil {
			c.conn.Wait(nil, r.delayMs)
		}
	}
	if c.faults.has(dropRequest) || c.faults.has(dropResponse) {
		return nil, ErrDropped
	}
	return frame, err
}

// errInjected is the kind of every error that a rule causes.
var errInjected = kerr.New(kerr.UnknownServerError, "injected by a fault rule")

func injectedError(code kerr.Code) error {
	err := errInjected.WithMsg(errInjected.Msg)
	err.Code = code
	return err
}

func isInjected(err error) bool { return errors.Is(err, errInjected) }

// forGroup returns the part of a request that is about one of its groups.
func (c call) forGroup(id string) call {
	c.faults = c.faults.forGroup(id)
	return c
}

// groupsOf returns the groups that a request of any API names.
func groupsOf(req kmsg.Request) (ids []string) {
	switch r := req.(type) {
	case nil:
	case *kmsg.FindCoordinatorRequest:
		if r.CoordinatorType == groupCoordinator {
			return append(slices.Clip(r.CoordinatorKeys), r.CoordinatorKey)
		}
	case *kmsg.DescribeGroupsRequest:
		return r.Groups
	case *kmsg.DeleteGroupsRequest:
		return r.Groups
	case *kmsg.OffsetFetchRequest:
		for _, g := range r.Groups {
			ids = append(ids, g.Group)
		}
		return append(ids, r.Group)
	default:
		if id := reflect.ValueOf(req).Elem().FieldByName("Group"); id.IsValid() {
			return []string{id.String()}
		}
	}
	return nil
}

// injected returns the error that a fault rule wants for a topic of this request, or nil. The topic
// is "" for what has none. A handler answers that error, and does nothing for the topic.
func (c call) injected(topic string) error {
	if c.faults.has(dropRequest) {
		return errInjected // no client sees it
	}
	if r := c.faults.errorFor(topic); r != nil {
		return injectedError(r.code)
	}
	return nil
}
