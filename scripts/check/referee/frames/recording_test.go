package frames

import (
	"fmt"
	"strconv"
	"strings"

	"kaenlog/scripts/check/referee/recording"
)

// A flip has a name such as "xor 01 at 8", and a recording joins some to "xor 01 at 8..11".
const beforePosition = " at "

// span splits a name that ends in a position, or in a range of them.
func span(name string) (prefix string, first, last int, ok bool) {
	prefix, positions, _ := strings.Cut(name, beforePosition)
	from, to, isRange := strings.Cut(positions, "..")
	if !isRange {
		to = from
	}
	first, firstErr := strconv.Atoi(from)
	last, lastErr := strconv.Atoi(to)
	return prefix + beforePosition, first, last, firstErr == nil && lastErr == nil
}

// joinRanges gives neighbouring positions with the same outcome one fact.
func joinRanges(facts recording.Facts) (joined recording.Facts) {
	for _, fact := range facts {
		if len(joined) > 0 {
			previous := &joined[len(joined)-1]
			prefix, first, last, ok := span(previous.Key)
			if ok && fact.Value == previous.Value && fact.Key == fmt.Sprint(prefix, last+1) {
				previous.Key = fmt.Sprintf("%s%d..%d", prefix, first, last+1)
				continue
			}
		}
		joined = append(joined, fact)
	}
	return joined
}

// splitRanges undoes joinRanges.
func splitRanges(joined recording.Facts) (facts recording.Facts) {
	for _, fact := range joined {
		prefix, first, last, ok := span(fact.Key)
		if !ok {
			facts = append(facts, fact)
			continue
		}
		for pos := first; pos <= last; pos++ {
			facts.Add(fmt.Sprint(prefix, pos), fact.Value)
		}
	}
	return facts
}
