package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// output holds the parts of a story that outlast a cluster. A demo follows several clusters in
// turn.
type output struct {
	words    wording
	timeline *timeline
	tables   *tables
	actors   *actorRows
	namer    *recordNamer
}

func newOutput(language narration.Language, maxBytes int64) output {
	limit := &sizeLimit{maxBytes: maxBytes}
	words := wording{language}
	timeline := &timeline{limit: limit}
	tables := newTables(limit)
	return output{
		words:    words,
		timeline: timeline,
		tables:   tables,
		actors:   newActorRows(words, timeline, tables),
		namer:    &recordNamer{words: words},
	}
}

// common holds the parts that both modes need for one cluster. A constructor takes the parts that
// its type uses from it, and does not keep the whole.
type common struct {
	output
	model *model.Model

	partitions   *partitionRows
	records      *recordRows
	windows      *windowRows
	logRows      *logRows
	logs         *logEntries
	waiting      *waitingRows
	brokers      *brokerRows
	producerRows *producerRows
	groups       *groupRows
	reads        *readRows
}

// newCommon builds the parts in order. Each may use only those before it.
func newCommon(out output, m *model.Model) *common {
	c := &common{output: out, model: m}
	c.partitions = newPartitionRows(c)
	c.records = newRecordRows(c)
	c.windows = newWindowRows(c)
	c.logRows = newLogRows(c)
	c.logs = newLogEntries(c)
	c.waiting = newWaitingRows(c)
	c.brokers = newBrokerRows(c)
	c.producerRows = newProducerRows(c)
	c.groups = newGroupRows(c)
	c.reads = newReadRows(c)
	return c
}

// addSetup adds the entry that replaces the rows of an earlier cluster with those of this one.
func (c *common) addSetup() *entry {
	e := c.timeline.addSetup(c.model.NowMs)
	e.label = c.words.say("new log", "log ใหม่")
	e.text = c.words.say("The demo moves on to another log.", "ต่อจากนี้ demo ใช้ log อีกอันหนึ่ง")
	c.tables.removeAll(e)
	c.actors.forget()

	settings := c.model.Settings
	for _, setting := range settings.InEffect(settings.ScenarioDriver()) {
		c.tables.add(e, row{"settings", setting.Name}, "value", setting.Text)
	}
	for _, b := range c.model.Brokers {
		c.actors.ensure(e, event.Actor{Role: event.BrokerRole, Name: b.Name})
	}
	for _, p := range c.model.Partitions {
		c.partitions.add(e, p)
	}
	for _, p := range e.partitions {
		for _, l := range p.replicas {
			c.logs.touch(e, l)
			c.logRows.SegmentAdded(l.Log, l.Active())
			c.logRows.claim(e, l)
		}
	}
	return e
}
