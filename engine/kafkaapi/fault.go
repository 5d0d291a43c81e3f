package kafkaapi

import (
	"errors"
	"reflect"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/fault"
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
// "Produce,topic=orders,error=NOT_LEADER_OR_FOLLOWER,every=3". site/docs/serve.md has the details.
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
	return b.faults.Add(r), nil
}

// rules returns the fault rules that a broker starts with.
func (c *Config) rules() []fault.Rule {
	rules := slices.Clone(c.faults)
	if c.DropRequest > 0 {
		rules = append(rules,
			fault.Rule{API: "Produce", Action: fault.DropRequest, Every: c.DropRequest})
	}
	if c.DropAck > 0 {
		rules = append(rules,
			fault.Rule{API: "Produce", Action: fault.DropResponse, Every: c.DropAck})
	}
	return rules
}

// withFaults handles a request under the fault rules. req is nil if it names nothing.
//
// A delay comes after the request is handled, so that a client that times out and retries meets
// its own first attempt, however soon it gives up. Other connections can already read what the
// request wrote. The delay holds the later requests on its own connection, for at most
// connections.max.idle.ms. It also comes before a drop closes the connection, so drop-request
// together with a delay makes a request vanish while its client waits.
func (b *Broker) withFaults(c call, req kmsg.Request,
	handle func(call) ([]byte, error)) (frame []byte, err error) {
	if b.faults.Len() == 0 {
		return handle(c)
	}
	api := kmsg.Key(c.APIKey)
	c.faults = b.faults.Count(apiName(api), nameOrEmpty(c.ClientID), b.topicsOf(req), groupsOf(req))
	b.narrateFaults(c)
	// A dropped Produce request still passes its handler, which only narrates its batches.
	if !c.faults.Has(fault.DropRequest) || api == kmsg.Produce {
		frame, err = handle(c)
	}
	for _, r := range c.faults {
		if r.Action == fault.Delay && c.conn.Wait != nil {
			c.conn.Wait(nil, r.DelayMs)
		}
	}
	if c.faults.Has(fault.DropRequest) || c.faults.Has(fault.DropResponse) {
		return nil, ErrDropped
	}
	return frame, err
}

func isInjected(err error) bool { return errors.Is(err, fault.ErrInjected) }

// forGroup returns the part of a request that is about one of its groups.
func (c call) forGroup(id string) call {
	c.faults = c.faults.ForGroup(id)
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
	case *kmsg.ConsumerGroupDescribeRequest:
		return r.Groups
	case *kmsg.ShareGroupHeartbeatRequest:
		return []string{r.GroupID}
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
//
// So the error changes nothing in a group or a transaction, unlike a real one. After
// UNKNOWN_MEMBER_ID or FENCED_MEMBER_EPOCH, the old member stays until its session ends, and can
// hold up a rebalance or keep the client from joining again. After PRODUCER_FENCED, the transaction
// stays open until it times out or the next producer with its id starts. librdkafka 2.0 does not
// know TRANSACTION_ABORTABLE and keeps its epoch, so its first repeat fails with a sequence gap.
func (c call) injected(topic string) error {
	if c.faults.Has(fault.DropRequest) {
		return fault.ErrInjected // no client sees it
	}
	return fault.Injected(c.faults.Code(topic))
}
