package syntax

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/option"
)

// The forms that only expect has: NAME-count, LOW..HIGH, no brokers, and an exception.

const countSuffix = "-count"

var orRange = message{"; a range is LOW..HIGH", " ถ้าเป็นช่วงให้เขียน LOW..HIGH"}

// findExpectation returns a row of the table, the count of one that is a list, or nil.
func findExpectation(name string) *param {
	subject, isCount := strings.CutSuffix(name, countSuffix)
	switch p := findParam(expectations, subject); {
	case !isCount:
		return p
	case p != nil && p.isList():
		return &param{name: name, kind: kindInt, mode: p.mode}
	}
	return nil
}

// Subject returns the name of an expectation or, for a count, that of its list.
func (v Value) Subject() string { return strings.TrimSuffix(v.name, countSuffix) }

// IsCount reports whether an expectation is the length of a list.
func (v Value) IsCount() bool { return v.Subject() != v.name }

func (p *param) takesRange() bool {
	return !strings.HasPrefix(p.name, "--") &&
		(p.kind == kindInt || p.kind == kindSize || p.kind == kindDuration)
}

// readExpected is the second try for a word that read has refused.
func (p *param) readExpected(w word) (v Value, ok bool) {
	v = Value{param: p, Column: w.column()}
	switch {
	case p.kind == kindBrokers:
		ok = w.is("")
	case p.kind == kindError:
		_, v.Text, ok = option.Choice(w.text(), strings.Join(event.ExceptionNames(), "|"))
	case p.takesRange():
		var low, high option.Value
		low, high, ok = p.readRange(w.text())
		v.Text = low.Text + ".." + high.Text
	}
	return v, ok
}

func (p *param) readRange(text string) (low, high option.Value, ok bool) {
	text = option.Fold(text)
	first, last, found := strings.Cut(text, "..")
	if dash := strings.LastIndexByte(text, '-'); !found && dash > 0 {
		first, last = text[:dash], text[dash+1:]
	}
	low, hasLow := p.spec().Read(first)
	high, hasHigh := p.spec().Read(last)
	return low, high, hasLow && hasHigh && low.N <= high.N && !strings.HasPrefix(last, ".")
}

// joinRange makes one word of a range with spaces, such as 7 .. 9, and returns the words after it.
func joinRange(given word, rest []word) (word, []word) {
	for range 2 {
		if len(given) > 1 || len(rest) == 0 || len(rest[0]) > 1 {
			break
		}
		left, right := option.Fold(given.text()), option.Fold(rest[0].text())
		needsEnd := strings.HasSuffix(left, "..") || strings.HasSuffix(left, "-")
		continues := strings.HasPrefix(right, "..") || right == "-"
		if !needsEnd && !continues || strings.HasPrefix(right, "--") {
			break
		}
		given = word{{text: given.text() + rest[0].text(), column: given.column()}}
		rest = rest[1:]
	}
	return given, rest
}

// moreUsage adds what readExpected takes to a parameter's usage.
func (p *param) moreUsage(l language) string {
	if p.takesRange() {
		return l.say(orRange)
	}
	return ""
}

// Range returns the two ends of an expectation that is a range.
func (v Value) Range() (low, high option.Value, ok bool) {
	if !v.takesRange() {
		return low, high, false
	}
	return v.readRange(v.Text)
}

// IsNumber reports whether an expectation is a number, a size or a duration.
func (v Value) IsNumber() bool { return v.takesRange() }

// NumberOf reads a value of such an expectation in canonical form. It returns 0 for other text.
func (v Value) NumberOf(actual string) int64 {
	number, _ := v.spec().Read(actual)
	return number.N
}

// Admits reports whether a value in canonical form is the expected one, or in its range.
func (v Value) Admits(actual string) bool {
	low, high, isRange := v.Range()
	if !isRange && v.kind != kindDuration {
		return actual == v.Text
	} else if !isRange { // a duration keeps the unit that was typed
		low.N, high.N = v.N, v.N
	}
	n, ok := v.spec().Read(actual)
	return ok && low.N <= n.N && n.N <= high.N
}
