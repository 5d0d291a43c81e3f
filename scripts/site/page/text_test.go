package page

import (
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

func TestBytesThatAreNoTextAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	crlf := func(name string) func(*testing.T, fstest.MapFS) {
		return func(_ *testing.T, s fstest.MapFS) {
			s[name].Data = []byte(strings.ReplaceAll(string(s[name].Data), "\n", "\r\n"))
		}
	}
	bom := func(name string) func(*testing.T, fstest.MapFS) {
		return func(_ *testing.T, s fstest.MapFS) {
			s[name].Data = append([]byte("\xEF\xBB\xBF"), s[name].Data...)
		}
	}
	var cases []faultCase
	for _, row := range []struct{ name, word string }{
		{enLesson, "A closer"}, {thMessages, `"page.skip": "`},
		{"content/presets/lesson.json", `"views": "`},
		{termList, "see "}, {kafkaSources, `"where": "`}, {pageList, `"lesson`},
	} {
		for _, bad := range []struct{ story, bytes, says string }{
			{"a byte of no UTF-8", "\xFF", "byte 0xFF is not UTF-8"},
			{"half a character", "\xE0\xB8!", "byte 0xE0 is not UTF-8"},
			{"a NUL", "\x00", "unprintable character U+0000"},
			{"an escape", "\x1B", "unprintable character U+001B"},
			{"a replacement character", "\uFFFD", "unprintable character U+FFFD"},
		} {
			cases = append(cases, faultCase{bad.story + " in " + row.name,
				in(row.name, row.word, row.word+bad.bytes), row.name, bad.bytes, bad.says})
		}
		cases = append(cases,
			faultCase{"line ends of another kind in " + row.name, crlf(row.name), row.name, "",
				"line endings are CRLF or CR; want LF"},
			faultCase{"a byte order mark in " + row.name, bom(row.name), row.name, "",
				"byte order mark"})
	}
	cases = append(cases,
		faultCase{"a NUL that JSON spells", in(enMessages, "Skip to", `Skip \u0000`), enMessages,
			`"page.skip"`, "unprintable character U+0000"},
		faultCase{"half a pair that JSON spells", in(enMessages, "Skip to", `Skip \ud800`), enMessages,
			`"page.skip"`, "unprintable character U+FFFD"})
	checkFaults(t, cases)
}
