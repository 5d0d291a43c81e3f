// Package evidence reads an incident's replay, and returns its charts, tables and logs in forms
// that a page can show without scripts. engine/internal/view/story/README.md describes the story
// that it reads.
package evidence

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"
)

// Evidence is what an operator can see when the alert fires.
type Evidence struct {
	catalogue        catalogue
	startMs, alertMs int64
	rows             map[rowKey]row
	order            []rowKey            // as the story first showed them
	samples          map[rowKey][]sample // of the rows of the table "metrics"
}

type rowKey struct{ Table, ID string }

// row has the JSON values of a row's fields.
type row map[string]any

type change struct {
	rowKey
	Set row // nil removes the row
}

type event struct {
	TimeMs  int64
	Changes []change
}

// AtAlert reads the engine's answer up to the alert, which fires that long after the start.
func AtAlert(answer []byte, alert time.Duration) (*Evidence, error) {
	var replay struct {
		Incident struct{ AlertMs int64 }
		Story    struct {
			Setup []change
			Steps [][]event
		}
	}
	if err := json.Unmarshal(answer, &replay); err != nil {
		return nil, fmt.Errorf("reading the replay: %w", err)
	}
	e := &Evidence{
		startMs: replay.Incident.AlertMs - alert.Milliseconds(),
		alertMs: replay.Incident.AlertMs,
		rows:    map[rowKey]row{},
		samples: map[rowKey][]sample{},
	}
	if err := json.Unmarshal(Catalogue(), &e.catalogue); err != nil {
		return nil, fmt.Errorf("reading the catalogue: %w", err)
	}
	e.apply(event{TimeMs: e.startMs, Changes: replay.Story.Setup})
	for _, next := range slices.Concat(replay.Story.Steps...) {
		if next.TimeMs <= e.alertMs {
			e.apply(next)
		}
	}
	return e, nil
}

func (e *Evidence) apply(next event) {
	for _, c := range next.Changes {
		key := c.rowKey
		if _, isKnown := e.rows[key]; !isKnown {
			e.order = append(e.order, key)
		}
		if c.Set == nil || e.rows[key] == nil {
			e.rows[key] = c.Set
		} else {
			maps.Copy(e.rows[key], c.Set)
		}
		if key.Table == "metrics" {
			value, _ := e.rows[key]["value"].(float64)
			e.samples[key] = append(e.samples[key], sample{next.TimeMs, value})
		}
	}
}

// where returns the rows of a table whose field has a value.
func (e *Evidence) where(table, field string, value any) []row {
	return slices.DeleteFunc(e.table(table), func(r row) bool { return r[field] != value })
}

func (e *Evidence) table(name string) (rows []row) {
	for _, key := range e.order {
		if key.Table == name && e.rows[key] != nil {
			rows = append(rows, e.rows[key])
		}
	}
	return rows
}
