package evidence

import (
	"encoding/json"

	"kaenlog/engine/scenario"
)

// Catalogue returns the engine's description of the charts and of the tools' columns. The pages'
// scripts contain it, and this package prints from it, so the screen and paper agree.
func Catalogue() json.RawMessage {
	catalogue, _ := scenario.Playground()(nil, map[string]string{"describe": "evidence"})
	return catalogue
}

type catalogue struct {
	Charts map[string]struct {
		Kind     string
		WindowMs int
	}
	Columns map[string][]column // by the story's table
}

// column is a field of a story's table, and the heading that Kafka's tool has for it.
type column struct{ Field, Heading string }
