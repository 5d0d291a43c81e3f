package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
)

// AddFault adds a rule for the clients' requests that are read from now on. The rule counts the
// requests to all brokers together.
func (c *Cluster) AddFault(rule fault.Rule) {
	c.faults.Add(rule)
	c.Emit(nil, event.FaultsChanged{Rule: rule.Text})
}

// LiftFaults removes all rules.
func (c *Cluster) LiftFaults() {
	c.faults = fault.Set{}
	c.Emit(nil, event.FaultsChanged{})
}

// intercept counts a client's request. It returns the rules that act on it, and emits an event for
// each. The caller carries out their actions.
func (c *Cluster) intercept(from, to event.Actor, api, group string, topics ...string) fault.Hits {
	c.Spend(c.faults.Len())
	hits := c.faults.Count(api, from.Name, topics, []string{group})
	for _, rule := range hits {
		c.Emit(nil, event.FaultInjected{
			Client:       from,
			To:           to,
			API:          api,
			DelayMs:      rule.DelayMs,
			Err:          rule.Code,
			DropRequest:  rule.Action == fault.DropRequest,
			DropResponse: rule.Action == fault.DropResponse,
		})
	}
	return hits
}
