package option

import (
	"math"
	"math/bits"
	"strings"
)

// Durations in milliseconds.
const (
	Second = 1000
	Minute = 60 * Second
	Hour   = 60 * Minute
	Day    = 24 * Hour
)

// problem says why a value is refused.
type problem int

const (
	none problem = iota
	malformed
	fractional // not a whole number of bytes or milliseconds
	overflow
)

type unit struct {
	name  string
	scale int64
}

// A size has no unit "m" or "k", which is a power of 1,000 to some programs and of 1,024 to others.
var (
	sizeUnits = []unit{{"", 1}, {"b", 1}, {"kb", 1e3}, {"mb", 1e6}, {"gb", 1e9}, {"tb", 1e12},
		{"kib", 1 << 10}, {"mib", 1 << 20}, {"gib", 1 << 30}, {"tib", 1 << 40}}
	timeUnits = []unit{{"ms", 1}, {"s", Second}, {"m", Minute}, {"h", Hour}, {"d", Day}}
)

// readSize reads a size such as "4096", "1MB" or "1.5 KiB", in bytes.
func readSize(text string) (int64, problem) {
	n, rest, why := cutQuantity(Fold(text), sizeUnits)
	if rest != "" {
		return 0, malformed
	}
	return n, why
}

// readDuration reads a duration such as "500ms", "1.5s" or "1h30m", in milliseconds.
func readDuration(text string) (ms int64, why problem) {
	for text = Fold(text); ; {
		var n int64
		if n, text, why = cutQuantity(text, timeUnits); why != none {
			return 0, why
		}
		if n > math.MaxInt64-ms {
			return 0, overflow
		}
		if ms += n; text == "" {
			return ms, none
		}
	}
}

// cutQuantity reads a number and its unit from the start of folded text.
func cutQuantity(text string, units []unit) (n int64, rest string, why problem) {
	number, rest := cutFunc(text, func(r rune) bool { return !isDigit(r) && r != '.' })
	name, rest := cutFunc(rest, isDigit)
	for _, u := range units {
		if u.name == Fold(name) {
			n, why = multiply(number, u.scale)
			return n, rest, why
		}
	}
	return 0, "", malformed
}

// multiply returns the exact product of a scale and an unsigned decimal such as "1.5".
func multiply(number string, scale int64) (int64, problem) {
	whole, fraction, hasPoint := strings.Cut(number, ".")
	if !isDigits(whole) || len(whole) > 1 && whole[0] == '0' || hasPoint && !isDigits(fraction) {
		return 0, malformed
	}
	var part int64 // long multiplication from the last digit, where every remainder must be zero
	for i := len(fraction) - 1; i >= 0; i-- {
		if part += int64(fraction[i]-'0') * scale; part%10 != 0 {
			return 0, fractional
		}
		part /= 10
	}
	n, ok := Int(whole)
	high, low := bits.Mul64(uint64(n), uint64(scale))
	if !ok || high != 0 || low > uint64(math.MaxInt64-part) {
		return 0, overflow
	}
	return int64(low) + part, none
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

func isDigits(text string) bool { return text != "" && strings.TrimFunc(text, isDigit) == "" }

// cutFunc splits text before the first rune for which stop is true.
func cutFunc(text string, stop func(rune) bool) (before, after string) {
	if i := strings.IndexFunc(text, stop); i >= 0 {
		return text[:i], text[i:]
	}
	return text, ""
}
