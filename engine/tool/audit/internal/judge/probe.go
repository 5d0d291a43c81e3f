package judge

import "kaenlog/engine/tool/audit/internal/search"

// probe asks for the fewest faults with which any of some cases has a problem.
type probe struct {
	search.Verdict      // of the worst case, or of the first among equals
	worst          Case // as it was read

	cases   []Case
	configs []search.Config
}

func newProbe(p search.Problem, cases []Case, v view) *probe {
	pr := &probe{Problem: p, cases: cases}
	for _, c := range cases {
		pr.configs = append(pr.configs, Case{v(c.Producer), v(c.Topic), v(c.Consumer)}.Config())
	}
	return pr
}

// Needed returns the faults that a problem takes, or more than any search has if it was not found.
func Needed(v search.Verdict) int {
	if v.Found {
		return v.Faults
	}
	return search.MaxFaults + 1
}

func (p *probe) needed() int { return Needed(p.Verdict) }

func (p *probe) isWorseThanCareful() bool { return p.needed() < search.CarefulFaults(p.Problem) }

// run answers some probes together, so that the search can share their histories. It adds one fault
// at a time, because a finding in one case spares the others a longer search.
func (j *Judge) run(maxFaults int, probes ...*probe) {
	for faults := 0; faults <= maxFaults && j.Err == nil; faults++ {
		var queries []search.Query
		var open []*probe
		for _, p := range probes {
			if p.Found {
				continue
			}
			open = append(open, p)
			for _, config := range p.configs {
				queries = append(queries, search.Query{Config: config, Problem: p.Problem, MaxFaults: faults})
			}
		}
		verdicts, err := j.Searcher.Find(queries)
		if err != nil {
			j.Err = err
			return
		}
		for _, p := range open {
			for i, c := range p.cases {
				if i == 0 || verdicts[i].Found && !p.Found {
					p.Verdict, p.worst = verdicts[i], c
				}
			}
			verdicts = verdicts[len(p.cases):]
		}
	}
}
