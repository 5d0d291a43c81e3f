package cli

import (
	"math"
	"strings"
	"testing"
	"unicode/utf8"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/internal/cliargs"
)

// defaults are a demo's options when no flag is given.
func defaults(t *testing.T, command string) demo.Options {
	t.Helper()
	spec, _ := specOf(command)
	o, err := spec.Parse(nil)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func TestFlagsAreRead(t *testing.T) {
	for _, c := range []struct {
		line string
		want func(o *demo.Options)
	}{
		{"produce-demo", func(*demo.Options) {}},
		{"produce-demo --acks 0", func(o *demo.Options) { o.Acks = 0 }},
		{"produce-demo --acks -1", func(o *demo.Options) { o.Acks = -1 }},
		{"produce-demo --acks=-1", func(o *demo.Options) { o.Acks = -1 }},
		{"produce-demo -acks -1", func(o *demo.Options) { o.Acks = -1 }},
		{"produce-demo -acks=-1", func(o *demo.Options) { o.Acks = -1 }},
		{"produce-demo --acks 32767", func(o *demo.Options) { o.Acks = math.MaxInt16 }},
		{"produce-demo --acks -32768", func(o *demo.Options) { o.Acks = math.MinInt16 }},
		{"produce-demo --batches 1", func(o *demo.Options) { o.Batches = 1 }},
		{"produce-demo --batches 64", func(o *demo.Options) { o.Batches = 64 }},
		{"produce-demo --truncate-tail", func(o *demo.Options) { o.TruncateTail = true }},
		{"produce-demo --truncate-tail=true", func(o *demo.Options) { o.TruncateTail = true }},
		{"produce-demo --truncate-tail=false", func(*demo.Options) {}},
		{"produce-demo --truncate-tail --truncate-tail=false", func(*demo.Options) {}},
		{"produce-demo --acks 0 --acks 2", func(o *demo.Options) { o.Acks = 2 }},
		{"produce-demo --acks 0 --", func(o *demo.Options) { o.Acks = 0 }},
		{"produce-demo --now-ms 0", func(o *demo.Options) { o.NowMs = 0 }},
		{"produce-demo --now-ms 4611686018427387904", func(o *demo.Options) { o.NowMs = 1 << 62 }},
		{"produce-demo --format json --format text", func(*demo.Options) {}},
		{"produce-demo --dir -d", func(o *demo.Options) { o.Dir = "-d" }},
		{"produce-demo --dir=--acks", func(o *demo.Options) { o.Dir = "--acks" }},
		{"produce-demo --dir a=b", func(o *demo.Options) { o.Dir = "a=b" }},
		{"idem-demo --pid 0", func(o *demo.Options) { o.PID = 0 }},
		{"idem-demo --pid 9223372036854775806",
			func(o *demo.Options) { o.PID = math.MaxInt64 - 1 }},
		{"idem-demo --seq 0..0", func(o *demo.Options) { o.SeqFirst, o.SeqLast = 0, 0 }},
		{"idem-demo --seq 9999..9999",
			func(o *demo.Options) { o.SeqFirst, o.SeqLast = 9999, 9999 }},
		{"idem-demo --seq 0..9999", func(o *demo.Options) { o.SeqFirst, o.SeqLast = 0, 9999 }},
		{"dedup-demo --resend", func(o *demo.Options) { o.Resend = true }},
		{"recovery-demo --dir d --now-ms=1", func(o *demo.Options) { o.Dir, o.NowMs = "d", 1 }},
	} {
		words := strings.Split(c.line, " ")
		spec, _ := specOf(words[0])
		want := defaults(t, words[0])
		c.want(&want)
		args, readErr := cliargs.Read(syntaxOf(spec), words[1:])
		got, err := spec.Parse(args.Given)
		if readErr != nil || err != nil || got != want || args.JSON {
			t.Errorf("klog %s: %v, %v\n got %+v\nwant %+v", c.line, readErr, err, got, want)
		}
	}
}

func TestWrongWords(t *testing.T) {
	long := strings.Repeat("9", 5000)
	for _, c := range []struct {
		words []string // a word each
		want  string   // how the line on stderr goes on after "klog: "
	}{
		{nil, "missing command"},
		{[]string{""}, `unknown command ""`},
		{[]string{"bogus"}, `unknown command "bogus"`},
		{[]string{"produce-dmeo"}, `unknown command "produce-dmeo", did you mean produce-demo?`},
		{[]string{"produce"}, `unknown command "produce", did you mean produce-demo?`},
		{[]string{"produceDemo"}, `unknown command "produceDemo", did you mean produce-demo?`},
		{[]string{"Idem_Demo"}, `unknown command "Idem_Demo", did you mean idem-demo?`},
		{[]string{"hlep"}, `unknown command "hlep", did you mean help?`},
		{[]string{"help", "dedup"}, `unknown command "dedup", did you mean dedup-demo?`},
		{[]string{"dmup", "x.log"}, `unknown command "dmup", did you mean dump?`},
		{[]string{"recove"}, `unknown command "recove", did you mean recovery-demo or recover?`},
		{[]string{"dump"}, `dump: missing PATH: give the path of a file or a directory`},
		{[]string{"verify", "--format", "json"}, `verify: missing PATH`},
		{[]string{"recover", "--"}, `recover: missing PATH`},
		{[]string{"dump", ""}, `dump: invalid PATH "": use the path of a file or a directory`},
		{[]string{"dump", "a\xff"}, `dump: invalid PATH "a\xff": use a UTF-8 path`},
		{[]string{"dump", "a\x00"}, `dump: invalid PATH "a\x00": use a UTF-8 path`},
		{[]string{"recover", "a", "b"}, `recover: unexpected argument "b"`},
		{[]string{"recover", "a", "--", "b"}, `recover: unexpected argument "b"`},
		{[]string{"recover", "--", "-a", "-b"}, `recover: unexpected argument "-b"`},
		{[]string{"dump", "a", "—records"}, `dump: unexpected argument "—records" (start a flag`},
		{[]string{"dump", "-", "-"}, `dump: standard input can be read only once`},
		{[]string{"dump", "a", "--from-offset=5", "--to-offset=4"}, `dump: --from-offset is greater`},
		{[]string{"verify", "a", "--producer=x"}, `verify: invalid --producer "x"`},
		{[]string{"recover", "a", "--salvage="}, `recover: invalid --salvage ""`},
		{[]string{"dump", "a", "--records=2"}, `dump: invalid --records "2": use true or false`},
		{[]string{"dump", "a", "--record"}, `dump: unknown flag "--record", did you mean --records?`},
		{[]string{"dump", "a", "--dry-run"},
			`dump: unknown flag "--dry-run" (it belongs to klog recover)`},
		{[]string{"verify", "a", "--records"},
			`verify: unknown flag "--records" (it belongs to klog dump)`},
		{[]string{"verify", "a", "--format", "xml"}, `verify: invalid --format "xml": use`},
		{[]string{"recover", "a", "--now-ms", "1"}, `recover: unknown flag "--now-ms" (it belongs to`},
		{[]string{"recover", "a", "--format"}, `recover: --format needs a value: use text or json`},
		{[]string{"a\nb\x00\xff"}, `unknown command "a\nb\x00\xff"`},
		{[]string{"help", "produce-demo", "x"}, `help: unexpected argument "x"`},
		{[]string{"version", "x"}, `version: unexpected argument "x"`},
		{[]string{"--format", "json", "idem-demo"},
			`missing command before "--format": put flags after`},
		{[]string{"--", "idem-demo"}, `missing command before "--"`},
		{[]string{"-"}, `unknown command "-"`},

		{[]string{"produce-demo", "x"}, `produce-demo: unexpected argument "x"`},
		{[]string{"produce-demo", ""}, `produce-demo: unexpected argument ""`},
		{[]string{"produce-demo", "-"}, `produce-demo: unexpected argument "-"`},
		{[]string{"produce-demo", "--", "--acks"}, `produce-demo: unexpected argument "--acks"`},
		{[]string{"produce-demo", "—acks", "1"},
			`produce-demo: unexpected argument "—acks" (start a flag with two hyphens, not a dash)`},
		{[]string{"play", "−lang", "th"}, `play: unexpected argument "−lang" (start a flag with two`},
		{[]string{"idem-demo", "--resend", "true"},
			`idem-demo: unexpected argument "true" (write --resend=true)`},
		{[]string{"idem-demo", "--pid", "1", "true"}, "idem-demo: unexpected argument \"true\"\n"},

		{[]string{"produce-demo", "--acsk", "1"},
			`produce-demo: unknown flag "--acsk", did you mean --acks?`},
		{[]string{"produce-demo", "--nowMs=1"},
			`produce-demo: unknown flag "--nowMs", did you mean --now-ms?`},
		{[]string{"produce-demo", "--trunc"},
			`produce-demo: unknown flag "--trunc", did you mean --truncate-tail?`},
		{[]string{"produce-demo", "--fromat=json"},
			`produce-demo: unknown flag "--fromat", did you mean --format?`},
		{[]string{"recovery-demo", "--acks", "1"},
			`recovery-demo: unknown flag "--acks" (it belongs to klog produce-demo)`},
		{[]string{"recovery-demo", "--truncate-tail"},
			`recovery-demo: unknown flag "--truncate-tail" (it belongs to`},
		{[]string{"produce-demo", "--zzzzzz"}, "produce-demo: unknown flag \"--zzzzzz\"\n"},
		{[]string{"produce-demo", "---acks"},
			`produce-demo: unknown flag "---acks", did you mean --acks?`},
		{[]string{"produce-demo", "--=1"}, "produce-demo: unknown flag \"--\"\n"},
		{[]string{"produce-demo", "--a\nb"}, `produce-demo: unknown flag "--a\nb"`},
		{[]string{"produce-demo", "--help=yes"},
			`produce-demo: "--help=yes": --help takes no value`},

		{[]string{"produce-demo", "--acks"},
			"produce-demo: --acks needs a value: use 0, 1 or all"},
		{[]string{"produce-demo", "--dir"},
			"produce-demo: --dir needs a value: use the path of a directory"},
		{[]string{"produce-demo", "--format"},
			"produce-demo: --format needs a value: use text or json"},
		{[]string{"produce-demo", "--acks", "--batches", "3"},
			`produce-demo: --acks needs a value, but is followed by the flag "--batches"`},
		{[]string{"produce-demo", "--dir", "--format=json"},
			`produce-demo: --dir needs a value, but is followed by the flag "--format=json"`},
		{[]string{"produce-demo", "--dir", "--"},
			`produce-demo: --dir needs a value, but is followed by the flag "--"`},
		{[]string{"produce-demo", "--format", "xml"},
			`produce-demo: invalid --format "xml": use text or json`},
		{[]string{"produce-demo", "--format="},
			`produce-demo: invalid --format "": use text or json`},
		{[]string{"produce-demo", "--format", "yaml"},
			`produce-demo: invalid --format "yaml": use`},

		{[]string{"produce-demo", "--acks", "32768"},
			`produce-demo: invalid --acks "32768": use 0, 1 or all`},
		{[]string{"produce-demo", "--acks", "-32769"}, `produce-demo: invalid --acks "-32769"`},
		{[]string{"produce-demo", "--acks", "+1"}, `produce-demo: invalid --acks "+1"`},
		{[]string{"produce-demo", "--acks", "01"}, `produce-demo: invalid --acks "01"`},
		{[]string{"produce-demo", "--acks", "-0"}, `produce-demo: invalid --acks "-0"`},
		{[]string{"produce-demo", "--acks", "1.0"}, `produce-demo: invalid --acks "1.0"`},
		{[]string{"produce-demo", "--acks", "1e3"}, `produce-demo: invalid --acks "1e3"`},
		{[]string{"produce-demo", "--acks", "0x1"}, `produce-demo: invalid --acks "0x1"`},
		{[]string{"produce-demo", "--acks", "1_0"}, `produce-demo: invalid --acks "1_0"`},
		{[]string{"produce-demo", "--acks", "ก"}, `produce-demo: invalid --acks "ก"`},
		{[]string{"produce-demo", "--acks", "al"}, `produce-demo: invalid --acks "al"`},
		{[]string{"produce-demo", "--acks="}, `produce-demo: invalid --acks ""`},
		{[]string{"produce-demo", "--acks", long}, `produce-demo: invalid --acks "999`},
		{[]string{"produce-demo", "--acks", "x", "--acks", "1"}, `produce-demo: invalid --acks "x"`},
		{[]string{"produce-demo", "--batches", "0"},
			`produce-demo: invalid --batches "0": use a whole number from 1 to 64`},
		{[]string{"produce-demo", "--batches", "65"}, `produce-demo: invalid --batches "65"`},
		{[]string{"produce-demo", "--batches", "-1"}, `produce-demo: invalid --batches "-1"`},
		{[]string{"produce-demo", "--truncate-tail=2"},
			`produce-demo: invalid --truncate-tail "2": use true or false`},
		{[]string{"produce-demo", "--truncate-tail="}, `produce-demo: invalid --truncate-tail ""`},
		{[]string{"produce-demo", "--now-ms", "-1"},
			`produce-demo: invalid --now-ms "-1": use a whole number from 0 to 4611686018427387904`},
		{[]string{"produce-demo", "--now-ms", "4611686018427387905"},
			`produce-demo: invalid --now-ms "461`},
		{[]string{"idem-demo", "--pid", "9223372036854775807"},
			`idem-demo: invalid --pid "9223372036854775807": use a whole number from 0 to 92233720`},
		{[]string{"idem-demo", "--pid", "-1"}, `idem-demo: invalid --pid "-1"`},
		{[]string{"dedup-demo", "--pid", "x"}, `dedup-demo: invalid --pid "x"`},
		{[]string{"idem-demo", "--seq", "9..7"},
			`idem-demo: invalid --seq "9..7": use A..B with 0 <= A <= B <= 9999`},
		{[]string{"idem-demo", "--seq", "7"}, `idem-demo: invalid --seq "7"`},
		{[]string{"idem-demo", "--seq", "7.."}, `idem-demo: invalid --seq "7.."`},
		{[]string{"idem-demo", "--seq", "..7"}, `idem-demo: invalid --seq "..7"`},
		{[]string{"idem-demo", "--seq", "7...9"}, `idem-demo: invalid --seq "7...9"`},
		{[]string{"idem-demo", "--seq", "7,9"}, `idem-demo: invalid --seq "7,9"`},
		{[]string{"idem-demo", "--seq", "7 9"}, `idem-demo: invalid --seq "7 9"`},
		{[]string{"idem-demo", "--seq", "-1..0"}, `idem-demo: invalid --seq "-1..0"`},
		{[]string{"idem-demo", "--seq", "0..10000"}, `idem-demo: invalid --seq "0..10000"`},
		{[]string{"recovery-demo", "--dir", ""},
			`recovery-demo: invalid --dir "": use the path of a directory`},
		{[]string{"recovery-demo", "--dir", "a\xff"},
			`recovery-demo: invalid --dir "a\xff": use a UTF-8 path`},
		{[]string{"recovery-demo", "--dir", "a\x00"},
			`recovery-demo: invalid --dir "a\x00": use a UTF-8 path`},
	} {
		env, fsys := inMemory(t)
		r := Run(c.words, env)
		written, _ := fsys.ReadDir(".")
		if r.Exit != 2 || len(r.Stdout) != 0 || len(written) != 0 ||
			!strings.HasPrefix(r.Stderr, "klog: "+c.want) {
			t.Errorf("klog %.80q: wrote %v, %+v\nwant klog: %s", c.words, written, r, c.want)
			continue
		}
		lines := strings.Split(strings.TrimSuffix(r.Stderr, "\n"), "\n")
		if len(lines) != 2 || !strings.HasPrefix(lines[1], "usage: klog ") ||
			!utf8.ValidString(r.Stderr) {
			t.Errorf("klog %.80q: stderr %q is not two lines", c.words, r.Stderr)
		}
		if len(r.Stderr) > 500 {
			t.Errorf("klog %.80q: stderr has %d bytes", c.words, len(r.Stderr))
		}
	}
}

func TestNearNames(t *testing.T) {
	names := []string{"acks", "batches", "truncate-tail", "now-ms", "dir", "format", "help"}
	for typed, want := range map[string]string{
		"ack": "acks", "akcs": "acks", "axks": "acks", "aacks": "acks", "cks": "acks",
		"ACKS": "acks", "batch": "batches", "batchs": "batches", "now": "now-ms", "now_ms": "now-ms",
		"truncateTail": "truncate-tail", "truncate_tial": "truncate-tail", "f": "format", "": "",
		"zz": "", "xyzw": "", "directory": "", strings.Repeat("acks", 100): "", "ไดร": "",
	} {
		if got := strings.Join(option.Near(typed, names), " "); got != want {
			t.Errorf("option.Near(%.20q) is %q, want %q", typed, got, want)
		}
	}
}
