package page

import (
	"encoding/json"
	"strconv"
	"strings"
	"sync"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/output"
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
	return l.addRuns(name, l.guideRuns()[guideInLanguage{g, l.Lang}])
}

type guideInLanguage struct {
	*guide.Guide
	lang string
}

// recordGuides plays all guides in parallel, and returns the JSON of their runs.
func (s *Sources) recordGuides() map[guideInLanguage][]byte {
	recorded := map[guideInLanguage][]byte{}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, g := range s.guides {
		for _, lang := range Languages() {
			all.Go(func() {
				key := guideInLanguage{g, lang}
				runs := key.play()
				mu.Lock()
				defer mu.Unlock()
				recorded[key] = runs
			})
		}
	}
	all.Wait()
	return recorded
}

func (g guideInLanguage) play() []byte {
	request := map[string]string{"lang": g.lang, "everyStep": "true",
		"newest": strconv.FormatBool(strings.Contains(g.Views, "batch"))}
	runs := make([]recordedRun, len(g.Tracks))
	for i, track := range g.Tracks {
		answer, _ := scenario.Playground()([]byte(track.Script), request)
		_ = json.Unmarshal(answer, &runs[i]) // the engine writes valid JSON
	}
	data, _ := json.Marshal(runs)
	return data
}

// addRuns adds a file with the gzipped JSON of some recorded runs, and returns its URL. Its name
// does not end in .gz, for which some hosts send Content-Encoding and others do not.
func (l *layout) addRuns(name string, data []byte) string {
	file := l.assets.RunsDir + name + "." + l.Lang + "." + output.Hash(data) + ".bin"
	l.runs[file] = archive.GzipBest(data)
	return l.Root + file
}
