package page

import (
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/preset"
)

// Client is the data that is bundled into the elements' scripts. A page of the course gets only
// what it uses (pagedata.go).
type Client struct {
	Messages map[string]map[string]string // by language and key, without the "page." keys
	Content  Content
	Demos    []DemoSpec
}

// Content is what the elements can show before the engine has loaded.
type Content struct {
	Demos    map[string]Demo          `json:"demos"`
	Presets  map[string]preset.Preset `json:"presets"`
	Examples map[string]string        `json:"examples"` // the scenarios' scripts

	Positions map[string]Positions `json:"positions"` // by preset
	KafkaMode []string             `json:"kafkaMode"` // the examples that are in it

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
}

// Flag describes a form field. The bounds are strings in JSON because they can exceed 53 bits.
type Flag struct {
	Name   string `json:"name"`
	JSON   string `json:"json"`
	Kind   string `json:"kind"`
	Digits bool   `json:"digits"` // a numeric keyboard is enough
	Min    int64  `json:"min,string"`
	Max    int64  `json:"max,string"`
}

var flagKinds = map[demo.Kind]string{demo.KindInt: "int", demo.KindRange: "range",
	demo.KindBool: "bool"}

// NoContent returns a Content without entries.
func NoContent() Content {
	return Content{Demos: map[string]Demo{}, Presets: map[string]preset.Preset{},
		Examples: map[string]string{}, Positions: map[string]Positions{}, Subjects: []Subject{},
		Confirmed: map[string]Mark{}, KafkaMode: []string{}}
}

// ClientData returns the data for the scripts. Errors are as for Load.
func (s *Sources) ClientData() (Client, error) {
	c := s.newCourse(Assets{})
	client := Client{Messages: map[string]map[string]string{}, Content: NoContent()}
	if err := c.run(c.loadEditions, func() { c.addExamples(&client.Content) }); err != nil {
		return Client{}, err
	}
	client.Content.Presets, client.Content.Positions = c.presets, positionsOf(c.presets)
	client.Content.KafkaMode = inKafkaMode(c.scenarios)
	for _, spec := range demo.Specs() {
		client.Content.Demos[spec.Name] = c.describeDemo(spec.Name, c.editions...)
		client.Demos = append(client.Demos, newDemoSpec(c.editions[0].demos[spec.Name]))
	}
	for _, e := range c.editions {
		client.Messages[e.Lang] = e.clientMessages()
	}
	return client, nil
}

func (c *course) addExamples(content *Content) {
	content.Examples, content.Subjects, content.Confirmed = c.scenarios, c.loadSubjects(), c.marks
}

// clientMessages returns the messages without those that only the build uses.
func (e *edition) clientMessages() map[string]string {
	messages := flagHelp()
	for key, m := range e.messages.Fields {
		isDiagram := strings.HasPrefix(key, "picture.") && !strings.HasPrefix(key, "picture.ui.")
		if !strings.HasPrefix(key, "page.") && !isDiagram {
			messages[key] = m.Text
		}
	}
	return messages
}

// describeDemo returns a demo with its golden text in some languages.
func (c *course) describeDemo(name string, languages ...*edition) Demo {
	d := c.editions[0].demos[name].describe()
	for _, e := range languages {
		d.Text[e.Lang] = e.demos[name].run.Text()
	}
	return d
}

// describe returns the part of a Demo that is the same in both languages.
func (g *goldenDemo) describe() Demo {
	d := Demo{Text: map[string]string{}}
	for _, s := range g.run.Sections {
		var ids []string
		for _, line := range s.Lines {
			ids = append(ids, line.ID)
		}
		d.Sections = append(d.Sections, Section{s.ID, strings.Join(ids, " ")})
	}
	for _, f := range goldenFlags(g.Spec) {
		d.Flags = append(d.Flags, Flag{Name: f.Name, JSON: f.JSON, Kind: flagKinds[f.Kind],
			Digits: f.Kind == demo.KindInt && f.Min >= 0, Min: f.Min, Max: f.Max})
	}
	return d
}
