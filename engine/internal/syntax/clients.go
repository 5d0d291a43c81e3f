package syntax

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
)

// What Kafka mode's producers and consumers take.

const maxRate, maxLoadKeys = 1_000_000, 1000

var (
	useRate = message{"records a second, from 0 to 1000000/s, such as 5/s or 0.125/s",
		"จำนวน record ต่อวินาที ตั้งแต่ 0 ถึง 1000000/s เช่น 5/s หรือ 0.125/s"}
	useRule = message{"API,ACTION[,WHEN] without spaces, such as Produce,drop-response,once",
		"API,ACTION[,WHEN] โดยไม่เว้นวรรค เช่น Produce,drop-response,once"}
	orFaultOff = message{"; to lift all rules, write fault off",
		" ถ้าจะยกเลิกทุก rule ให้เขียน fault off"}
	errJavaRefuses = message{"Java's client refuses this with a ConfigException: {0}",
		"client ของ Java ไม่ยอมรับค่านี้และจะ throw ConfigException เพราะ {0}"}
	conflicts = map[meta.ProducerConflict]message{
		meta.IdempotenceNeedsRetries: {"enable.idempotence=true needs retries above 0",
			"enable.idempotence=true ต้องใช้ retries มากกว่า 0"},
		meta.IdempotenceNeedsAcksAll: {"enable.idempotence=true needs acks=all",
			"enable.idempotence=true ต้องใช้ acks=all"},
		meta.TooManyInFlight: {
			"max.in.flight.requests.per.connection above 5 needs enable.idempotence=false",
			"max.in.flight.requests.per.connection ที่เกิน 5 ต้องใช้ enable.idempotence=false"},
		meta.DeliveryTimeoutTooShort: {
			"delivery.timeout.ms must be at least linger.ms + request.timeout.ms, which is {0}",
			"delivery.timeout.ms ต้องไม่น้อยกว่า linger.ms + request.timeout.ms ซึ่งเท่ากับ {0}"},
	}
)

var (
	errNeedsFailOn = message{"--on-error needs a record that fails: add --fail-on VALUE",
		"--on-error ต้องมี record ที่ process ไม่ผ่าน ให้เพิ่ม --fail-on VALUE"}
	errFailOnTwice = message{"a consumer fails on one value: remove one --fail-on",
		"consumer หนึ่งตัวใส่ --fail-on ได้ค่าเดียว ให้ลบออกหนึ่งอัน"}
	orList       = message{", or several of them with commas", " หรือใส่หลายค่าโดยคั่นด้วย ,"}
	orSlowClient = message{", as in slow C 5s; to slow a consumer down, write rate NAME N/s",
		" เช่น slow C 5s ถ้าจะให้ consumer ช้าลง ให้เขียน rate NAME N/s"}
)

var (
	rateArg       = param{name: "N/s", kind: kindRate}
	failOnOption  = param{name: "--fail-on", kind: kindValue, hint: "VALUE", mode: kafkaMode}
	onErrorOption = param{
		name: "--on-error",
		kind: kindChoice,
		hint: "retry|skip|dead-letter",
		mode: kafkaMode,
	}
)

func readRate(text string) (int64, string, bool) {
	number, hasUnit := strings.CutSuffix(option.Fold(text), "/s")
	whole, decimals, _ := strings.Cut(number, ".")
	v, ok := option.Spec{Max: maxRate}.Read(whole)
	part, err := strconv.ParseUint((decimals + "000")[:3], 10, 16)
	rate := v.N*event.RateScale + int64(part)
	ok = ok && err == nil && len(decimals) <= 3 && !strings.HasPrefix(whole, "-")
	if !hasUnit {
		return 0, "0", ok && rate == 0
	}
	return rate, event.RateText(rate) + "/s", ok && rate <= maxRate*event.RateScale
}

// Rate returns what load or rate asks for: see event.RateScale.
func (c *Command) Rate() int64 { return c.Get(rateArg.name).N }

func clientSetting(s option.Spec, preset string) param {
	return param{name: s.Name, kind: kindSetting, mode: kafkaMode,
		setting: &meta.Key{Spec: s, Default: preset}}
}

func producerSettings() (all []param) {
	for _, k := range meta.ProducerKeys {
		p := clientSetting(k.Spec, "")
		preset, _ := p.read(word{{text: itoa(k.Default)}})
		p.setting.Default, all = preset.Text, append(all, p)
	}
	return all
}

// memberSettings are those of a consumer that need --group.
var memberSettings = []string{"session.timeout.ms", "max.poll.interval.ms",
	"partition.assignment.strategy"}

func consumerSettings() []param {
	time := func(name string, least int64) option.Spec {
		return option.Spec{Name: name, Kind: option.KindTime, Min: least, Max: math.MaxInt32}
	}
	all := []param{
		clientSetting(option.Spec{Name: "enable.auto.commit", Kind: option.KindSwitch,
			Choices: "true|false"}, "true"),
		clientSetting(time("auto.commit.interval.ms", 0), "5000"),
		clientSetting(option.Spec{Name: "auto.offset.reset", Kind: option.KindChoice,
			Choices: "earliest|latest|none"}, "latest"),
		clientSetting(option.Spec{Name: "max.poll.records", Min: 1, Max: math.MaxInt32}, "500"),
		clientSetting(time("request.timeout.ms", 0), "30000"),
		clientSetting(time("heartbeat.interval.ms", 1), "3000"),
	}
	for _, name := range memberSettings {
		k, _ := meta.Find(meta.KafkaScenario, name)
		all = append(all, clientSetting(k.Spec, k.Default))
	}
	return append(all, protocolSettings()...)
}

// shorthands are the options that stand for a client's setting in Kafka mode.
var shorthands = map[string]string{"--acks": "acks", "--idempotent": "enable.idempotence",
	"--auto-commit": "enable.auto.commit"}

// ProducerSettings returns those of a producer command in Kafka mode.
func (c *Command) ProducerSettings() (meta.ProducerSettings, meta.ProducerConflict) {
	given := map[string]int64{}
	for _, v := range c.Values {
		if name, ok := shorthands[v.name]; ok {
			given[name] = v.N
		} else if v.kind == kindSetting {
			given[v.name] = v.N
		}
	}
	return meta.ResolveProducer(given)
}

// WithoutSetting returns a client's command without a setting and its shorthand.
func (c *Command) WithoutSetting(name string) *Command {
	rest := &Command{spec: c.spec, Echo: []string{c.name}}
	for i, v := range c.Values {
		if v.name != name && shorthands[v.name] != name {
			rest.Values, rest.Echo = append(rest.Values, v), append(rest.Echo, c.Echo[1+i])
		}
	}
	return rest
}

// AutoCommits reports whether a consumer command leaves auto-commit on in Kafka mode.
func (c *Command) AutoCommits() bool {
	return !c.Has("--commit") && c.Number("enable.auto.commit", 1) == 1
}

// checkClient refuses a setting that its shorthand contradicts.
func checkClient(p *Parser, c *Command) *Error {
	for _, v := range c.Values {
		if long := c.Get(shorthands[v.name]); long.Given() && long.N != c.Get(v.name).N {
			return p.fail(long.Column, errContradicts, long.name+"="+long.Text, v.name)
		}
	}
	return nil
}

// ConflictText says why Java refuses a producer, whose delivery timeout must be leastMs or more.
func ConflictText(l narration.Language, c meta.ProducerConflict, leastMs int64) string {
	return language{l}.say(conflicts[c], itoa(leastMs))
}

func checkJavaProducer(p *Parser, c *Command) *Error {
	if acks := c.Get("--acks"); acks.N < -1 || acks.N > 1 {
		return p.fail(acks.Column, errInvalid, acks.name, option.Quote(acks.Text), p.or("0|1|all"))
	}
	if s, conflict := c.ProducerSettings(); conflict != "" {
		return p.fail(max(c.Get(string(conflict)).Column, c.Column), errJavaRefuses,
			ConflictText(p.words, conflict, s.LingerMs+s.RequestTimeoutMs))
	}
	return checkClient(p, c)
}

func checkConsumer(p *Parser, c *Command) *Error {
	needGroup := []string{"--auto-commit", "--instance", "heartbeat.interval.ms", GroupProtocol,
		RemoteAssignor}
	for _, name := range append(needGroup, memberSettings...) {
		if c.Has(name) && !c.Has(groupOption.name) {
			return p.fail(c.Get(name).Column, errNeedsGroup, name)
		}
	}
	if v := c.Get("--commit"); v.Given() &&
		(c.Has("--auto-commit") || c.Get("enable.auto.commit").N == 1) {
		return p.fail(v.Column, errContradicts, v.name, "enable.auto.commit=true")
	}
	if err := cmp.Or(checkFailOn(p, c), checkClient(p, c), checkProtocol(p, c)); err != nil {
		return err
	}
	if name := c.Get("NAME").Text; len(name) == 1 && !strings.Contains(p.letters, name) {
		p.letters += name
	}
	return nil
}

func checkFailOn(p *Parser, c *Command) *Error {
	failOn := c.Get(failOnOption.name)
	onError := c.Get(onErrorOption.name)
	if onError.Given() && !failOn.Given() {
		return p.fail(onError.Column, errNeedsFailOn)
	}
	for _, v := range c.Values {
		if v.name == failOnOption.name && v.Text != failOn.Text {
			return p.fail(failOn.Column, errFailOnTwice)
		}
	}
	return nil
}

// checkKill reads the name as a broker's, unless a consumer has it, or a producer has it and the
// cluster has no such broker.
func checkKill(p *Parser, c *Command) *Error {
	name := c.Get("NAME")
	broker, ok := brokerArg.read(word{{text: name.Text, column: name.Column}})
	if !ok || strings.Contains(p.letters, name.Text) {
		return nil
	}
	isInCluster := broker.N < p.configured().Number("replicas", 1)
	if isInCluster || !slices.Contains(p.namesOf("producer"), name.Text) {
		c.Values[0] = broker
		c.Echo[1] = broker.Text
	}
	return nil
}

func checkLoad(p *Parser, c *Command) *Error {
	if v := c.Get("--keys"); v.Given() && c.Rate() == 0 {
		return p.fail(v.Column, errExtra, v.name, "load 0")
	}
	return nil
}

func checkFault(p *Parser, c *Command) *Error {
	v := c.Get("RULE")
	if _, refusal := fault.Parse(string(v.Data), fault.Simulated); refusal != nil && v.Text != "off" {
		err := &Error{Line: p.line, Column: v.Column, Message: refusal.EN}
		if p.words.Thai {
			err.Message = refusal.TH
		}
		if !strings.Contains(v.Text, ",") {
			err.Message += p.say(orFaultOff)
		}
		return err
	}
	return nil
}

// FaultRule returns the rule of a fault command, or false for fault off. Its text and its names are
// safe to print, like every other name in a run.
func (c *Command) FaultRule() (fault.Rule, bool) {
	rule, refusal := fault.Parse(string(c.Get("RULE").Data), fault.Simulated)
	rule.Client, rule.Group = nameInRule(rule.Client), nameInRule(rule.Group)
	if !isPrintable(rule.Text) {
		rule.Text = strconv.Quote(rule.Text)
	}
	return rule, refusal == nil
}

// nameInRule writes a rule's client or group as the command that introduces it does.
func nameInRule(name string) string {
	if name == "" || strings.HasPrefix(name, `"`) && isPrintable(name) { // it has that form
		return name
	}
	return canonicalName(name)
}

func isPrintable(text string) bool {
	isSpecial := func(r rune) bool { return !strconv.IsPrint(r) }
	return utf8.ValidString(text) && !strings.ContainsFunc(text, isSpecial)
}

// ruleText writes a rule in quotes only if more than its commas and equals signs needs them.
func ruleText(rule string) string {
	isSpecial := func(r rune) bool { return r != ',' && r != '=' && literal.NeedsQuotes(r) }
	if strings.ContainsFunc(rule, isSpecial) || !utf8.ValidString(rule) {
		return literal.Quote([]byte(rule))
	}
	return rule
}
