package syntax

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
)

// Advice on a word that its command has refused. It depends on the command and on the mode, since
// a spelling that helps after one command misleads after another.

var errNotTaken = message{"{0} does not take {1}", "{0} ไม่รับ {1}"}

// meantLines has what people type after a command, and the spelling that does it here.
var meantLines = map[string]string{
	"send --key": "send KEY=VALUE", "producer --key": "send KEY=VALUE", "delete --key": "delete KEY",
	"fetch --from-beginning": "fetch earliest", "fetch --offset": "fetch OFFSET",
	"poll --from-beginning": "seek earliest", "consumer --from-beginning": "seek earliest",
	"consumer --offset": "seek OFFSET", "seek --from-beginning": "seek earliest",
	"seek --to-earliest": "seek earliest", "seek --to-latest": "seek latest",
	"seek --to-offset": "seek OFFSET", "seek --group": "seek OFFSET --from NAME",
	"topic --replication-factor": "config replicas=N", "topic --create": "topic NAME",
	"topic --config": "topic NAME SETTING=VALUE", "heal all": "heal",
	"producer --request-required-acks": "producer NAME --acks 0|1|all",

	"show topics": "show partitions", "show group": "show groups", "show isr": "show replicas",
	"show leader": "show replicas", "show brokers": "show replicas",
}

// meantKafkaLines comes first in Kafka mode.
var meantKafkaLines = map[string]string{
	"consumer --from-beginning":    "consumer NAME auto.offset.reset=earliest",
	"consumer --offset":            "consumer NAME auto.offset.reset=earliest|latest",
	"consumer --consumer-property": "consumer NAME SETTING=VALUE",
	"producer --producer-property": "producer NAME SETTING=VALUE",
	"producer --rate":              "load N/s --from NAME",
	"isolate controller":           "isolate BROKER --controller",
	"elect --election-type":        "elect --preferred|--unclean",

	"load --rate": "load N/s", "load --throughput": "load N/s", "load off": "load 0",
	"load stop": "load 0", "stop load": "load 0", "stop controller": "crash controller",
	"heal controller": "heal", "slow off": "heal",

	"topic --alter":          "topic NAME SETTING=VALUE",
	"topic --add-config":     "topic NAME SETTING=VALUE",
	"consumer --poison":      "--fail-on VALUE",
	"consumer --dead-letter": "--on-error dead-letter",
	"consumer --dlq":         "--on-error dead-letter",
	"consumer --skip":        "--on-error skip",
	"reset --to-earliest":    "reset GROUP earliest",
	"reset --to-latest":      "reset GROUP latest",
	"reset --to-offset":      "reset GROUP OFFSET",
	"reset --shift-by":       "reset GROUP OFFSET",
	"reset --group":          "reset GROUP earliest|latest|OFFSET",
	"reset --execute":        "reset GROUP earliest|latest|OFFSET",
	"seek --group":           "reset GROUP earliest|latest|OFFSET",
}

var (
	useNoBroker = message{": name the broker, as in {0} B, or write {0} alone for the leader of {1}",
		" ให้ระบุชื่อ broker เช่น {0} B หรือเขียนแค่ {0} ถ้าหมายถึง leader ของ {1}"}
	useBatchNumber = message{": use a batch's number, as in resend 3, and not its sequence numbers",
		" ให้ใช้เลขของ batch เช่น resend 3 ไม่ใช่เลข seq"}
	useEdits = message{": give each edit its option, and write its bytes without spaces, " +
		"as in --set 125=73 --set 75=dcb86ecc",
		" ให้ใส่ option หน้าทุกจุดที่แก้ และเขียน byte ติดกัน เช่น --set 125=73 --set 75=dcb86ecc"}
	useRange = message{": use = with a value or a range, as in lag=0..5",
		" ให้ใช้ = ตามด้วยค่าหรือช่วง เช่น lag=0..5"}
)

// advise replaces the error for a word of a command, if it can tell what was meant. isOption says
// that the word was read as an option.
func (p *Parser) advise(c *Command, w word, isOption bool, err *Error) *Error {
	typed, own := option.Fold(w[0].text), c.in(p.mode)
	if !isOption && strings.HasPrefix(typed, "-") { // an option with one dash
		typed = "-" + typed
		if near := option.Near(typed, names(own.options)); len(near) == 1 {
			typed = strings.TrimPrefix(near[0], "--")
		}
	}
	advice := ""
	switch spelling := p.meantSpelling(own, typed); {
	case w[0].quoted || err.Column != w.column(): // or the word is right, and its value is wrong
	case spelling != "":
		advice = p.say(didYouMean, spelling)
		if c.records {
			advice += p.say(quoteIfValue)
		}
	case typed == "leader" && actsOnLeader(own):
		advice = p.say(useNoBroker, c.name, event.FirstTopic+"-0")
	case c.name == "topic" && c.Get("NAME").Text == "create" && len(w) == 1:
		advice = p.say(didYouMean, "topic "+Brief(literal.Quote(w.data())))
	case c.name == "demo" && isSectionOf(c.Get("NAME").Text, typed):
		advice = p.say(didYouMean, untilOption.name+" "+typed)
	case c.name == "request" && !isOption:
		advice = p.say(useEdits)
	case c.name == "resend" && !isOption && strings.Contains(typed, ".."):
		advice = p.say(useBatchNumber)
	case c.name == "expect" && strings.ContainsAny(typed, "<>"):
		advice = p.say(useRange)
	}
	if advice != "" {
		err.Message = p.say(errNotTaken, c.name, option.Quote(w.text())) + advice
	}
	return err
}

// actsOnLeader reports whether a command without its broker acts on the first partition's leader.
func actsOnLeader(s *spec) bool {
	return slices.Contains([]string{"stop", "crash", "restart", "isolate"}, s.name)
}

// meantSpelling returns what a refused word most likely stands for, or "".
func (p *Parser) meantSpelling(s *spec, typed string) string {
	key := s.name + " " + typed
	if p.mode == kafkaMode && meantKafkaLines[key] != "" {
		return meantKafkaLines[key]
	}
	if o := findParam(s.options, "--"+typed); o != nil { // an option without its dashes
		return o.optionUsage()
	}
	name, isOption := strings.CutPrefix(typed, "--")
	if isOption && findParam(s.options, typed) == nil { // a setting, written as an option
		setting := s.findName(strings.ReplaceAll(name, "-", "."))
		if setting != nil && p.mode.has(setting.mode) {
			return setting.label() + "=VALUE"
		}
	}
	return meantLines[key]
}

var orAlterTopic = message{"; to change a topic here, write topic NAME {0}",
	" ถ้าจะแก้ค่าของ topic ตรงนี้ ให้เขียน topic NAME {0}"}

// lateConfig returns the error for a config line that follows another command.
func (p *Parser) lateConfig(c *Command) *Error {
	if p.hasDemo {
		return p.fail(c.Column, errDemoAndConfig)
	}
	err := p.fail(c.Column, errLateConfig)
	first := c.Values[0]
	if p.mode == kafkaMode && first.setting.Topic {
		err.Message += p.say(orAlterTopic, first.label()+"="+first.Text)
	}
	return err
}
