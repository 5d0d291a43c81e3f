package settings

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// The values of GroupProtocol.
const (
	ClassicProtocol  = "classic"
	ConsumerProtocol = "consumer" // KIP-848
)

// Settings of which only the presence matters, because a client may refuse them.
const (
	assignmentStrategy = "partition.assignment.strategy"
	protocolType       = "group.protocol.type"
	shareAckMode       = "share.acknowledgement.mode"
)

var presenceOnly = []string{assignmentStrategy, protocolType, shareAckMode}

// protocolOf has the settings that have an effect in only one group protocol.
var protocolOf = map[string]string{
	Session: ClassicProtocol, heartbeat: ClassicProtocol,
	RemoteAssignor: ConsumerProtocol, GroupSession: ConsumerProtocol, GroupHeartbeat: ConsumerProtocol,
}

// replacements has what the consumer protocol uses in place of a classic consumer's setting.
var replacements = map[string]string{
	Session: GroupSession, heartbeat: GroupHeartbeat, assignmentStrategy: RemoteAssignor,
}

// AppliesTo reports whether a setting has an effect in a group protocol.
func (k Key) AppliesTo(protocol string) bool {
	return protocolOf[k.Name] == "" || protocolOf[k.Name] == protocol
}

// UsesConsumerProtocol reports whether a part is a consumer with group.protocol=consumer.
func (p *Part) UsesConsumerProtocol() bool { return p.Text(GroupProtocol) == ConsumerProtocol }

// ShownKeys returns the settings that a report lists for a part. It leaves out the brokers'
// defaults for the consumer protocol unless a consumer uses that protocol.
func (s *Settings) ShownKeys(p *Part) []Key {
	if p.Side != scan.Topic || slices.ContainsFunc(s.Parts, (*Part).UsesConsumerProtocol) {
		return p.Keys()
	}
	return slices.DeleteFunc(p.Keys(), func(k Key) bool {
		return !k.AppliesTo(ClassicProtocol) && p.Values[k.Name].Source == Default
	})
}

// readGroupConfig reads a timer that kafka-configs sets for one group, such as
// consumer.session.timeout.ms. It overrides the brokers', and is no setting of the client.
func (r *reading) readGroupConfig(c candidate) bool {
	c.name, c.rank = "group."+c.name, 1
	if c.Form != scan.Tool || c.Side != scan.Broker || protocolOf[c.name] != ConsumerProtocol {
		return false
	}
	r.takeAsDefault(c)
	return true
}

// isUnset reports whether a candidate has no value. Java logs such a setting as null.
func (r *reading) isUnset(c candidate) bool {
	text, origin := r.expand(c.Entry, c.name)
	return isOneOf(c.Value, "null|None") || origin != unresolved && text == ""
}

// presenceOf returns a value without text for one of presenceOnly. Its source is Unknown if the
// client may never get the setting.
func (r *reading) presenceOf(c candidate) Value {
	v := Value{Source: FromFile, Position: c.Position, isLogged: c.Form == scan.Logged}
	_, origin := r.expand(c.Entry, c.name)
	if c.IsConditional || origin == unresolved && !c.IsComputed {
		v.Source = Unknown
	}
	return v
}

func (p *Part) resolveConsumer() {
	p.chooseProtocol()
	p.dropOtherProtocol()
	if p.library.resolveConsumer != nil {
		p.library.resolveConsumer(p)
	}
	if p.UsesConsumerProtocol() {
		p.warn("", "With group.protocol=consumer, the session timeout is the brokers' {0}.",
			"เมื่อใช้ group.protocol=consumer ค่า session timeout มาจาก {0} ของ broker", GroupSession)
	}
}

// chooseProtocol falls back to the classic protocol unless the client is known to use the other.
// The search assumes that the brokers offer the consumer protocol. It has one consumer and one
// partition, so it does not show how long a rebalance pauses a group.
func (p *Part) chooseProtocol() {
	v := p.Values[GroupProtocol]
	switch {
	case v.Text == ClassicProtocol:
		return
	case v.Source == Unknown:
	case !p.CanSet(GroupProtocol):
		p.warn(GroupProtocol, "We know no group.protocol in {0}, so the search uses classic.",
			"ตัวตรวจไม่รู้จัก group.protocol ของ {0} จึงค้นหาด้วย classic", p.ClientTitle())
		v = Value{Source: Default}
	case p.Client() == FranzGo && !p.isKnown(RemoteAssignor): // Source: groupConsumer.should848
		p.warn(GroupProtocol, "franz-go uses the consumer protocol only with a sticky or range balancer.",
			"franz-go ใช้ consumer protocol เฉพาะเมื่อ balancer เป็น sticky หรือ range")
		v.Source = Unknown
	default:
		return
	}
	v.Text = ClassicProtocol
	p.Values[GroupProtocol] = v
}

// dropOtherProtocol forgets the values that have no effect in the consumer's protocol, so that no
// report, link or script has them.
func (p *Part) dropOtherProtocol() {
	for _, k := range allKeys {
		if k.Side == scan.Consumer && !k.AppliesTo(p.Text(GroupProtocol)) {
			p.Values[k.Name] = Value{Text: k.Default, Source: Default}
			p.warnings = slices.DeleteFunc(p.warnings, func(w Warning) bool { return w.Setting == k.Name })
		}
	}
}

// refuseWith refuses some settings if the consumer uses a protocol. It only warns of a line whose
// value is unknown, which may not apply. A log also lists defaults, and so proves nothing.
func (p *Part) refuseWith(protocol string, names ...string) {
	if p.Text(GroupProtocol) != protocol || !p.isKnown(GroupProtocol) {
		return
	}
	for _, name := range names {
		v := p.given[name]
		switch {
		case v.Source == "", v.Source == Default, v.isLogged:
		case v.Source == Unknown && !v.isCustom:
			p.warnings = append(p.warnings, Warning{p.language.Say(
				"If this line sets {0}, the client will not start with group.protocol={1}.",
				"ถ้าบรรทัดนี้ตั้งค่า {0} จริง client จะ start ไม่ได้เมื่อใช้ group.protocol={1}",
				name, protocol), name, v.Position})
		case p.refused == "":
			p.refused = p.protocolConflict(name)
		}
	}
}

// protocolConflict says that the consumer's protocol rules out a setting, and what to do.
func (p *Part) protocolConflict(name string) string {
	l, subject := p.language, name
	if at := p.given[name].Position; at.Line > 0 {
		subject = l.Say("{0} at {1}", "{0} ที่ {1}", name, Where(at, l))
	}
	text := l.Say("{0} cannot be used with group.protocol={1}", "{0} ใช้กับ group.protocol={1} ไม่ได้",
		subject, p.Text(GroupProtocol))
	instead := replacements[name]
	if p.IsJava() && instead != "" { // Spring Boot 3 has an older client, which ignores the setting
		text += l.Say(" since Java's client 4.0", " ตั้งแต่ Java client 4.0")
	}
	switch {
	case name == RemoteAssignor:
		instead = GroupProtocol + "=" + ConsumerProtocol
		return l.Say("{0}. Remove it, or set {1}", "{0} ให้ลบออก หรือตั้ง {1}", text, instead)
	case instead == "":
		return l.Say("{0}. Remove it", "{0} ให้ลบออก", text)
	case keyOf(instead).Side == scan.Broker:
		instead = l.Say("the brokers' {0}", "{0} ของ broker", instead)
	}
	return l.Say("{0}. Remove it: {1} takes its place", "{0} ให้ลบออก แล้วใช้ {1} แทน", text, instead)
}
