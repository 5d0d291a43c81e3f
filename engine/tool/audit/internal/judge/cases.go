package judge

import (
	"cmp"
	"slices"
	"strconv"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// Case is what one search plays. An input rarely tells which client uses which topic, so each
// client is tried with each.
type Case struct{ Producer, Topic, Consumer *settings.Part }

// FirstCase has the first part of each side.
func FirstCase(s *settings.Settings) Case {
	return Case{s.Of(scan.Producer)[0], s.Of(scan.Topic)[0], s.Of(scan.Consumer)[0]}
}

// Parts returns the three.
func (c Case) Parts() []*settings.Part { return []*settings.Part{c.Producer, c.Topic, c.Consumer} }

// With returns the case with another part for one side.
func (c Case) With(p *settings.Part) Case {
	switch p.Side {
	case scan.Producer:
		c.Producer = p
	case scan.Consumer:
		c.Consumer = p
	default:
		c.Topic = p
	}
	return c
}

// Value returns that of a setting of any side.
func (c Case) Value(name string) settings.Value {
	return cmp.Or(c.Producer.Values[name], c.Topic.Values[name], c.Consumer.Values[name])
}

// Config returns the values as Java's client, which the search simulates, accepts them.
func (c Case) Config() search.Config {
	all := values{}
	for _, k := range settings.Keys {
		all[k.Name] = c.Value(k.Name).Text
	}
	if p := c.Producer; p.IsOn(settings.Idempotence) {
		inFlight := min(p.Number(settings.InFlight), meta.MaxIdempotentInFlight)
		all[settings.InFlight] = strconv.FormatInt(inFlight, 10)
		all[settings.Retries] = strconv.FormatInt(max(p.Number(settings.Retries), 1), 10)
	}
	return search.Config{Values: all, CommitsOnAssignment: c.Consumer.CommitsOnAssignment()}
}

// casesFor pairs each topic with each client that can have a problem. Consumers get the producer
// whose acks are weakest, since only a lost record can affect them.
func casesFor(s *settings.Settings, p search.Problem) (cases []Case) {
	producers, consumers := s.Of(scan.Producer), s.Of(scan.Consumer)
	if p.IsOfConsumer() {
		producers = []*settings.Part{slices.MinFunc(producers, func(a, b *settings.Part) int {
			return cmp.Compare(a.Text(settings.Acks), b.Text(settings.Acks))
		})}
	} else {
		consumers = consumers[:1]
	}
	for _, producer := range producers {
		for _, consumer := range consumers {
			for _, topic := range s.Of(scan.Topic) {
				cases = append(cases, Case{producer, topic, consumer})
			}
		}
	}
	return cases
}

// withRemedy leaves out the cases whose client has no setting against a problem.
func withRemedy(cases []Case, p search.Problem) []Case {
	return slices.DeleteFunc(slices.Clone(cases), func(c Case) bool {
		needsIdempotence := p == search.Duplicated || p == search.Reordered
		return needsIdempotence && !c.Producer.CanSet(settings.Idempotence)
	})
}

type values = map[string]string

// A view decides what a search uses for a part.
type view func(*settings.Part) *settings.Part

// asRead leaves defaults standing in for open values.
func asRead(p *settings.Part) *settings.Part { return p }

// after applies some measures, and takes open values to be careful.
func after(measures ...string) view {
	return func(p *settings.Part) *settings.Part { return p.Apply(measures).Careful() }
}

var (
	worstForLog = values{settings.Acks: "0", settings.Async: "true", settings.Replicas: "1",
		settings.MinISR: "1", settings.Unclean: "true", settings.ELR: "0"}

	// With acks=0 nothing is retried, and no send fails.
	worstForRetries = values{settings.Acks: "1", settings.Idempotence: "false", settings.InFlight: "5"}
)

// worstValues has, for each problem, the settings that can change its verdict, at their worst.
var worstValues = map[search.Problem][]values{
	search.Lost:       {worstForLog},
	search.Duplicated: {worstForRetries},
	search.Reordered:  {worstForRetries},
	search.Failed: {{settings.Retries: "0", settings.DeliveryTimeout: "31000"},
		{settings.Retries: "1"}}, // which idempotence allows
	search.Skipped: {worstForLog, {settings.Reset: "latest", settings.AutoCommit: "true",
		settings.OffsetStore: "true", settings.Commits: settings.BeforeWork}},
	search.Unavailable: {{settings.Acks: "all", settings.Replicas: "1", settings.MinISR: "32767"}},
}

// atWorst takes open and provisional values to be the worst for a problem.
func atWorst(problem search.Problem) view {
	return func(p *settings.Part) *settings.Part {
		// Idempotence needs acks=all, but an unread line may be another producer's.
		if problem == search.Lost && p.IsUncertain(settings.Acks) {
			p = p.WithoutIdempotence()
		}
		for _, assumed := range worstValues[problem] {
			p = p.AssumeWorst(assumed)
		}
		return p.Careful()
	}
}
