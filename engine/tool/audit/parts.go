package audit

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
)

// The words for what was read.

// maxNamed is the most topics or lines that one sentence lists.
const maxNamed = 3

func (r *report) list(items []string) string {
	if len(items) <= maxNamed {
		return strings.Join(items, ", ")
	}
	return r.Language.Say("{0} and {1} more", "{0} และอีก {1}",
		strings.Join(items[:maxNamed], ", "), len(items)-maxNamed)
}

// nameOf returns the client of some equal parts, and the names of their topics or channels.
func (r *report) nameOf(parts []*settings.Part) string {
	first := parts[0]
	var names []string
	for _, p := range parts {
		if p.Name != "" {
			names = append(names, p.Name)
		}
	}
	switch {
	case first.Side == scan.Topic || first.IsAbsent:
		return r.list(names)
	case names == nil:
		return first.ClientTitle()
	}
	return first.ClientTitle() + ": " + r.list(names)
}

// where lists some lines.
func (r *report) where(lines ...scan.Position) string {
	var all []string
	for _, at := range lines {
		if at.Line > 0 {
			all = append(all, settings.Where(at, r.Language))
		}
	}
	return r.list(slices.Compact(all))
}

// describe names a part and its equals, with their lines.
func (r *report) describe(first *settings.Part) string {
	var lines []scan.Position
	for _, p := range first.Equal {
		lines = append(lines, p.Position)
	}
	return r.describeAt(first.Equal, lines)
}

func (r *report) describeAt(parts []*settings.Part, lines []scan.Position) string {
	side := string(parts[0].Side)
	text := strings.ToUpper(side[:1]) + side[1:]
	if name := r.nameOf(parts); name != "" {
		text += " (" + name + ")"
	}
	if where := r.where(lines...); where != "" {
		text += ", " + where
	}
	return text
}

// absence says what follows from a side that the input does not have, or returns "".
func (r *report) absence(p *settings.Part) string {
	switch {
	case !p.IsAbsent:
		return ""
	case p.Side == scan.Topic:
		return r.Language.Say("We saw no topic or broker, so we do not know its replicas.",
			"ไม่พบ topic หรือ broker จึงไม่รู้จำนวน replica")
	case p.Side == scan.Producer && r.Has(scan.Topic):
		return r.Language.Say("We saw no producer, so we checked the topic with acks=all.",
			"ไม่พบ producer จึงตรวจ topic โดยใช้ acks=all")
	}
	return r.Language.Say("We saw no {0}, so we have not checked that side.",
		"ไม่พบ {0} จึงไม่ได้ตรวจฝั่งนั้น", string(p.Side))
}

// mainSettings are shown even at their defaults, under these labels.
var mainSettings = map[string]message{
	settings.Acks:        {"acks", "acks"},
	settings.Idempotence: {"Idempotence", "Idempotence"},
	settings.Retries:     {"Retries", "จำนวน retry"},
	settings.Replicas:    {"Replicas", "จำนวน replica"},
	settings.MinISR:      {"Minimum in sync", "in sync ขั้นต่ำ"},
	settings.Reset:       {"A new group starts at", "group ใหม่เริ่มที่"},
	settings.Commits:     {"Commits", "commit"},
}

// plainValues are by NAME=VALUE.
var plainValues = map[string]message{
	"acks=0":                             {"0, no answer", "0 (ไม่รอคำตอบ)"},
	"acks=1":                             {"1, the leader only", "1 (รอแค่ leader)"},
	"enable.idempotence=true":            {"on", "เปิด"},
	"enable.idempotence=false":           {"off", "ปิด"},
	"flush.messages=9223372036854775807": {"no limit", "ไม่จำกัด"},
	"retries=2147483647":                 {"no limit", "ไม่จำกัด"},
	"consumer.commits=after-work":        {"after the work", "หลังทำงาน"},
	"consumer.commits=before-work":       {"before the work", "ก่อนทำงาน"},
}

func (r *report) plainValue(name, text string) string {
	if plain, ok := plainValues[name+"="+text]; ok {
		return r.Language.Format(plain)
	}
	return text
}
