package narration

import "strconv"

// Duration writes a duration as a script would, in the largest unit up to hours that fits.
func Duration(ms int64) string {
	for _, unit := range []struct {
		ms   int64
		name string
	}{{3_600_000, "h"}, {60_000, "m"}, {1000, "s"}} {
		if ms > 0 && ms%unit.ms == 0 {
			return strconv.FormatInt(ms/unit.ms, 10) + unit.name
		}
	}
	return strconv.FormatInt(ms, 10) + "ms"
}
