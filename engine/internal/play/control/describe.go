package control

import (
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
)

// Describe returns the table of controls as the ControlTable of site/runtime/internal.d.ts. The
// site's build puts it into the scripts, because a page draws its controls before the engine loads.
func Describe() jsonenc.Object {
	var controls, fields members
	for _, group := range table {
		for i := range group.controls {
			c := &group.controls[i]
			controls.add(c.name, c.describe(group.kind))
		}
	}
	for _, f := range fieldTable {
		row := members{"initial", f.initial}
		row.addList("choices", f.choices, "|")
		row.addList("kafkaChoices", f.kafkaChoices, "|")
		fields.add(f.name, jsonenc.Object(row))
	}
	return jsonenc.Object{
		"controls", jsonenc.Object(controls),
		"fields", jsonenc.Object(fields),
		"readOnlyCommands", syntax.ReadOnlyCommands,
		"clientCommands", syntax.ClientCommands,
	}
}

func (c *control) describe(kind string) jsonenc.Object {
	row := members{"kind", kind}
	row.addList("commands", c.commands, " ")
	row.addList("kafkaCommands", c.kafkaCommands, " ")
	row.addList("serves", c.serves, " ")
	row.addText("icon", c.icon)
	row.addList("fields", c.fields, " ")
	row.addText("actor", c.actor)
	row.addList("inputs", c.inputs, " ")
	row.addText("impliedBy", c.impliedBy)
	row.addFlag("isKafkaOnly", c.isKafkaOnly)
	row.addFlag("isBasic", c.isBasic)
	row.addFlag("isOnStage", c.places&onStage != 0)
	row.addFlag("isOnCluster", c.places&onCluster != 0)
	row.addFlag("isUnderTransactions", c.places&underTransactions != 0)
	return jsonenc.Object(row)
}

// members builds a JSON object. It leaves out empty texts, empty lists and false flags, because
// every page downloads the description.
type members jsonenc.Object

func (m *members) add(name string, value any) { *m = append(*m, name, value) }

func (m *members) addText(name, text string) {
	if text != "" {
		m.add(name, text)
	}
}

func (m *members) addList(name, list, separator string) {
	if list != "" {
		m.add(name, strings.Split(list, separator))
	}
}

func (m *members) addFlag(name string, isSet bool) {
	if isSet {
		m.add(name, true)
	}
}
