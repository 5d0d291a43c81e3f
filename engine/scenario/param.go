package scenario

import (
	"math"
	"strconv"
	"strings"

	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/kerr"
)

// kind says how a parameter's value is read.
type kind int

const (
	kindSwitch kind = iota // an option without a value
	kindInt
	kindAcks
	kindOnOff
	kindChoice
	kindDuration
	kindName
	kindError
	kindVerdict
	kindValues
	kindOffsets
	kindBrokers
	kindKey
)

const (
	maxWaitMs = 36500 * 86_400_000 // so that 10,000 waits cannot overflow the clock
	verdicts  = "APPEND|DUPLICATE|OUT_OF_ORDER_SEQUENCE_NUMBER|INVALID_PRODUCER_EPOCH|NONE"
)

// param describes an argument ("OFFSET"), an option ("--keep") or a setting ("fsync").
type param struct {
	name        string
	kind        kind
	hint        string // what help shows for an option's value; for kindChoice, the choices
	placeholder string // what the synopsis shows instead of long choices
	min, max    int64  // for kindInt; max 0 is no limit
	optional    bool   // for an argument
}

// value is a parameter's value in a command.
type value struct {
	*param
	column int
	n      int64  // a number, a duration in ms, the index of a choice, or 1 for on
	text   string // the canonical spelling
	data   []byte // of a key
}

// read converts a word to a value, or returns false if the parameter does not take it.
func (p *param) read(w word) (v value, ok bool) {
	v = value{param: p, column: w.column()}
	text := w.text()
	switch p.kind {
	case kindInt:
		v.n, ok = option.Int(text)
		v.text, ok = itoa(v.n), ok && v.n >= p.min && (p.max == 0 || v.n <= p.max)
	case kindAcks:
		v.n, ok = option.Acks(text)
		v.text, ok = narration.Acks(int16(v.n)), ok && v.n >= math.MinInt16 && v.n <= math.MaxInt16
	case kindOnOff:
		var on bool
		v.text = "off"
		if on, ok = option.Bool(text); on {
			v.n, v.text = 1, "on"
		}
	case kindChoice:
		var i int
		i, v.text, ok = option.Choice(text, p.hint)
		v.n = int64(i)
	case kindDuration:
		if option.Fold(text) == "0" {
			text = "0ms"
		}
		v.n, ok = option.DurationMs(text)
		v.text, ok = strings.Join(strings.Fields(option.Fold(text)), ""), ok && v.n <= maxWaitMs
	case kindName:
		v.text, ok = quote([]byte(text)), text != "" && len(text) <= 255
	case kindError:
		v.text, ok = errorName(text)
	case kindVerdict:
		_, v.text, ok = option.Choice(constantName(text), verdicts)
	case kindValues, kindOffsets:
		v.text, ok = p.readList(w)
	case kindBrokers:
		v.text, ok = readBrokers(text)
	case kindKey:
		_, value := w.cut('=')
		v.data, v.text, ok = w.data(), quote(w.data()), w.data() != nil && value == nil
	}
	return v, ok
}

func (p *param) isList() bool {
	return p.kind == kindValues || p.kind == kindOffsets || p.kind == kindBrokers
}

// readBrokers returns a set of brokers in order.
func readBrokers(text string) (string, bool) {
	var set replica.Set
	for name := range strings.SplitSeq(text, ",") {
		id, _, ok := option.Choice(name, brokerNames)
		if !ok {
			return "", false
		}
		set |= replica.Of(replica.ID(id))
	}
	return set.String(), true
}

func (p *param) readList(w word) (string, bool) {
	if w.is("") {
		return "", true
	}
	var items []string
	for w != nil {
		var item word
		item, w = w.cut(',')
		n, isNumber := option.Int(item.text())
		switch {
		case item.is("") || p.kind == kindOffsets && !isNumber:
			return "", false
		case p.kind == kindOffsets:
			items = append(items, itoa(n))
		default:
			items = append(items, quote(item.data()))
		}
	}
	return strings.Join(items, ","), true
}

// usage says what to type.
func (p *param) usage(l language) string {
	switch p.kind {
	case kindInt:
		if p.min == math.MinInt64 {
			return l.say(useInt)
		}
		if p.max == 0 {
			return l.say(useAtLeast, p.min)
		}
		return l.say(useRange, p.min, p.max)
	case kindName:
		return l.say(useName)
	case kindDuration:
		return l.say(useDuration)
	case kindError:
		return l.say(useError)
	case kindValues:
		return l.say(useValues)
	case kindOffsets:
		return l.say(useOffsets)
	case kindBrokers:
		return l.say(useBrokers)
	case kindKey:
		return l.say(useKey)
	}
	return l.or(p.choices())
}

// choices returns the values of a parameter that has only a few, separated by bars.
func (p *param) choices() string {
	switch p.kind {
	case kindAcks:
		return "0|1|all"
	case kindOnOff:
		return "on|off"
	case kindChoice:
		return p.hint
	case kindVerdict:
		return verdicts
	}
	return ""
}

// The values of "expect error" that are not Kafka's.
const (
	errorPending = "PENDING"
	errorLost    = "LOST"
)

// errorName returns the name of an error that is given by name or by number.
func errorName(text string) (string, bool) {
	if n, ok := option.Int(text); ok {
		return codeName(kerr.Code(n)), n >= math.MinInt16 && n <= math.MaxInt16
	}
	name := constantName(text)
	for code := kerr.UnknownServerError; code <= math.MaxInt8; code++ {
		if codeName(code) == name {
			return name, true
		}
	}
	return name, name == errorPending || name == errorLost
}

// codeName returns Kafka's name of a code, or its number if the engine has no name for it.
func codeName(code kerr.Code) string { return strings.TrimPrefix(code.String(), "CODE_") }

// constantName turns "message-too-large" into "MESSAGE_TOO_LARGE", and expands "out-of-order".
func constantName(text string) string {
	name := strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' {
			return r - 'a' + 'A'
		}
		return r
	}, strings.ReplaceAll(option.Fold(text), "-", "_"))
	if name == "OUT_OF_ORDER" {
		return kerr.OutOfOrderSequenceNumber.String()
	}
	return name
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
