package story

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/trace"
)

// In Kafka mode, the news of package report has entries. All that happens between two of those,
// within one second of the clock, is one entry of routine traffic.

const trafficMs = 1000

// kafkaMode is what only that mode needs.
type kafkaMode struct {
	draft
	gauges
	reporter *report.Reporter
	handed   []*record // by ID

	routine   int            // how many of the draft's changes are routine for sure
	routineMs int64          // when the last of those happened
	traffic   report.Traffic // likewise
	hasCopied bool
	hasSynced bool
	isCutting bool // the events of a truncation come before the one that is its news

	// Of the current step.
	total report.Traffic
	seen  map[string]bool // the keys of the items that recur
}

func (s *Story) beginKafka(setup *entry) {
	k := &kafkaMode{reporter: report.New(s.model, s.words), seen: map[string]bool{}}
	s.kafka, k.startMs, k.headlines = k, s.nowMs, report.NewHeadlines(k.reporter)
	k.entry.draft = &k.draft
	s.showCluster(setup)
	s.showGauges(setup)
}

// observeKafka is After in Kafka mode.
func (s *Story) observeKafka(e event.Event) {
	k := s.kafka
	if s.isAboutFiles(e.What) {
		s.observeFiles(e)
		k.headlines.Follow(e)
		return
	}
	before := s.before.changes
	s.updateRows(&k.entry, e)
	s.showGroupMark(&k.entry, e.What)
	k.total.Add(s.model, e.What)
	k.second.Add(s.model, e.What)
	k.headlines.Follow(e)
	items := slices.DeleteFunc(k.reporter.Observe(e), func(it *report.Item) bool {
		return s.isStale(it, e.What)
	})
	if len(items) == 0 {
		s.addRoutine(e, len(k.changed) > before)
		return
	}
	s.tellTraffic()
	s.showTotals(&k.entry)
	for _, it := range items {
		s.showMark(&k.entry, it, e.What)
		s.tellNews(it, e.What)
	}
	k.routine, k.isCutting = 0, false
}

// isAboutFiles reports whether an event is told as in step mode, as is a fetch by hand.
func (s *Story) isAboutFiles(what any) bool {
	switch what := what.(type) {
	case event.PartitionCreated, event.Damaged, event.Rewritten, event.LookedUp, event.Retained,
		event.Compacted, trace.Rolled, trace.SwapStep, trace.SwapDiscarded:
		return true
	case trace.SegmentDeleted:
		return what.Reason != "truncation"
	case event.Parked:
		return s.isAboutFiles(what.Request)
	case event.Message:
		f, ok := what.Body.(event.Fetch)
		return ok && !f.IsPoll
	}
	return false
}

func (s *Story) observeFiles(e event.Event) {
	if _, ok := e.What.(event.Rewritten); ok {
		l := s.logOf(s.model.Log(e.Broker, e.Partition))
		l.compaction = s.tellAt("compact", l)
	}
	s.observe(e)
	s.settle()
	s.rest()
	s.updateRows(&s.kafka.entry, e)
}

// isStale reports whether an item has been told already, or answers a request that has not.
func (s *Story) isStale(it *report.Item, what any) bool {
	if m, ok := what.(event.Message); ok {
		return m.Request != 0 && s.requests[m.Request] == nil
	} else if !it.Recurs {
		return false
	}
	key := it.Key()
	wasSeen := s.kafka.seen[key]
	s.kafka.seen[key] = true
	return wasSeen
}

func (s *Story) addRoutine(e event.Event, hasChanged bool) {
	k := s.kafka
	switch k.traffic.Add(s.model, e.What); e.What.(type) {
	case trace.Truncated, trace.SegmentDeleted:
		k.isCutting = true
	case trace.Written:
		k.hasCopied = k.hasCopied || s.model.Log(e.Broker, e.Partition).IsCopying()
	case trace.Synced:
		k.hasSynced = k.hasSynced || hasChanged
	}
	if hasChanged && !k.isCutting {
		k.routine, k.routineMs = len(k.changed), s.nowMs
	}
}

// tellTraffic adds the entry of the routine so far, if there is anything to say about it.
func (s *Story) tellTraffic() {
	k := s.kafka
	text, label := k.reporter.Sum(k.traffic, 0), s.say("traffic", "งานปกติ")
	switch {
	case k.traffic.Acknowledged > 0:
		label = "ack ×" + itoa(int64(k.traffic.Acknowledged))
	case text != "":
	case k.hasCopied:
		text = s.say("Followers copy records from their leader.", "follower คัดลอก record จาก leader")
	case k.hasSynced:
		label = s.say("to disk", "ลง disk")
		text = s.say("Records go from the page cache to the disk.", "record ใน page cache ลง disk แล้ว")
	default:
		return
	}
	s.addTraffic(label, text)
}

func (s *Story) addTraffic(label, text string) {
	k, e := s.kafka, s.tell("traffic", nil)
	if e.label, e.text = label, text; k.routine > 0 {
		e.timeMs = k.routineMs
	}
	s.publish(e, k.routine)
	k.routine, k.traffic, k.hasCopied, k.hasSynced = 0, report.Traffic{}, false, false
}

// endTraffic empties the draft. What only follows from the last entry becomes a part of that.
func (s *Story) endTraffic() {
	k := s.kafka
	s.showGauges(&k.entry)
	if k.isCutting = false; k.routine < len(k.changed) {
		k.routine, k.routineMs = len(k.changed), s.nowMs
	}
	s.tellTraffic()
	switch last := s.lastKept(); {
	case k.routine == 0:
	case last != nil && k.routineMs-last.timeMs < trafficMs:
		s.publish(last, k.routine)
		k.routine = 0
	case s.model.Sends.Waiting() > 0:
		s.addTraffic(s.say("waiting", "รอ"), k.reporter.Sum(k.traffic, s.model.Sends.Waiting()))
	default:
		s.addTraffic(s.say("traffic", "งานปกติ"), s.say("Brokers and clients bring each other up to date.",
			"broker กับ client อัปเดตสถานะให้กันตามปกติ"))
	}
}

func (s *Story) tellNews(it *report.Item, what any) {
	e, look := s.tell(it.Kind, nil), lookOf(it.Kind)
	if s.publish(e, len(s.kafka.changed)); it.Actor.Role != "" {
		e.from = s.actor(e, it.Actor)
	}
	for _, p := range it.Partitions {
		e.partitions = append(e.partitions, s.partitions[p.Name])
	}
	for _, r := range it.Records {
		if r.Partition == nil {
			e.records = append(e.records, s.record(r))
		} else {
			e.concern(s.record(r))
		}
	}
	e.text, e.err, e.weight = cmp.Or(it.Caption, it.Text()), it.Error, look.weight
	if e.label = s.brief(look.en, look.th, e.records); it.Minor && it.Kind != "produce" {
		e.weight = routine
	}
	switch what := what.(type) {
	case event.PartitionChanged:
		if it.Kind == "isr" {
			e.label += " " + what.To.ISR.String()
		}
	case event.Message:
		s.connect(e, what)
	}
}

// connect makes an entry a Produce request, or the response to one.
func (s *Story) connect(e *entry, m event.Message) {
	if e.to, e.fate = s.actor(e, m.To), delivered; m.Request != 0 {
		e.request, e.label = s.requests[m.Request], "ack"
		delete(s.requests, m.Request)
	}
	switch {
	case m.Fate != event.Delivered:
		e.fate, e.weight = dropped, fault
	case e.err != "":
		e.fate, e.label = failed, "error"
	case m.Request == 0:
		s.requests[m.ID] = e
	}
}

// endKafkaStep ends a wait with its summary.
func (s *Story) endKafkaStep() {
	k := s.kafka
	if s.endTraffic(); s.waitedMs > 0 {
		e := s.tellClock(s.waitedMs)
		state := k.reporter.Sum(k.total, s.model.Sends.Waiting())
		if pending := k.reporter.Pending(); pending != nil && pending[0].Kind != "lag" {
			state = pending[0].Text()
		}
		if state != "" {
			e.weight = action
		}
		e.text = strings.TrimSpace(s.say("The wait of {0} is over. {1}", "ผ่านไป {0} {1}",
			s.duration(s.waitedMs), state))
	}
	s.waitedMs, k.total, k.seen = 0, report.Traffic{}, map[string]bool{}
}
