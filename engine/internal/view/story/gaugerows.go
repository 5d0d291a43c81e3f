package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// gaugeRows keeps the tables that sum up a run in Kafka mode: totals, senders, samples and
// headlines. Showing them changes nothing else, so they do not depend on where waits end.
type gaugeRows struct {
	model    *model.Model
	timeline *timeline
	tables   *tables
	records  *recordRows
	groups   *groupRows
	marks    *markRows

	headlines *report.Headlines
	second    report.Traffic // the traffic of the current second

	backlogs     model.Backlogs
	pastBacklogs model.Backlogs // at the end of the previous second
	lag          groupLag
	pastLag      groupLag // at the end of the previous second

	skipped  model.Harm // as of the last call of show, because counting can be slow
	losses   harmFlags
	skipping harmFlags
}

func newGaugeRows(c *common, marks *markRows, reporter *report.Reporter) *gaugeRows {
	return &gaugeRows{
		model:     c.model,
		timeline:  c.timeline,
		tables:    c.tables,
		records:   c.records,
		groups:    c.groups,
		marks:     marks,
		headlines: report.NewHeadlines(reporter),
	}
}

type groupLag struct {
	records any // nil without a consumer
	trend   model.Trend
}

// follow takes an event that the model has applied.
func (gr *gaugeRows) follow(e event.Event) {
	gr.second.Add(gr.model, e.What)
	gr.headlines.Follow(e)
}

// secondEnd returns the last millisecond of the current second. Like a wait, a second includes its
// end.
func (gr *gaugeRows) secondEnd() int64 {
	elapsedMs := gr.timeline.nowMs - gr.timeline.startMs
	remainingMs := (trafficMs - elapsedMs%trafficMs) % trafficMs
	return gr.timeline.nowMs + remainingMs
}

// endSecond makes the current second the previous one.
func (gr *gaugeRows) endSecond() {
	gr.headlines.EndSecond(gr.timeline.nowMs, gr.backlogs)
	gr.second = report.Traffic{}
	gr.pastBacklogs = gr.backlogs
	gr.pastLag = gr.lag
}

// show updates all gauges. Trends and the flags for harm change only at the end of a second.
func (gr *gaugeRows) show(e *entry) {
	gr.skipped = gr.model.Skipped()
	if gr.timeline.nowMs == gr.secondEnd() {
		gr.backlogs = gr.pastBacklogs.Next(gr.model)
		gr.groups.show(e)
		gr.marks.showHarm(e, &gr.losses, lostMark, gr.model.Lost(gr.timeline.nowMs).Count)
		gr.marks.showHarm(e, &gr.skipping, skippedMark, gr.skipped.Count)
	}
	gr.showTotals(e)
	if gr.model.HasHadLoad && gr.timeline.nowMs > gr.timeline.startMs {
		gr.showSample(e)
	}
	now := gr.headlines.At(gr.timeline.nowMs, gr.backlogs)
	gr.tables.show(e, row{"headlines", "now"}, "lead", now.Lead, "rest", now.Rest)
}

// showSample updates the row of the current second. A second in which nothing happens has none.
func (gr *gaugeRows) showSample(e *entry) {
	gr.lag = groupLag{trend: model.Steady}
	newest := gr.model.Consumer("")
	if newest != nil {
		g := newest.Group
		gr.lag.records = g.TotalLag()
		gr.lag.trend = gr.backlogs.LagTrend(g, model.PartitionsOf(g.Topics))
	}
	var waitingMs int64
	oldest := gr.model.OldestWaiting()
	if oldest != nil {
		waitingMs = gr.timeline.nowMs - oldest.SentMs
	}
	second := (gr.secondEnd()-gr.timeline.startMs)/trafficMs - 1
	sample := row{"samples", itoa(second)}
	if gr.second == (report.Traffic{}) && waitingMs == 0 && gr.lag == gr.pastLag {
		gr.tables.hide(e, sample)
		return
	}
	gr.tables.show(e, sample,
		"second", second,
		"timeMs", gr.timeline.nowMs,
		"acknowledged", gr.second.Acknowledged,
		"failed", gr.second.Failed,
		"slowestAckMs", gr.second.SlowestAckMs,
		"oldestWaitingMs", waitingMs,
		"lag", gr.lag.records,
		"trend", string(gr.lag.trend))
}

// showTotals updates the counts of records for the whole run, and for each producer.
func (gr *gaugeRows) showTotals(e *entry) {
	id := func(r *model.Record) any {
		if r == nil {
			return nil
		}
		return gr.records.of(r).id
	}
	sends := gr.model.Sends
	lost, duplicated := gr.model.Harm()
	twice := gr.model.ProcessedTwice
	skipped := gr.skipped
	ofConsumers := func(h model.Harm) any {
		if gr.model.Consumers == nil {
			return nil
		}
		return h.Count
	}
	gr.tables.show(e, row{"totals", "all"},
		"sent", sends.Sent,
		"acknowledged", sends.Acknowledged,
		"waiting", sends.Waiting(),
		"failed", sends.Failed,
		"abandoned", sends.Abandoned,
		"lost", lost.Count,
		"duplicated", duplicated.Count,
		"lostRecord", id(lost.Example),
		"duplicatedRecord", id(duplicated.Example),
		"failedRecord", id(gr.model.LastFailed),
		"processedTwice", ofConsumers(twice),
		"processedTwiceRecord", id(twice.Example),
		"deadLettered", ofConsumers(model.Harm{Count: gr.model.DeadLettered}),
		"skipped", ofConsumers(skipped),
		"skippedRecord", id(skipped.Example))
	for _, p := range gr.model.Producers {
		b := p.Buffer
		limit := p.Settings.BufferMemory
		gr.tables.show(e, row{"senders", producerRow(p)},
			"actor", producerRow(p),
			"sendsDeadLetters", p.SendsDeadLetters,
			"rate", rateOf(p.LoadOn(gr.model.Topics)),
			"buffered", b.Batched[model.Filling]+b.Batched[model.Filled],
			"inFlight", b.Batched[model.InFlight],
			"retrying", b.Batched[model.Retrying],
			"blocked", b.Blocked,
			"bufferBytes", min(b.Bytes, limit),
			"bufferLimit", limit,
			"full", b.IsFull,
			"acks", narration.Acks(p.Acks),
			"idempotent", p.Settings.Idempotent,
			"lastError", orNull(b.LastError))
	}
}

func producerRow(p *model.Producer) string {
	return ActorID(event.Actor{Role: event.ProducerRole, Name: p.Name})
}

func rateOf(rate int64) any {
	if rate == event.AtOnce {
		return nil
	}
	return jsonenc.Raw(event.RateText(rate))
}

// lagTrend is about the partitions that a member owns.
func (gr *gaugeRows) lagTrend(m *member) model.Trend {
	own := slices.DeleteFunc(m.Placed(),
		func(p *model.Partition) bool { return m.standing(p) != owned })
	return gr.backlogs.LagTrend(m.Group, own)
}
