package syntax

import (
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
)

// maxNotes is how many notes one line gets.
const maxNotes = 3

var (
	noteOption = message{"{0} is sent as data; for the option, write {1}",
		"{0} จะถูกส่งไปเป็นข้อมูล ถ้าหมายถึง option ให้เขียน {1}"}
	noteComment = message{"{0} and the words after it are sent as records; a comment begins with #",
		"{0} และคำที่ตามมาจะถูกส่งไปเป็น record ถ้าจะใส่ comment ให้ขึ้นต้นด้วย #"}
	noteSemicolon = message{"; and the words after it are sent as data; write one command a line",
		"; และคำที่ตามมาจะถูกส่งไปเป็นข้อมูล ให้เขียนบรรทัดละคำสั่ง"}
	noteComma = message{"the comma is sent as part of the value; separate records with spaces only",
		", จะถูกส่งไปเป็นส่วนหนึ่งของ value ให้คั่น record ด้วยช่องว่างอย่างเดียว"}
	noteKeyValue = message{`"key" and "value" are the keys of two records; for one, write {0}`,
		`บรรทัดนี้ส่งสอง record ที่มี key เป็น "key" กับ "value" ถ้าจะส่ง record เดียวให้เขียน {0}`}
	noteUnusedReset = message{"this reset affects no consumer: {0}",
		"reset นี้ไม่มีผลกับ consumer ตัวใดเลย เพราะ{0}"}
	noteJSON = message{
		"this JSON is not sent as typed; write send --json JSON or send --json KEY=JSON",
		"JSON นี้จะไม่ถูกส่งตามที่พิมพ์ ให้เขียน send --json JSON หรือ send --json KEY=JSON"}
)

// Note points out words that are valid, but probably not what was meant.
type Note struct {
	Line, Column int
	Message      string
}

// Notes returns the notes on a command that has been parsed.
// known says whether the script has introduced the name that an option takes.
func (p *Parser) Notes(c *Command, known func(option, name string) bool) []Note {
	switch q := c.singleQuoted; {
	case c.name == "fault":
		return p.faultNotes(c)
	case c.name == "reset":
		return p.resetNotes(c)
	case c.name == "consumer" && c.Has(groupOption.name) && q.column == 0:
		return p.protocolNotes(c)
	case q.column > 0:
		return []Note{{c.Line, q.column, p.say(noteSingleQuotes, q.corrected)}}
	}
	return p.recordNotes(c, known)
}

// resetNotes points out a group that no consumer of the script uses. That is not an error, because
// a reset may prepare a group for a consumer that is yet to be typed.
func (p *Parser) resetNotes(c *Command) []Note {
	group := c.Get("GROUP")
	why := p.whyNoName("group", group.Text, p.namesOf("group"))
	if why == "" {
		return nil
	}
	return []Note{{c.Line, group.Column, p.say(noteUnusedReset, why)}}
}

// recordNotes returns notes for the records of a send that look like something else. They cannot be
// errors, because any text is a valid record. A record in quotes gets none.
func (p *Parser) recordNotes(c *Command, known func(option, name string) bool) (notes []Note) {
	records, lastCloser := c.recordWords, -1
	for i, w := range records {
		if strings.ContainsAny(w.source(), "}]") {
			lastCloser = i
		}
	}
	for i := 0; i < len(records) && len(notes) < maxNotes; i++ {
		w, rest := records[i], records[i+1:]
		note := func(m message, args ...any) {
			notes = append(notes, Note{c.Line, w.column(), p.say(m, args...)})
		}
		source := w.source()
		switch spelling, n := meantOption(c, records[i:], known); {
		case isDamagedJSON(w, lastCloser > i):
			note(noteJSON)
			return notes
		case strings.HasPrefix(source, "//"), strings.HasPrefix(source, "/*"):
			note(noteComment, source[:2])
			return notes
		case source == ";",
			strings.HasSuffix(source, ";") && len(rest) > 0 && findSpec(rest[0].source()) != nil:
			note(noteSemicolon)
			return notes
		case n > 0:
			if p.mode == kafkaMode && strings.HasPrefix(spelling, acksOption.name) {
				spelling = "producer NAME " + spelling
			}
			note(noteOption, option.Quote(joinWords(records[i:i+n], " ")), spelling)
			i += n - 1
		case "-"+source == delayOption.name:
			note(noteOption, option.Quote(source), delayOption.name)
		case nearOption(c, source) != "":
			note(noteOption, option.Quote(source), nearOption(c, source))
		case len(rest) > 0 && strings.HasPrefix(source, "key=") &&
			strings.HasPrefix(rest[0].source(), "value="):
			note(noteKeyValue, "KEY=VALUE")
		case len(rest) > 0 && endsWithComma(w) && (i == 0 || !endsWithComma(records[i-1])):
			note(noteComma)
		}
	}
	return notes
}

// nearOption returns the option that a word with a long dash almost spells, or "".
func nearOption(c *Command, source string) string {
	if first, _ := utf8.DecodeRuneInString(source); first != '-' && option.IsDash(first) &&
		utf8.RuneCountInString(source) > 3 {
		if near := option.Near(source, names(c.options)); near != nil {
			return near[0]
		}
	}
	return ""
}

// isDamagedJSON reports whether a record begins JSON that loses its quotes, gains apostrophes, or
// is split at a space. closedLater says that a later record has a closing bracket.
func isDamagedJSON(w word, closedLater bool) bool {
	if _, value := w.cut('='); value != nil && isDamagedValue(value.source(), closedLater) {
		return true
	}
	return isDamagedValue(w.source(), closedLater)
}

func isDamagedValue(source string, closedLater bool) bool {
	if inner, ok := strings.CutPrefix(source, `"`); ok { // as in "{"id":1}"
		return startsJSON(inner) && len(inner) > 2 && inner[1] == '"'
	}
	bare := strings.TrimLeft(source, "'‘`")
	open := strings.Count(bare, "{") + strings.Count(bare, "[") -
		strings.Count(bare, "}") - strings.Count(bare, "]")
	return startsJSON(bare) &&
		(bare != source || strings.ContainsAny(bare, literal.Quotes) || open > 0 && closedLater)
}

// meantOption returns the option that the first n words spell without its dashes, as in acks=all,
// acks:all, drop-ack or crash after sync. n is 0 if they spell none.
func meantOption(c *Command, words []word,
	known func(option, name string) bool) (spelling string, n int) {
	if len(words[0]) > 2 || words[0][0].quoted {
		return "", 0
	}
	for n = 1; n <= min(len(words), 3); n++ {
		name, value := joinWords(words[:n-1], "-"), words[n-1].text()
		if n == 1 {
			name, value, _ = strings.Cut(strings.Replace(value, ":", "=", 1), "=")
		}
		name = "--" + strings.TrimPrefix(strings.ReplaceAll(option.Fold(name), "_", "-"), "-")
		if what, ok := strings.CutPrefix(name, dropOption.name+"-"); ok && n == 1 {
			name, value = dropOption.name, what
		}
		if param := findParam(c.options, name); param != nil {
			// Any word is a name, so only those that the script has introduced count.
			v, ok := param.read(word{{text: value}})
			if ok && (param.kind != kindName || known(name, v.Text)) {
				return name + " " + v.Word(), n
			}
		}
	}
	return "", 0
}

func joinWords(words []word, separator string) string {
	texts := make([]string, len(words))
	for i, w := range words {
		texts[i] = w.source()
	}
	return strings.Join(texts, separator)
}
