package incident

// checkPairs checks each two choices that a reader can select together. An incident has about a
// hundred pairs, so one is played only in search of a solution, or if it seems unable to run.
// That is judged from its commands without the waits, so a pair that fails only as time passes
// may be missed.
func (c *checker) checkPairs() {
	places := c.places()
	for i, a := range places {
		for _, b := range places[i+1:] {
			first, second := c.choiceAt(a), c.choiceAt(b)
			if a.Change == b.Change || first.excludes(second) || second.excludes(first) {
				continue
			}
			if !c.hasSingleSolution() || !c.runsWithoutWaits(c.choiceAt(a, b)) {
				c.play(a, b)
			}
		}
	}
}

// runsWithoutWaits reports whether each command of the changed script is accepted when no time
// passes. That is quick, and finds settings and actions that contradict each other.
func (in Incident) runsWithoutWaits(choice Choice) bool {
	r, problem := in.NewUnwatchedReplay(choice)
	if problem != nil {
		return false
	}
	for _, c := range r.commands {
		if c.Name() != "wait" {
			r.Session.Run(c)
		}
		if len(r.Session.Errors) > 0 {
			return false
		}
	}
	return true
}
