package syntax

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/kerr"
)

// kind says how a parameter's value is read.
type kind int

const (
	kindSwitch kind = iota // an option without a value

	// Package option reads these: see param.spec.
	kindInt
	kindSize
	kindAcks
	kindChoice
	kindDuration
	kindRange
	kindSetting

	// Only the language has these.
	kindName
	kindError
	kindVerdict
	kindValues
	kindOffsets
	kindPartitions // a list in any order
	kindNames      // the same
	kindMarkers
	kindBrokers
	kindKey
	kindValue // of one record
	kindRate
	kindFault
	kindSection   // of a demo
	kindBytesAt   // POS=HEX
	kindPositions // POS or POS..LAST
)

const verdicts = "APPEND|DUPLICATE|OUT_OF_ORDER_SEQUENCE_NUMBER|INVALID_PRODUCER_EPOCH|NONE"

// What to type for the language's own kinds.
var (
	useName  = message{"a name of 1 to 255 bytes", "ชื่อยาว 1 ถึง 255 byte"}
	useError = message{
		"NONE, LOST, PENDING, CLOSED, or a Kafka error's name or number (DUPLICATE is a verdict)",
		"NONE, LOST, PENDING, CLOSED หรือชื่อหรือเลข error ของ Kafka (DUPLICATE เป็น verdict)"}
	useValues = message{`a list such as tea,"khao soi","",null`,
		`รายการ เช่น tea,"khao soi","",null`}
	useBrokers = message{"a list such as A,B", "รายการ เช่น A,B"}
	useNames   = message{"a list such as ann,bob", "รายการ เช่น ann,bob"}
	useMarkers = message{"a list such as abort,commit", "รายการ เช่น abort,commit"}
	useKey     = message{"a key, without a value", "key อย่างเดียว ไม่ต้องมี value"}
	useValue   = message{`one record's value without its key, such as tea, "a,b" or null`,
		`value ของ record เดียวโดยไม่ต้องมี key เช่น tea, "a,b" หรือ null`}
	useOffsets = message{"a list such as 0,1,2", "รายการ เช่น 0,1,2"}
)

// param describes an argument ("OFFSET"), an option ("--keep") or a setting ("fsync").
type param struct {
	name        string
	kind        kind
	hint        string    // what help shows for an option's value; for kindChoice, the choices
	placeholder string    // what the synopsis shows instead of long choices
	min, max    int64     // for kindInt, kindSize and kindRange; for the first two, max 0 is no limit
	optional    bool      // for an argument
	setting     *meta.Key // for kindSetting
	mode        Mode      // if only one has it
}

// spec describes the parameter to package option. The language's own kinds are text to it.
func (p *param) spec() option.Spec {
	switch p.kind {
	case kindSwitch:
		return option.Spec{Kind: option.KindSwitch}
	case kindInt:
		return option.Spec{Min: p.min, Max: cmp.Or(p.max, option.NoLimit)}
	case kindSize:
		return option.Spec{Kind: option.KindSize, Min: p.min, Max: cmp.Or(p.max, option.NoLimit)}
	case kindAcks:
		return option.Spec{Kind: option.KindAcks, Min: math.MinInt16, Max: math.MaxInt16}
	case kindChoice:
		return option.Spec{Kind: option.KindChoice, Choices: p.hint}
	case kindVerdict:
		return option.Spec{Kind: option.KindChoice, Choices: verdicts}
	case kindDuration:
		return option.Spec{Kind: option.KindDuration, Max: meta.MaxScenarioMs}
	case kindRange:
		return option.Spec{Kind: option.KindRange, Min: p.min, Max: p.max}
	case kindSetting:
		return p.setting.Spec
	}
	return option.Spec{Kind: option.KindText}
}

// read converts a word to a value, or returns false if the parameter does not take it.
func (p *param) read(w word) (v Value, ok bool) {
	v = Value{param: p, Column: w.column()}
	text := w.text()
	switch p.kind {
	case kindSwitch: // it has no value to read
	case kindName:
		v.Text, ok = p.readName(text)
	case kindError:
		v.Text, ok = errorName(text)
	case kindVerdict:
		_, v.Text, ok = option.Choice(constantName(text), verdicts)
	case kindValues, kindOffsets, kindPartitions, kindNames, kindMarkers:
		v.Text, ok = p.readList(w)
	case kindBrokers:
		v.Text, ok = readBrokers(text)
	case kindRate:
		v.N, v.Text, ok = readRate(text)
	case kindFault:
		v.Data, v.Text, ok = []byte(text), ruleText(text), true // see checkFault
	case kindSection:
		v.Text, ok = option.Fold(text), true // see checkDemo
	case kindBytesAt:
		ok = v.readBytesAt(text)
	case kindPositions:
		ok = v.readPositions(text)
	case kindKey:
		_, value := w.cut('=')
		v.Data, v.Text, ok = w.data(), literal.Quote(w.data()), w.data() != nil && value == nil
	case kindValue:
		_, afterEquals := w.cut('=')
		_, afterComma := w.cut(',')
		ok = afterEquals == nil && afterComma == nil
		v.Data = w.data()
		v.Text = literal.Quote(v.Data)
	default:
		var read option.Value
		read, ok = p.spec().Read(text)
		if v.N, v.Text = read.N, read.Text; p.choices() == "true|false" {
			v.Text = strconv.FormatBool(v.N == 1)
		}
	}
	return v, ok
}

func (p *param) isList() bool {
	return slices.Contains([]kind{kindValues, kindOffsets, kindPartitions, kindNames, kindMarkers,
		kindBrokers}, p.kind)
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
	isNumeric := p.kind == kindOffsets || p.kind == kindPartitions
	for w != nil {
		var item word
		item, w = w.cut(',')
		n, isNumber := option.Int(item.text())
		switch {
		case item.is("") || isNumeric && !isNumber:
			return "", false
		case isNumeric:
			items = append(items, itoa(n))
		case p.kind == kindNames:
			items = append(items, canonicalName(item.text()))
		case p.kind == kindMarkers:
			_, marker, ok := option.Choice(item.text(), "commit|abort")
			if !ok {
				return "", false
			}
			items = append(items, marker)
		default:
			items = append(items, literal.Quote(item.data()))
		}
	}
	if p.kind == kindNames {
		slices.Sort(items)
	} else if p.kind == kindPartitions {
		slices.SortFunc(items, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	}
	return strings.Join(items, ","), true
}

// usage says what to type.
func (p *param) usage(l language) string {
	switch p.kind {
	case kindName:
		return l.say(useName)
	case kindError:
		return l.say(useError)
	case kindValues:
		return l.say(useValues)
	case kindOffsets, kindPartitions:
		return l.say(useOffsets)
	case kindNames:
		return l.say(useNames)
	case kindMarkers:
		return l.say(useMarkers)
	case kindBrokers:
		return l.say(useBrokers)
	case kindKey:
		return l.say(useKey)
	case kindValue:
		return l.say(useValue)
	case kindRate:
		return l.say(useRate)
	case kindSection:
		return l.say(useSection)
	case kindBytesAt:
		return l.say(useBytesAt)
	case kindPositions:
		return l.say(usePositions)
	}
	return p.spec().Usage(l.words.Thai)
}

// advice is usage for a word that read refused.
func (p *param) advice(w word, l language) string {
	if spec := p.spec(); spec.Kind != option.KindText {
		return spec.Advice(w.text(), l.words.Thai)
	}
	return p.usage(l)
}

// choices returns the values of a parameter that has only a few, separated by bars.
func (p *param) choices() string { return p.spec().Values() }

// The values of "expect error" that are not Kafka's.
const (
	ErrorPending = "PENDING"
	ErrorLost    = "LOST"
	ErrorClosed  = "CLOSED"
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
	return name, name == ErrorPending || name == ErrorLost || name == ErrorClosed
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
