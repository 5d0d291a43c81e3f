// Package narration holds the sentences that scenario transcripts share with the live broker.
package narration

import (
	"strconv"

	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/producer"
)

// Language selects English or Thai.
type Language struct{ Thai bool }

// Say fills in one of two templates. {0} is the first argument, and {0:byte} counts a noun: see
// textfmt.Fill. Arguments are strings, int or int64.
func (l Language) Say(en, th string, args ...any) string {
	template := en
	if l.Thai {
		template = th
	}
	return textfmt.Fill(template, func(index string) string {
		switch v := args[index[0]-'0'].(type) {
		case int:
			return strconv.Itoa(v)
		case int64:
			return strconv.FormatInt(v, 10)
		default:
			return v.(string)
		}
	})
}

// Decision is what the broker did with a batch that it wrote or judged.
type Decision struct {
	producer.Verdict // Original is not used

	Base, Last int64 // the offsets of the batch, or of the original of a duplicate
	Judged     bool  // the batch has a producer id
	LastSeq    int32
	NoWindow   bool // the producer was unknown
	Retry      bool // the batch was written before, which only a simulation can know
}

// Decision says what the broker decided, and why.
func (l Language) Decision(d Decision) string {
	at, expected, got := l.Offsets(d.Base, d.Last), int(d.Expected), int(d.Got)
	switch {
	case d.Kind == producer.Duplicate:
		return l.Say("DUPLICATE: the window has seq {0} at {1}; nothing is written",
			"DUPLICATE: window มี seq {0} อยู่ที่ {1} แล้ว จึงไม่เขียนซ้ำ",
			producer.Range(d.Got, d.LastSeq), at)
	case d.Kind == producer.Fenced:
		return l.Say("{0}: epoch {2} is fenced, because this id has reached epoch {1}",
			"{0}: epoch {2} ใช้ไม่ได้แล้ว เพราะ id นี้ขึ้น epoch {1} ไปแล้ว", d.Kind.String(), expected, got)
	case d.Kind == producer.OutOfOrder:
		return l.Say("{0}: expected seq {1}, got {2}", "{0}: รอ seq {1} แต่ได้ {2}",
			d.Kind.String(), expected, got) + l.whyOutOfOrder(d)
	case d.Judged && d.Retry:
		return l.Say("APPEND at {0}: the window has no trace of this batch",
			"APPEND ที่ {0}: ไม่พบ batch นี้ใน window", at)
	case d.Judged && got != expected:
		return l.Say("APPEND at {0}: an unknown producer may start at seq {1}",
			"APPEND ที่ {0}: producer ที่ยังไม่รู้จักเริ่มที่ seq {1} ได้", at, got)
	case d.Judged:
		return l.Say("APPEND at {0}: seq {1} is the next one expected",
			"APPEND ที่ {0}: seq {1} ตรงกับที่รออยู่", at, got)
	case d.Retry:
		return l.Say("APPEND at {0}: without a producer id, a retry looks new",
			"APPEND ที่ {0}: ไม่มี producer id จึงไม่รู้ว่าเป็นของซ้ำ", at)
	}
	return l.Say("APPEND at {0}", "APPEND ที่ {0}", at)
}

func (l Language) whyOutOfOrder(d Decision) string {
	switch {
	case d.NoWindow:
		return l.Say("; there is no window for this id", " เพราะไม่มี window ของ producer id นี้")
	case d.Got < d.Expected:
		return l.Say(", and it is not in the window", " และไม่มี batch นี้ใน window")
	}
	return l.Say(", which leaves a gap", " ลำดับจึงขาดช่วง")
}

// Offsets names the offsets of a batch.
func (l Language) Offsets(first, last int64) string {
	if first == last {
		return "offset " + strconv.FormatInt(first, 10)
	}
	return l.Say("offsets {0}..{1}", "offset {0}..{1}", first, last)
}

// RequestDropped is what the network does to a request.
func (l Language) RequestDropped() string {
	return l.Say("drops the request", "request หายระหว่างทาง")
}

// AckDropped is what becomes of an ack.
func (l Language) AckDropped() string {
	return l.Say("dropped: the producer cannot tell what happened",
		"หายระหว่างทาง ทำให้ producer ไม่รู้ผล")
}

// Acks writes the value of acks as clients spell it.
func Acks(acks int16) string {
	if acks == -1 {
		return "all"
	}
	return strconv.Itoa(int(acks))
}
