package syntax

import (
	"cmp"
	"strings"

	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
)

// synonyms has what people try for a command, an option, or a name after config or expect, and the
// spelling that does it here.
var synonyms = map[string]string{
	"produce": "send", "write": "send", "retry": "resend", "consume": "poll", "read": "fetch",
	"sleep": "wait", "kill": "crash", "start": "restart", "sync": "fsync", "flush": "fsync",
	"assert": "expect", "clean": "compact", "failover": "elect", "create": "topic",
	"create-topic": "topic", "partitions": "config partitions=N", "subscribe": "consumer",
	"partition": "isolate", "join": "rebalance", "close": "leave", "unsubscribe": "leave",
	"pause": "freeze", "resume": "thaw", "unfreeze": "thaw", "rewind": "seek", "replay": "seek",
	"group": "consumer NAME --group G", "transaction": "txn", "begin": "txn begin",
	"abort": "txn abort", "rollback": "txn abort", "status": "show",
	"unplug": "crash", "disconnect": "isolate", "run": "wait", "reset": "seek",
	"produce-demo": "demo produce", "dedup-demo": "demo dedup", "recovery-demo": "demo recovery",

	"--partitions":       "topic NAME partitions=N",
	"--isolation-level":  "--isolation read_committed",
	"--read-committed":   "--isolation read_committed",
	"--transactional-id": "--transactional --id ID",

	"config replication.factor":             "config replicas=N",
	"config unclean.leader.election.enable": "elect BROKER --unclean",
	"config acks":                           "producer NAME --acks 0|1|all",
	"config enable.idempotence":             "producer NAME --idempotent",
	"config idempotent":                     "producer NAME --idempotent",
	"config retries":                        "resend",
	"config fetch.min.bytes":                "fetch OFFSET --min-bytes N",
	"config fetch.max.bytes":                "fetch OFFSET --max-bytes N",
	"config max.partition.fetch.bytes":      "fetch OFFSET --max-bytes N",
	"config fetch.max.wait.ms":              "fetch OFFSET --max-wait DURATION",
	"config max.poll.records":               "poll N",
	"config group.id":                       "consumer NAME --group G",
	"config group.instance.id":              "consumer NAME --group G --instance ID",
	"config enable.auto.commit":             "consumer NAME --group G --auto-commit",
	"config transactional.id":               "producer NAME --transactional --id ID",
	"config isolation.level":                "consumer NAME --isolation read_committed",

	"config brokers":           "config replicas=N",
	"config topic":             "topic NAME",
	"topic replication.factor": "config replicas=N",

	"expect hw": "high-watermark", "expect leo": "log-end", "expect log-end-offset": "log-end",
	"expect log-start-offset": "log-start", "expect state": "group-state",
	"expect assignment": "assigned", "expect lso": "last-stable",
	"expect last-stable-offset": "last-stable", "expect transaction-state": "txn-state",
}

// explanations are for Kafka's names that have no spelling here.
var explanations = map[string]message{
	"config linger.ms":               oneBatch,
	"config batch.size":              oneBatch,
	"config auto.commit.interval.ms": {": it is always 5000 here", " ที่นี่เป็น 5000 เสมอ"},
	"config heartbeat.interval.ms": {": here a running member heartbeats all the time",
		" ที่นี่ member ที่ทำงานอยู่จะส่ง heartbeat ตลอดเวลา"},
}

var oneBatch = message{": the records of one send go together, and at once",
	" record ใน send เดียวกันจะส่งไปด้วยกันทันที"}

// unknown reports a name that does not exist, with the likely one or else all of them. c is the
// command that the name follows as NAME=VALUE, or nil.
func (p *Parser) unknown(c *Command, w word, m message, known []string) *Error {
	err, key := p.fail(w.column(), m, option.Quote(w.text())), option.Fold(w.text())
	if c != nil {
		key = c.name + " " + key
	}
	home := homeOf(c, w.text())
	if home != "" && p.mode == kafkaMode {
		err.Message += p.say(didYouMean, home)
	} else if p.mode == kafkaMode && strings.Contains(key, "transaction") {
		return p.otherMode(w.column(), option.Quote(w.text()), "txn")
	} else if why, ok := explanations[key]; ok {
		err.Message += p.say(why)
	} else if spelling := p.synonym(key); spelling != "" {
		err.Message += p.say(didYouMean, spelling)
	} else if hint := p.settingHint(w.text()); c != nil && c.takesSettings() && hint != "" {
		err.Message += hint
	} else if near := option.Near(w.text(), known); near != nil {
		err.Message += p.say(didYouMean, p.or(strings.Join(near, "|")))
	} else if known != nil {
		err.Message += p.say(useOneOf, p.or(strings.Join(known, "|")))
	}
	if home != "" && p.mode == stepMode && !strings.HasPrefix(home, "config") {
		err.Message += p.say(inKafkaMode, home)
	}
	return err
}

var inKafkaMode = message{" (with config mode=kafka, write {0})",
	" (ถ้าใช้ config mode=kafka ให้เขียน {0})"}

// homeOf returns how to give a setting that another command than c takes, or "".
func homeOf(c *Command, name string) string {
	for _, start := range []string{"config", "producer NAME", "consumer NAME"} {
		p := findSpec(strings.Fields(start)[0]).findName(name)
		if p != nil && c != nil && c.name != "expect" {
			return start + " " + p.name + "=VALUE"
		}
	}
	return ""
}

// synonym returns the spelling in the parser's mode for a key of synonyms, or "".
func (p *Parser) synonym(key string) string {
	if p.mode != kafkaMode {
		return synonyms[key]
	}
	if _, setting, ok := strings.Cut(key, " "); ok &&
		strings.Contains(synonyms["config "+setting], " NAME --") {
		key = "config " + setting // an option of a client, such as for group.id
	}
	return cmp.Or(kafkaSynonyms[key], synonyms[key])
}

var kafkaSynonyms = map[string]string{"retry": "wait", "consume": "consumer", "clean": "wait 5m",
	"join": "consumer NAME --group G", "failover": "stop", "shutdown": "stop", "speed": "rate",
	"throttle": "slow", "delay": "slow", "reset-offsets": "reset", "alter": "topic NAME SETTING=VALUE"}

// minForeignLines is how many lines must be like no command before a text counts as no script.
const minForeignLines = 3

// condense lists the commands only once in a script's errors. If the lines that are like no command
// outnumber the good ones, it returns one error about the whole text.
func (p *Parser) condense(errs []*Error, goodLines int) []*Error {
	list := p.say(useOneOf, p.or(strings.Join(p.mode.commandNames(), "|")))
	var foreign []*Error
	for _, err := range errs {
		if short, ok := strings.CutSuffix(err.Message, list); ok {
			err.Message, foreign = short, append(foreign, err)
		}
	}
	if len(foreign) >= minForeignLines && len(foreign) > goodLines {
		foreign[0].Message += p.say(notAScript)
		return foreign[:1]
	} else if foreign != nil {
		foreign[0].Message += list
	}
	return errs
}

// strayValue returns what a word without a name was probably meant as, or "": a topic's number of
// partitions, or the unit of the value before it.
func (c *Command) strayValue(w word) string {
	if _, isNumber := option.Int(w.text()); isNumber && c.name == "topic" {
		return "partitions=" + option.Fold(w.text())
	}
	if n := len(c.Values); n > 0 && c.takesSettings() {
		last := c.Values[n-1]
		joined := word{{text: last.Text + w.text()}}
		if v, ok := last.param.read(joined); ok && v.N > 0 {
			return last.param.label() + "=" + literal.Quote(joined.data())
		}
	}
	return ""
}

func (p *Parser) unknownOption(c *Command, w word) *Error {
	if option.Fold(w.text()) == onOption.name && findParam(c.args, brokerArg.name) != nil {
		return p.fail(w.column(), errNoOn, c.name)
	}
	if c.name == "demo" && addsSection(option.Fold(w.text())) {
		return p.fail(w.column(), errAlwaysRuns, option.Fold(w.text()))
	}
	if s := p.ownerOf(option.Fold(w.text())); s != nil {
		return p.fail(w.column(), errOtherOption, option.Fold(w.text()), c.name, s.synopsis())
	}
	err := p.unknown(nil, w, errOption, names(c.in(p.mode).options))
	if c.records {
		err.Message += p.say(quoteIfValue)
	} else if c.in(p.mode).options == nil && synonyms[option.Fold(w.text())] == "" {
		err.Message += p.say(useOneOf, p.synopsis(c))
	}
	return err
}

// ownerOf returns the first of the mode's commands that has an option, or nil. It is demo only if
// no other has it, because demo borrows --acks and --seq.
func (p *Parser) ownerOf(name string) (owner *spec) {
	for i := range specs {
		s := specs[i].in(p.mode)
		hasIt := p.mode.has(s.mode) && findParam(s.options, name) != nil
		if hasIt && (owner == nil || owner.name == "demo") {
			owner = s
		}
	}
	return owner
}
