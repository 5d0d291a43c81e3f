package report

import (
	"slices"

	"kaenlog/engine/internal/view/model"
)

// maxRounds is how often a Digest spells out a cycle, such as a slow consumer's evictions.
const maxRounds = 3

// momentMs is the time within which the same news about several partitions is one line.
const momentMs = 10

// Line is an item, together with the like ones that are folded into it.
type Line struct {
	Item
	Count  int // of the instants at which it has happened
	LastMs int64

	has   map[*model.Record]bool
	total int // the records of all its items, each as often as it comes
}

// Digest folds the news of one command into lines. The zero value is empty.
type Digest struct {
	Lines []*Line

	latest map[string]*Line   // by Item.Key
	rounds map[string][]*Line // by that and the partition
}

// Add takes the next item.
func (d *Digest) Add(it *Item) {
	if d.latest == nil {
		d.latest, d.rounds = map[string]*Line{}, map[string][]*Line{}
	}
	key := it.Key()
	line, cycle := d.latest[key], key
	for _, p := range it.Partitions {
		cycle += "\n" + p.Name
	}
	rounds := d.rounds[cycle]
	switch {
	case len(rounds) == maxRounds:
		line = rounds[maxRounds-1]
	case line != nil && (it.Recurs || line.TimeMs == it.TimeMs && slices.Equal(line.args, it.args)):
	case line != nil && line == d.Lines[len(d.Lines)-1] && it.TimeMs-line.TimeMs <= momentMs &&
		!slices.Contains(rounds, line) && slices.Equal(line.args, it.args):
		line.LastMs = it.TimeMs
	default:
		line = &Line{Item: *it, Count: 1, LastMs: it.TimeMs, has: map[*model.Record]bool{}}
		line.Partitions, line.Records = nil, nil
		d.Lines, d.latest[key] = append(d.Lines, line), line
	}
	if line.add(it); !slices.Contains(rounds, line) {
		d.rounds[cycle] = append(rounds, line)
	}
}

func (l *Line) add(it *Item) {
	if it.TimeMs > l.LastMs {
		l.Count, l.LastMs = l.Count+1, it.TimeMs
	}
	for _, p := range it.Partitions {
		if !slices.Contains(l.Partitions, p) {
			l.Partitions = append(l.Partitions, p)
		}
	}
	l.total += len(it.Records)
	for _, r := range it.Records {
		if !l.has[r] {
			l.has[r], l.Records = true, append(l.Records, r)
		}
	}
}

// Repeats returns what follows the sentence of a line that has happened more than once.
func (r *Reporter) Repeats(l *Line) string {
	switch {
	case l.Count == 1:
		return ""
	case l.total > len(l.Records) && (l.Kind == "repeat" || l.Kind == "written-twice"):
		return r.say(" [{0} in all, until {1}]", " [รวม {0} ครั้ง จนถึง {1}]", l.total, r.Clock(l.LastMs))
	case l.Recurs && l.Records != nil && l.Kind != "retry" && l.Kind != "poison" && l.followed == 0:
		// The sentence counts the records.
		return r.say(" [until {0}]", " [จนถึง {0}]", r.Clock(l.LastMs))
	case l.Recurs:
		return r.say(" [{0} times, until {1}]", " [{0} ครั้ง จนถึง {1}]", l.Count, r.Clock(l.LastMs))
	}
	return r.say(" [and {0} more like it, until {1}]", " [และแบบเดียวกันอีก {0} ครั้ง จนถึง {1}]",
		l.Count-1, r.Clock(l.LastMs))
}
