package judge

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/scripts/check/testtier"
)

const (
	topic   = "\nreplication.factor=3\nmin.insync.replicas=2"
	careful = "acks=all\nauto.offset.reset=earliest" + topic
)

var searcher = search.NewSearcher(2, search.Parallel)

// answer has each problem that is in a group, with the lines to fix; the questions; and the remedy.
func answer(t *testing.T, text string, faults int) string {
	t.Helper()
	s, err := settings.Read([]scan.File{{Data: []byte(text)}}, settings.Options{})
	if err != nil {
		t.Fatal(err)
	}
	j := Judge{Settings: s, Searcher: searcher}
	var problems []search.Problem
	for _, p := range search.Problems {
		if IsPasted(s, p) {
			problems = append(problems, p)
		}
	}
	var words []string
	outcomes := j.Assess(problems, faults)
	for _, o := range outcomes {
		word := string(o.Problem) + ":" + string(o.Group)
		for _, at := range o.Lines {
			word += fmt.Sprint("@", at.Line)
		}
		if o.Group != "" && o.Group != AsWritten { // which package audit tests
			words = append(words, word)
		}
	}
	for _, q := range Questions(s, outcomes) {
		words = append(words, q.Setting+"?")
	}
	remedy := j.Remedy(outcomes, faults)
	for _, measure := range remedy.Measures {
		words = append(words, "+"+measure)
	}
	for _, o := range outcomes {
		if o.Group == Fix && Needed(remedy.After[o.Problem]) < search.CarefulFaults(o.Problem) {
			t.Errorf("the remedy leaves %s in %q", o.Problem, text)
		}
	}
	if j.Err != nil {
		t.Fatal(j.Err)
	}
	return strings.Join(words, " ")
}

func check(t *testing.T, faults int, rows map[string]string) {
	t.Helper()
	for text, want := range rows {
		if got := answer(t, text, faults); got != want {
			t.Errorf("%q:\ngot  %s\nwant %s", text, got, want)
		}
	}
}

func TestEachGroup(t *testing.T) {
	check(t, 1, map[string]string{
		careful:             "repeated:careful",
		"acks=1" + topic:    "lost:fix@1 duplicated:fix@1 reordered:fix@1 +acks",
		"acks=${X}" + topic: "lost:undecided duplicated:undecided reordered:undecided acks?",
	})
}

func TestCausesQuestionsAndRemedies(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const librdkafka = "from confluent_kafka import *\n"
	check(t, 1, map[string]string{
		"acks=all": "lost:undecided unavailable:undecided replication.factor? " +
			"min.insync.replicas?",
		"retries=0" + topic:    "failed:fix@1 +retries",
		"retries=${X}" + topic: "failed:undecided retries?",

		"delivery.timeout.ms=${X}" + topic: "failed:undecided delivery.timeout.ms?",

		"replication.factor=2\nmin.insync.replicas=2": "unavailable:fix@1 +replication.factor",
		"replication.factor=3\nmin.insync.replicas=3": "unavailable:fix@2 +min.insync.replicas",
		"acks=0\nreplication.factor=1": "lost:fix@1@2 unavailable:fix@2 +acks " +
			"+replication.factor",

		// The worst decides, and the remedy also covers the others.
		"- acks: all\n- retries: 0\n- acks: 0" + topic: "lost:fix@3 failed:fix@2 +acks +retries",

		// With acks=all it would retry, and so the remedy needs idempotence too.
		librdkafka + "Producer({'acks': 0})" + topic: "lost:fix@2 +acks +enable.idempotence",

		librdkafka + "Consumer({'group.id': 'g'})" + topic: "" +
			"skipped:fix@2 repeated:careful +auto.offset.reset +consumer.commits",
		"w := &kafka.Writer{RequiredAcks: -1, MaxAttempts: 100}" + topic: "duplicated:careful",
	})
}

func TestTwoFaults(t *testing.T) {
	testtier.Require(t, testtier.CI)
	check(t, 2, map[string]string{
		careful: "duplicated:careful reordered:careful repeated:careful unavailable:careful",

		"replication.factor=3\nmin.insync.replicas=1": "lost:fix@2 +min.insync.replicas",
		"replication.factor=3": "lost:undecided unavailable:undecided " +
			"min.insync.replicas?",
	})
}
