package page

import (
	"encoding/json"

	"kaenlog/engine/demo"
)

// DemoSpec is a row of the table of demos, as the scripts get it: the define __KLOG_DEMOS__. Every
// page carries the whole table, so the golden text is not here but in Demo.
type DemoSpec struct {
	Name     string     `json:"name"`
	Commands []string   `json:"commands"`
	Function string     `json:"function"`
	Flags    []FlagSpec `json:"flags"`
	Pictures []string   `json:"pictures"` // the sections that have events
}

// FlagSpec is a flag that <klog-demo> has an attribute for.
type FlagSpec struct {
	JSON   string `json:"json"`
	IsBool bool   `json:"isBool"`
	Golden string `json:"golden"`
}

func newDemoSpec(g *goldenDemo) DemoSpec {
	row := DemoSpec{Name: g.Name, Commands: g.Commands, Function: g.Function,
		Flags: []FlagSpec{}, Pictures: []string{}}
	for _, f := range goldenFlags(g.Spec) {
		row.Flags = append(row.Flags, FlagSpec{f.JSON, f.Kind == demo.KindBool, f.Golden})
	}
	var story struct{ Steps [][]struct{} }
	if err := json.Unmarshal(g.run.Story, &story); err != nil {
		panic(err) // the engine has just written it
	}
	for i, section := range g.run.Sections {
		if len(story.Steps[i]) > 0 {
			row.Pictures = append(row.Pictures, section.ID)
		}
	}
	return row
}

// flagHelp returns klog's help for each of those flags, by message key. A new demo's fields show it
// until the languages have messages of their own.
func flagHelp() map[string]string {
	help := map[string]string{}
	for _, spec := range demo.Specs() {
		for _, f := range goldenFlags(spec) {
			help["flag."+f.Name] = f.Help
		}
	}
	return help
}
