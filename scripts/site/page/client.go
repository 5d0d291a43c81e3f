package page

import (
	"encoding/json"
	"io/fs"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/preset"
	"kaenlog/scripts/site/source"
)

// Client is the data that is bundled into the scripts.
type Client struct {
	Messages map[string]map[string]string // by language and key, without the "page." keys
	Content  Content
}

// Content is what the elements can show before the engine has loaded.
type Content struct {
	Demos    map[string]Demo          `json:"demos"`
	Presets  map[string]preset.Preset `json:"presets"`
	Examples map[string]string        `json:"examples"` // the scenarios' scripts

	Positions map[string]Positions `json:"positions"` // by preset

	Subjects  []Subject       `json:"subjects"`
	Confirmed map[string]Mark `json:"confirmed"` // by scenario
}

// Demo describes a demo and its golden output.
type Demo struct {
	Text     map[string]string `json:"text"` // by language
	Sections []Section         `json:"sections"`
	Flags    []Flag            `json:"flags"`
}

// Section describes a section of the golden output.
type Section struct {
	ID    string `json:"id"`
	Lines string `json:"lines"` // the id of each line, separated by spaces

	HasEvents bool `json:"hasEvents"` // so an element knows before it runs whether it has a stage
}

// Flag describes a form field. The bounds are strings in JSON because they can exceed 53 bits.
type Flag struct {
	Name   string `json:"name"`
	JSON   string `json:"json"`
	Kind   string `json:"kind"`
	Golden string `json:"golden"`
	Digits bool   `json:"digits"` // a numeric keyboard is enough
	Min    int64  `json:"min,string"`
	Max    int64  `json:"max,string"`
}

var flagKinds = map[demo.Kind]string{demo.KindInt: "int", demo.KindRange: "range",
	demo.KindBool: "bool"}

// ClientData returns the data for the scripts. The file system and errors are as for Render.
func ClientData(repo fs.FS) (Client, error) {
	c := &course{repo: repo, errs: &source.Errors{}}
	var subjects []Subject
	if err := c.run(c.loadClientData, func() { subjects = c.loadSubjects() }); err != nil {
		return Client{}, err
	}
	client := Client{Messages: map[string]map[string]string{},
		Content: Content{Demos: map[string]Demo{}, Presets: c.presets, Examples: c.scenarios,
			Subjects: subjects, Confirmed: c.marks}}
	client.Content.Positions = positionsOf(c.presets)
	for name, g := range c.editions[0].demos {
		client.Content.Demos[name] = g.describe()
	}
	for _, e := range c.editions {
		client.Messages[e.Lang] = map[string]string{}
		for key, m := range e.messages.Fields {
			if !strings.HasPrefix(key, "page.") {
				client.Messages[e.Lang][key] = m.Text
			}
		}
		for name, g := range e.demos {
			client.Content.Demos[name].Text[e.Lang] = g.run.Text()
		}
	}
	return client, nil
}

// describe returns the part of a Demo that is the same in both languages.
func (g *goldenDemo) describe() Demo {
	d := Demo{Text: map[string]string{}}
	var story struct{ Steps [][]struct{} }
	if err := json.Unmarshal(g.run.Story, &story); err != nil {
		panic(err) // the engine has just written it
	}
	for i, s := range g.run.Sections {
		var ids []string
		for _, line := range s.Lines {
			ids = append(ids, line.ID)
		}
		d.Sections = append(d.Sections, Section{s.ID, strings.Join(ids, " "), len(story.Steps[i]) > 0})
	}
	for _, f := range goldenFlags(g.Spec) {
		d.Flags = append(d.Flags, Flag{Name: f.Name, JSON: f.JSON, Kind: flagKinds[f.Kind],
			Golden: f.Golden, Digits: f.Kind == demo.KindInt && f.Min >= 0, Min: f.Min, Max: f.Max})
	}
	return d
}
