package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// The rule that an audit rests on: text that names a durability setting has either been read, or
// makes that setting unknown. Each reader notes what it has understood, and findUnread searches all
// the rest. So a form that no reader knows cannot pass as a default.

// mention is a setting's name in one of the text's fragments.
type mention struct {
	fragment int
	setting  string
}

type unreadLine struct {
	scan.Position
	setting string
	reason  message
}

// noteRead accounts for what an entry says about a setting.
func (r *reading) noteRead(e scan.Entry, setting string) {
	for i := e.FirstFragment; i <= e.LastFragment; i++ {
		r.isRead[mention{i, setting}] = true
		if setting == Commits { // franz-go's GreedyAutoCommit
			r.isRead[mention{i, AutoCommit}] = true
		}
	}
}

// noteIneffective accounts for a line that should have no effect, such as one with a misspelt name.
// The application may still pass it on, so only a careful value can be left out without risk.
func (r *reading) noteIneffective(c candidate) {
	r.noteRead(c.Entry, c.name)
	if slices.Contains(durabilitySettings, c.name) && !isCareful(c.name, c.Value) {
		r.noteUnread(c.Position, c.name, message{
			"Your application may still pass this value on, so {0} is unknown.",
			"application อาจส่งค่านี้ต่อเอง จึงไม่รู้ค่าของ {0}"})
	}
}

// noteUnread takes a reason in which {0} is the setting.
func (r *reading) noteUnread(at scan.Position, setting string, reason message) {
	line := unreadLine{at, setting, reason}
	if len(r.unread) == 0 || r.unread[len(r.unread)-1] != line {
		r.unread = append(r.unread, line)
	}
}

var podCount = scan.Pattern(`(?i)(^|\.)((min|max|ready|available|updated)?replicas|replicaCount)$`)

// countsPods reports whether an entry's "replicas" are plainly those of a workload.
func (r *reading) countsPods(e scan.Entry) bool {
	kind := r.document(e.Document).values["kind"]
	isPlaced := kind != "" || e.Key != "replicas" && e.Key != "spec.replicas"
	return e.Form == scan.YAML && isPlaced && podCount().MatchString(e.Key) &&
		(e.Service != "" || !aboutTopics().MatchString(kind+e.Key))
}

func (r *reading) findUnread(entries []scan.Entry) {
	for _, e := range entries {
		if r.countsPods(e) {
			r.noteRead(e, Replicas)
		}
	}
	for i, f := range r.text.Fragments {
		if strings.Contains(f.Text, "image: ") && strings.Contains(f.Text, "kafka") { // in invalid YAML
			r.noteUnread(f.Position, Replicas, message{
				"We could not count the brokers here, so {0} is unknown.",
				"นับจำนวน broker ตรงนี้ไม่ได้ จึงไม่รู้ค่าของ {0}"})
		}
		for _, setting := range mentionedSettings(f.Text) {
			if !r.isRead[mention{i, setting}] {
				r.noteUnread(f.Position, setting, message{"This line names {0}, but we could not read it.",
					"บรรทัดนี้พูดถึง {0} แต่ตัวตรวจอ่านไม่ออก"})
			}
		}
	}
}

// applyUnread makes the settings of the unread lines unknown.
func (r *reading) applyUnread(entries []scan.Entry) {
	shown := r.unreadValues(entries)
	var firsts []unreadLine // for each file and setting
	unknowns := map[unreadLine]*Value{}
	for _, line := range r.unread {
		note := r.Language.Format(line.reason, line.setting)
		r.addWarning(Warning{note, line.setting, line.Position})
		key := unreadLine{File: line.File, setting: line.setting}
		if unknowns[key] == nil {
			firsts = append(firsts, key)
			unknowns[key] = &Value{Source: Unknown, Position: line.Position, note: note}
		}
		line.reason = message{}
		unknowns[key].notePossible(line.setting, shown[line], line.Position)
	}
	for _, key := range firsts {
		r.makeUnknown(key.setting, *unknowns[key])
	}
}

// surelyOfTopic tells a topic's replicas from those of a workload or a database.
var surelyOfTopic = scan.Pattern(`(?i)topic|factor`)

// unreadValues returns the risky literals that unread lines give to the settings that they name.
func (r *reading) unreadValues(entries []scan.Entry) map[unreadLine]string {
	isUnread, all := map[scan.Position]bool{}, map[unreadLine]string{}
	for _, line := range r.unread {
		isUnread[line.Position] = true
	}
	for _, e := range entries {
		if !isUnread[e.Position] {
			continue
		}
		text, _ := r.expand(e, "")
		text = strings.Trim(text, `"'`) // which TOML and HOCON have around a string
		for _, name := range mentionedSettings(e.Key) {
			isRisky := isValid(name, text) && !isCareful(name, text)
			if isRisky && (name != Replicas || surelyOfTopic().MatchString(e.Key)) {
				all[unreadLine{Position: e.Position, setting: name}] = text
			}
		}
	}
	return all
}

// makeUnknown gives an unknown value to the parts that an unread line can belong to.
func (r *reading) makeUnknown(name string, unknown Value) {
	parts := slices.DeleteFunc(r.Of(keyOf(name).part()), func(p *Part) bool { return !p.CanSet(name) })
	isElsewhere := func(p *Part) bool { return p.File != unknown.File }
	if near := slices.DeleteFunc(slices.Clone(parts), isElsewhere); len(near) > 0 {
		parts = near
	}
	var nearest *Part
	isTaken := false
	for _, p := range parts {
		if source := p.given[name].Source; source == "" || source == Default {
			p.given[name], p.IsAbsent = unknown, false
		}
		if v := p.given[name]; v.Source == Unknown {
			v.notePossible(name, unknown.Possible.Text, unknown.Possible.Position)
			p.given[name], isTaken = v, true
		}
		if nearest == nil || p.Line <= unknown.Line {
			nearest = p
		}
	}
	if isTaken || nearest == nil {
		return
	}
	// All have a value that was read, which the line may override. A risky one still counts.
	unknown.Text = nearest.given[name].Text
	if !isCareful(name, unknown.Text) {
		nearest = nearest.clone()
		r.Parts = append(r.Parts, nearest)
	}
	nearest.given[name] = unknown
}
