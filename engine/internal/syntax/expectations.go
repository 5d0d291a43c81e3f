package syntax

import (
	"math"
	"slices"
	"strings"
)

// expectations are the names that expect takes.
var expectations = []param{
	{name: "log-start", kind: kindInt},
	{name: "log-end", kind: kindInt},
	{name: "high-watermark", kind: kindInt},
	{name: "segments", kind: kindInt},
	{name: "log", kind: kindValues},
	{name: "error", kind: kindError},
	{name: "verdict", kind: kindVerdict},
	{name: "base-offset", kind: kindInt, min: -1},
	{name: "partition", kind: kindOffsets},
	{name: "values", kind: kindValues},
	{name: "offsets", kind: kindOffsets},
	{name: "keys", kind: kindValues},
	{name: "leader", kind: kindChoice, hint: BrokerNames + "|none"},
	{name: "leader-epoch", kind: kindInt},
	{name: "isr", kind: kindBrokers},
	{name: "processed", kind: kindValues},
	{name: "position", kind: kindInt, min: -1},
	{name: "committed", kind: kindInt, min: -1},
	{name: "lost", kind: kindInt},
	{name: "repeated", kind: kindInt},
	{name: "bytes-read", kind: kindSize},
	{name: "batch-bytes", kind: kindSize},
	{name: "index-entries", kind: kindInt},
	{name: "assigned", kind: kindPartitions},
	{name: "revoked", kind: kindPartitions, mode: stepMode},
	{name: "members", kind: kindNames},
	{name: "idle", kind: kindInt},
	{name: "generation", kind: kindInt, min: -1},
	{name: "group-state", kind: kindChoice,
		hint: "Empty|PreparingRebalance|CompletingRebalance|Stable|Dead|Assigning|Reconciling"},
	{name: "lag", kind: kindInt, min: math.MinInt64},
	{name: "last-stable", kind: kindInt},
	{name: "readable", kind: kindValues},
	{name: "aborted", kind: kindValues},
	{name: "markers", kind: kindMarkers},
	{name: "txn-state", kind: kindChoice, hint: txnStates, mode: stepMode},
	{name: "sms", kind: kindValues, mode: stepMode},
	{name: "acknowledged", kind: kindValues},
	{name: "acknowledged-lost", kind: kindValues},
	{name: "duplicated", kind: kindValues},
	{name: "elr", kind: kindBrokers, mode: kafkaMode},
	{name: "failed", kind: kindValues, mode: kafkaMode},
	{name: "reordered", kind: kindValues, mode: kafkaMode},
	{name: "skipped", kind: kindValues, mode: kafkaMode},
	{name: "slowest-ack", kind: kindDuration, mode: kafkaMode},
	{name: "coordinator", kind: kindChoice, hint: BrokerNames + "|none", mode: kafkaMode},
	{name: "handled", kind: kindValues, mode: kafkaMode},
	{name: "out-of-order", kind: kindValues, mode: kafkaMode},
	{name: "max-latency", kind: kindDuration, mode: kafkaMode},
}

// The expectations that --on, --group and --from apply to.
var (
	perBroker = []string{"log-start", "log-end", "high-watermark", "segments", "log",
		"last-stable", "readable", "aborted", "markers"}
	perGroup = []string{"processed", "committed", "lost", "repeated", "assigned", "revoked",
		"members", "idle", "generation", "group-state", "lag", "skipped", "handled", "out-of-order",
		"max-latency"}
	perConsumer = append([]string{"position"}, perGroup...)
	takesGroup  = slices.Concat(perGroup, []string{"coordinator"}) // all groups have the same one
)

var anyOrderOption = param{name: "--any-order"}

// lists are the expectations that --any-order applies to.
var lists = names(slices.DeleteFunc(slices.Clone(expectations),
	func(p param) bool { return !p.isList() }))

// IgnoresOrder reports whether one of the command's expectations is a list in any order.
func (c *Command) IgnoresOrder(v Value) bool { return v.isList() && c.Has(anyOrderOption.name) }

// IsOfConsumer reports whether an expectation is about a consumer or its group.
func IsOfConsumer(name string) bool { return slices.Contains(perConsumer, name) }

// IsOfBroker reports whether an expectation is about one broker's log.
func IsOfBroker(name string) bool { return slices.Contains(perBroker, name) }

// ExpectationNames returns the names that expect takes.
func ExpectationNames() []string { return names(expectations) }

func checkExpect(p *Parser, c *Command) *Error {
	for _, v := range c.Values {
		if p.mode == stepMode && (v.name == "leader" && v.Text == "none" ||
			v.name == "error" && strings.HasSuffix(v.Text, "Exception")) {
			return p.otherMode(v.Column, v.name+"="+v.Text, "")
		}
	}
	for _, option := range []struct {
		name    string
		applies []string
	}{{onOption.name, perBroker}, {groupOption.name, takesGroup}, {fromConsumer.name, perConsumer},
		{anyOrderOption.name, lists}} {
		applies := func(v Value) bool { return slices.Contains(option.applies, v.Subject()) }
		if v := c.Get(option.name); v.Given() && !slices.ContainsFunc(c.Values, applies) {
			return p.fail(v.Column, errUnused, option.name, p.or(strings.Join(option.applies, "|")))
		}
	}
	switch group := c.Get(groupOption.name); {
	case group.Given() && c.Has(fromConsumer.name):
		return p.fail(group.Column, errFromAndGroup)
	case group.Given() && c.Has("position"):
		return p.fail(group.Column, errGroupPosition)
	}
	return nil
}
