package recording

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
)

// RerunsFile is the file in a suite's folder that lists the cases that NewerVersion has run. Each
// has a line, followed by one for every fact that differs from its recording:
//
//	leader-failure input 3f1c0a9be2d74c55
//	  "9 expect leader=B": "B" -> "none"
const RerunsFile = "testdata/kafka-" + NewerVersion + ".reruns"

const (
	caseLine   = "%s input %s\n"
	changeLine = "  %q: %q -> %q\n"
)

// Change is a fact on which the two releases disagree.
type Change struct{ Key, Reference, Newer string }

// String returns the change's line in RerunsFile.
func (c Change) String() string { return fmt.Sprintf(changeLine, c.Key, c.Reference, c.Newer) }

// Reruns are the contents of a RerunsFile, by the name of the case.
type Reruns map[string]*rerun

type rerun struct {
	inputDigest string
	changes     []Change
}

// Get returns what differs in a case. hasRun is false unless NewerVersion ran exactly this input.
func (r Reruns) Get(name, input string) (changes []Change, hasRun bool) {
	entry := r[name]
	if entry == nil || entry.inputDigest != digest(input) {
		return nil, false
	}
	return entry.changes, true
}

// Set replaces the result of a case, whose name must have no spaces.
func (r Reruns) Set(name, input string, changes []Change) {
	r[name] = &rerun{digest(input), changes}
}

// ReadReruns reads a RerunsFile. A missing file has no cases.
func ReadReruns(fsys fs.FS, file string) (Reruns, error) {
	data, err := fs.ReadFile(fsys, file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	reruns := Reruns{}
	var entry *rerun
	for i, line := range slices.Collect(strings.Lines(string(data))) {
		if entry != nil && strings.HasPrefix(line, " ") {
			var c Change
			_, err = fmt.Sscanf(line, changeLine, &c.Key, &c.Reference, &c.Newer)
			entry.changes = append(entry.changes, c)
		} else {
			var name string
			entry = new(rerun)
			_, err = fmt.Sscanf(line, caseLine, &name, &entry.inputDigest)
			reruns[name] = entry
		}
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, i+1, err)
		}
	}
	return reruns, nil
}

// Write saves the cases in the order of their names.
func (r Reruns) Write(file string) error {
	var text []byte
	for _, name := range slices.Sorted(maps.Keys(r)) {
		text = fmt.Appendf(text, caseLine, name, r[name].inputDigest)
		for _, c := range r[name].changes {
			text = append(text, c.String()...)
		}
	}
	return os.WriteFile(file, text, 0o644)
}
