package incident

import (
	"maps"
	"slices"
)

// Doing no work avoids most harm. These checks keep that from solving an incident.

// throughputGoals must be part of every goal.
var throughputGoals = []string{"acknowledged-count", "handled-count"}

// leastThroughputPercent is how much of the unchanged run's work a solution must still do.
const leastThroughputPercent = 90

// missingThroughputGoals reports each of throughputGoals that the goal does not demand.
func (t *trial) missingThroughputGoals() (problems []*Problem) {
	for _, name := range throughputGoals {
		demands := func(g *goal) bool { return g.want.Name() == name && g.least() > 0 }
		if !slices.ContainsFunc(t.goals, demands) {
			problems = append(problems, problemAt("goal", 1, "the goal could be met by stopping the "+
				"work: add a line such as expect %s=100..9999", name))
		}
	}
	return problems
}

// stoppage returns a problem if the run has met the goal with less work, or could have.
func (t *trial) stoppage(unchanged *trial) *Problem {
	before, after := unchanged.work(), t.work()
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if 100*after[name] < leastThroughputPercent*before[name] {
			return problemAt("change", 1, "the choice meets the goal by doing less work: %s is %d, "+
				"but %d without it. Expect more in the goal", name, after[name], before[name])
		}
	}
	if t.alertMs >= t.lengthMs {
		return nil
	}
	for _, g := range t.metAtAlert {
		if slices.Contains(throughputGoals, g.want.Name()) && g.least() > 0 {
			return problemAt("change", 1, "with this choice, %s is reached before the alert, so the "+
				"work could stop there. Raise it towards %s, or make the alert earlier",
				g.text(), g.value(t.Session))
		}
	}
	return nil
}

// work counts the acknowledged records of each topic, and the handled records of each group, even
// if the goal does not name them. Dead letters do not count, since a fix may well avoid them.
func (t *trial) work() map[string]int {
	m := t.Session.Model()
	groups := m.AllGroups()
	counts := map[string]int{}
	for _, r := range m.Records() {
		if r.From.SendsDeadLetters {
			continue
		}
		if r.Acknowledged() {
			counts["acknowledged-count of topic "+r.Topic.Name]++
		}
		for _, g := range groups {
			if g.HasHandled(r) {
				counts["handled-count of group "+g.Name]++
			}
		}
	}
	return counts
}
