package option

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Kind says how a value is read.
type Kind int

// The kinds of values. Min and Max apply to the first six.
const (
	KindInt      Kind = iota // a decimal integer
	KindAcks                 // an integer, or "all" for -1
	KindSize                 // bytes: 4096, 1MB, 1.5KiB
	KindTime                 // milliseconds: 7d, 1.5s, or a bare number in the option's Unit
	KindDuration             // milliseconds: 7d, 1.5s or 0, and no other bare number
	KindRange                // 7..9 or 7-9
	KindRatio                // a number from 0 up to, but not including, 1
	KindSwitch               // on, yes, true or 1, and their opposites
	KindChoice               // one of Choices, which may be lists such as "compact,delete"
	KindPath                 // any text but the empty one
	KindText                 // any text
)

// NoLimit is the Max of an option that takes any int64 from its Min up.
const NoLimit = math.MaxInt64

// Spec describes the values that an option, an argument or a setting takes.
type Spec struct {
	Name     string
	Kind     Kind
	Min, Max int64  // in bytes or milliseconds, whatever the Unit
	Choices  string // for KindChoice: "text|json"; for KindSwitch, the spellings to suggest
	Unit     int64  // for KindTime: the milliseconds in a bare 1; zero is 1
	IsList   bool   // for KindChoice: it also takes several choices, separated by commas
}

// Value is what a Spec reads.
type Value struct {
	N     int64   // a number, bytes, milliseconds, the index of a choice, or 1 for on
	Last  int64   // of a range, which starts at N
	Ratio float64 // for KindRatio
	Text  string  // the canonical spelling, which reads as the same Value
}

// Read converts text to a value, or returns false if the option does not take it: see Advice.
func (s Spec) Read(text string) (Value, bool) {
	v, why := s.read(text)
	if why != none {
		return Value{}, false
	}
	return v, true
}

func (s Spec) read(text string) (v Value, why problem) {
	ok := true
	switch s.Kind {
	case KindInt, KindAcks, KindSize, KindTime, KindDuration:
		if v.N, why = s.number(text); why != none {
			return v, why
		}
		v.Text, ok = s.spell(v.N, text), s.Min <= v.N && v.N <= s.Max
	case KindRange:
		v.N, v.Last, ok = Range(text)
		v.Text, ok = itoa(v.N)+".."+itoa(v.Last), ok && s.Min <= v.N && v.N <= v.Last && v.Last <= s.Max
	case KindRatio:
		ratio, err := strconv.ParseFloat(Fold(text), 64)
		v.Ratio, ok = math.Abs(ratio), err == nil && ratio >= 0 && ratio < 1 // -0 is 0
		v.Text = strconv.FormatFloat(v.Ratio, 'g', -1, 64)
	case KindSwitch:
		var on bool
		if on, ok = Bool(text); on {
			v.N = 1
		}
		v.Text = OnOff(on)
	case KindChoice:
		if s.IsList {
			v.Text, ok = choiceList(text, s.Choices)
			break
		}
		var i int
		if strings.Contains(s.Choices, ",") {
			text = distinct(text)
		}
		i, v.Text, ok = Choice(text, s.Choices)
		v.N = int64(i)
	default:
		v.Text, ok = text, text != "" || s.Kind == KindText
	}
	if !ok {
		return v, malformed
	}
	return v, none
}

// number reads the kinds that are one integer. A negative one, such as -1, has no unit.
func (s Spec) number(text string) (int64, problem) {
	text = Fold(text)
	n, isInt := Int(text)
	switch {
	case s.Kind == KindAcks && text == "all":
		return -1, none
	case isInt && (n == 0 || n < 0 && s.Kind != KindDuration):
		return n, none
	case s.Kind == KindSize:
		return readSize(text)
	case s.Kind == KindDuration, s.Kind == KindTime && strings.ContainsAny(text, "smhd"):
		return readDuration(text)
	case s.Kind == KindTime:
		return multiply(text, cmp.Or(s.Unit, 1))
	case strings.Contains(text, "."):
		return 0, malformed
	}
	return multiply(text, 1)
}

// spell returns the canonical spelling of n, which was read from text.
func (s Spec) spell(n int64, text string) string {
	switch unit := cmp.Or(s.Unit, 1); {
	case s.Kind == KindAcks && n == -1:
		return "all"
	case s.Kind == KindDuration && Fold(text) == "0":
		return "0ms"
	case s.Kind == KindDuration, n > 0 && n%unit != 0:
		return strings.Join(strings.Fields(Fold(text)), "")
	case n > 0:
		return itoa(n / unit)
	}
	return itoa(n)
}

// choiceList returns the canonical spelling of a list of choices, in its order and without repeats.
func choiceList(list, choices string) (string, bool) {
	var items []string
	for typed := range strings.SplitSeq(list, ",") {
		_, item, ok := Choice(typed, choices)
		if !ok {
			return "", false
		}
		if !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	return strings.Join(items, ","), true
}

// distinct removes the spaces and the repeated items from a list.
func distinct(list string) string {
	var items []string
	for item := range strings.SplitSeq(list, ",") {
		if item = Fold(item); !slices.Contains(items, item) {
			items = append(items, item)
		}
		if len(items) > 16 { // no choice is that long, and the search must not become quadratic
			return list
		}
	}
	return strings.Join(items, ",")
}

// OnOff returns the canonical spelling of a switch.
func OnOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

// Values returns the values of an option that has only a few, separated by bars, or else "".
func (s Spec) Values() string {
	switch s.Kind {
	case KindAcks:
		return "0|1|all"
	case KindSwitch:
		return cmp.Or(s.Choices, "on|off")
	case KindChoice:
		return s.Choices
	}
	return ""
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
