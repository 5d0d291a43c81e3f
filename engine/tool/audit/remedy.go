package audit

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// The lines and the sentences of the remedy.

var lateCommit = message{"Your code must commit after its work, which a crash can then repeat.",
	"code ต้อง commit หลังทำงานเสร็จ และอาจทำงานซ้ำหลัง crash"}

var longerWait = message{"In an outage, a send waits longer before it fails.",
	"ช่วงที่ระบบล่ม การส่งจะรอนานขึ้นก่อนแจ้ง error"}

// costs has that of changing each setting to its careful value.
var costs = map[string]message{
	settings.Acks: {"Each write waits for the followers.", "ทุกการเขียนต้องรอ follower"},
	settings.Async: {"A write blocks until its batch is sent.",
		"การเขียนจะ block จนกว่า batch จะส่งเสร็จ"},
	settings.Retries:         longerWait,
	settings.DeliveryTimeout: longerWait,
	settings.Idempotence: {"The producer asks for an id before its first write.",
		"producer ต้องขอ id ก่อนเขียนครั้งแรก"},
	settings.InFlight: {"Throughput drops on a slow network.", "throughput ลดลงเมื่อ network ช้า"},
	settings.Replicas: {
		"It needs three brokers and more disk space, and an existing topic needs a reassignment.",
		"ต้องมี broker สามตัว ใช้ disk มากขึ้น และต้อง reassign topic ที่มีอยู่แล้ว"},
	settings.MinISR: {"Writes stop while fewer replicas than the minimum are in sync.",
		"เขียนไม่ได้เมื่อ replica ที่ in sync มีน้อยกว่าขั้นต่ำ"},
	settings.Unclean: {"A partition stays offline until an up-to-date replica returns.",
		"partition จะ offline จนกว่า replica ที่ข้อมูลครบจะกลับมา"},
	settings.ELR: {"The cluster needs Kafka 4 and a feature upgrade.",
		"ต้องใช้ Kafka 4 และ upgrade feature"},
	settings.Reset:      {"A new group reads the whole topic.", "group ใหม่จะอ่านตั้งแต่ต้น topic"},
	settings.Commits:    lateCommit,
	settings.AutoCommit: lateCommit,
	settings.OffsetStore: {"Your code must store each offset after its work.",
		"code ต้อง store offset เองหลังทำงานเสร็จ"},
}

func (r *report) hasRemedy() bool { return r.remedy != nil && len(r.remedy.Measures) > 0 }

func (r *report) remediedParts() []*settings.Part {
	return slices.DeleteFunc(slices.Clone(r.Parts), func(p *settings.Part) bool {
		return slices.Contains(r.remedy.Unneeded, p) || len(p.Changed(r.remedy.Measures)) == 0
	})
}

type edit struct {
	settings.Edit
	place string // or "" if it is that of the edit before
}

func (r *report) edits() (all []edit) {
	last := ""
	for _, p := range r.remediedParts() {
		for _, e := range p.Edits(r.remedy.Measures) {
			next := edit{Edit: e.Edit}
			if place := r.describeAt(e.Parts, e.Lines); place != last {
				next.place, last = place, place
			}
			all = append(all, next)
		}
	}
	return all
}

// changes returns the remedy's values by Java's names.
func (r *report) changes() map[string]string {
	all := map[string]string{}
	for _, p := range r.remediedParts() {
		maps.Copy(all, p.Changed(r.remedy.Measures))
	}
	return all
}

// assumed returns what the remedy's search has taken for the open values: those that are asked
// for, and the main ones of each part that it changes and of the topic.
func (r *report) assumed() map[string]string {
	all := map[string]string{}
	note := func(p *settings.Part, name string) {
		p = p.Apply(r.remedy.Measures)
		if p.IsOpen(name) {
			all[name] = p.Careful().Text(name)
		}
	}
	for _, q := range r.questions() {
		note(q.Parts[0], q.Setting)
	}
	for _, p := range r.remediedParts() {
		for name := range mainSettings {
			note(p, name)
			note(judge.FirstCase(r.Settings).Topic, name)
		}
	}
	return all
}

// includesCommitOrder reports whether the remedy changes a consumer that then commits manually.
// Trying such a remedy also answers when it commits.
func (r *report) includesCommitOrder() bool {
	return slices.ContainsFunc(r.remediedParts(),
		func(p *settings.Part) bool { return p.Apply(r.remedy.Measures).IsOpen(settings.Commits) })
}

func asPairs(values map[string]string) (pairs []string) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		pairs = append(pairs, name+"="+values[name])
	}
	return pairs
}

func (r *report) costOf(changes map[string]string) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(changes)) {
		if cost := r.Language.Format(costs[name]); !slices.Contains(all, cost) {
			all = append(all, cost)
		}
	}
	return strings.Join(all, r.Language.Say(" ", "; "))
}

// remedyAsFlags returns the values for --set that repeat the remedy's search, and their cost.
func (r *report) remedyAsFlags() (set []string, cost string) {
	all := r.assumed()
	maps.Copy(all, r.changes())
	return asPairs(all), r.costOf(all)
}

// isLeft reports whether a problem is worse than with careful settings even after the remedy.
func (r *report) isLeft(o *judge.Outcome) bool {
	return judge.Needed(r.remedy.After[o.Problem]) < search.CarefulFaults(o.Problem)
}

func (r *report) remedyTitle() string {
	switch fix := r.group(judge.Fix); {
	case !r.isRemedyFinal():
		return r.Language.Say("The remedy so far", "วิธีแก้เบื้องต้น")
	case slices.ContainsFunc(fix, r.isLeft):
		return r.Language.Say("A partial remedy", "วิธีแก้ที่ช่วยได้บางส่วน")
	case len(fix) == 1:
		return r.Language.Say("The remedy", "วิธีแก้")
	case len(fix) == 2:
		return r.Language.Say("One remedy covers both", "แก้ครั้งเดียวได้ทั้งสองข้อ")
	}
	return r.Language.Say("One remedy covers them all", "แก้ครั้งเดียวได้ทุกข้อ")
}

// remedyNote says what the remedy's search assumed, and which problems it leaves or brings.
func (r *report) remedyNote() string {
	var all []string
	for _, o := range r.outcomes {
		if r.isLeft(o) && !o.HasNoRemedy {
			all = append(all, r.Language.Say("After the change, {0}.", "หลังแก้แล้ว {0}",
				strings.ToLower(r.title(o.Problem))))
		}
	}
	if assumed := asPairs(r.assumed()); assumed != nil {
		all = append(all, r.Language.Say("We tested the remedy with {0}.", "เราทดสอบวิธีแก้โดยสมมติว่า {0}",
			strings.Join(assumed, r.Language.Say(" and ", " และ "))))
	}
	if !r.isRemedyFinal() {
		all = append(all, r.Language.Say("So far it has been tested with {0:fault}.",
			"ตอนนี้ทดสอบแล้วกับ fault {0} ครั้ง", r.remedy.Faults))
	}
	return strings.Join(all, " ")
}

func (r *report) isRemedyFinal() bool { return r.isFinal && r.remedy.Faults == r.faults }
