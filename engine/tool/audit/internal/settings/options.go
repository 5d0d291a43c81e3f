package settings

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// clientOption is a client's name for a setting.
type clientOption struct {
	name, setting string

	// spellings has pairs of the client's value and ours. A remedy uses the first that fits.
	spellings []string
	means     string // the value, if it is enough that the option is there
	within    string // the call that takes it, if each call has its own options
	isCall    bool
	offset    int64 // what the client's number has more than ours
}

// qualifier matches a package's name, which an import may change, and a conversion to a number.
var (
	qualifier  = scan.Pattern(`\b[a-z]\w*\.`)
	conversion = scan.Pattern(`^(?:int\d*|RequiredAcks)\((.*)\)$`)
	goDuration = scan.Pattern(`^(?:(\d{1,9})\*)?(Millisecond|Second|Minute)(?:\*(\d{1,4}))?$`)
)

var unitsMs = map[string]int64{"Millisecond": 1, "Second": 1000, "Minute": 60_000}

// translate turns a candidate in the client's own name and value into Kafka's, if it is an option.
func (lib *library) translate(c *candidate) bool {
	i := slices.IndexFunc(lib.options, func(o clientOption) bool {
		return o.isCall == (c.Form == scan.Call) && strings.HasSuffix("."+c.Key, "."+o.name)
	})
	if i < 0 {
		return false
	}
	o := lib.options[i]
	c.name, c.written = o.setting, o.name
	text := conversion().ReplaceAllString(qualifier().ReplaceAllString(c.Value, ""), "$1")
	duration := goDuration().FindStringSubmatch(text)
	switch {
	case o.means != "" && c.Value != "nil":
		c.Value, c.IsComputed = o.means, false
	case duration != nil:
		units := number(cmp.Or(duration[1], "1")) * number(cmp.Or(duration[3], "1"))
		c.Value, c.IsComputed = itoa(units*unitsMs[duration[2]]), false
	case text == itoa(number(text)):
		c.Value, c.IsComputed = itoa(number(text)-o.offset), false
	}
	for pair := range slices.Chunk(o.spellings, 2) {
		isString := strings.HasPrefix(pair[0], `"`)
		spelling := strings.Trim(qualifier().ReplaceAllString(pair[0], ""), `"`)
		if text == spelling && !(isString && c.IsComputed) {
			c.Value, c.IsComputed = pair[1], false
			break
		}
	}
	return true
}

// optionFor returns the option for a setting, by preference the one that the input has.
func (lib *library) optionFor(setting, written string) (found clientOption) {
	for _, o := range lib.options {
		if o.setting == setting && (found.name == "" || o.name == written && found.name != written) {
			found = o
		}
	}
	return found
}

func (o clientOption) spell(text string) string {
	for pair := range slices.Chunk(o.spellings, 2) {
		if pair[1] == text && o.offset == 0 {
			return pair[0]
		}
	}
	switch {
	case o.offset != 0:
		return itoa(number(text) + o.offset)
	case o.isCall && strings.HasSuffix(o.setting, ".ms"):
		return text + " * time.Millisecond"
	}
	return text
}
