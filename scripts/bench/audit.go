package main

import (
	"errors"
	"strings"
	"time"

	"kaenlog/engine/audit"
)

// audit measures settings with which four problems stay open, so that every history is played.
func (b *bench) audit() ([]row, error) {
	const args = "--set min.insync.replicas=2 --set auto.offset.reset=earliest " +
		"--set max.in.flight.requests.per.connection=1"
	all, err := sample(b.ctx, 3, []string{args}, func(args string) (cost, error) {
		start := time.Now()
		if r := audit.Command(nil).Run(strings.Fields(args)); r.Exit != 0 {
			return cost{}, errors.New(r.Stderr)
		}
		return cost{ms: msSince(start)}, nil
	})
	return []row{{What: "`klog audit`, two faults", Unit: "ms", Values: all.ms[0], Target: 5000}}, err
}
