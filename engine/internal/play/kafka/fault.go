package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
)

// AddFault sets a rule for the clients' requests that are read from now on. It counts them at all
// brokers together.
func (c *Cluster) AddFault(r fault.Rule) {
	c.faults.Add(r)
	c.Emit(nil, event.FaultsChanged{Rule: r.Text})
}

// LiftFaults removes all rules.
func (c *Cluster) LiftFaults() {
	c.faults = fault.Set{}
	c.Emit(nil, event.FaultsChanged{})
}

// intercept counts a client's request, and reports the rules that act on it. The caller carries out
// their actions.
func (c *Cluster) intercept(from, to event.Actor, api, group string, topics ...string) fault.Hits {
	c.Spend(c.faults.Len())
	hits := c.faults.Count(api, from.Name, topics, []string{group})
	for _, r := range hits {
		c.Emit(nil, event.FaultInjected{Client: from, To: to, API: api, DelayMs: r.DelayMs, Err: r.Code,
			DropRequest: r.Action == fault.DropRequest, DropResponse: r.Action == fault.DropResponse})
	}
	return hits
}
