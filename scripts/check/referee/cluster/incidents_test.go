package cluster

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"slices"
	"sync"
	"testing"

	"kaenlog/scripts/check/doctable"
	"kaenlog/scripts/check/referee/lessons"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/incident"
	"kaenlog/scripts/site/content/source"
)

// incidentClusters exceeds parallelClusters, because incidents are long and have little traffic.
const incidentClusters = 7

func courseIncidents(t *testing.T) []*incident.Incident {
	var errs source.Errors
	incidents := incident.Load(os.DirFS("../../../.."), &errs)
	must(t, errs.Err())
	return incidents
}

// incidentScripts returns the trials of each of the course's incidents.
func incidentScripts(t *testing.T) (scripts []script) {
	for _, in := range courseIncidents(t) {
		trials, err := lessons.IncidentScripts(in)
		must(t, err)
		for _, s := range trials {
			scripts = append(scripts, script{name: "course/" + s.Name, text: s.Text})
		}
	}
	return scripts
}

// Each set of broker settings has its share of the clusters, so that none starts while others play.
func TestIncidentsHoldOnKafkaAndOnOurEngine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := incidentScripts(t)
	bySettings := map[string][]script{}
	lengthMs := map[script]int64{}
	for _, s := range scripts {
		p, err := planOf(s.text)
		if err != nil {
			t.Fatalf("%s: %v", s.name, err)
		}
		settings := fmt.Sprint(p.cluster)
		bySettings[settings] = append(bySettings[settings], s)
		lengthMs[s] = p.steps[len(p.steps)-1].NowMs
	}
	longestFirst := func(a, b script) int { return cmp.Compare(lengthMs[b], lengthMs[a]) }
	var pools sync.WaitGroup
	for _, queue := range bySettings {
		slices.SortStableFunc(queue, longestFirst)
		share := float64(len(queue)) / float64(len(scripts))
		clusters := max(1, int(math.Round(share*incidentClusters)))
		pools.Go(func() { runOnClusters(t, clusters, queue, checkInRealTime) })
	}
	pools.Wait()
}

func checkInRealTime(t *testing.T, s script, kafka *servers) {
	p, _ := prepare(t, s.text) // Kafka must miss the same goals
	p.inRealTime = true
	compareWithKafka(t, s, p, kafka)
}

func TestTheManualHasKafkasFiguresForTheIncidents(t *testing.T) {
	testtier.Require(t, testtier.CI)
	table := doctable.Table{{"incident and goal", "choice", "solved", "ours", "Kafka", "attempts"}}
	for _, in := range courseIncidents(t) {
		trials, err := lessons.IncidentScripts(in)
		must(t, err)
		for _, s := range trials {
			r, err := recording.Read("testdata/course/"+s.Name+".txt", s.Text)
			must(t, err)
			p, _ := prepare(t, s.Text)
			goal := p.steps[len(p.steps)-len(in.Goals)].expectations()[0]
			subject, solved := "", "no"
			if s.Choice == "" {
				subject = doctable.Code(in.Name, goal.name+"="+goal.want)
			}
			if s.Solves {
				solved = "yes"
			}
			table.Add(subject, cmp.Or(doctable.Code(s.Choice), "none"), solved,
				lessons.Measured(p.ourFacts(t, nil), goal.key), lessons.Measured(r.Facts, goal.key),
				fmt.Sprint(len(r.Facts.Attempts())))
		}
	}
	doctable.Check(t, "scripts/check/referee/README.md", "incidents", table.String())
}
