package cluster

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// What the player records. doc.go shows each kind of fact.

// The values that are also read on every partition. A list is read as its length.
var (
	topicValues = strings.Fields(`leader log-end high-watermark slowest-ack isr-count
		acknowledged-count acknowledged-lost-count failed-count duplicated-count`)
	groupValues = strings.Fields(`lag committed max-latency handled-count skipped-count
		out-of-order-count`)
)

func isDuration(name string) bool { return name == "slowest-ack" || name == "max-latency" }

// expect reads each value once, whatever the script expects of it.
func (p *player) expect(s step) {
	p.call(command{Op: "events"})
	for _, e := range s.expectations() {
		p.facts.Add(e.key, p.read(s, e.name))
	}
	if p.plan.onlyAsks {
		return
	}
	for _, e := range s.expectations() {
		p.readEachPartition(s, e.name)
	}
}

// read returns Kafka's value as a script would spell it.
func (p *player) read(s step, name string) string {
	listName, isCount := strings.CutSuffix(name, "-count")
	value := answers[listName](p, s)
	list, isList := value.([]string)
	switch {
	case isList && isCount:
		return fmt.Sprint(len(list))
	case isList:
		return strings.Join(list, ",")
	case isDuration(name):
		return fmt.Sprint(value, "ms")
	}
	return fmt.Sprint(value)
}

// readEachPartition records a value on every partition of its topic, because a total, or the
// partition that a script names, can hide a difference on another.
func (p *player) readEachPartition(s step, name string) {
	if slices.Contains(slices.Concat(topicValues, groupValues), name+"-count") {
		name += "-count"
	}
	topic, whose := p.topicOf(s), ""
	switch {
	case slices.Contains(groupValues, name):
		topic, whose = p.consumed(s).topic, " --from "+p.asked(s).name
		if c := p.asked(s); c.subscribes {
			whose = " --group " + strings.TrimSuffix(c.group, p.suffix)
		}
	case !slices.Contains(topicValues, name):
		return
	case s.has("--on"):
		whose = " --on " + s.options["--on"]
	}
	partitions := p.partitionsOf(topic)
	if len(partitions) == 1 {
		return
	}
	for _, of := range partitions {
		narrowed := step{Line: s.Line, Command: fmt.Sprintf("read%s --topic %s --partition %d %s",
			whose, strings.TrimSuffix(topic, p.suffix), of.index, name)}
		narrowed.readCommand()
		p.facts.Add(fmt.Sprint(s.Line, " ", narrowed.Command), p.read(narrowed, name))
	}
}

// noteWarning counts a warning or an error in a client's log. A killed process logs nothing.
func (p *player) noteWarning(e event) {
	if name := p.proxy.nameOf(e.Client); name != "" {
		p.warnings["log "+name+" "+e.Detail]++
	}
}

func (p *player) recordWarnings() {
	p.call(command{Op: "events"})
	for _, key := range slices.Sorted(maps.Keys(p.warnings)) {
		p.facts.Add(key, p.warnings[key])
	}
}
