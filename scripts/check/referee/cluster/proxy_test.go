package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/realkafka"
)

// proxy decides what happens to the clients' requests.
type proxy struct {
	brokers int32 // those that the script has

	mu      sync.Mutex
	clients map[string]string // the names of the living, by client id
	drops   map[int64]string  // the --drop of each record that no request has had, by timestamp
	rules   []*rule
}

func newProxy(brokers int32) *proxy {
	return &proxy{brokers: brokers, clients: map[string]string{}, drops: map[int64]string{}}
}

func (x *proxy) update(change func()) {
	x.mu.Lock()
	defer x.mu.Unlock()
	change()
}

// nameOf returns a client's name in the script, or "" if it was killed.
func (x *proxy) nameOf(clientID string) string {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.clients[clientID]
}

// rule is a fault rule, as in site/docs/serve.md.
type rule struct {
	api, client               string
	dropRequest, dropResponse bool
	delay                     time.Duration
	code                      int16
	after, every, times, seen int64
}

// parseRule reads a rule that our parser has accepted. An error names what cannot be played.
func parseRule(text string) (*rule, error) {
	parts := strings.Split(text, ",")
	r := &rule{api: parts[0], every: 1}
	for _, part := range parts[1:] {
		switch word, value, _ := strings.Cut(part, "="); strings.ToLower(word) {
		case "client":
			r.client = value
		case "drop-request":
			r.dropRequest = true
		case "drop-response":
			r.dropResponse = true
		case "delay":
			r.delay = time.Duration(number(value)) * time.Millisecond
		case "error":
			if r.code = errorCode(value); r.code == 0 || !strings.EqualFold(r.api, "Produce") {
				return nil, fmt.Errorf("this error= for %s", r.api)
			}
		case "always":
		case "once":
			r.times = 1
		case "times":
			r.times = number(value)
		case "after":
			r.after = number(value)
		case "every":
			r.every = number(value)
		default:
			return nil, fmt.Errorf("a rule with %s=: use client=", word)
		}
	}
	return r, nil
}

// errorCode returns the code of an error's name or number, or 0.
func errorCode(text string) int16 {
	for code := int16(-1); code < 256; code++ {
		if e := kerr.TypedErrorForCode(code); e != nil && strings.EqualFold(e.Message, text) {
			return code
		}
	}
	code, _ := strconv.ParseInt(text, 10, 16)
	return int16(code)
}

// hits counts a request if it matches, and reports whether the rule acts on it.
func (r *rule) hits(client string, req kmsg.Request) bool {
	if !strings.EqualFold(r.api, kmsg.NameForKey(req.Key())) ||
		r.client != "" && r.client != client {
		return false
	}
	r.seen++
	n := r.seen - r.after
	return n > 0 && n%r.every == 0 && (r.times == 0 || n/r.every <= r.times)
}

func (p *player) fault(s step) {
	r, err := parseRule(s.subject())
	must(p.t, err)
	p.proxy.update(func() {
		if p.proxy.rules = append(p.proxy.rules, r); s.subject() == "off" {
			p.proxy.rules = nil
		}
	})
}

func (x *proxy) intercept(_ int32, clientID string, req kmsg.Request) (f realkafka.Fault) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if strings.HasPrefix(clientID, toolClientPrefix) {
		return f
	}
	name, alive := x.clients[clientID]
	if !alive {
		return realkafka.Fault{DropRequest: true}
	}
	switch req := req.(type) {
	case *kmsg.MetadataRequest:
		f.Then = x.hideSpareBrokers
	case *kmsg.ProduceRequest:
		drops := x.takeDrops(req)
		f.DropRequest, f.DropResponse = drops["request"], drops["ack"]
	}
	for _, r := range x.rules {
		if r.hits(name, req) {
			f.DropRequest = f.DropRequest || r.dropRequest
			f.DropResponse = f.DropResponse || r.dropResponse
			if f.Delay += r.delay; r.code != 0 && f.Response == nil {
				f.Response = refusal(req.(*kmsg.ProduceRequest), r.code)
			}
		}
	}
	return f
}

func (x *proxy) hideSpareBrokers(r kmsg.Response) {
	m := r.(*kmsg.MetadataResponse)
	m.Brokers = slices.DeleteFunc(m.Brokers,
		func(b kmsg.MetadataResponseBroker) bool { return b.NodeID >= x.brokers })
}

func (x *proxy) takeDrops(req *kmsg.ProduceRequest) map[string]bool {
	drops := map[string]bool{}
	for _, topic := range req.Topics {
		for _, partition := range topic.Partitions {
			b := batch.Batch(partition.Records)
			for records := b.Records(); records.Next(); {
				timestamp := b.TimestampOf(records.Record())
				drops[x.drops[timestamp]] = true
				delete(x.drops, timestamp)
			}
		}
	}
	return drops
}

func refusal(req *kmsg.ProduceRequest, code int16) kmsg.Response {
	response := req.ResponseKind().(*kmsg.ProduceResponse)
	for _, asked := range req.Topics {
		topic := kmsg.ProduceResponseTopic{Topic: asked.Topic, TopicID: asked.TopicID}
		for _, of := range asked.Partitions {
			partition := kmsg.NewProduceResponseTopicPartition()
			partition.Partition, partition.ErrorCode, partition.BaseOffset = of.Partition, code, -1
			topic.Partitions = append(topic.Partitions, partition)
		}
		response.Topics = append(response.Topics, topic)
	}
	return response
}
