package syntax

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

// What to type for each kind of value.
var (
	useInt      = message{"a whole number", "จำนวนเต็ม"}
	useAtLeast  = message{"a whole number from {0} up", "จำนวนเต็มตั้งแต่ {0} ขึ้นไป"}
	useRange    = message{"a whole number from {0} to {1}", "จำนวนเต็มตั้งแต่ {0} ถึง {1}"}
	useName     = message{"a name of 1 to 255 bytes", "ชื่อยาว 1 ถึง 255 byte"}
	useDuration = message{"a duration such as 500ms, 30s, 5m, 2h or 7d, up to 36500d",
		"ระยะเวลา เช่น 500ms, 30s, 5m, 2h หรือ 7d ไม่เกิน 36500d"}
	useError = message{
		"NONE, LOST, PENDING, or a Kafka error's name or number (DUPLICATE is a verdict)",
		"NONE, LOST, PENDING หรือชื่อหรือเลข error ของ Kafka (DUPLICATE เป็น verdict)"}
	useValues = message{`a list such as tea,"khao soi","",null`,
		`รายการ เช่น tea,"khao soi","",null`}
	useBrokers = message{"a list such as A,B", "รายการ เช่น A,B"}
	useKey     = message{"a key, without a value", "key อย่างเดียว ไม่ต้องมี value"}
	useOffsets = message{"a list such as 0,1,2", "รายการ เช่น 0,1,2"}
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

// read converts a word to a value, or returns false if the parameter does not take it.
func (p *param) read(w word) (v Value, ok bool) {
	v = Value{param: p, Column: w.column()}
	text := w.text()
	switch p.kind {
	case kindInt:
		v.N, ok = option.Int(text)
		v.Text, ok = itoa(v.N), ok && v.N >= p.min && (p.max == 0 || v.N <= p.max)
	case kindAcks:
		v.N, ok = option.Acks(text)
		v.Text, ok = narration.Acks(int16(v.N)), ok && v.N >= math.MinInt16 && v.N <= math.MaxInt16
	case kindOnOff:
		var on bool
		v.Text = "off"
		if on, ok = option.Bool(text); on {
			v.N, v.Text = 1, "on"
		}
	case kindChoice:
		var i int
		i, v.Text, ok = option.Choice(text, p.hint)
		v.N = int64(i)
	case kindDuration:
		if option.Fold(text) == "0" {
			text = "0ms"
		}
		v.N, ok = option.DurationMs(text)
		v.Text, ok = strings.Join(strings.Fields(option.Fold(text)), ""), ok && v.N <= maxWaitMs
	case kindName:
		v.Text, ok = Quote([]byte(text)), text != "" && len(text) <= 255
	case kindError:
		v.Text, ok = errorName(text)
	case kindVerdict:
		_, v.Text, ok = option.Choice(constantName(text), verdicts)
	case kindValues, kindOffsets:
		v.Text, ok = p.readList(w)
	case kindBrokers:
		v.Text, ok = readBrokers(text)
	case kindKey:
		_, value := w.cut('=')
		v.Data, v.Text, ok = w.data(), Quote(w.data()), w.data() != nil && value == nil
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
		id, _, ok := option.Choice(name, BrokerNames)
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
			items = append(items, Quote(item.data()))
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
	ErrorPending = "PENDING"
	ErrorLost    = "LOST"
)

// errorName returns the name of an error that is given by name or by number.
func errorName(text string) (string, bool) {
	if n, ok := option.Int(text); ok {
		return CodeName(kerr.Code(n)), n >= math.MinInt16 && n <= math.MaxInt16
	}
	name := constantName(text)
	for code := kerr.UnknownServerError; code <= math.MaxInt8; code++ {
		if CodeName(code) == name {
			return name, true
		}
	}
	return name, name == ErrorPending || name == ErrorLost
}

// CodeName returns Kafka's name of a code, or its number if the engine has no name for it.
func CodeName(code kerr.Code) string { return strings.TrimPrefix(code.String(), "CODE_") }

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
