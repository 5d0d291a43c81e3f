package main

import (
	"errors"
	"fmt"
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
	quiet, errQuiet := b.play(9, []string{quietHour}, "-story")
	loaded, errLoaded := b.play(1, []string{long, short}, "-story") // for bytes, which hardly vary
	sites, err := b.buildSites()
	if err := errors.Join(errQuiet, errLoaded, err); err != nil {
		return nil, err
	}
	var wasm [][][]float64 // by script, source and round
	err = b.node(&wasm, nil, "bench-story.js", append([]string{long, short}, sites...)...)
	if err != nil {
		return nil, err
	}
	return []row{
		compared("a minute with a failover, in wasm", "ms", wasm[1]),
		compared("ten minutes", "ms", wasm[0]).beside("one minute", wasm[1][0]),
		compared("the bytes that they allocate natively", "MB", loaded[0].memory).
			beside("one minute", loaded[1].memory[0]),
		compared("`wait 1h` without load, natively", "ms", quiet[0].ms),
	}, nil
}
