package transcript

import (
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

func (w *Writer) appendStep(ok bool) {
	events := w.eventsJSON[:0]
	for i, e := range w.step.events {
		if w.appendEvent(&events, i+1, e); w.overflows(len(events)) {
			return
		}
	}
	w.eventsJSON = events
	w.describeTransactions()
	brokers := w.brokersJSON[:0]
	for _, b := range w.model.Brokers {
		w.appendBroker(&brokers, b.Logs[0])
	}
	w.brokersJSON = brokers
	w.steps.Add(append(w.briefStep(ok), "events", events, "brokers", brokers))
	w.steps.Extend(w.step.detail)
	w.addKafkaNotes()
	if w.model.IsReplicated() || w.model.Settings.KafkaMode {
		p := w.model.Partitions[0]
		cluster := jsonenc.Object{"leader", p.LeaderName(), "leaderEpoch", int64(p.Epoch),
			"isr", p.ISR.Names()}
		if w.model.Settings.KafkaMode {
			cluster = append(cluster, "elr", p.ELR.Names())
		}
		w.steps.Extend(jsonenc.Object{"cluster", cluster})
	}
	if w.step.completed != nil {
		w.steps.Extend(jsonenc.Object{"completed", w.step.completed})
	}
}

func (w *Writer) briefStep(ok bool) jsonenc.Object {
	c := w.step.command
	return jsonenc.Object{"line", c.Line, "command", strings.Join(c.Echo, " "), "ok", ok,
		"text", string(w.step.text), "nowMs", w.model.NowMs}
}

// SetKafkaNotes sets the step's field kafkaNotes, which nil leaves out.
func (w *Writer) SetKafkaNotes(notes jsonenc.List) { w.step.kafkaNotes = notes }

func (w *Writer) addKafkaNotes() {
	if w.step.kafkaNotes != nil {
		w.steps.Extend(jsonenc.Object{"kafkaNotes", w.step.kafkaNotes})
	}
}

// setField sets one of the command's own fields in the step's JSON.
func (w *Writer) setField(name string, value any) { *w.step.field(name) = value }

// describe sets a field of the step's JSON. build runs only if JSON is wanted.
func (w *Writer) describe(name string, build func() jsonenc.Object) {
	if w.json {
		*w.step.field(name) = build()
	}
}

// describeAt is describe for a field about one partition.
func (w *Writer) describeAt(p *model.Partition, name string, build func() jsonenc.Object) {
	w.describe(name, func() jsonenc.Object { return w.locate(p, build()) })
}

// describeEach is describeAt for a field that a step can have for several partitions. The field
// name has the last, and the field plural lists them all.
func (w *Writer) describeEach(p *model.Partition, name, plural string,
	build func() jsonenc.Object) {
	if w.describeAt(p, name, build); w.json && w.model.IsPartitioned() {
		last, field := *w.step.field(name), w.step.field(plural)
		all, _ := (*field).(jsonenc.Array)
		all.Add(last)
		*field = all
	}
}

// field returns the value of one of the step's own fields, which it adds if necessary.
func (st *step) field(name string) *any {
	for i := 0; i < len(st.detail); i += 2 {
		if st.detail[i] == name {
			return &st.detail[i+1]
		}
	}
	st.detail = append(st.detail, name, nil)
	return &st.detail[len(st.detail)-1]
}

// locate adds the topic and the partition to an object, if there are several.
func (w *Writer) locate(p *model.Partition, o jsonenc.Object) jsonenc.Object {
	if !w.model.IsPartitioned() {
		return o
	}
	return append(o, "topic", p.Topic.Name, "partition", int64(p.Index))
}

func recordJSON(offset int64, key, value []byte) jsonenc.Object {
	return jsonenc.Object{"offset", offset}.WithRecord(key, value)
}
