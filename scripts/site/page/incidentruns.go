package page

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"kaenlog/scripts/check/referee/lessons"
	"kaenlog/scripts/site/content/evidence"
	"kaenlog/scripts/site/content/incident"
	"kaenlog/scripts/site/content/source"
)

// playedIncident is an incident that the engine has replayed.
type playedIncident struct {
	*incident.Incident
	replays   map[string]*incidentReplay // by language
	confirmed *lessons.Confirmation      // nil without current recordings that agree
}

// incidentReplay is an incident's run without any change, and its evidence at the alert.
type incidentReplay struct {
	runs           []byte // the JSON that the element plays until the engine has loaded
	Charts         []evidence.Chart
	Groups, Topics string
	Logs           []evidence.Log
}

// recordedReplay is the part of the engine's answer that an incident draws.
type recordedReplay struct {
	recordedRun
	Goal     json.RawMessage `json:"goal"`
	Incident json.RawMessage `json:"incident"`
}

func (c *course) loadIncidents() {
	for _, in := range incident.Load(c.repo, c.errs) {
		played := &playedIncident{Incident: in, replays: map[string]*incidentReplay{}}
		c.incidents = append(c.incidents, played)
	}
}

func (c *course) playIncidents() {
	source.InParallel(c.incidents, c.errs, func(in *playedIncident, errs *source.Errors) {
		in.play(c.repo, errs)
	})
}

func (in *playedIncident) pos() source.Pos {
	return source.Start(incident.Dir + "/" + in.Name + ".json")
}

func (in *playedIncident) play(repo fs.FS, errs *source.Errors) {
	for _, lang := range Languages() {
		replay, err := in.replay(lang)
		if err != nil {
			errs.Add(in.pos(), "%v", err)
			in.Check(errs) // it names the line, if the script is at fault
			return
		}
		in.replays[lang] = replay
	}
	confirmed, err := lessons.ConfirmedIncident(repo, in.Incident)
	if err != nil {
		errs.Add(in.pos(), "%v", err)
	}
	in.confirmed = confirmed
}

func (in *playedIncident) replay(lang string) (*incidentReplay, error) {
	alert, err := time.ParseDuration(in.Alert)
	if err != nil {
		return nil, fmt.Errorf("invalid alert %q: use seconds, such as 90s", in.Alert)
	}
	clock, err := time.Parse("15:04", cmp.Or(in.Clock, "00:00"))
	if err != nil {
		return nil, fmt.Errorf("invalid clock %q: use HH:MM", in.Clock)
	}
	answer, err := in.Replay(lang)
	if err != nil {
		return nil, err
	}
	seen, err := evidence.AtAlert(answer, alert)
	if err != nil {
		return nil, err
	}
	replay := &incidentReplay{Groups: seen.Groups(), Topics: seen.Topics(), Logs: seen.Logs(clock)}
	for name := range strings.FieldsSeq(in.Charts) {
		chart, err := seen.Chart(name)
		if err != nil {
			return nil, err
		}
		replay.Charts = append(replay.Charts, chart)
	}
	var recorded recordedReplay
	if err := json.Unmarshal(answer, &recorded); err != nil {
		return nil, err
	}
	replay.runs, err = json.Marshal([]recordedReplay{recorded})
	return replay, err
}
