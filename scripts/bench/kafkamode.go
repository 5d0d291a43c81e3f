package main

import (
	"errors"
	"fmt"

	"kaenlog/engine/scenario"
)

const cluster = `config mode=kafka replicas=3 partitions=3 min.insync.replicas=2
producer till
consumer ann --group cooks auto.offset.reset=earliest
consumer bob --group cooks auto.offset.reset=earliest
`

const quietHour = cluster + "send tea\nwait 1h\nexpect --group cooks processed=tea lag=0"

// underLoad returns a scenario that lasts some minutes, with a failover after a third of them.
func underLoad(minutes int) string {
	return cluster + fmt.Sprintf(`load 10/s
wait %[1]ds
kill A
wait %[1]ds
expect leader=B
restart A
wait %[1]ds
expect --group cooks isr=A,B,C acknowledged-lost= processed-count=%d`, 20*minutes, 600*minutes)
}

// kafkaMode measures a cluster that acts by itself.
func (b *bench) kafkaMode() ([]row, error) {
	long, short := underLoad(10), underLoad(1)
	withStory := player(scenario.Options{JSON: true, Story: true})
	native, errNative := sample(b.ctx, 3, []string{long, short}, withStory)
	quiet, errQuiet := sample(b.ctx, 9, []string{quietHour}, withStory)
	site, err := b.build([]string{b.root}, nil, "run", "./scripts/site", "build", "-out", "OUT")
	if err := errors.Join(errNative, errQuiet, err); err != nil {
		return nil, err
	}
	var wasm [][]float64
	if err := b.node(&wasm, "bench-story.js", site[0], long, short); err != nil {
		return nil, err
	}
	minute := baseline{Name: "one minute", Target: 12}
	return []row{
		{What: "a minute with a failover, in wasm", Unit: "ms", Values: wasm[1], Target: 60_000 / 50},
		compared("ten minutes", "ms", wasm, minute),
		compared("the bytes that they allocate natively", "MB", native.memory, minute),
		{What: "`wait 1h` without load, natively", Unit: "ms", Values: quiet.ms[0], Target: 1000},
	}, nil
}
