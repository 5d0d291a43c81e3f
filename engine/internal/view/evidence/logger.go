package evidence

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// foldMs is how soon a line has to recur to be counted instead of written.
const foldMs = 5000

// logger writes the lines of one client, and folds those that recur.
type logger struct {
	logs     *Logs
	client   event.Actor
	isSilent bool // the process has ended, or is frozen

	sumUp   func()    // writes the line about the routine work since its last call, if there was any
	isDue   bool      // it is listed in Logs.due
	repeats []*repeat // the most recent is last

	leaders map[*model.Topic][]string // by partition, as the client has learned them
}

func newLogger(logs *Logs, client event.Actor, sumUp func()) *logger {
	return &logger{logs: logs, client: client, sumUp: sumUp, leaders: map[*model.Topic][]string{}}
}

// lineKind is the same for lines that are folded together.
type lineKind struct {
	level     Level
	errorName string
	template  message
	subject   string // such as a broker or a partition

	isApplication bool
}

// repeat has the occurrences of a lineKind that have not been written yet.
type repeat struct {
	lineKind
	lastMs int64
	args   []any // of the last occurrence
	count  int

	// These are set by foldTotal.
	isTotal    bool
	partitions []string
}

func (c *logger) say(template message, args ...any) string {
	return c.logs.words.Format(template, args...)
}

func (c *logger) write(kind lineKind, text string) {
	if c.isSilent {
		return
	}
	c.logs.write(Line{
		Client:        c.client,
		TimeMs:        c.logs.nowMs,
		Level:         kind.level,
		Error:         kind.errorName,
		Text:          text,
		IsApplication: kind.isApplication,
	})
}

// info writes a line of the client library.
func (c *logger) info(template message, args ...any) {
	c.write(lineKind{level: Info}, c.say(template, args...))
}

// applicationInfo writes a line that Java's clients leave to the application.
func (c *logger) applicationInfo(template message, args ...any) {
	c.writeSummary([]string{c.say(template, args...)})
}

// fold writes a line, unless it has just occurred. Then the next flush writes how often it has.
func (c *logger) fold(kind lineKind, args ...any) {
	if c.isSilent {
		return
	}
	r, isNew := c.recur(kind)
	if isNew {
		c.write(kind, c.say(kind.template, args...))
		return
	}
	r.args = args
	r.count++
}

// foldTotal is like fold, for a template that states a total. Its {0} is the sum of the counts, {1}
// lists the partitions, and {2} is the kind's subject.
func (c *logger) foldTotal(kind lineKind, count int, partition string) {
	r, isNew := c.recur(kind)
	r.isTotal = true
	r.count += count
	if !slices.Contains(r.partitions, partition) {
		r.partitions = append(r.partitions, partition)
	}
	if isNew {
		c.writeRepeat(r)
	}
}

// recur notes an occurrence, and reports whether it is the first for some time.
func (c *logger) recur(kind lineKind) (r *repeat, isNew bool) {
	i := slices.IndexFunc(c.repeats, func(r *repeat) bool { return r.lineKind == kind })
	if i < 0 {
		r = &repeat{lineKind: kind}
	} else {
		r = c.repeats[i]
		c.repeats = slices.Delete(c.repeats, i, i+1)
	}
	isNew = i < 0 || c.isOver(r)
	if isNew {
		c.writeRepeat(r)
	}
	r.lastMs = c.logs.nowMs
	c.repeats = append(c.repeats, r)
	c.markDue()
	return r, isNew
}

func (c *logger) isOver(r *repeat) bool { return c.logs.nowMs-r.lastMs > foldMs }

var repeated = message{
	" ({0:more time}, last {1} ago)",
	" (เกิดซ้ำอีก {0} ครั้ง ล่าสุดเมื่อ {1} ที่แล้ว)"}

func (c *logger) writeRepeat(r *repeat) {
	if r.count == 0 {
		return
	}
	var text string
	if r.isTotal {
		slices.SortFunc(r.partitions, compareNames)
		text = c.say(r.template, r.count, list(r.partitions), r.subject)
	} else {
		text = c.say(r.template, r.args...) + c.say(repeated, r.count, duration(c.logs.nowMs-r.lastMs))
	}
	c.write(r.lineKind, text)
	r.count = 0
	r.partitions = nil
}

// markDue makes the client flush at the end of the period.
func (c *logger) markDue() {
	if !c.isDue {
		c.isDue = true
		c.logs.due = append(c.logs.due, c)
	}
}

func (c *logger) endPeriod() {
	c.isDue = false
	c.flush()
}

// flush writes all that the client has been counting. It also runs before a turning point, such as
// a rebalance, so that no summary mixes what came before with what comes after.
func (c *logger) flush() {
	if c.isSilent {
		return
	}
	for _, r := range c.repeats {
		c.writeRepeat(r)
	}
	c.repeats = slices.DeleteFunc(c.repeats, c.isOver)
	c.sumUp()
}
