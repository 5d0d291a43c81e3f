package evidence

import (
	"cmp"
	"strconv"
	"strings"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
)

type message = narration.Message

func list(items []string) string { return strings.Join(items, ", ") }

// compareNames sorts orders-2 before orders-10.
func compareNames(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }

// duration writes milliseconds below a second, and otherwise rounds to a tenth of a second.
func duration(ms int64) string {
	if ms < 1000 {
		return strconv.FormatInt(ms, 10) + " ms"
	}
	tenths := (ms + 50) / 100
	seconds := strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10)
	return strings.TrimSuffix(seconds, ".0") + " s"
}

// codeName returns "" for no error.
func codeName(code kerr.Code) string {
	if code == kerr.None {
		return ""
	}
	return fault.CodeName(code)
}

var (
	withDefaults = message{"Settings: all defaults.", "ใช้ค่า default ทั้งหมด"}
	withSettings = message{"Settings: {0}.", "ค่าที่ตั้งไว้: {0}"}
)

func (c *logger) settingsText(given []string) string {
	if len(given) == 0 {
		return c.say(withDefaults)
	}
	return c.say(withSettings, list(given))
}

// offsetRange has the first and the last of some offsets in a partition.
type offsetRange struct {
	partition   string
	first, last int64
}

func (c *logger) rangeText(r offsetRange) string {
	return r.partition + " " + c.logs.words.Offsets(r.first, r.last)
}

// Thai has no full stop, so the parts of a summary need another separator.
var summarySeparator = message{" ", " · "}

func (c *logger) writeSummary(parts []string) {
	c.write(lineKind{level: Info, isApplication: true}, strings.Join(parts, c.say(summarySeparator)))
}
