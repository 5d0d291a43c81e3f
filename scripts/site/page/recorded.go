package page

import (
	"encoding/json"
	"strconv"
	"strings"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/guide"
	"kaenlog/scripts/site/output"
)

// recordedRun is the part of the engine's answer that a playground draws. It has no transcript
// bytes, so nothing can be verified against it.
type recordedRun struct {
	Script   string          `json:"script"`
	Exit     int             `json:"exit"`
	Errors   json.RawMessage `json:"errors"`
	Steps    json.RawMessage `json:"steps"`
	Story    json.RawMessage `json:"story"`
	Newest   json.RawMessage `json:"newest"`
	Controls json.RawMessage `json:"controls"`
}

// record writes the runs of a guide's scripts to a file, from which its steps play until the engine
// has loaded. It returns the file's URL, or "" where the engine needs no download.
func (l *layout) record(name string, g *guide.Guide) string {
	if l.assets.RunsDir == "" {
		return ""
	}
	request := map[string]string{"lang": l.Lang, "everyStep": "true",
		"newest": strconv.FormatBool(strings.Contains(g.Views, "batch"))}
	runs := make([]recordedRun, len(g.Tracks))
	for i, track := range g.Tracks {
		answer, _ := scenario.Playground()([]byte(track.Script), request)
		_ = json.Unmarshal(answer, &runs[i]) // the engine writes valid JSON
	}
	data, _ := json.Marshal(runs)
	return l.addRuns(name, data)
}

// addRuns adds a file with the JSON of some recorded runs, and returns its URL.
func (l *layout) addRuns(name string, data []byte) string {
	file := l.assets.RunsDir + name + "." + l.Lang + "." + output.Hash(data) + ".json.gz"
	l.runs[file] = archive.Gzip(data)
	return l.Root + file
}
