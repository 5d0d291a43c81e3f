package page

import (
	"encoding/json"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/preset"
)

// ControlTable returns the engine's description of the playground's controls. The scripts contain
// it, because an element draws its controls before its engine loads.
func ControlTable() json.RawMessage {
	table, _ := scenario.Playground()(nil, map[string]string{"describe": "controls"})
	return table
}

// Positions is what a script makes the playground's switches and its records field show.
type Positions struct {
	On      []string `json:"on"`
	Records string   `json:"records"`
}

// positionsOf asks the engine about each preset, since an element shows it before its engine loads.
func positionsOf(presets map[string]preset.Preset) map[string]Positions {
	all, ask := map[string]Positions{}, scenario.Playground()
	for name, p := range presets {
		var answer struct{ Controls Positions }
		data, _ := ask([]byte(p.Script), nil)
		_ = json.Unmarshal(data, &answer) // the engine writes valid JSON
		all[name] = answer.Controls
	}
	return all
}
