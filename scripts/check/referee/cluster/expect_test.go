package cluster

// answer gives Kafka's value for an expectation: a string, an int64, a []string, or an error if it
// has none at the moment.
type answer func(*player, step) any

var answers = map[string]answer{
	"leader":       func(p *player, s step) any { return brokerNames(p.state(p.target(s)).Leader) },
	"leader-epoch": func(p *player, s step) any { return int64(p.state(p.target(s)).Epoch) },
	"isr":          func(p *player, s step) any { return brokerNames(p.state(p.target(s)).ISR...) },
	"elr":          func(p *player, s step) any { return brokerNames(p.state(p.target(s)).ELR...) },

	"log":            (*player).logValues,
	"log-end":        (*player).logEnd,
	"high-watermark": (*player).highWatermark,

	"acknowledged":      sent(func(r *record, _ fate) bool { return r.acknowledged() }),
	"acknowledged-lost": sent((*record).lost),
	"failed":            sent(func(r *record, _ fate) bool { return r.failed() }),
	"reordered":         sent(func(_ *record, f fate) bool { return f.reordered }),
	"duplicated":        (*player).duplicated,
	"slowest-ack":       (*player).slowestAck,
	"error":             (*player).lastError,
	"base-offset":       (*player).baseOffset,

	"processed": (*player).processedValues,
	"repeated":  (*player).repeated,
	"skipped":   (*player).skipped,
	"position":  (*player).position,
	"assigned":  (*player).assigned,
	"lag":       (*player).lag,
	"members":   (*player).members,
	"committed": (*player).committed,

	"handled":      (*player).handled,
	"out-of-order": (*player).outOfOrder,
	"max-latency":  (*player).maxLatency,

	"group-state": (*player).groupState,
	"generation":  (*player).generation,
	"coordinator": func(p *player, _ step) any { return brokerNames(p.coordinator()) },
}

func brokerNames(ids ...int32) (names []string) {
	for _, id := range ids {
		names = append(names, []string{"none", "A", "B", "C"}[id+1])
	}
	return names
}

// replica returns the log that an expect line is about.
func (p *player) replica(s step) (int32, *partition) {
	if s.has("--on") {
		return nodeIDs[s.options["--on"]], p.target(s)
	}
	return p.lastLeader(p.target(s)), p.target(s)
}

func (p *player) logValues(s step) any {
	var values []string
	records, _ := p.log(p.replica(s))
	for _, r := range records {
		values = append(values, encode(r.Value))
	}
	return values
}

func (p *player) logEnd(s step) any {
	_, end := p.log(p.replica(s))
	return end
}

func (p *player) highWatermark(s step) any {
	id, of := p.replica(s)
	offset, err := p.kafka.HighWatermark(id, of.topic, of.index)
	if err != nil {
		return err
	}
	return offset
}
