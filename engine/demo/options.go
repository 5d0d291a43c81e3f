package demo

import (
	"fmt"
	"strconv"

	"kaenlog/engine/internal/text/option"
)

// Options are the values of all flags of all demos; a demo reads only its own. Spec.Parse returns
// them checked, and with their defaults.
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

// Parse checks a demo's flags as Read does, and returns their values.
func (s Spec) Parse(given []Set) (Options, error) {
	var defaults []Set
	for _, f := range s.Flags {
		if f.Default != "" {
			defaults = append(defaults, Set{f.Name, f.Default})
		}
	}
	var o Options
	for _, g := range append(defaults, given...) {
		f, v, err := s.check(g)
		if err != nil {
			return Options{}, err
		}
		o.set(f, v)
	}
	return o, nil
}

// validate checks options that a caller has filled in. A field may be left at zero.
func (s Spec) validate(o Options) error {
	for _, f := range s.Flags {
		v := o.value(f)
		if v == (Options{}).value(f) {
			continue
		}
		_, _, err := s.check(Set{f.Name, fmt.Sprint(v)})
		if err != nil {
			return err
		}
	}
	return nil
}

// set stores a flag's value in its field.
func (o *Options) set(f Flag, v option.Value) {
	switch f.Name {
	case "acks":
		o.Acks = int16(v.N)
	case "batches":
		o.Batches = int(v.N)
	case "truncate-tail":
		o.TruncateTail = v.N == 1
	case "pid":
		o.PID = v.N
	case "seq":
		o.SeqFirst, o.SeqLast = int32(v.N), int32(v.Last)
	case "resend":
		o.Resend = v.N == 1
	case "now-ms":
		o.NowMs = v.N
	case "lang":
		o.English = v.Text == "en"
	case "story":
		o.Story = v.N == 1
	case "dir":
		o.Dir = v.Text
	}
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
	}
	return nil
}

// golden reports whether the options are those of the demo's golden files. Each language has such a
// file, and neither the directory nor the story changes the text.
func (s Spec) golden(o Options) bool {
	want, err := s.Parse(s.goldenFlags())
	want.Dir, want.English, want.Story = o.Dir, o.English, o.Story
	return err == nil && want == o
}

// goldenFlags returns the flags that the demo's golden files were made with.
func (s Spec) goldenFlags() (given []Set) {
	for _, f := range s.Flags {
		if f.Golden != "" {
			given = append(given, Set{f.Name, f.Golden})
		}
	}
	return given
}

func seqRange(first, last int32) string {
	return strconv.Itoa(int(first)) + ".." + strconv.Itoa(int(last))
}
