package scenario_test

import (
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

const clean = `config segment.bytes=256 fsync=off
producer till --idempotent --acks -1
send k="khao soi" "say \"hi\"" ๓😀 --drop ack
resend 1 --crash-after page-cache
restart --no-truncate
resend
wait 30s
topic bills partitions=2 retention.ms=1.5s
send b --topic bills --partition 1
fetch 0 --max-bytes 1000
expect log-end=3 error=NONE values="khao soi","say \"hi\"",๓😀 offsets=0,1,2 partition=1
`

func utf16Bytes(order binary.AppendByteOrder, text string) (data []byte) {
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return data
}

func TestInputAsPeopleWriteItGivesTheSameTranscript(t *testing.T) {
	edit := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(clean) }
	space := func(s string) string { return edit("khao soi", "khao soi", "say ", "say ", " ", s) }
	want := passes(t, clean)
	for form, script := range map[string]string{
		"BOM":                      "\ufeff" + clean,
		"CRLF":                     edit("\n", "\r\n"),
		"CR":                       edit("\n", "\r"),
		"UTF-16LE":                 string(utf16Bytes(binary.LittleEndian, "\ufeff"+edit("\n", "\r\n"))),
		"UTF-16BE":                 string(utf16Bytes(binary.BigEndian, "\ufeff"+clean)),
		"no final newline":         strings.TrimSpace(clean),
		"blank lines":              "\n" + edit("\n", "\n \n\n"),
		"comments":                 "# it's \"open\n" + edit("\n", " # why\n"),
		"pasted from a transcript": "> " + edit("\n", "\n> "),
		"indentation":              edit("\n", "  \n    "),
		"tabs":                     space("\t"),
		"no-break spaces":          space("\u00a0\u202f"),
		"any case": edit("send", "SEND", "config", "Config", "--drop ack", "--DROP Ack", "fsync=off",
			"FSYNC=Off", "log-end", "Log-End", "NONE", "none", "30s", "30S"),
		"curly quotes":        edit(`"khao soi"`, "“khao soi”", `"say \"hi\""`, `“say \”hi\””`),
		"mixed quotes":        edit(`k="khao soi" "say \"hi\""`, `k="khao soi" “say \"hi\""`),
		"em dashes":           edit("--", "—", "-1", "—1"),
		"en dashes":           edit("--", "–", "-", "–"),
		"two en dashes":       edit("-", "–"),
		"minus and hyphens":   edit("--", "--", "-1", "−1", "-", "\u2011"),
		"Thai digits":         edit("0", "๐", "1", "๑", "2", "๒", "3", "๓", "5", "๕", "6", "๖"),
		"all for -1":          edit("-1", "ALL"),
		"options with =":      edit("--drop ", "--drop=", "--acks ", "--acks="),
		"spaces after commas": edit(",", ", "),
		"other words for off": edit("=off", "=False"),
		"an error by number":  edit("NONE", "0"),
	} {
		if s := scenario.Play([]byte(script), scenario.Options{}); s.Text() != want || script == clean {
			t.Errorf("%s: %v\n%s", form, s.Errors(), s.Text())
		}
	}
}

func TestKeysAndValuesAreKeptByteForByte(t *testing.T) {
	null := "\x00null"
	for written, want := range map[string][2]string{
		`tea`: {null, "tea"}, `K=V`: {"K", "V"}, `a=b=c`: {"a", "b=c"}, `"a=b"`: {null, "a=b"},
		`a,b`: {null, "a,b"}, `it's`: {null, "it's"}, `'a'`: {null, "'a'"}, `a#b`: {null, "a#b"},
		`"#a"`: {null, "#a"}, `k=#a`: {"k", "#a"}, `"--drop"`: {null, "--drop"}, `-5`: {null, "-5"},
		`a--b`: {null, "a--b"}, `–5`: {null, "–5"}, `—`: {null, "—"}, `๑=๒`: {"๑", "๒"},
		`""`: {null, ""}, `""=""`: {"", ""}, `k=`: {"k", ""}, `null`: {null, null},
		`null=null`: {null, null}, `"null"`: {null, "null"}, `NULL`: {null, "NULL"},
		`a"b c"d`: {null, "ab cd"}, `C:\dir`: {null, `C:\dir`}, `"a “b” c"`: {null, "a “b” c"},
		`“{"a":1}”`: {null, `{"a":1}`}, `"\t\n\\\'\u0e01"`: {null, "\t\n\\'ก"},
		"\"a\u00a0b\"": {null, "a\u00a0b"}, "a\x1b[2J\u202e": {null, "a\x1b[2J\u202e"},
		`<b>{0}%s`: {null, "<b>{0}%s"},
	} {
		result := playJSON(t, "send "+written+"\nfetch 0\nshow log\nshow batch 0")
		var got [2]string
		record := result.Steps[1].Fetch.Records[0]
		for i, text := range []*string{record.Key, record.Value} {
			if got[i] = null; text != nil {
				got[i] = *text
			}
		}
		if got != want || strings.ContainsAny(result.Text, "\x1b\u202e\t") {
			t.Errorf("%s is %q, want %q, in\n%s", written, got, want, result.Text)
		}
	}
	if r := playJSON(t, `send "\xff\x00"`).Steps[0].Request.Records[0]; r.ValueHex != "ff00" {
		t.Errorf("binary value: %+v", r)
	}
}

func TestOtherEncodingsAreNamedAsTheCause(t *testing.T) {
	for form, c := range map[string]struct{ script, where string }{
		"TIS-620":            {"send a\nsend \xaa\xd2\nsend \xaa", "2:6:"},
		"Latin-1 comment":    {"# caf\xe9", "1:6:"},
		"UTF-16 without BOM": {string(utf16Bytes(binary.LittleEndian, clean)), "1:2:"},
		"UTF-16, cut short":  {"\xff\xfes\x00e", "1:1:"},
		"half a pair":        {"\xff\xfe\x3d\xd8s\x00", "1:1:"},
		"UTF-32":             {"\xff\xfe\x00\x00s\x00\x00\x00", "1:1:"},
	} {
		s := scenario.Play([]byte(c.script), scenario.Options{})
		if errs := s.Errors(); s.Exit() != 2 || len(errs) != 1 ||
			!strings.HasPrefix(errs[0].Error(), c.where+" the file's encoding") {
			t.Errorf("%s: %v", form, errs)
		}
	}
}

func TestLimitsAreRefusedByName(t *testing.T) {
	testtier.Require(t, testtier.CI)
	big := "send " + strings.Repeat("x", 1_000_000) + "\n"
	comment := strings.Repeat("#", scenario.MaxScriptBytes)
	waits := strings.Repeat("wait 365d\n", scenario.MaxCommands)
	passes(t, comment)
	passes(t, waits)
	for _, c := range []struct {
		script string
		o      scenario.Options
		exit   int
		want   string
	}{
		{comment + "#", scenario.Options{}, 2, "1:1: the script exceeds the limit of 1 MiB"},
		{waits + "roll", scenario.Options{}, 2,
			"10001:1: the script exceeds the limit of 10,000 commands"},
		{big + strings.Repeat("resend\n", 99), scenario.Options{}, 1,
			"68:1: the log exceeds the limit of 64 MiB"},
		{big + strings.Repeat("fetch 0\n", 99), scenario.Options{}, 1,
			"68:1: the output exceeds the limit of 64 MiB"},
		{big + "fetch 0", scenario.Options{MaxBytes: 4 << 20, JSON: true}, 1,
			"2:1: the output exceeds the limit of 4 MiB"},
		{"send" + strings.Repeat(" a", 50_000) + "\nshow batch 0",
			scenario.Options{MaxBytes: 1 << 20}, 1, "2:1: the output exceeds the limit of 1 MiB"},
		{"config replicas=5 replica.fetch.max.bytes=1\n" + strings.Repeat("send a --acks all\n", 1000) +
			"replicate", scenario.Options{MaxBytes: 1 << 20}, 1, "1002:1: the bytes sent and read exceed"},
		{"config replicas=5\n" + big + "replicate\nshow replicas", scenario.Options{MaxBytes: 2 << 20}, 1,
			"4:1: the output exceeds the limit of 2 MiB"},
		{big + strings.Repeat("restart\n", 99), scenario.Options{MaxBytes: 1 << 20}, 1,
			"67:1: the bytes sent and read exceed the limit of 64 MiB"},
	} {
		s := scenario.Play([]byte(c.script), c.o)
		errs := s.Errors()
		if s.Exit() != c.exit || len(errs) != 1 || errs[0].Code != scenario.CodeLimit ||
			!strings.HasPrefix(errs[0].Error(), c.want) || len(s.Text()) > scenario.MaxBytes {
			t.Errorf("exit %d, %v, want %s", s.Exit(), errs, c.want)
		}
	}
}
