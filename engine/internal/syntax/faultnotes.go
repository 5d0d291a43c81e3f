package syntax

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/text/option"
)

// A fault rule that matches no request is valid, but lets a test pass without its fault.

// DefaultProducer is the producer that a script starts by sending without one.
const DefaultProducer = "app"

// maxCompared is how many of a script's names are compared with a misspelt one.
const maxCompared = 50

var (
	noteNoMatch = message{"this rule matches no request: {0}",
		"rule นี้ไม่ตรงกับ request ใดเลย เพราะ{0}"}
	noteNoSuchName = message{"the script has no {0} {1}", " script ไม่มี {0} ชื่อ {1}"}
	noteMeantName  = message{"; did you mean {0}?", " หมายถึง {0} หรือเปล่า"}
	noteIsBroker   = message{"{0} is a broker, and rules act only on producers and consumers; " +
		"to cut a broker off, write isolate {0}",
		" {0} เป็น broker แต่ rule มีผลกับ producer และ consumer เท่านั้น " +
			"ถ้าจะตัดการติดต่อของ broker ให้เขียน isolate {0}"}
	noteWrongRole = message{"{0} is a {1}, which sends no {2} request",
		" {0} เป็น {1} ซึ่งไม่ส่ง {2} request"}
	noteIsGroup = message{"{0} is a group, so write group={0} or name one of its members",
		" {0} เป็น group ให้เขียน group={0} หรือระบุชื่อ member"}
	noteNoSender = message{"the script has no {0} that could send {1}",
		" script ไม่มี {0} ที่จะส่ง {1}"}
	noteNotFollowers = message{"; rules do not act on followers, so use isolate for those",
		" และ rule ไม่มีผลกับ follower ถ้าจะตัด follower ให้ใช้ isolate"}
)

// consumerMember is the kind of a name with group.protocol=consumer. A "member" is a classic one.
const consumerMember = "consumer-member"

// introduced is a name that a line brings into a script.
type introduced struct{ kind, name string }

// introduce remembers the names that a command of Kafka mode brings into the script.
func (p *Parser) introduce(c *Command) {
	add := func(kind, name string) { p.introduced = append(p.introduced, introduced{kind, name}) }
	switch name := c.Get("NAME").Text; c.name {
	case "topic":
		add("topic", name)
	case "producer":
		add("producer", name)
		p.hasProducer = true
	case "send", "delete", "load":
		if !p.hasProducer {
			add("producer", DefaultProducer)
			p.hasProducer = true
		}
	case "consumer":
		add("consumer", name)
		add("group", cmp.Or(c.Get(groupOption.name).Text, name)) // it commits under its own name
		if c.UsesConsumerProtocol() {
			add(consumerMember, name)
		} else if c.Has(groupOption.name) {
			add("member", name)
		}
		if c.Get(onErrorOption.name).Text == string(event.DeadLetterOnError) {
			add("producer", name+event.DeadLetterSuffix)
		}
	}
}

// namesOf returns the names of some kinds in the lines that have been parsed.
func (p *Parser) namesOf(kinds ...string) (all []string) {
	if slices.Contains(kinds, "topic") {
		all = append(all, event.FirstTopic)
	}
	if slices.Contains(kinds, "producer") && !p.hasProducer { // the first send will start it
		all = append(all, DefaultProducer)
	}
	for _, each := range p.introduced {
		if slices.Contains(kinds, each.kind) {
			all = append(all, each.name)
		}
	}
	return all
}

// sendersOf returns the kinds of client that send the requests of an API.
func sendersOf(api string) []string {
	switch api {
	case "Metadata":
		return []string{"producer", "consumer"}
	case "Produce", "InitProducerId":
		return []string{"producer"}
	case "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup":
		return []string{"member"}
	case "ConsumerGroupHeartbeat":
		return []string{consumerMember}
	}
	return []string{"consumer"}
}

// faultNotes explains why a fault command's rule can match nothing. A whole script is parsed before
// it runs, so a rule may name what a later line starts.
func (p *Parser) faultNotes(c *Command) []Note {
	rule, ok := c.FaultRule()
	if !ok {
		return nil
	}
	why := cmp.Or(p.whyNoName("topic", rule.Topic, p.namesOf("topic")),
		p.whyNoName("group", rule.Group, p.namesOf("group")), p.whyNoClient(rule))
	if why == "" {
		return nil
	}
	return []Note{{c.Line, c.Get("RULE").Column, p.say(noteNoMatch, why)}}
}

// whyNoName returns "" if a name is not given, or is one of the known ones.
func (p *Parser) whyNoName(kind, name string, known []string) string {
	if name == "" || slices.Contains(known, name) {
		return ""
	}
	why := p.say(noteNoSuchName, kind, Brief(name))
	if near := option.Near(name, known[:min(len(known), maxCompared)]); near != nil {
		why += p.say(noteMeantName, near[0])
	}
	return why
}

// whyNoClient returns "" if the script has a client whose requests a rule can match.
func (p *Parser) whyNoClient(rule fault.Rule) string {
	kinds := sendersOf(rule.API)
	senders := p.namesOf(kinds...)
	is := func(kind string) bool { return slices.Contains(p.namesOf(kind), rule.Client) }
	_, broker, isBroker := option.Choice(rule.Client, BrokerNames)
	switch {
	case rule.Client == "" && senders == nil && rule.API == "Fetch":
		return p.say(noteNoSender, "consumer", rule.API) + p.say(noteNotFollowers)
	case rule.Client == "" && senders == nil:
		return p.say(noteNoSender, p.roleName(kinds[0]), rule.API)
	case rule.Client == "" || slices.Contains(senders, rule.Client):
		return ""
	case is("producer"):
		return p.say(noteWrongRole, rule.Client, "producer", rule.API)
	case is(consumerMember) && kinds[0] == "member":
		return p.say(noteWrongRole, rule.Client, p.roleName(consumerMember), rule.API)
	case is("member") && kinds[0] == consumerMember:
		return p.say(noteWrongRole, rule.Client, p.say(memberWith, "classic"), rule.API)
	case is("consumer") && (kinds[0] == "member" || kinds[0] == consumerMember):
		return p.say(noteWrongRole, rule.Client, p.say(loneConsumer), rule.API)
	case is("consumer"):
		return p.say(noteWrongRole, rule.Client, "consumer", rule.API)
	case is("group"):
		return p.say(noteIsGroup, rule.Client)
	case isBroker:
		return p.say(noteIsBroker, broker)
	}
	return p.whyNoName("client", rule.Client, senders)
}

var (
	loneConsumer = message{"consumer without --group", "consumer ที่ไม่มี --group"}
	groupMember  = message{"consumer with --group", "consumer ที่มี --group"}
	memberWith   = message{"member with group.protocol={0}", "member ที่ใช้ group.protocol={0}"}
)

func (p *Parser) roleName(kind string) string {
	switch {
	case kind == consumerMember:
		return p.say(memberWith, "consumer")
	case kind == "member" && p.namesOf(consumerMember) != nil:
		return p.say(memberWith, "classic")
	case kind == "member":
		return p.say(groupMember)
	}
	return kind
}
