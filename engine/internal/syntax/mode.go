package syntax

import (
	"cmp"
	"slices"
	"strings"
)

// Mode says who acts: the script, or everybody while time passes. In the tables, it marks what only
// one mode has.
type Mode int

const (
	anyMode Mode = iota // of a parser: it reads lines without their script, and takes them all
	stepMode
	kafkaMode
)

func (m Mode) has(only Mode) bool { return m == anyMode || only == anyMode || m == only }

// NeedsKafkaMode reports whether only Kafka mode has the parameter, or this value for it.
func (v Value) NeedsKafkaMode() bool {
	hasSeveralChoices := v.spec().IsList && strings.Contains(v.Text, ",")
	return v.mode == kafkaMode || hasSeveralChoices
}

// in returns the command without what the mode lacks.
func (s spec) in(m Mode) *spec {
	for _, params := range []*[]param{&s.args, &s.settings, &s.options} {
		all := *params
		*params = nil
		for _, p := range all {
			if m.has(p.mode) {
				p.optional = p.optional && (p.mode == anyMode || m == anyMode) // as elect's BROKER
				*params = append(*params, p)
			}
		}
	}
	if m == stepMode {
		s.words = strings.TrimSuffix(strings.TrimSuffix(s.words, Controller), "|")
	} else if m == kafkaMode {
		s.summary = cmp.Or(kafkaSummaries[s.name], s.summary)
	}
	return &s
}

func (p *Parser) synopsis(c *Command) string { return c.in(p.mode).synopsis() }

// commandNames returns the names of the mode's commands.
func (m Mode) commandNames() (all []string) {
	for i := range specs {
		if m.has(specs[i].mode) {
			all = append(all, specs[i].name)
		}
	}
	return all
}

// Mode returns the mode that the lines so far have chosen.
func (p *Parser) Mode() Mode { return p.mode }

// IsKafkaMode reports whether the lines so far have chosen Kafka mode.
func (p *Parser) IsKafkaMode() bool { return p.mode == kafkaMode }

// configured returns the config lines so far as one command.
func (p *Parser) configured() *Command { return &Command{Values: p.configs} }

// Fork returns a parser for trying out a line as the next one, whatever the script's length.
func (p Parser) Fork() *Parser {
	p.commands, p.configs = 0, slices.Clip(p.configs)
	p.introduced = slices.Clip(p.introduced)
	return &p
}

// foreseeMode takes the mode from the config lines at the start of a text, so that a setting may
// come before the mode that it needs.
func (p *Parser) foreseeMode(text string) {
	if p.mode == anyMode || p.started {
		return
	}
	ahead := Parser{line: p.line}
	for line := range strings.SplitSeq(text, "\n") {
		l := ahead.newLexer(strings.TrimLeft(line, "\ufeff"))
		words, _ := l.words()
		if ahead.line++; words != nil && findSpec(words[0].text()) != findSpec("config") {
			return
		}
		for _, w := range words { // one at a time, so that a typo beside it does not hide the mode
			c := Command{spec: findSpec("config")}
			if name, _ := w.cut('='); strings.EqualFold(name.text(), "mode") {
				if _, err := ahead.setting(&c, w, nil); err == nil {
					p.mode, p.modeLine = stepMode+Mode(c.Get("mode").N), ahead.line
				}
			}
		}
	}
}

func checkConfig(p *Parser, c *Command) *Error {
	if p.started {
		return p.lateConfig(c)
	}
	next := *p
	if v := c.Get("mode"); v.Given() && p.mode != anyMode && p.line >= p.modeLine {
		if next.mode = stepMode + Mode(v.N); next.mode != p.mode {
			if err := next.checkMode(c, p.configs); err != nil {
				err.Column = v.Column
				return err
			}
		}
	}
	if err := next.checkMode(c, c.Values); err != nil {
		return err
	}
	all := Command{Values: slices.Clone(p.configs)}
	for _, v := range c.Values {
		all.Values = append(slices.DeleteFunc(all.Values,
			func(old Value) bool { return old.name == v.name }), v)
	}
	if fsync, n := all.Get("fsync"), all.Get("flush.messages"); fsync.Given() && n.Given() &&
		(fsync.N == 1) != (n.N == 1) {
		return p.fail(c.Column, errContradicts, "fsync="+fsync.Text, "flush.messages="+n.Text)
	}
	p.mode, p.configs = next.mode, all.Values
	return nil
}

// checkMode refuses a value that only the other mode has.
func (p *Parser) checkMode(c *Command, values []Value) *Error {
	for _, v := range values {
		switch isBroker := v.name == brokerArg.name; {
		case isBroker && (!p.mode.has(v.mode) || v.Text == Controller && p.mode == stepMode):
			return p.otherMode(v.Column, c.name+" "+v.Text, c.name)
		case !p.mode.has(v.mode):
			return p.otherMode(v.Column, v.label(), v.Subject())
		case p.mode == stepMode && v.NeedsKafkaMode():
			return p.otherMode(v.Column, v.label()+"="+v.Text, "")
		}
	}
	return nil
}

func (p *Parser) otherMode(column int, typed, name string) (err *Error) {
	if p.mode == kafkaMode {
		err = p.fail(column, errNotInKafkaMode, typed, p.say(cmp.Or(instead[name], noTransactions)))
	} else if err = p.fail(column, errNeedsKafkaMode, typed); stepSpelling(name) != "" {
		err.Message += p.say(orInStepMode, stepSpelling(name))
	}
	err.OtherMode = true
	return err
}

func stepSpelling(name string) string { return cmp.Or(synonyms[name], synonyms["config "+name]) }

var (
	errNeedsKafkaMode = message{"{0} needs Kafka mode: begin the script with config mode=kafka",
		"{0} ใช้ได้เฉพาะใน Kafka mode ให้ขึ้นต้น script ด้วย config mode=kafka"}
	orInStepMode      = message{", or use {0}", " หรือใช้ {0} แทน"}
	errNotInKafkaMode = message{"{0} cannot be used with mode=kafka: {1}",
		"ใช้ {0} กับ mode=kafka ไม่ได้ {1}"}
	orControllerElects = message{"; with config mode=kafka, the controller chooses one",
		" ถ้าใช้ config mode=kafka controller จะเลือกให้เอง"}
	errContradicts = message{"{0} contradicts {1}: remove one of them",
		"{0} ขัดกับ {1} ให้ลบออกหนึ่งอย่าง"}

	noTransactions = message{"transactions work only in step mode, so remove mode=kafka",
		"transaction มีเฉพาะใน step mode ให้ลบ mode=kafka ออก"}
	onlyStepMode = message{"it works only in step mode, so remove mode=kafka",
		"คำสั่งนี้มีเฉพาะใน step mode ให้ลบ mode=kafka ออก"}
	consumersAct = message{"a consumer polls, processes and commits by itself, " +
		"so write consumer NAME and then wait 5s",
		"consumer จะ poll, process และ commit เอง ให้เขียน consumer NAME แล้วตามด้วย wait 5s"}
	brokersClean = message{"brokers run retention and compaction by themselves, so write wait 5m",
		"broker จะ ทำ retention และ compaction เอง ให้เขียน wait 5m แทน"}
	producersNumber = message{"the producer numbers its batches by itself; " +
		"to make it retry, use --drop ack",
		"producer ใส่เลขให้ batch เอง ถ้าอยากให้ retry ให้ใช้ --drop ack"}
	delayByFault = message{"to hold up a response, write fault Produce,delay=5s,once and wait",
		"ถ้าจะให้ response มาช้า ให้เขียน fault Produce,delay=5s,once แล้ว wait"}
)

// instead says what to write in Kafka mode for what only step mode has, transactions apart.
var instead = map[string]message{
	"poll": consumersAct, "process": consumersAct, "commit": consumersAct,
	"retain": brokersClean, "compact": brokersClean,
	"--seq": producersNumber, "--epoch": producersNumber,
	"demo": onlyStepMode, "request": onlyStepMode,
	"--delay": delayByFault, "deliver": delayByFault,
	"resend": {"the producer retries by itself, so write wait 1s, or send the record again",
		"producer จะ retry เอง ให้เขียน wait 1s หรือ send record นั้นอีกครั้ง"},
	"replicate": {"followers fetch by themselves, so write wait 1s",
		"follower จะ fetch เอง ให้เขียน wait 1s แทน"},
	"rebalance": {"members join by themselves, so write wait 5s",
		"member จะ join เอง ให้เขียน wait 5s แทน"},
	"revoked": {"members rebalance by themselves, so expect assigned instead",
		"member จะ rebalance เอง ให้ expect assigned แทน"},
	"elect": {"the controller chooses the leader, so stop the leader and wait, " +
		"or write elect --preferred or elect --unclean",
		"controller เป็นคนเลือก leader ให้ stop leader แล้ว wait " +
			"หรือเขียน elect --preferred หรือ elect --unclean"},
	"--acks": {"acks is a setting of the producer, so write producer NAME acks=0|1|all",
		"acks เป็น setting ของ producer ให้เขียน producer NAME acks=0|1|all"},
	"--spacing": {"put wait between the sends, or write load N/s",
		"ให้ใส่ wait คั่นระหว่าง send หรือเขียน load N/s"},
	"--no-truncate": {"a broker always cuts off a damaged tail, so write restart without it",
		"broker จะตัดท้าย log ที่เสียทิ้งเสมอ ให้ restart โดยไม่ใส่ option นี้"},
}

// kafkaSummaries are for the commands that do something else in Kafka mode.
var kafkaSummaries = map[string]message{
	"send": {"hand records to the producer; a record is KEY=VALUE, or VALUE alone",
		"ส่ง record ให้ producer เขียน record เป็น KEY=VALUE หรือ VALUE อย่างเดียว"},
	"topic": {"create a topic, change its settings, or add partitions with partitions=N",
		"สร้าง topic แก้ setting ของ topic หรือเพิ่ม partition ด้วย partitions=N"},
	"heal": {"end a broker's isolation and slowness; by default of all",
		"ยกเลิก isolate และ slow ของ broker ถ้าไม่ระบุคือทุกตัว"},
	"wait": {"let everybody act, for example for 500ms, 30s or 1h",
		"ปล่อยให้ทุกตัวทำงานเองตามเวลาที่ระบุ เช่น 500ms, 30s หรือ 1h"},
	"elect": {"ask the controller for a preferred or an unclean election",
		"ขอให้ controller เลือก leader แบบ preferred หรือ unclean"},
}
