//go:build linux || darwin

package compat

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kafkaapi"
	"kaenlog/scripts/kafkatest"
)

func TestFaultRulesAreCompatible(t *testing.T) {
	t.Parallel()
	f := slices.Concat(acceptedRules(), builtKlog(t).faultFlag(t))
	for _, rules := range []string{
		"Produce,drop-request", "Produce,drop-response,always", "Produce,drop-response,every=2",
		"Produce,delay=1ms,once", "Produce,delay=1d,topic=b", "Produce,error=-1,every=3",
		"Produce,topic=b,error=NOT_LEADER_OR_FOLLOWER,once", "Produce,topic=B,error=6",
		"produce,ONCE,Error=request_timed_out", "Produce,topic=a,error=32767,every=2",
		"OffsetCommit,group=b,error=REBALANCE_IN_PROGRESS", "OffsetCommit,group=a,drop-response,once",
		"OffsetCommit,topic=a,group=b,drop-request",
		"Produce,error=6,once Produce,drop-request,once Produce,drop-response,once",
		"Produce,topic=b,error=6 Produce,error=7",
		"Produce,delay=1s Produce,delay=1m,once Produce,drop-request,every=2",
	} {
		f.add("%s: %s", rules, effectsOf(t, rules))
	}
	requireReleased(t, "faults.txt", f)
}

// acceptedRules lists the APIs that a rule can name, with their filters.
func acceptedRules() (f facts) {
	for key := range int16(kmsg.MaxKey + 1) {
		for _, filter := range []string{"", ",topic=a", ",group=a", ",client=a"} {
			rule := kmsg.NameForKey(key) + filter + ",drop-request"
			if new(kafkaapi.Config).AddFault(rule) == nil {
				f.add("accepts %s", rule)
			}
		}
	}
	return f
}

// effectsOf sends four requests under the rules, and one after lifting them. They alternate
// between the topics, and the groups, a and b.
func effectsOf(t *testing.T, rules string) string {
	b, _ := kafkatest.Start(t, kafkaapi.Config{})
	var delayMs int64
	c := clientOf(t, b, &kafkaapi.Conn{Wait: func(_ <-chan struct{}, ms int64) bool {
		delayMs += ms
		return false
	}})
	c.metadata(true, "a", "b")
	var lifts []func()
	for rule := range strings.FieldsSeq(rules) {
		lift, err := b.AddFault(rule)
		check(t, err)
		lifts = append(lifts, lift)
	}
	var effects facts
	attempt := func(name string) {
		request := produceRequest(name, 0, newBatch{}.of(t, "tea"))
		if strings.HasPrefix(rules, "OffsetCommit") {
			request = commitRequest(name, name, 1)
		}
		delayMs = 0
		outcome := c.outcome(request)
		effects.add("%s %s after %d ms", name, outcome, delayMs)
	}
	for _, name := range []string{"a", "b", "a", "b"} {
		attempt(name)
	}
	for _, lift := range lifts {
		lift()
	}
	attempt("a")
	effects.add("log ends %d and %d", c.listOffset("a", 0, -1), c.listOffset("b", 0, -1))
	return strings.Join(effects, ", ")
}

// outcome returns how a Produce or OffsetCommit request for one partition ends.
func (c client) outcome(request kmsg.Request) string {
	response, err := c.try(request)
	if err != nil {
		return "closed"
	}
	if r, ok := response.(*kmsg.ProduceResponse); ok {
		return fmt.Sprint("error ", r.Topics[0].Partitions[0].ErrorCode)
	}
	r := response.(*kmsg.OffsetCommitResponse)
	return fmt.Sprint("error ", r.Topics[0].Partitions[0].ErrorCode)
}

func (k klog) faultFlag(t *testing.T) (f facts) {
	const flags = "--fault Produce,error=6,once --fault Produce,drop-response,every=2"
	b := k.serve(t, "", flags)
	b.metadata(true, "a")
	for i := range 3 {
		f.add("klog serve %s: request %d: %s", flags, i+1,
			b.outcome(produceRequest("a", 0, newBatch{}.of(t, "tea"))))
	}
	_, status := k.run(t, "", "serve --addr 127.0.0.1:0 --fault Produce,no-such-action")
	f.add("klog serve with an invalid rule: exit status %d", status)
	return f
}
