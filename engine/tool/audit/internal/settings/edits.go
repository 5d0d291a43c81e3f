package settings

import (
	"cmp"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Edit is one step of a remedy. It has lines where their syntax and place are certain, and else an
// instruction in words.
type Edit struct{ Remove, Add, Instruction string }

// PlacedEdit is an edit, the parts that need it, and the lines at or beside which to make it.
type PlacedEdit struct {
	Edit
	Parts []*Part
	Lines []scan.Position
}

// Changed returns the values that some measures give the part, by Java's names.
func (p *Part) Changed(measures []string) values {
	changed := values{}
	for name, v := range p.Apply(measures).given {
		if v != p.given[name] {
			changed[name] = v.Text
		}
	}
	return changed
}

// Edits returns those that apply some measures to a part and its equals, whose formats may differ.
func (p *Part) Edits(measures []string) (all []PlacedEdit) {
	index := map[Edit]int{}
	add := func(e Edit, part *Part, at scan.Position) {
		if _, exists := index[e]; !exists {
			index[e] = len(all)
			all = append(all, PlacedEdit{Edit: e})
		}
		placed := &all[index[e]]
		placed.Parts, placed.Lines = append(placed.Parts, part), append(placed.Lines, at)
	}
	changed := p.Changed(measures)
	if p.brokers.count > 0 && p.brokers.count < number(changed[Replicas]) {
		add(Edit{Instruction: p.language.Say("Run {0} brokers.", "รัน broker {0} ตัว",
			changed[Replicas])}, p, p.brokers.at)
	}
	for _, k := range allKeys {
		for _, equal := range p.Equal {
			old, text := equal.given[k.Name], changed[k.Name]
			if text != "" && (old.Source != FromFile || old.Text != text) {
				add(equal.edit(k.Name, text), equal, cmp.Or(old.Position, equal.Position))
			}
		}
	}
	return all
}

func (p *Part) edit(name, text string) Edit {
	switch old := p.given[name]; {
	case name == Commits, name == ELR: // no file has these
	case old.Source == FromFile && old.line.before != "":
		return Edit{Remove: old.line.with(old.line.value), Add: old.line.with(text)}
	case old.Source == "" && p.takesProperties && name != Replicas:
		return Edit{Add: p.prefix + name + "=" + text}
	}
	return Edit{Instruction: p.instruction(name, text)}
}

func (p *Part) instruction(name, text string) string {
	say, o := p.language.Say, p.library.optionFor(name, p.given[name].written)
	ownName, ownValue := p.ownName(name), p.ownValue(name, text)
	switch {
	case name == Commits && p.Client() == KafkaGo:
		return say("Read with FetchMessage, and call CommitMessages after the work.",
			"อ่านด้วย FetchMessage แล้วเรียก CommitMessages หลังทำงานเสร็จ")
	case name == Commits && o.name != "" && p.given[name].Source == FromFile,
		name != Commits && o.means != "":
		return say("Remove the option {0}.", "เอา option {0} ออก", o.name)
	case name == Commits:
		return say("Commit each offset only after the work on its record.",
			"commit offset หลังทำงานของ record นั้นเสร็จแล้วเท่านั้น")
	case name == ELR:
		return say("Upgrade {0} to {1} with kafka-features.",
			"ใช้ kafka-features upgrade {0} เป็น {1}", name, text)
	case o.within != "":
		return say("Set {0} to {1} in {2}.", "ตั้ง {0} เป็น {1} ใน {2}", ownName, ownValue, o.within)
	case p.Client() == OtherClient:
		return say("Set this client's equivalent of {0}={1}.",
			"ตั้งค่าของ client นี้ให้เทียบเท่า {0}={1}", name, text)
	case p.Side == scan.Topic && ownName == name && name != Replicas && p.given[name].Line == 0:
		return say("Set {0} to {1} in the topic's config.", "ตั้ง {0} เป็น {1} ใน config ของ topic",
			name, text)
	}
	return say("Set {0} to {1}.", "ตั้ง {0} เป็น {1}", ownName, ownValue)
}

// ownName returns a setting's name in the part's client or file.
func (p *Part) ownName(name string) string {
	switch written := p.given[name].written; {
	case p.library.options != nil:
		return cmp.Or(p.library.optionFor(name, written).name, name)
	case written != "":
		return written
	case p.isDotNet:
		return cmp.Or(dotNetNames[name], name)
	case p.isInVariables:
		name = cmp.Or(values{Replicas: "default.replication.factor"}[name], name)
		return strings.ToUpper(strings.ReplaceAll(p.prefix+name, ".", "_"))
	}
	return p.prefix + name
}

// ownValue returns a value as the part's client spells it.
func (p *Part) ownValue(name, text string) string {
	if p.Client() == Librdkafka && p.ownName(name) == dotNetNames[name] {
		return cmp.Or(dotNetEnums[name][text], text)
	}
	return p.library.optionFor(name, p.given[name].written).spell(text)
}
