package lessons

import (
	"fmt"
	"slices"
	"strings"

	"kaenlog/scripts/check/referee/recording"
)

// measuredRanges lists Kafka's values for the expectations that are ranges, in the script's order.
func measuredRanges(steps []step, kafka recording.Facts) string {
	var all []string
	for _, s := range steps {
		for _, e := range s.expectations() {
			if strings.Contains(e.want, "..") {
				all = append(all, e.name+" "+Measured(kafka, e.key))
			}
		}
	}
	return strings.Join(all, ", ")
}

// Measured returns a number from all attempts, as in "12", "12–15" or "7.9–8.4 s".
func Measured(facts recording.Facts, key string) string {
	var numbers []int64
	isDuration := false
	for _, fact := range facts {
		if n, ok := ParseNumber(fact.Value); ok && fact.Key == key {
			numbers = append(numbers, n)
			isDuration = strings.ContainsAny(fact.Value, "msdh")
		}
	}
	if numbers == nil {
		return "–"
	}
	low, high := slices.Min(numbers), slices.Max(numbers)
	ends, unit := []string{fmt.Sprint(low), fmt.Sprint(high)}, ""
	if isDuration {
		ends, unit = []string{seconds(low), seconds(high)}, " s"
	}
	return strings.Join(slices.Compact(ends), "–") + unit
}

func seconds(ms int64) string { return fmt.Sprintf("%.1f", float64(ms)/1000) }
