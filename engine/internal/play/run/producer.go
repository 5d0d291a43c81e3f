package run

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/syntax"
)

// defaultProducer names the producer of a script that starts none.
const defaultProducer = syntax.DefaultProducer

// faultsOf returns the faults that a command's options ask for.
func faultsOf(c *command) sim.Faults {
	faults := sim.Faults{
		DropRequest: c.Get("--drop").Text == "request",
		DropAck:     c.Get("--drop").Text == "ack",
		Delay:       c.Has("--delay"),
		Keep:        c.Get("--keep").N,
	}
	if c.Has("--crash-after") {
		faults.CrashAfter = event.Receive + event.Stage(c.Get("--crash-after").N)
	}
	return faults
}
