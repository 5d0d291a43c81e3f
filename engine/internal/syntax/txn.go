package syntax

import (
	"slices"
	"strings"
)

// ReadCommitted is the value of --isolation that hides open and aborted transactions.
const ReadCommitted = "read_committed"

const txnStates = "Empty|Ongoing|PrepareCommit|PrepareAbort|CompleteCommit|CompleteAbort"

var (
	delayOption     = param{name: "--delay", mode: stepMode}
	isolationOption = param{name: "--isolation", kind: kindChoice,
		hint: "read_uncommitted|" + ReadCommitted, placeholder: "LEVEL"}

	txnArgs    = []param{{name: "argument", kind: kindChoice, hint: "begin|commit|abort|offsets"}}
	txnOptions = []param{fromOption,
		{name: "--consumer", kind: kindName, hint: "consumer", placeholder: "NAME"},
		dropOption, delayOption,
		{name: "--crash-after", kind: kindChoice, hint: "prepare|marker"}}
)

var (
	errNeedsTransactional = message{"--id needs --transactional",
		"--id ต้องใช้คู่กับ --transactional"}
	errTransactionalAcks = message{"a transactional producer needs acks=all: remove --acks",
		"transactional producer ต้องใช้ acks=all ให้ลบ --acks ออก"}
	errDelayAnd = message{"a delayed request arrives only at deliver: remove --delay or {0}",
		"request ที่ delay ไว้จะไปถึงตอน deliver เท่านั้น ให้ลบ --delay หรือ {0} ออก"}
)

func checkProducer(p *Parser, c *Command) *Error {
	switch id, acks := c.Get("--id"), c.Get("--acks"); {
	case p.mode == kafkaMode:
		return checkJavaProducer(p, c)
	case id.Given() && !c.Has("--transactional"):
		return p.fail(id.Column, errNeedsTransactional)
	case acks.Given() && acks.N != -1 && c.Has("--transactional"):
		return p.fail(acks.Column, errTransactionalAcks)
	}
	return nil
}

func checkTxn(p *Parser, c *Command) *Error {
	for _, option := range []struct {
		name    string
		applies []string
	}{
		{"--consumer", []string{"txn offsets"}},
		{"--drop", []string{"txn commit", "txn abort", "txn offsets"}},
		{"--delay", []string{"txn commit", "txn abort", "txn offsets"}},
		{"--crash-after", []string{"txn commit", "txn abort"}},
	} {
		v := c.Get(option.name)
		if v.Given() && !slices.Contains(option.applies, "txn "+c.Get("argument").Text) {
			return p.fail(v.Column, errUnused, option.name, p.or(strings.Join(option.applies, "|")))
		}
	}
	return checkDelay(p, c, "--drop")
}

// checkDelay refuses --delay together with one of these options.
func checkDelay(p *Parser, c *Command, others ...string) *Error {
	for _, name := range others {
		if delay := c.Get(delayOption.name); delay.Given() && c.Has(name) {
			return p.fail(delay.Column, errDelayAnd, name)
		}
	}
	return nil
}
