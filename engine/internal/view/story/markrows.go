package story

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// marks lists the news that gets a flag on the time axis. {0} is its actor, and {1} its partitions,
// rate or setting. The short label leaves out what is in brackets.
var marks = []look{
	{"crash", fault, "{0} unplugged", "{0} ไฟดับ"},
	{"kill", fault, "{0} killed", "{0} ถูก kill"},
	{"shutdown", fault, "{0} stops", "ปิด {0}"},
	{"isolate", fault, "{0} isolated", "{0} ขาด[การติดต่อ]"},
	{"controller-down", fault, "[controller ]down", "[controller ]ดับ"},
	{"fault-rule", fault, "fault[ rule]", "[กฎ ]fault"},
	{"freeze", fault, "[{0} ]frozen", "[{0} ]ค้าง"},
	{"slow", fault, "{0} slow", "{0} ช้า"},
	{"expire-offsets", outcome, "[offsets ]expired", "[offset ]หมดอายุ"},
	{"coordinator", outcome, "{0} coordinates", "{0} เป็น coordinator"},
	{"topic-setting", action, "{1}", "{1}"},
	{"reset-offsets", action, "[offsets ]reset", "reset[ offset]"},
	{"elect", outcome, "{0} leads[ {1}]", "{0} เป็น leader[ {1}]"},
	{"offline", outcome, "no leader[ for {1}]", "[{1} ]ไม่มี leader"},
	{"start", action, "{0} starts", "เปิด {0}"},
	{"stop", action, "[{0} ]leaves", "[{0} ]ออก"},
	{"heal", action, "{0} reconnected", "{0} ต่อกลับ"},
	{"controller-up", action, "[controller ]back", "[controller ]กลับมา"},
	{"thaw", action, "[{0} ]thawed", "[{0} ]หายค้าง"},
	{"load", action, "[{0} sends ]{1}/s", "[{0} ส่ง ]{1}/s"},
	{"rate", action, "[{0} handles ]{1}/s", "[{0} ทำ ]{1}/s"},
	{"fence-broker", detail, "[{0} ]fenced", "[{0} ]ถูก fence"},
}

// markRows keeps the table marks: the flags on the time axis in Kafka mode.
type markRows struct {
	model    *model.Model
	words    wording
	timeline *timeline
	tables   *tables
}

func newMarkRows(c *common) *markRows {
	return &markRows{
		model:    c.model,
		words:    c.words,
		timeline: c.timeline,
		tables:   c.tables,
	}
}

// rowNow returns the row of a flag at the current time.
func (mr *markRows) rowNow(name string) row {
	return row{"marks", itoa(mr.timeline.nowMs-mr.timeline.startMs) + "/" + name}
}

// showNews flags an item of news. All items of one kind, actor and time share a row.
func (mr *markRows) showNews(e *entry, it *report.Item, what any) {
	i := slices.IndexFunc(marks, func(l look) bool { return l.kind == it.Kind })
	if i < 0 || mr.timeline.nowMs == mr.timeline.startMs {
		return
	}
	at := mr.rowNow(it.Kind + "/" + it.Actor.Name)
	object := ""
	mark := marks[i]
	switch what := what.(type) {
	case event.ProducerStarted:
		object = changedSetting(mr.model.Producer(what.Name))
		if object != "" {
			name, _, _ := strings.Cut(object, "=")
			at.id += "/" + name
			mark.en = "[{0}: ]{1}"
			mark.th = "[{0}: ]{1}"
		}
	case event.Stopped: // its shutdown has the flag
		return
	case event.TopicAltered:
		if len(what.Changed) == 0 {
			return
		}
		at.id += what.Changed[0].Name
		object = what.Changed[0].Name + "=" + what.Changed[0].Text
	case event.Slowed:
		if what.DelayMs == 0 {
			mark.en = "{0} fast[ again]"
			mark.th = "{0} หายช้า"
		}
	case event.OffsetsLogChanged:
		if what.To.Leader == meta.NoLeader {
			mark.en = "no coordinator"
			mark.th = "ไม่มี coordinator"
		}
	case event.LoadChanged:
		object = event.RateText(what.Rate)
	case event.RateChanged:
		object = event.RateText(what.Rate)
	case event.PartitionChanged:
		object = it.Partitions[0].ShortName()
		if mr.tables.isShown(at) {
			object = mr.words.say("several", "หลาย partition")
		}
	}
	mr.showFlag(e, at, mark, it.Actor.Name, object)
}

func (mr *markRows) showFlag(e *entry, at row, mark look, args ...any) {
	before, rest, _ := strings.Cut(mr.words.say(mark.en, mark.th, args...), "[")
	optional, after, _ := strings.Cut(rest, "]")
	mr.tables.show(e, at,
		"timeMs", mr.timeline.nowMs,
		"kind", mark.kind,
		"label", before+optional+after,
		"short", before+after,
		"weight", mark.weight)
}

// These marks follow the totals, and not the news: a record can count as lost long before the last
// broker drops it.
var (
	lostMark    = look{"lost", harm, "[records ]lost", "[record ]หาย"}
	skippedMark = look{"skip", harm, "[records ]skipped", "[record ]ถูกข้าม"}
)

// harmFlags remembers a total between two seconds.
type harmFlags struct {
	count  int
	roseMs int64 // when it last rose, or 0
}

// showHarm flags the end of a second in which a total has risen. While the total goes on rising,
// the first flag is enough.
func (mr *markRows) showHarm(e *entry, flags *harmFlags, mark look, count int) {
	const quietMs = 10_000
	if count > flags.count {
		if flags.roseMs == 0 || mr.timeline.nowMs-flags.roseMs > quietMs {
			mr.showFlag(e, mr.rowNow(mark.kind), mark)
		}
		flags.roseMs = mr.timeline.nowMs
	}
	flags.count = count
}

// showGroupStart flags the moment at which a group gets its first assignment. Until then its lag
// rises, because it waits for group.initial.rebalance.delay.ms.
func (mr *markRows) showGroupStart(e *entry, what any) {
	changed, ok := what.(event.GroupChanged)
	if !ok || changed.Kind != group.Assigned || changed.Group.Generation != 1 {
		return
	}
	if mr.model.Settings.Groups.InitialRebalanceDelayMs == 0 {
		return
	}
	at := mr.rowNow("group/" + changed.Group.Name)
	mr.showFlag(e, at, look{"group", detail, "group starts[ reading]", "group เริ่ม[อ่าน]"})
}

// changedSetting returns the first setting in which a producer differs from its last run, or "".
func changedSetting(p *model.Producer) string {
	if p.Before == (meta.ProducerSettings{}) {
		return ""
	}
	before := settingWords(p.Before)
	for i, word := range settingWords(p.Settings) {
		if word != before[i] {
			return word
		}
	}
	return ""
}

// settingWords lists a producer's settings as name=value. The last two are those that Java may
// change because of another setting.
func settingWords(s meta.ProducerSettings) []string {
	return []string{
		"acks=" + narration.Acks(s.Acks),
		"retries=" + itoa(s.Retries),
		"linger.ms=" + itoa(s.LingerMs),
		"batch.size=" + itoa(s.BatchSize),
		"buffer.memory=" + itoa(s.BufferMemory),
		"max.block.ms=" + itoa(s.MaxBlockMs),
		"max.request.size=" + itoa(s.MaxRequestSize),
		"max.in.flight…=" + itoa(s.MaxInFlight),
		"request.timeout.ms=" + itoa(s.RequestTimeoutMs),
		"retry.backoff.ms=" + itoa(s.RetryBackoffMs),
		"enable.idempotence=" + strconv.FormatBool(s.Idempotent),
		"delivery.timeout.ms=" + itoa(s.DeliveryTimeoutMs),
	}
}
