package search

import (
	"slices"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/audit/settings"
	"kaenlog/engine/internal/server/meta"
)

const (
	consumerName = "kitchen"
	groupName    = "cooks"
)

// ranges are the values that the search can play in reasonable time, and in which its pauses and
// its slow network are no fault.
var ranges = map[string][2]int64{
	settings.Linger:         {0, 1000},
	settings.RequestTimeout: {1000, 120_000},
	settings.RetryBackoff:   {50, 10_000},
	settings.Replicas:       {1, meta.MaxScenarioBrokers},
	settings.LagTime:        {5000, 120_000},
	settings.BrokerSession:  {6000, 60_000},
	settings.CommitInterval: {100, 60_000},
	settings.PollInterval:   {6000, 1 << 31},
	settings.Session:        {6000, 120_000},
}

// setup is the start that all histories share.
type setup struct {
	*settings.Settings // as they are simulated
	warnings           []settings.Warning

	config, producer string

	// consumers has the ways in which the application may commit. An auto-commit that does not wait
	// for the work can come before it or long after it, so it counts as both.
	consumers []string
}

func newSetup(actual *settings.Settings) *setup {
	s := &setup{}
	s.simulate(actual)
	s.config = "config mode=kafka replicas=" + s.Text(settings.Replicas) +
		s.words(scan.Topic, settings.Replicas) + s.words(scan.Broker)
	s.producer = "producer till" + s.words(scan.Producer)
	consumer := "consumer " + consumerName + " --group " + groupName
	isEarly := s.Text(settings.Commits) == settings.BeforeWork
	if !isEarly || s.IsOn(settings.AutoCommit) {
		s.consumers = append(s.consumers, consumer+s.words(scan.Consumer, settings.Commits))
	}
	if isEarly {
		s.consumers = append(s.consumers, consumer+" --commit before"+
			s.words(scan.Consumer, settings.Commits, settings.AutoCommit, settings.CommitInterval))
	}
	return s
}

// simulate takes the nearest settings that the search can play, and warns of each change.
func (s *setup) simulate(actual *settings.Settings) {
	n := map[string]int64{}
	for name, r := range ranges {
		n[name] = min(max(actual.Number(name), r[0]), r[1])
	}
	// With fewer replicas, as many of them may fail as before.
	least := min(actual.Number(settings.MinISR), actual.Number(settings.Replicas))
	fewer := actual.Number(settings.Replicas) - n[settings.Replicas]
	n[settings.MinISR] = max(least-fewer, min(least, 2))
	// Unlike Java, librdkafka allows a request timeout that is longer than the delivery timeout.
	deliveryMs := max(actual.Number(settings.DeliveryTimeout), n[settings.Linger]+second)
	n[settings.DeliveryTimeout] = deliveryMs
	n[settings.RequestTimeout] = min(n[settings.RequestTimeout], deliveryMs-n[settings.Linger])
	n[settings.Linger] = min(n[settings.Linger], n[settings.RequestTimeout]-holdMs-spacingMs)

	changes := map[string]string{}
	for _, k := range settings.Keys {
		if value, ok := n[k.Name]; ok && value != actual.Number(k.Name) {
			changes[k.Name] = itoa(value)
			s.warnings = append(s.warnings, settings.Warning{Setting: k.Name,
				Position: actual.Values[k.Name].Position, Message: actual.Language.Say(
					"The search uses {0}={1}, the nearest that it can play.",
					"การค้นหาใช้ {0}={1} ซึ่งเป็นค่าใกล้สุดที่จำลองได้", k.Name, value)})
		}
	}
	s.Settings = actual.With(changes)
}

// words returns a side's settings that differ from a script's defaults.
func (s *setup) words(side scan.Side, except ...string) (text string) {
	for _, k := range settings.Keys {
		if k.Side == side && s.Text(k.Name) != k.Default && !slices.Contains(except, k.Name) {
			text += " " + k.Name + "=" + s.Text(k.Name)
		}
	}
	return text
}
