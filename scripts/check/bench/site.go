package main

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
)

// node runs a script of site/tests/bench, and decodes the JSON that it prints.
func (b *bench) node(result any, env []string, script string, args ...string) error {
	cmd := b.command(filepath.Join(b.root, "site"), "node",
		append([]string{"tests/bench/" + script}, args...)...)
	cmd.Env = append(cmd.Environ(), env...)
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("%s: %w", script, err)
	}
	return json.Unmarshal(out, result)
}

// remark matches the part of a row's name that may differ between the sources.
var remark = regexp.MustCompile(` \(.*\)`)

// name identifies a row in every source and every run.
func (r row) name() string { return remark.ReplaceAllString(r.What, "") }

// withRelease measures rows in what was built from each source, and gives this tree's rows the
// values of the release's. A measurement may need what the release lacks, so that may fail there.
func withRelease(built []string, measure func(built string) ([]row, error)) ([]row, error) {
	rows, err := measure(built[0])
	if err != nil || len(built) == 1 {
		return rows, err
	}
	released, err := measure(built[1])
	if err != nil {
		fmt.Printf("no comparison with %s: %v\n", release, err)
		return rows, nil
	}
	values := map[string][]float64{}
	for _, r := range released {
		values[r.name()] = r.Values
	}
	for i, r := range rows {
		rows[i].Released = values[r.name()]
		if r.GoalRatio > 0 && rows[i].Released != nil {
			rows[i].Goal = r.GoalRatio * median(rows[i].Released)
		}
	}
	return rows, nil
}

// site measures the sources by turns, one measurement of bench-site.js at a time.
func (b *bench) site() ([]row, error) {
	sites, err := b.buildSites()
	if err != nil {
		return nil, err
	}
	var measurements []string
	if err := b.node(&measurements, nil, "bench-site.js"); err != nil {
		return nil, err
	}
	return b.byTurns("bench-site.js", "DIST", sites, measurements...)
}

// byTurns runs each measurement of a script in what was built from each source. The script finds
// that in an environment variable.
func (b *bench) byTurns(script, variable string, built []string,
	measurements ...string) (all []row, _ error) {
	for _, name := range measurements {
		rows, err := withRelease(built, func(dir string) (rows []row, err error) {
			err = b.node(&rows, []string{variable + "=" + dir}, script, name)
			return rows, err
		})
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

func (b *bench) edge() ([]row, error) {
	workers, err := b.build(nil, "run", "./scripts/site", "edge", "-out", "OUT")
	if err != nil {
		return nil, err
	}
	return b.byTurns("bench-edge.js", "EDGE", workers, "demo", "slowest")
}

// sizes asks the site builder of each source, which has the files and their goals.
func (b *bench) sizes() ([]row, error) {
	return withRelease(b.sources, func(source string) ([]row, error) {
		out, err := b.command(source, "go", "run", "-trimpath", "./scripts/site", "sizes").Output()
		if err != nil {
			return nil, err
		}
		return parseSizes(string(out))
	})
}

func parseSizes(text string) (rows []row, _ error) {
	for line := range strings.Lines(text) {
		what, size, _ := strings.Cut(line, ": ")
		r := row{What: what, Values: []float64{0}}
		size, goal, hasGoal := strings.Cut(size, " (target ")
		_, err := fmt.Sscan(size, &r.Values[0], &r.Unit)
		if err == nil && hasGoal {
			_, err = fmt.Sscanf(goal, "%f)", &r.Goal)
		}
		if err != nil {
			return nil, fmt.Errorf("reading %q: %w", line, err)
		}
		rows = append(rows, r)
	}
	return rows, nil
}
