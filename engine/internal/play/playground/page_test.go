package playground

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/view/storytest"
)

const shop = `config mode=kafka replicas=3 partitions=3 min.insync.replicas=2
producer till
consumer k1 --group cooks --rate 6/s auto.commit.interval.ms=1000
consumer k2 --group cooks --rate 6/s auto.commit.interval.ms=1000
load 10/s
`

type request = map[string]string

type reply struct {
	Refusal, Script string
	IsLimit         bool
	From            *int
	Events          int
	NowMs           int64
	Steps           []json.RawMessage
	Story           storytest.Story
	Controls        json.RawMessage
}

// page keeps what the element does: the last whole answer, extended by the partial ones.
type page struct {
	reply
	t      testing.TB
	engine func([]byte, request) ([]byte, *run.Session)
	lesson request
	text   string
}

func open(t testing.TB, script string, lesson request) *page {
	p := &page{t: t, engine: New(nil), lesson: lesson, Script: script}
	p.ask(request{})
	return p
}

// edit reads "run ms=1000", "acks=1" for a setting, or a button such as "kill broker=A". at=MS is a
// time since the start.
func edit(text string) request {
	words := strings.Fields(text)
	r := request{"edit": "button", "name": words[0]}
	if name, value, ok := strings.Cut(words[0], "="); ok {
		r = request{"edit": "setting", "name": name, "value": value}
	} else if name == "run" {
		r = request{"edit": "run", "ms": "1000"}
	}
	for _, word := range words[1:] {
		name, value, _ := strings.Cut(word, "=")
		r[name] = value
	}
	if ms, err := strconv.ParseInt(r["at"], 10, 64); err == nil {
		r["atMs"] = strconv.FormatInt(sim.StartMs+ms, 10)
	}
	return r
}

// do makes edits that are separated by semicolons, and returns the last answer.
func (p *page) do(edits string) (last reply) {
	for text := range strings.SplitSeq(edits, ";") {
		last = p.ask(edit(text))
	}
	return last
}

func (p *page) call(r request) (got reply, session *run.Session) {
	r["wholeSteps"] = "true" // they have the most that can differ from a replay
	maps.Copy(r, p.lesson)
	r["after"] = strconv.Itoa(p.Events)
	data, session := p.engine([]byte(p.Script), r)
	if err := json.Unmarshal(data, &got); err != nil {
		p.t.Fatalf("%v in %s", err, data)
	}
	return got, session
}

func (p *page) ask(r request) reply {
	got, session := p.call(r)
	if got.Refusal != "" {
		return got
	}
	old := p.reply
	if p.reply, p.text = got, session.Text(); got.From == nil {
		return got
	}
	p.Steps, p.Story = append(old.Steps[:*got.From], got.Steps...), old.Story
	for _, events := range got.Story.Steps {
		if *got.From == len(p.Story.Steps) {
			p.Story.Steps = append(p.Story.Steps, nil)
		}
		p.Story.Steps[*got.From] = append(p.Story.Steps[*got.From], events...)
	}
	return got
}

func (p *page) tables() storytest.State {
	state, count := storytest.State{}, 0
	state.Apply(p.Story.Setup)
	for _, step := range p.Story.Steps {
		for _, e := range step {
			if count++; e.ID != count || e.Weight < 0 {
				p.t.Fatalf("event %d has the id %d and the weight %d", count, e.ID, e.Weight)
			}
			state.Apply(e.Changes)
		}
	}
	if count != p.Events || len(p.Story.Steps) != len(p.Steps) {
		p.t.Fatalf("%d of %d events, in %d of %d steps", count, p.Events, len(p.Story.Steps),
			len(p.Steps))
	}
	return state
}

func (p *page) checkAgainstReplay() {
	p.t.Helper()
	want := open(p.t, p.Script, p.lesson)
	if len(p.Steps) != len(want.Steps) {
		p.t.Fatalf("%d steps, want %d of\n%s", len(p.Steps), len(want.Steps), p.Script)
	}
	for i, step := range want.Steps {
		if !bytes.Equal(p.Steps[i], step) {
			p.t.Fatalf("got  %s\nwant %s\nin\n%s", p.Steps[i], step, p.Script)
		}
	}
	if p.text != want.text || p.NowMs != want.NowMs || !bytes.Equal(p.Controls, want.Controls) {
		p.t.Fatalf("got\n%s%s\nwant\n%s%s", p.text, p.Controls, want.text, want.Controls)
	}
	live, replayed := p.tables(), want.tables()
	for _, either := range []storytest.State{live, replayed} {
		for table, rows := range either {
			for id := range rows {
				if got, want := live[table][id], replayed[table][id]; !reflect.DeepEqual(got, want) {
					p.t.Fatalf("%s/%s is %v, want %v after\n%s", table, id, got, want, p.Script)
				}
			}
		}
	}
}
