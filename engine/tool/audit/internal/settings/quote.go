package settings

import (
	"iter"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// commonWords surround settings in many files. A quote may have these, and the words of knownNames.
const commonWords = "kafka producer topic config conf cfg props properties settings options opts " +
	"env environ getenv get set with var local values value required level in sync isr replica " +
	"idempotent os self this all true false earliest latest 0 1 2 3"

var (
	nameInLine  = scan.Pattern(`\w[\w.-]*`)
	pieceOfLine = scan.Pattern(`[A-Za-z0-9]+|.`)
)

// Quote returns the part of a line that names a setting, or "" if none does. A line may hold a
// secret, so the quote ends with "…" at the first word on either side that is not a known one.
func (s *Settings) Quote(at scan.Position, setting string) string {
	line := strings.TrimSpace(s.lines.At(at))
	for _, span := range nameInLine().FindAllStringIndex(line, -1) {
		name := line[span[0]:span[1]]
		if !slices.Contains(mentionedSettings(name), setting) &&
			!strings.HasSuffix(squash(name), squash(setting)) {
			continue
		}
		start := span[1] - quotableLength(name, slices.Backward)
		end := span[1] + quotableLength(line[span[1]:], slices.All)
		if start == span[1] {
			continue
		} else if start > 0 && strings.Contains(`"'`, line[start-1:start]) {
			start--
		}
		quote := line[start:end]
		if start > 0 {
			quote = "…" + quote
		}
		if end < len(line) {
			quote += "…"
		}
		return quote
	}
	return ""
}

// quotableLength returns how many bytes at one end of a text are known words and punctuation.
func quotableLength(text string, order func([]string) iter.Seq2[int, string]) (n int) {
	known := strings.Fields(commonWords + " " + asWords(strings.Join(knownNames, " ")))
	isUnknown := func(word string) bool { return !slices.Contains(known, word) }
	for _, piece := range order(pieceOfLine().FindAllString(text, -1)) {
		if piece[0] < ' ' || piece[0] > '~' ||
			slices.ContainsFunc(strings.Fields(asWords(strings.Trim(piece, "="))), isUnknown) {
			break
		}
		n += len(piece)
	}
	return n
}
