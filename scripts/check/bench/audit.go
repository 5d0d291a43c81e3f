package main

import (
	"fmt"
	"strings"
	"time"
)

// auditedClients leave nothing unknown and nothing to fix, and most problems stay unfound. So each
// kind of topic takes one whole search, and there is no remedy.
const auditedClients = "auto.offset.reset=earliest\nmax.in.flight.requests.per.connection=1\n"

// auditInput has the clients, and topics of up to three kinds.
func auditInput(topics int) string {
	kinds := []struct{ replicas, minISR int }{{3, 2}, {4, 2}, {4, 3}}
	var text strings.Builder
	text.WriteString(auditedClients)
	for i := range topics {
		k := kinds[i%len(kinds)]
		fmt.Fprintf(&text, "Topic: t%d ReplicationFactor: %d Configs: min.insync.replicas=%d\n",
			i, k.replicas, k.minISR)
	}
	return text.String()
}

func (b *bench) audit() ([]row, error) {
	binaries, err := b.buildKlog()
	if err != nil {
		return nil, err
	}
	inputs := []string{auditInput(1), auditInput(50)}
	each, err := sampleEach(b.ctx, 5, inputs, binaries, func(input, klog string) (cost, error) {
		cmd := b.command(b.dir, klog, "audit", "-")
		cmd.Stdin = strings.NewReader(input)
		start := time.Now()
		err := cmd.Run()
		return cost{ms: msSince(start)}, err
	})
	if err != nil {
		return nil, err
	}
	one := compared("`klog audit`, two faults", "ms", each[0].ms)
	many := compared("with 50 topics of three kinds", "ms", each[1].ms)
	return []row{one, many.beside("one topic", one.Values)}, nil
}
