package page

import (
	"maps"
	"slices"

	"kaenlog/scripts/site/content/source"
)

const examplesFile = "site/content/examples.json"

// Subject is a group of the playground's examples.
type Subject struct {
	Name     string   `json:"name"`
	Examples []string `json:"examples"` // scenarios
}

// loadSubjects reads the groups. Each scenario must be in exactly one, with a title and a caption.
func (c *course) loadSubjects() []Subject {
	file := source.ReadObject(c.repo, examplesFile, c.errs)
	needMessage := func(pos source.Pos, key string) {
		if c.editions[0].messages.Fields[key] == nil { // all languages have the same keys
			c.errs.Add(pos, "missing message %q", key)
		}
	}
	var subjects []Subject
	listed := map[string]bool{}
	for _, name := range file.Keys {
		list, subject := file.Fields[name], Subject{Name: name}
		needMessage(list.Pos, "example.subject."+name)
		if len(list.Items) == 0 {
			c.errs.Add(list.Pos, "%q must be a list of scenarios", name)
		}
		for _, item := range list.Items {
			switch _, isScenario := c.scenarios[item.Text]; {
			case !isScenario:
				c.errs.Add(item.Pos, "unknown scenario %q", item.Text)
			case listed[item.Text]:
				c.errs.Add(item.Pos, "scenario %q is listed twice", item.Text)
			default:
				needMessage(item.Pos, "example."+item.Text)
				needMessage(item.Pos, "example."+item.Text+".caption")
			}
			listed[item.Text] = true
			subject.Examples = append(subject.Examples, item.Text)
		}
		subjects = append(subjects, subject)
	}
	for _, name := range slices.Sorted(maps.Keys(c.scenarios)) {
		if !listed[name] {
			c.errs.Add(file.Pos, "scenario %q is missing: add it to a subject", name)
		}
	}
	return subjects
}
