package lessons

import (
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Meets reports whether a recorded value satisfies what an expectation wants: a number, a range, a
// word or a list.
func Meets(want, got string, anyOrder bool) bool {
	ends := strings.Split(want, "..")
	low, hasLow := ParseNumber(ends[0])
	high, hasHigh := ParseNumber(ends[len(ends)-1])
	if n, isNumber := ParseNumber(got); isNumber && hasLow && hasHigh {
		return low <= n && n <= high
	}
	return reflect.DeepEqual(decodeList(want, anyOrder), decodeList(got, anyOrder))
}

var unitMs = map[string]float64{"": 1, "ms": 1, "s": 1e3, "m": 60e3, "h": 3600e3, "d": 86400e3}

// ParseNumber reads a count, or a duration in milliseconds.
func ParseNumber(text string) (n int64, ok bool) {
	digits := strings.TrimRight(text, "msdh")
	scale, isUnit := unitMs[text[len(digits):]]
	value, err := strconv.ParseFloat(digits, 64)
	return int64(math.Round(value * scale)), isUnit && err == nil
}

// Decode returns the bytes of a key or a value, as a script spells it.
func Decode(word string) []byte {
	if word == "null" {
		return nil
	}
	if text, err := strconv.Unquote(word); err == nil && word[0] == '"' {
		return []byte(text)
	}
	return []byte(word)
}

func decodeList(list string, sorted bool) (values [][]byte) {
	for _, word := range Split(list, ',') {
		values = append(values, Decode(word))
	}
	if sorted {
		slices.SortFunc(values, slices.Compare)
	}
	return values
}
