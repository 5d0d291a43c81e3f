package incident

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/source"
)

// Dir is the incidents' folder, from the repository root.
const Dir = "site/content/incidents"

const changesFile = Dir + "/changes.json"

// offer is an incident's use of an entry of changes.json. Incidents share those entries, so that
// a change does not reveal by its wording whether it matters.
type offer struct {
	Name    string
	Current string           // the choice that the script already has
	Without []string         // choices that this incident leaves out
	Run     map[string]Lines // by choice, for lines that depend on the script
}

// Load returns the incidents, sorted by name. It plays none of them: see Incident.Check.
func Load(repo fs.FS, errs *source.Errors) (incidents []*Incident) {
	scripts, _ := fs.Glob(repo, Dir+"/*.klog") // fails only for a malformed pattern
	if len(scripts) == 0 {
		return nil
	}
	var catalog map[string]Change
	decode(repo, changesFile, &catalog, errs)
	for _, script := range scripts {
		name := strings.TrimSuffix(path.Base(script), ".klog")
		source.CheckID(source.Start(script), name, errs)
		incidents = append(incidents, load(repo, name, catalog, errs))
	}
	return incidents
}

func load(repo fs.FS, name string, catalog map[string]Change, errs *source.Errors) *Incident {
	in := &Incident{Name: name}
	file := struct {
		*Incident
		Offers []offer `json:"changes"`
	}{Incident: in}
	decode(repo, in.file(".json"), &file, errs)
	script, _ := source.ReadText(repo, in.file(".klog"), errs)
	in.Script = string(script)
	pos := source.Start(in.file(".json"))
	if in.Difficulty < 1 || in.Difficulty > 3 || in.Minutes < 1 || in.Charts == "" {
		errs.Add(pos, "an incident needs a difficulty from 1 to 3, minutes and charts")
	}
	for _, o := range file.Offers {
		change, err := o.resolve(catalog)
		if err != nil {
			errs.Add(pos, "change %q: %v", o.Name, err)
		}
		in.Changes = append(in.Changes, change)
	}
	return in
}

func (in *Incident) file(extension string) string { return Dir + "/" + in.Name + extension }

func (o offer) resolve(catalog map[string]Change) (Change, error) {
	change, ok := catalog[o.Name]
	if !ok {
		return change, fmt.Errorf("it is not in %s", changesFile)
	}
	if change.About == (Text{}) {
		return change, fmt.Errorf(`it needs an "about" in %s, which says what it does`, changesFile)
	}
	change.Name = o.Name
	change.Label = cmp.Or(change.Label, Text{o.Name, o.Name})
	all := change.Choices
	change.Choices = nil
	hasCurrent := false
	for _, c := range all {
		if slices.Contains(o.Without, c.Name) {
			continue
		}
		c.Label = cmp.Or(c.Label, Text{c.Name, c.Name})
		c.Run = slices.Concat(c.Run, o.Run[c.Name])
		switch {
		case c.Name == o.Current:
			hasCurrent = true
			c.Set, c.Run = nil, nil
		case len(c.Set)+len(c.Run) == 0:
			return change, fmt.Errorf("the choice %q needs lines to run", c.Name)
		case c.Cost == Text{} && change.Cost == Text{}:
			return change, fmt.Errorf("the choice %q has no cost", c.Name)
		}
		change.Choices = append(change.Choices, c)
	}
	if !hasCurrent {
		return change, fmt.Errorf("it has no choice %q to be the current one", o.Current)
	}
	return change, nil
}

func decode(repo fs.FS, file string, into any, errs *source.Errors) {
	data, ok := source.ReadText(repo, file, errs)
	if !ok {
		return
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		errs.Add(source.Start(file), "%v", err)
	}
}
