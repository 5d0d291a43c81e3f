package story

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/producer"
)

// wording builds the phrases that several subjects share, in one language. It has no state.
type wording struct {
	narration.Language
}

const (
	maxName  = 24 // characters of a key or a value in a name
	maxLabel = 14 // characters of a label that names records
)

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// shorten returns the beginning of any bytes as one printable line.
func shorten(data []byte) string {
	var b strings.Builder
	for n := 0; len(data) > 0; n++ {
		if n == maxName {
			return b.String() + "…"
		}
		r, size := utf8.DecodeRune(data)
		data = data[size:]
		if !strconv.IsPrint(r) {
			r = utf8.RuneError
		}
		b.WriteRune(r)
	}
	name := b.String()
	if name == "" || strings.TrimSpace(name) != name { // a sentence would swallow the spaces
		return `"` + name + `"`
	}
	return name
}

// names lists up to four records in a sentence, or counts them if they have one name.
func (w wording) names(all []*record) string {
	if b := demoBatchOf(all); b != nil {
		return b.name
	}
	differs := func(r *record) bool { return r.name != all[0].name }
	if len(all) > 1 && !slices.ContainsFunc(all, differs) {
		return strconv.Itoa(len(all)) + " × " + all[0].name
	}
	switch len(all) {
	case 0:
		return w.say("an empty batch", "batch เปล่า")
	case 1, 2, 3, 4:
		var words []string
		for _, r := range all {
			words = append(words, r.name)
		}
		return w.list(words)
	}
	return w.say(
		"{0}, {1} and {2} more",
		"{0}, {1} และอีก {2} record",
		all[0].name, all[1].name, len(all)-2)
}

// list joins words for a sentence.
func (w wording) list(words []string) string {
	last := len(words) - 1
	switch {
	case last < 1:
		return strings.Join(words, "")
	case last == 1:
		return w.say("{0} and {1}", "{0} กับ {1}", words[0], words[1])
	default:
		return w.say("{0} and {1}", "{0} และ {1}", strings.Join(words[:last], ", "), words[last])
	}
}

func shortNames(all []*partition) (names []string) {
	for _, p := range all {
		names = append(names, p.ShortName())
	}
	return names
}

// partitionNames lists partitions in a sentence.
func (w wording) partitionNames(all []*partition) string { return w.list(shortNames(all)) }

// partitionLabel lists partitions for a label, or counts them if that is too long.
func partitionLabel(all []*partition) string {
	text := strings.Join(shortNames(all), " ")
	if width(text) <= len("P0 P1 P2") {
		return text
	}
	return "×" + strconv.Itoa(len(all))
}

// in returns a phrase such as " in P1", or "" if the cluster has only one partition.
func (w wording) in(p *partition) string {
	if p.IsOnly() {
		return ""
	}
	return w.say(" in {0}", " ใน {0}", p.ShortName())
}

// plural returns the English word that agrees with a count.
func plural(count int, one, many string) string {
	if count == 1 {
		return one
	}
	return many
}

// brief fills in the template of a label. {0} names the records, or counts them if the names are
// too long.
func (w wording) brief(en, th string, all []*record) string {
	room := maxLabel - width(w.say(en, th, ""))
	var text string
	switch b := demoBatchOf(all); {
	case b != nil:
		text = b.label
	case len(all) == 0:
		text = w.say("empty batch", "batch เปล่า")
	case len(all) == 1:
		text = clip(all[0].short, max(room, maxLabel-4))
	default:
		text = all[0].short
		for i := 1; i < len(all) && width(text) <= room; i++ {
			text += ", " + all[i].short
		}
		if width(text) > room {
			text = w.say("{0:record}", "{0} record", len(all))
		}
		if width(text) > room {
			text = "×" + strconv.Itoa(len(all))
		}
	}
	return w.say(en, th, text)
}

// width counts characters, but not the marks that Thai writes above and below them.
func width(text string) (n int) {
	for _, r := range text {
		if !unicode.Is(unicode.Mn, r) {
			n++
		}
	}
	return n
}

func clip(text string, limit int) string {
	if width(text) <= limit {
		return text
	}
	runes := []rune(text)
	for width(string(runes)) >= limit {
		runes = runes[:len(runes)-1]
	}
	return string(runes) + "…"
}

// sequences writes a batch's sequences, with one number for a single record.
func sequences(first, last int32) string {
	if first == last {
		return "seq " + itoa(int64(first))
	}
	return "seq " + producer.Range(first, last)
}

// offsets names a range of offsets in a sentence.
func (w wording) offsets(first, last int64) string {
	if first == last {
		return "offset " + itoa(first)
	}
	return w.say("offsets {0} to {1}", "offset {0} ถึง {1}", first, last)
}

// offsetsIn names an offset for each partition in a sentence.
func (w wording) offsetsIn(partitions []*partition, offsets []int64) string {
	if len(offsets) > maxShares {
		return w.say("positions in {0} partitions", "position ของทั้ง {0} partition", len(offsets))
	}
	var places []string
	for i, p := range partitions {
		places = append(places, itoa(offsets[i])+w.in(p))
	}
	return plural(len(places), "offset ", w.say("offsets ", "offset ")) + w.list(places)
}

// asksFor returns the sentence of a plain fetch request.
func (w wording) asksFor(e *entry, p *partition, offset int64) string {
	return w.say(
		"{0} asks {1} for the records from offset {2}{3}.",
		"{0} ขอ record ตั้งแต่ offset {2}{3} จาก {1}",
		e.from.title, e.to.title, offset, w.in(p))
}

func (w wording) belowLogStart() string {
	return w.say("it lies below the log start", "อยู่ต่ำกว่า log start")
}

// obstacle names the transaction at a log's last stable offset.
func (w wording) obstacle(l *log) string {
	first := l.copiesIn(l.LastStable, math.MaxInt64, 1)
	if len(first) > 0 && first[0].Stored.Outcome != "" {
		return w.say(
			"the open transaction with {0}",
			"transaction ของ {0} ที่ยังเปิดอยู่",
			first[0].record.name)
	}
	return w.say("an open transaction", "transaction ที่ยังเปิดอยู่")
}

type timeUnit struct {
	ms             int64
	symbol, en, th string
}

var timeUnits = []timeUnit{
	{86_400_000, "d", "{0:day}", "{0} วัน"},
	{3_600_000, "h", "{0:hour}", "{0} ชั่วโมง"},
	{60_000, "min", "{0:minute}", "{0} นาที"},
	{1000, "s", "{0:second}", "{0} วินาที"},
}

// unitOf returns the largest unit that a time is a multiple of.
func unitOf(ms int64) timeUnit {
	for _, unit := range timeUnits {
		if ms > 0 && ms%unit.ms == 0 {
			return unit
		}
	}
	return timeUnit{1, "ms", "{0} ms", "{0} ms"}
}

// duration writes a time for a sentence.
func (w wording) duration(ms int64) string {
	unit := unitOf(ms)
	return w.say(unit.en, unit.th, ms/unit.ms)
}
