package guide

// A slider's values and placeholders. site/ui/source/slider-notation.js reads the same
// notation, and both are tested with testdata/notation.json.

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	// ValueMark stands for the slider's value, in its lines and in its notes.
	ValueMark = "%n%"

	// repeatMark repeats its line, and counts from 1 to the slider's value.
	repeatMark = "%i%"

	maxValues  = 50
	maxRepeats = 100
)

var rangePattern = regexp.MustCompile(`^(\d{1,9})(?:\.\.(\d{1,9}))?$`)

type valueRange struct{ low, high int }

func (r valueRange) contains(value int) bool { return r.low <= value && value <= r.high }

// parseRanges reads a list such as "1..4 8". It returns nil if that is malformed or does not rise.
func parseRanges(text string) (ranges []valueRange) {
	previous := -1
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		match := rangePattern.FindStringSubmatch(word)
		if match == nil {
			return nil
		}
		low, _ := strconv.Atoi(match[1]) // the pattern allows only digits
		high, _ := strconv.Atoi(cmp.Or(match[2], match[1]))
		if low <= previous || high < low {
			return nil
		}
		ranges = append(ranges, valueRange{low, high})
		previous = high
	}
	return ranges
}

// listValues returns a slider's values, or nil if the text is invalid.
func listValues(text string) (values []int) {
	for _, r := range parseRanges(text) {
		for value := r.low; value <= r.high && len(values) <= maxValues; value++ {
			values = append(values, value)
		}
	}
	if len(values) < 2 || len(values) > maxValues {
		return nil
	}
	return values
}

// selectValues returns the values that a note names, or nil if any part of the text names none.
func selectValues(text string, values []int) (selected []int) {
	for _, r := range parseRanges(text) {
		if !slices.ContainsFunc(values, r.contains) {
			return nil
		}
		for _, value := range values {
			if r.contains(value) {
				selected = append(selected, value)
			}
		}
	}
	return selected
}

// Describe writes some of the slider's values for a reader: "1–3" if they are neighbours.
func (s *Slider) Describe(values []int) string {
	var words []string
	for _, value := range values {
		words = append(words, strconv.Itoa(value))
	}
	last := len(values) - 1
	if last > 0 && slices.Index(s.Values, values[last])-slices.Index(s.Values, values[0]) == last {
		return words[0] + "–" + words[last]
	}
	return strings.Join(words, ", ")
}

func repeats(text string) bool { return strings.Contains(text, repeatMark) }

func hasPlaceholder(text string) bool { return repeats(text) || strings.Contains(text, ValueMark) }

// expand returns the lines for one value. Neighbouring lines with repeatMark repeat together.
func (s script) expand(value int) (lines script) {
	var block script
	for i, l := range s {
		if !repeats(l.text) {
			lines = append(lines, l)
			continue
		}
		block = append(block, l)
		if i+1 < len(s) && repeats(s[i+1].text) {
			continue
		}
		for count := 1; count <= value; count++ {
			lines = append(lines, block.replace(repeatMark, count)...)
		}
		block = nil
	}
	return lines.replace(ValueMark, value)
}

func (s script) replace(mark string, number int) (lines script) {
	for _, l := range s {
		lines = append(lines, line{l.Pos, strings.ReplaceAll(l.text, mark, strconv.Itoa(number))})
	}
	return lines
}
