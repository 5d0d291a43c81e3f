package demo

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/option"
)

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

	// extra has a line NAME=VALUE for each flag that has no field above, so that a new demo can
	// declare flags in its own file. It is not a map, because Options must stay comparable.
	extra string
}

// Parse checks a demo's flags as Read does, and returns their values.
func (s Spec) Parse(given []Set) (Options, error) {
	values, err := s.Read(given)
	var o Options
	for _, f := range s.Flags {
		if _, ok := values[f.Name]; ok {
			o.set(f.Name, values)
		}
	}
	return o, err
}

// set copies one flag's value.
func (o *Options) set(flag string, values Values) {
	switch flag {
	case "acks":
		o.Acks = int16(values.Int(flag))
	case "batches":
		o.Batches = int(values.Int(flag))
	case "truncate-tail":
		o.TruncateTail = values.Bool(flag)
	case "pid":
		o.PID = values.Int(flag)
	case "seq":
		first, last, _ := option.Range(values[flag])
		o.SeqFirst, o.SeqLast = int32(first), int32(last)
	case "resend":
		o.Resend = values.Bool(flag)
	case "now-ms":
		o.NowMs = values.Int(flag)
	case "lang":
		o.English = values[flag] == "en"
	case "story":
		o.Story = values.Bool(flag)
	case "dir":
		o.Dir = values[flag]
	default:
		o.extra += flag + "=" + values[flag] + "\n"
	}
}

// extraFlags returns the values of the flags that have no field in Options.
func (o Options) extraFlags() Values {
	values := Values{}
	for line := range strings.Lines(o.extra) {
		name, text, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "=")
		values[name] = text
	}
	return values
}

// values returns the options as Run.Flags lists them.
func (s Spec) values(o Options) []Value {
	var values []Value
	for _, f := range s.Flags {
		if v := o.value(f); v != nil {
			values = append(values, Value{f.JSON, v})
		}
	}
	return values
}

// value returns a flag's value, or nil if Run.Flags leaves the flag out.
func (o Options) value(f Flag) any {
	switch f.Name {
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
	default:
		return o.extraFlags().typed(f)
	}
	return nil
}

// typed returns a flag's value as an int64, a bool or a string, or nil if the flag has no value.
func (v Values) typed(f Flag) any {
	text, ok := v[f.Name]
	switch {
	case !ok:
		return nil
	case f.Kind == KindInt:
		return v.Int(f.Name)
	case f.Kind == KindBool:
		return v.Bool(f.Name)
	}
	return text
}

// golden reports whether the options are those of the demo's golden files. Each language has such a
// file, and neither the directory nor the story changes the text.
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
