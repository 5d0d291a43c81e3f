package option

import (
	"strconv"
	"strings"
)

// maxQuoted is how many characters of a user's input an error message repeats.
const maxQuoted = 60

// Quote returns a user's input for an error message: quoted, on one line, and shortened if long.
func Quote(word string) string {
	n := 0
	for i := range word {
		if n == maxQuoted {
			return strconv.Quote(word[:i]) + "…"
		}
		n++
	}
	return strconv.Quote(word)
}

// Invalid returns the message for a bad value: what was typed, and what to type instead.
func Invalid(name, found, use string) string {
	return "invalid " + name + " " + Quote(found) + ": use " + use
}

// Near returns the words that a user may have meant: those that begin with what was typed, or else
// the closest within two edits.
func Near(typed string, words []string) []string {
	typed = plain(typed)
	if typed == "" || len(typed) > 40 {
		return nil
	}
	var begin, alike []string
	best := min(2, (len(typed)-1)/2) // of a short word, two edits leave nothing
	for _, w := range words {
		p := plain(w)
		if strings.HasPrefix(p, typed) {
			begin = append(begin, w)
		}
		switch d := editDistance(typed, p); {
		case d < best:
			best, alike = d, []string{w}
		case d == best:
			alike = append(alike, w)
		}
	}
	if len(begin) > 0 {
		return begin
	}
	return alike
}

// plain makes nowMs, now_ms and now-ms equal.
func plain(word string) string {
	return strings.ReplaceAll(strings.ReplaceAll(Fold(word), "-", ""), "_", "")
}

// editDistance counts insertions, deletions, substitutions and swaps of adjacent letters.
func editDistance(a, b string) int {
	before, last := make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range last {
		last[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row := make([]int, len(b)+1)
		row[0] = i
		for j := 1; j <= len(b); j++ {
			row[j] = min(last[j], row[j-1]) + 1
			if a[i-1] == b[j-1] {
				row[j] = min(row[j], last[j-1])
			} else {
				row[j] = min(row[j], last[j-1]+1)
			}
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		before, last = last, row
	}
	return last[len(b)]
}
