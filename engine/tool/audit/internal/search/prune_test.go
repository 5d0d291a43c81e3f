package search

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/scripts/check/testtier"
)

var pruningSeeds = flag.Uint64("seeds", 24, "random settings for TestPruningChangesNoVerdict")

// choices has values for every setting. The safe ones are repeated, because a problem that one
// fault shows puts no pair to the test.
var choices = map[string]string{
	settings.Acks:            "all all all all all all 1 0",
	settings.Idempotence:     "true true true false",
	settings.Retries:         "2147483647 2147483647 2147483647 2147483647 0 1 2 3 5 9 30",
	settings.InFlight:        "5 5 2 1 1",
	settings.Linger:          "5 5 0 100 1000",
	settings.RequestTimeout:  "30000 30000 30000 1000 5000 15000 60000",
	settings.DeliveryTimeout: "120000 120000 120000 5000 15000 35000 60000 2147483647",
	settings.RetryBackoff:    "100 100 100 50 1000 10000",
	settings.Replicas:        "3 3 3 3 2 2 1 4 5",
	settings.MinISR:          "1 1 2 2 2 3",
	settings.Unclean:         "false false true",
	settings.FlushMessages:   "9223372036854775807 9223372036854775807 9223372036854775807 1 2",
	settings.ELR:             "1 1 0",
	settings.LagTime:         "30000 30000 30000 5000 10000 60000",
	settings.BrokerSession:   "9000 9000 9000 6000 18000 60000",
	settings.AutoCommit:      "true false",
	settings.CommitInterval:  "5000 5000 100 1000 30000",
	settings.Reset:           "earliest earliest latest none",
	settings.PollRecords:     "500 500 1",
	settings.PollInterval:    "300000 300000 6000 30000",
	settings.Session:         "45000 45000 6000 10000",
	settings.Commits:         "after-work after-work after-work before-work",
	settings.GroupProtocol:   "classic classic consumer",
	settings.RemoteAssignor:  "uniform range",
	settings.GroupSession:    "45000 45000 6000 60000",
	settings.GroupHeartbeat:  "5000 5000 1000 15000",
}

func randomSettings(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 1))
	words := ""
	for _, k := range settings.Keys {
		values := strings.Fields(choices[k.Name])
		value := values[random.IntN(len(values))]
		if value != k.Default || k.Name == settings.Replicas {
			words += k.Name + "=" + value + " "
		}
	}
	values := read(words).Values
	if values[settings.Acks] != "all" || values[settings.Retries] == "0" {
		words += plain
	}
	if values[settings.AutoCommit] == "false" && values[settings.Reset] == "latest" {
		words += spring
	}
	return words
}

// checkPruning plays all pairs for the problems that a search of two faults has not found.
func checkPruning(t *testing.T, words string) {
	open := map[scope][]Problem{}
	for _, v := range find(t, NewSearcher(1, Parallel), ask(words, prunedFaults, Problems...)) {
		if !v.Found {
			open[v.Problem.scope()] = append(open[v.Problem.scope()], v.Problem)
		}
	}
	for scope, problems := range open {
		s := setupOf(words, scope)
		for _, h := range s.histories(prunedFaults, "") {
			played := s.play(h)
			if played.err != nil {
				t.Fatal(played.err)
			}
			i := slices.IndexFunc(problems, played.shows)
			if i >= 0 {
				t.Fatalf("the search misses %s in %+v:\n%s", problems[i], h, played.script())
			}
		}
	}
}

func TestPruningChangesNoVerdict(t *testing.T) {
	testtier.Require(t, testtier.CI)
	all := []string{spring}
	if testtier.Includes(testtier.Full) {
		all = append(all, careful, careful+oneInFlight, careful+"retries=100", careless+spring,
			plain+"acks=0", librdkafka, "min.insync.replicas=3", "replication.factor=1",
			"replication.factor=1 auto.offset.reset=none linger.ms=500 retries=1",
			careful+consumerProtocol)
		for seed := range *pruningSeeds {
			all = append(all, randomSettings(seed))
		}
	}
	for i, words := range all {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			checkPruning(t, words)
		})
	}
}
