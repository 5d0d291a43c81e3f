package judge

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

var (
	ofLog = []string{settings.Acks, settings.Replicas, settings.MinISR, settings.Unclean,
		settings.ELR}
	ofRetries = []string{settings.Acks, settings.Retries, settings.Idempotence, settings.Replicas}
)

// against lists the measures that are worth trying for each problem, the likeliest cause first.
// None is against Repeated: to commit before the work would only skip records instead.
var against = map[search.Problem][]string{
	search.Lost:       ofLog,
	search.Duplicated: ofRetries,
	search.Reordered:  ofRetries,
	search.Failed: {settings.Retries, settings.DeliveryTimeout, settings.Replicas,
		settings.MinISR},
	search.Skipped:     slices.Concat([]string{settings.Commits, settings.Reset}, ofLog),
	search.Unavailable: {settings.Replicas, settings.MinISR},
}

// causes returns the fewest measures with which a finding's case takes more faults, besides those
// that are already applied. It returns none if all of them together do not help.
func (j *Judge) causes(found *probe, applied []string) []string {
	helps := func(measures []string) bool {
		p := newProbe(found.Problem, []Case{found.worst}, after(slices.Concat(applied, measures)...))
		j.run(found.Faults, p)
		return !p.Found
	}
	measures := slices.DeleteFunc(slices.Clone(against[found.Problem]), func(measure string) bool {
		changes := func(p *settings.Part) bool { return p.Changes(measure) != nil }
		return slices.Contains(applied, measure) || !slices.ContainsFunc(found.worst.Parts(), changes)
	})
	for i := range slices.Backward(measures) {
		if fewer := slices.Delete(slices.Clone(measures), i, i+1); helps(fewer) {
			measures = fewer
		}
	}
	if !helps(measures) {
		return nil
	}
	return measures
}

// Remedy is one set of measures for all that is to fix. Its search takes open values to be careful.
type Remedy struct {
	Measures []string         // none if nothing is to fix, or if nothing helps
	Faults   int              // the most that its search has tried
	Unneeded []*settings.Part // clients that the measures would change, but that do as well without
	After    map[search.Problem]search.Verdict
}

// Remedy starts from the causes, and adds measures while any problem is still worse than with
// careful settings. That includes a problem which the remedy itself brings, as retries do.
func (j *Judge) Remedy(outcomes []*Outcome, maxFaults int) *Remedy {
	r := &Remedy{Faults: maxFaults, After: map[search.Problem]search.Verdict{}}
	var problems []search.Problem
	for _, o := range outcomes {
		r.Measures = append(r.Measures, o.Causes...)
		if IsPasted(j.Settings, o.Problem) {
			problems = append(problems, o.Problem)
		}
	}
	for faults := 0; faults <= maxFaults && len(r.Measures) > 0; {
		more := j.missingMeasures(problems, r.Measures, faults)
		r.Measures = append(r.Measures, more...)
		if len(more) == 0 {
			faults++
		}
	}
	r.Measures = slices.DeleteFunc(slices.Clone(settings.Measures),
		func(measure string) bool { return !slices.Contains(r.Measures, measure) })
	for _, p := range j.Settings.Parts {
		hasOthers := p.Side != scan.Topic && len(j.Settings.Of(p.Side)) > 1
		if hasOthers && len(p.Changed(r.Measures)) > 0 && !j.needs(p, r, problems) {
			r.Unneeded = append(r.Unneeded, p)
		}
	}
	var probes []*probe
	for _, p := range problems {
		probes = append(probes, newProbe(p, casesFor(j.Settings, p), after(r.Measures...)))
	}
	j.run(maxFaults, probes...)
	for _, p := range probes {
		r.After[p.Problem] = p.Verdict
	}
	return r
}

// needs reports whether a client has a problem to fix if the remedy changes only the other parts.
func (j *Judge) needs(client *settings.Part, r *Remedy, problems []search.Problem) bool {
	spared := func(p *settings.Part) *settings.Part {
		if p == client {
			return p.Careful()
		}
		return after(r.Measures...)(p)
	}
	var probes []*probe
	for _, p := range problems {
		cases := slices.DeleteFunc(withRemedy(casesFor(j.Settings, p), p),
			func(c Case) bool { return !slices.Contains(c.Parts(), client) })
		probes = append(probes, newProbe(p, cases, spared))
	}
	for faults := 0; faults <= r.Faults; faults++ {
		j.run(faults, probes...)
		if slices.ContainsFunc(probes, (*probe).isWorseThanCareful) {
			return true
		}
	}
	return false
}

func (j *Judge) missingMeasures(problems []search.Problem, applied []string, faults int) []string {
	var probes []*probe
	for _, p := range problems {
		probes = append(probes, newProbe(p, withRemedy(casesFor(j.Settings, p), p), after(applied...)))
	}
	j.run(faults, probes...)
	for _, p := range probes {
		if !p.isWorseThanCareful() {
			continue
		}
		if more := j.causes(p, applied); len(more) > 0 {
			return more
		}
	}
	return nil
}
