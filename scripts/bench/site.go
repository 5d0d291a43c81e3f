package main

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
)

// node runs a script of site/tests/bench, and decodes the JSON that it prints.
func (b *bench) node(result any, script string, args ...string) error {
	out, err := b.command(filepath.Join(b.root, "site"), "node",
		append([]string{"tests/bench/" + script}, args...)...).Output()
	if err != nil {
		return fmt.Errorf("%s: %w", script, err)
	}
	return json.Unmarshal(out, result)
}

// nodeRows returns a part whose rows a script measures.
func nodeRows(script string) func(*bench) ([]row, error) {
	return func(b *bench) (rows []row, err error) {
		err = b.node(&rows, script)
		return rows, err
	}
}

// sizes asks the site builder, which has the files and their targets.
func (b *bench) sizes() (rows []row, err error) {
	out, err := b.command(b.root, "go", "run", "./scripts/site", "sizes").Output()
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(string(out)) {
		what, size, _ := strings.Cut(line, ": ")
		r := row{What: what, Values: []float64{0}}
		if _, err := fmt.Sscanf(size, "%f %s (target %f)", &r.Values[0], &r.Unit, &r.Target); err != nil {
			return nil, fmt.Errorf("reading %q: %w", line, err)
		}
		rows = append(rows, r)
	}
	return rows, nil
}
