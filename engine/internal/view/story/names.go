package story

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/producer"
)

const (
	maxName  = 24 // characters of a key or a value in a name
	maxLabel = 14 // characters of a label that names records
)

// NumberRecords calls the next new records #first, #first+1 and so on, for a driver whose keys and
// values do not tell them apart.
func (s *Story) NumberRecords(first int64) {
	if s != nil {
		s.isNumbered, s.nextNumber = true, first
	}
}

// name calls a record by its value, or by its key if the value is too long to tell it apart. A
// number alone would read as a count or an offset, so it comes with its key.
func (s *Story) name(r *record, key, value []byte) {
	switch {
	case s.isNumbered:
		r.number, s.nextNumber = s.nextNumber, s.nextNumber+1
		r.short = "#" + itoa(r.number)
		r.name = "order " + r.short
		return
	case value == nil && key != nil:
		r.name = s.say("the tombstone for {0}", "tombstone ของ {0}", shorten(key))
		r.short = shorten(key) + "=null"
		return
	case value == nil:
		r.name = "null"
	case len(key) > 0 && utf8.RuneCount(value) > maxName:
		r.name = shorten(key)
	case len(key) > 0 && len(bytes.Trim(value, "0123456789.-")) == 0:
		r.name = shorten(slices.Concat(key, []byte("="), value))
	default:
		r.name = shorten(value)
	}
	r.short = r.name
}

// shorten returns the beginning of any bytes as one printable line.
func shorten(data []byte) string {
	var b strings.Builder
	for n := 0; len(data) > 0; n++ {
		if n == maxName {
			return b.String() + "…"
		}
		r, size := utf8.DecodeRune(data)
		if data = data[size:]; !strconv.IsPrint(r) {
			r = utf8.RuneError
		}
		b.WriteRune(r)
	}
	if strings.TrimSpace(b.String()) == "" {
		return `"` + b.String() + `"`
	}
	return b.String()
}

// numbers returns "#7..9" for several records with consecutive numbers, and else "".
func (s *Story) numbers(all []*record) string {
	if n := len(all) - 1; s.isNumbered && n > 0 && all[n].number-all[0].number == int64(n) {
		return all[0].short + ".." + itoa(all[n].number)
	}
	return ""
}

// names lists up to four records in a sentence, or counts them if they have one name.
func (s *Story) names(all []*record) string {
	if numbers := s.numbers(all); numbers != "" {
		return s.say("orders {0}", "order {0}", numbers)
	}
	differs := func(r *record) bool { return r.name != all[0].name }
	if len(all) > 1 && !slices.ContainsFunc(all, differs) {
		return strconv.Itoa(len(all)) + " × " + all[0].name
	}
	switch len(all) {
	case 0:
		return s.say("an empty batch", "batch เปล่า")
	case 1, 2, 3, 4:
		var words []string
		for _, r := range all {
			words = append(words, r.name)
		}
		return s.list(words)
	}
	return s.say("{0}, {1} and {2} more", "{0}, {1} และอีก {2} record", all[0].name, all[1].name,
		len(all)-2)
}

// list joins words for a sentence.
func (s *Story) list(words []string) string {
	switch last := len(words) - 1; {
	case last < 1:
		return strings.Join(words, "")
	case last == 1:
		return s.say("{0} and {1}", "{0} กับ {1}", words[0], words[1])
	default:
		return s.say("{0} and {1}", "{0} และ {1}", strings.Join(words[:last], ", "), words[last])
	}
}

func (s *Story) namesOf(all []*partition) (names []string) {
	for _, p := range all {
		names = append(names, p.ShortName())
	}
	return names
}

// partitionNames lists partitions in a sentence.
func (s *Story) partitionNames(all []*partition) string { return s.list(s.namesOf(all)) }

// partitionLabel lists partitions for a label, or counts them if that is too long.
func (s *Story) partitionLabel(all []*partition) string {
	if text := strings.Join(s.namesOf(all), " "); width(text) <= len("P0 P1 P2") {
		return text
	}
	return "×" + strconv.Itoa(len(all))
}

// plural returns the English word that agrees with a count.
func plural(count int, one, many string) string {
	if count == 1 {
		return one
	}
	return many
}

// brief returns a label: a template, in which {0} names records or, if that is too long, counts
// them.
func (s *Story) brief(en, th string, all []*record) string {
	room := maxLabel - width(s.say(en, th, ""))
	text := s.numbers(all)
	switch {
	case text != "":
	case len(all) == 0:
		text = s.say("empty batch", "batch เปล่า")
	case len(all) == 1:
		text = clip(all[0].short, max(room, maxLabel-4))
	default:
		text = all[0].short
		for i := 1; i < len(all) && width(text) <= room; i++ {
			text += ", " + all[i].short
		}
		if width(text) > room {
			text = s.say("{0:record}", "{0} record", len(all))
		}
		if width(text) > room {
			text = "×" + strconv.Itoa(len(all))
		}
	}
	return s.say(en, th, text)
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
func (s *Story) offsets(first, last int64) string {
	if first == last {
		return "offset " + itoa(first)
	}
	return s.say("offsets {0} to {1}", "offset {0} ถึง {1}", first, last)
}
