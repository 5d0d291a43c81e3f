package frames

import (
	"regexp"
	"strings"

	"kaenlog/scripts/check/referee"
)

// like matches an edit that is written as "NAME: KAFKA / OURS" against whole-line patterns.
func like(patterns ...string) func(referee.Diff) bool {
	re := regexp.MustCompile("^(?:" + strings.Join(patterns, "|") + ")$")
	return func(d referee.Diff) bool { return re.MatchString(d.Key + ": " + d.Kafka + " / " + d.Ours) }
}

// Each id is also that of a note on Kafka, and has a row with its reason in
// scripts/check/referee/differences.md. Its patterns match every edit that gets the note, even
// where the outcomes happen to be the same.
var suite = &referee.Suite{Name: "frames", Kept: map[string]func(referee.Diff) bool{
	"empty-response": like(`unedited: ` + noResult + ` / closes`),
	"bytes-left-over": like(
		`(a byte|text) left over: NONE, appends / closes`,
		`xor 80 at 52: (UNKNOWN_TOPIC_OR_PARTITION|closes) / closes`),
	"other-request": like(
		`(ApiVersions|Metadata|version 12 .*): `+otherRequest+` / closes`,
		`xor (01 at [57]|10 at 5): closes / closes`),
	"bytes-behind-frame": like(
		`the frame twice: NONE, NONE, appends, appends / NONE, appends`,
		`.* behind the frame: NONE, appends / NONE, appends`),
	"partition-twice": like(
		`a (partition|topic) twice: NONE, appends / INVALID_RECORD, INVALID_RECORD`),
	"compressed-batch": like(
		`gzip: NONE, appends / UNSUPPORTED_COMPRESSION_TYPE`,
		`(.* in name only|xor 01 at 80): UNKNOWN_SERVER_ERROR / UNSUPPORTED_COMPRESSION_TYPE`),
	// A varint that has become longer moves the offset delta to another byte.
	"offset-deltas":  like(`xor .. at (121|122|133): NONE(, appends)? / INVALID_RECORD`),
	"negative-epoch": like(`xor (80|ff) at 109: INVALID_PRODUCER_EPOCH / NONE, appends`),
	"unknown-server-error": like(
		`(codec 5|an endless record length): UNKNOWN_SERVER_ERROR / INVALID_RECORD`,
		`batch length 20, and no more bytes: UNKNOWN_SERVER_ERROR / CORRUPT_MESSAGE`),
}}
