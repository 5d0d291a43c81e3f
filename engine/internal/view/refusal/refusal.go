// Package refusal says why a broker has refused an edited frame, in English or Thai. The transcript
// and the story share its words.
package refusal

import (
	"cmp"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
)

// Place names the byte of the unedited frame at which the broker has found the fault.
func Place(words narration.Language, e event.FrameRefused) string {
	if e.Field == "" {
		return words.Say("byte {0} (the frame's end)", "byte {0} (ท้าย frame)", e.Pos)
	}
	return "byte " + strconv.Itoa(e.Pos) + " (" + e.Field + ")"
}

// Reason returns a clause that explains the refusal. For an error that the table lacks, it is the
// broker's own message.
func Reason(words narration.Language, e event.FrameRefused) string {
	why := e.Why
	found, limit := number(why.Found), number(why.Allowed)
	for _, r := range reasons {
		needsLimit := strings.Contains(r.text[0], "{2")
		if r.describes(why) && (limit != "" || !needsLimit) {
			return words.Format(r.text, cmp.Or(layoutNames[why.Field], why.Field), found, limit)
		}
	}
	return why.Msg
}

// reason is the wording of some errors. Its zero fields match any error. In its text, {0} is the
// field that the broker was reading, {1} the number that it has found, and {2} the limit.
type reason struct {
	code       kerr.Code
	msg, field string
	text       narration.Message
}

func (r reason) describes(e event.FrameFault) bool {
	return cmp.Or(r.code, e.Code) == e.Code && cmp.Or(r.msg, e.Msg) == e.Msg &&
		cmp.Or(r.field, e.Field) == e.Field
}

// number returns the first number in an error's Found or Allowed, or "". A checksum loses its 0x,
// so that it reads as the bytes that --set takes.
func number(text string) string {
	for word := range strings.FieldsSeq(text) {
		if hex, ok := strings.CutPrefix(word, "0x"); ok {
			return hex
		}
		if _, err := strconv.ParseInt(word, 10, 64); err == nil {
			return word
		}
	}
	return ""
}

// layoutNames has the names that show frame prints, where a decoder has others.
var layoutNames = map[string]string{
	"topic_data":        "topics",
	"partition_data":    "partitions",
	"tagged_fields":     "tags",
	"keyLength":         "key",
	"valueLength":       "value",
	"headerKeyLength":   "headerKey",
	"headerValueLength": "headerValue",
}
