package syntax

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/option"
)

// The settings with which a member chooses its group's protocol.
const (
	GroupProtocol  = "group.protocol"
	RemoteAssignor = "group.remote.assignor"
)

// classicOnly has the settings that Java refuses with group.protocol=consumer, and what to write
// instead of each.
//
// Source: ConsumerConfig, 4.1.0.
var classicOnly = map[string]string{
	"session.timeout.ms":            "config group.consumer.session.timeout.ms=TIME",
	"heartbeat.interval.ms":         "config group.consumer.heartbeat.interval.ms=TIME",
	"partition.assignment.strategy": RemoteAssignor + "=uniform|range",
}

// ClassicOnlySettings returns the names of those settings.
func ClassicOnlySettings() []string { return slices.Sorted(maps.Keys(classicOnly)) }

var (
	noteClassicOnly = message{
		"{0} in config applies only to classic members; for this one, write {1}",
		"{0} ใน config มีผลกับ member แบบ classic เท่านั้น สำหรับตัวนี้ให้เขียน {1}"}
	noteConsumerOnly = message{"{0} in config applies only to members with group.protocol=consumer",
		"{0} ใน config มีผลกับ member ที่ใช้ group.protocol=consumer เท่านั้น"}
	errClassicOnly = message{
		"{0} cannot be set with group.protocol=consumer; remove it, or write {1}",
		"ตั้ง {0} ร่วมกับ group.protocol=consumer ไม่ได้ ให้ลบออก หรือเขียน {1} แทน"}
	errNeedsConsumerProtocol = message{
		"{0} needs group.protocol=consumer; add that, or use partition.assignment.strategy",
		"{0} ต้องใช้กับ group.protocol=consumer ให้เพิ่มค่านี้ หรือใช้ partition.assignment.strategy แทน"}
)

func protocolSettings() []param {
	protocol := option.Spec{Name: GroupProtocol, Kind: option.KindChoice, Choices: "classic|consumer"}
	assignor := option.Spec{Name: RemoteAssignor, Kind: option.KindChoice, Choices: "uniform|range"}
	return []param{clientSetting(protocol, "classic"), clientSetting(assignor, "uniform")}
}

// UsesConsumerProtocol reports whether a consumer command has group.protocol=consumer.
func (c *Command) UsesConsumerProtocol() bool { return c.Get(GroupProtocol).Text == "consumer" }

// refusesSetting reports whether a consumer command's protocol rules a classic setting out.
func (c *Command) refusesSetting(name string) bool {
	return c.UsesConsumerProtocol() && classicOnly[name] != ""
}

// checkProtocol refuses the settings that only the other protocol has.
func checkProtocol(p *Parser, c *Command) *Error {
	for _, v := range c.Values {
		switch {
		case c.refusesSetting(v.name):
			return p.fail(v.Column, errJavaRefuses, p.say(errClassicOnly, v.name, classicOnly[v.name]))
		case v.name == RemoteAssignor && !c.UsesConsumerProtocol():
			return p.fail(v.Column, errJavaRefuses, p.say(errNeedsConsumerProtocol, v.name))
		}
	}
	return nil
}

// protocolNotes points out the settings of config that do not reach a member.
func (p *Parser) protocolNotes(c *Command) (notes []Note) {
	for _, v := range p.configs {
		if c.refusesSetting(v.name) {
			text := p.say(noteClassicOnly, v.name, classicOnly[v.name])
			notes = append(notes, Note{c.Line, c.Get(GroupProtocol).Column, text})
		} else if strings.HasPrefix(v.name, "group.consumer.") && p.namesOf(consumerMember) == nil {
			notes = append(notes, Note{c.Line, c.Column, p.say(noteConsumerOnly, v.name)})
		}
	}
	return notes
}
