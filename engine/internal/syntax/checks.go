package syntax

import (
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
)

func checkTopic(p *Parser, c *Command) *Error {
	switch name := c.Get("NAME"); {
	case meta.CheckName(name.Text) == nil:
		return nil
	case name.Text == meta.OffsetsTopic && p.mode != stepMode:
		return checkOffsetsTopic(p, c)
	default:
		return p.fail(name.Column, errTopicName)
	}
}

// offsetsTopicSettings are those that a script may change for the groups' log.
const offsetsTopicSettings = "min.insync.replicas|unclean.leader.election.enable|flush.messages"

var errOffsetsTopicSetting = message{"for __consumer_offsets, topic can only set {0}",
	"สำหรับ __consumer_offsets คำสั่ง topic ตั้งได้แค่ {0}"}

func checkOffsetsTopic(p *Parser, c *Command) *Error {
	given := c.Values[1:] // the first is the name
	if len(given) == 0 {
		return p.fail(c.Column, errOffsetsTopicSetting, p.or(offsetsTopicSettings))
	}
	for _, v := range given {
		if !slices.Contains(strings.Split(offsetsTopicSettings, "|"), v.name) {
			return p.fail(v.Column, errOffsetsTopicSetting, p.or(offsetsTopicSettings))
		}
	}
	return nil
}

func checkFaults(p *Parser, c *Command) *Error {
	if crash := c.Get("--crash-after"); crash.Given() && c.Get("--drop").Text == "request" {
		return p.fail(crash.Column, errDropAndCrash)
	}
	if keep := c.Get("--keep"); keep.Given() && !c.Has("--crash-after") {
		return p.fail(keep.Column, errKeep)
	}
	return checkDelay(p, c, "--drop", "--crash-after")
}

func checkDelete(p *Parser, c *Command) *Error {
	c.Batch = []batch.NewRecord{{Key: c.Get("KEY").Data}}
	return checkFaults(p, c)
}

// checkMachine refuses the options of crash and restart for what is not a broker.
func checkMachine(p *Parser, c *Command) *Error {
	what := c.Broker().Text
	for _, v := range c.Values {
		if v.name != brokerArg.name && (what == Coordinator || what == Controller) {
			return p.fail(v.Column, errExtra, v.name, c.name+" "+what)
		}
	}
	return nil
}

func checkElect(p *Parser, c *Command) *Error {
	switch preferred := c.Get("--preferred"); {
	case preferred.Given() && c.Has("--unclean"):
		return p.fail(preferred.Column, errContradicts, preferred.name, "--unclean")
	case p.mode == kafkaMode && !preferred.Given() && !c.Has("--unclean"):
		return p.fail(c.Column, errMissing, p.or("--preferred|--unclean"), p.synopsis(c))
	case p.mode == stepMode && !c.Has(brokerArg.name):
		err := p.fail(c.Column, errMissing, brokerArg.name, p.synopsis(c))
		err.Message += p.say(orControllerElects)
		return err
	}
	return nil
}

// ShowsFrame reports whether the command is show frame.
func (c *Command) ShowsFrame() bool { return c.name == "show" && c.Get("argument").Text == "frame" }

func checkShow(p *Parser, c *Command) *Error {
	if c.ShowsFrame() && p.mode == kafkaMode {
		return p.otherMode(c.Get("argument").Column, "show frame", "request")
	}
	switch offset, isBatch := c.Get("OFFSET"), c.Get("argument").Text == "batch"; {
	case isBatch && !offset.Given():
		return p.fail(c.Column, errMissing, "OFFSET", "show batch OFFSET")
	case !isBatch && offset.Given():
		return p.fail(offset.Column, errExtra, offset.Text, "show "+c.Get("argument").Text)
	case c.ShowsFrame() && len(c.Values) > 1: // the frame belongs to no log
		option := c.Values[slices.IndexFunc(c.Values, func(v Value) bool { return v.name != "argument" })]
		return p.fail(option.Column, errExtra, option.name, "show frame")
	}
	return nil
}

func checkCompact(p *Parser, c *Command) *Error {
	if c.Has("--offsets") && len(c.Values) > 1 {
		return p.fail(c.Get("--offsets").Column, errOffsetsOnly)
	}
	return nil
}
