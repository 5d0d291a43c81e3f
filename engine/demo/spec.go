package demo

import (
	"math"
	"strconv"

	"kaenlog/engine/internal/text/option"
)

// Spec describes one demo: its names and its flags. The command line, the functions for
// JavaScript, the HTTP queries and the fields on the page are all made from it, so a flag
// is spelled, bounded and explained in one place.
type Spec struct {
	Name       string   // in the run's shape and in URLs: "produce", "dedup", "recovery"
	Commands   []string // words of the command line; the first is the one that help shows
	Function   string   // name in JavaScript
	GoldenName string   // golden file's name without ".txt"
	Summary    string   // one line for help
	Flags      []Flag
}

// MaxNowMs is the largest clock value that the demos take.
const MaxNowMs = 1 << 62

var flagNowMs = Flag{Name: "now-ms", JSON: "nowMs", Kind: KindInt, Default: "1700000000000",
	Golden: "1700000000000", Max: MaxNowMs,
	Help: "broker clock and base timestamp of the records, in Unix ms"}

var flagDir = Flag{Name: "dir", JSON: "dir", Kind: KindPath,
	Help: "write the segments to this directory instead of memory"}

var flagLang = Flag{Name: "lang", JSON: "lang", Kind: KindChoice, Choices: "th|en", Default: "th",
	Help: "output language"}

var specs = []Spec{
	{
		Name: "produce", Commands: []string{"produce-demo"}, Function: "produceDemo",
		GoldenName: "03-produce",
		Summary:    "trace a Produce request, from its bytes to the response",
		Flags: []Flag{
			AcksFlag("acks for the \"offsets\" section; all is the same as -1"),
			{Name: "batches", JSON: "batches", Kind: KindInt, Default: "3", Golden: "3", Min: 1, Max: 64,
				Help: "number of batches to send in the \"offsets\" section"},
			{Name: "truncate-tail", JSON: "truncateTail", Kind: KindBool, Default: "false", Golden: "true",
				Help: "also simulate a torn write, then truncate it in recovery"},
			flagNowMs, flagLang, StoryFlag(), flagDir,
		},
	},
	{
		Name: "dedup", Commands: []string{"idem-demo", "dedup-demo"}, Function: "dedupDemo",
		GoldenName: "07-idem",
		Summary:    "show how an idempotent producer avoids duplicates",
		Flags: []Flag{
			{Name: "pid", JSON: "pid", Kind: KindInt, Default: "1000", Golden: "1000",
				Max: math.MaxInt64 - 1, Help: "producer id; the \"limits\" section also uses the next id"},
			{Name: "seq", JSON: "seq", Kind: KindRange, Default: "7..9", Golden: "7..9", Max: 9999,
				Help: "first and last sequence number of the batch whose ack is lost"},
			{Name: "resend", JSON: "resend", Kind: KindBool, Default: "false", Golden: "true",
				Help: "also resend the batch whose ack is lost"},
			flagNowMs, flagLang, StoryFlag(), flagDir,
		},
	},
	{
		Name: "recovery", Commands: []string{"recovery-demo"}, Function: "recoveryDemo",
		GoldenName: "recovery",
		Summary:    "show recovery: truncate a torn tail, rebuild producer state",
		Flags:      []Flag{flagNowMs, flagLang, StoryFlag(), flagDir},
	},
}

// Specs gives the demos in the order of the course.
func Specs() []Spec { return specs }

// SpecOf finds a demo by name, by command or by function name; false when there is none.
func SpecOf(word string) (Spec, bool) {
	for _, s := range specs {
		if s.Name == word || s.Function == word {
			return s, true
		}
		for _, c := range s.Commands {
			if c == word {
				return s, true
			}
		}
	}
	return Spec{}, false
}

// FlagOf finds a flag of the demo by its Name or its JSON name.
func (s Spec) FlagOf(word string) (Flag, bool) {
	for _, f := range s.Flags {
		if f.Name == word || f.JSON == word {
			return f, true
		}
	}
	return Flag{}, false
}

// Options are the values of all flags of all demos; a demo reads only its own.
type Options struct {
	Acks              int16
	Batches           int
	TruncateTail      bool
	PID               int64
	SeqFirst, SeqLast int32
	Resend            bool
	NowMs             int64
	Dir               string // "": in memory
	English           bool   // instead of Thai
	Story             bool   // also return messages and state, by section
}

// Parse reads a demo's flags: see Read.
func (s Spec) Parse(given []Set) (Options, error) {
	v, err := s.Read(given)
	first, last, _ := option.Range(v["seq"])
	return Options{Acks: int16(v.Int("acks")), Batches: int(v.Int("batches")),
		TruncateTail: v.Bool("truncate-tail"), PID: v.Int("pid"), SeqFirst: int32(first),
		SeqLast: int32(last), Resend: v.Bool("resend"), NowMs: v.Int("now-ms"), Dir: v["dir"],
		English: v["lang"] == "en", Story: v.Bool("story")}, err
}

// values gives the options of the demo as the shape of a run shows them.
func (s Spec) values(o Options) []Value {
	var vs []Value
	for _, f := range s.Flags {
		if v := o.value(f.Name); v != nil {
			vs = append(vs, Value{f.JSON, v})
		}
	}
	return vs
}

// value returns one option by its flag's name; nil for no directory, and for the default language.
func (o *Options) value(flag string) any {
	switch flag {
	case "acks":
		return int64(o.Acks)
	case "batches":
		return int64(o.Batches)
	case "truncate-tail":
		return o.TruncateTail
	case "pid":
		return o.PID
	case "seq":
		return seqRange(o.SeqFirst, o.SeqLast)
	case "resend":
		return o.Resend
	case "now-ms":
		return o.NowMs
	case "lang":
		if o.English {
			return "en"
		}
	case "dir":
		if o.Dir != "" {
			return o.Dir
		}
	}
	return nil
}

// golden reports whether the options are those of the demo's golden file; each language
// has one, and the directory changes no byte of the output.
func (s Spec) golden(o Options) bool {
	var given []Set
	for _, f := range s.Flags {
		if f.Golden != "" {
			given = append(given, Set{f.Name, f.Golden})
		}
	}
	want, err := s.Parse(given)
	want.Dir, want.English, want.Story = o.Dir, o.English, o.Story
	return err == nil && want == o
}

func seqRange(first, last int32) string {
	return strconv.Itoa(int(first)) + ".." + strconv.Itoa(int(last))
}
