package meta

import (
	"strings"
	"testing"

	"kaenlog/scripts/check/doctable"
)

func TestManualTables(t *testing.T) {
	settings := doctable.Table{{"`--config`", "default", "meaning"}}
	for _, k := range Keys(Serve) {
		settings.Add(doctable.Code(k.Name), k.Default, k.About)
	}
	doctable.Check(t, "serve.md", "settings", settings.String())

	names := doctable.Table{{"setting", "Kafka's broker names"}}
	for _, r := range table {
		if r.kafka != "" {
			names.Add(doctable.Code(r.name), doctable.Code(strings.Fields(r.kafka)...))
		}
	}
	doctable.Check(t, "engine/internal/server/meta/README.md", "kafka-names", names.String())
}
