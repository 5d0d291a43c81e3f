package judge

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/world"
	"kaenlog/scripts/check/doctable"
)

func TestManualTables(t *testing.T) {
	levels := doctable.Table{{"level", "goal", "faults"}}
	faults := doctable.Table{{"fault", "what happens"}}
	var all world.Setup
	for _, lv := range level.All() {
		var kinds []string
		for _, kind := range lv.FaultKinds() {
			kinds = append(kinds, string(kind))
			if !slices.Contains(all.Faults, kind) {
				all.Faults = append(all.Faults, kind)
				_, rule, _ := strings.Cut(kind.Rule()[0], ": ")
				faults.Add(doctable.Code(string(kind)), strings.ToUpper(rule[:1])+rule[1:])
			}
		}
		goal := strings.TrimSpace(lv.Goal[0] + " " + lv.Proviso[0])
		levels.Add(doctable.Code(lv.Name), goal, doctable.Code(kinds...))
	}
	doctable.Check(t, "workshop.md", "levels", levels.String())
	doctable.Check(t, "workshop.md", "faults", faults.String())
}
