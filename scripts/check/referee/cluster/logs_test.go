package cluster

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
)

// This file compares the warnings and errors of our client libraries with Java's recorded ones.
// It compares the client, the level and any error that Java names. It ignores counts, times, INFO
// lines and the application's lines. It needs no Java:
//
//	TEST_TIER=ci go test ./scripts/check/referee/cluster -run WarnAsJava
//
// In every script and incident, it fails if we log a kind of line that Java logged in no recorded
// attempt, unless onlyInOurs gives a reason. In the incidents and the log-* scripts, it also fails
// if Java logged a kind that we lack, unless onlyInJava gives a reason.

// sentenceOf has a part of our sentence for each place in Java 4.1.0 that logs the same event.
var sentenceOf = map[string]string{
	"NetworkClient:899": "Could not connect",
	"Sender:667":        "Retrying.",
	"Sender:680":        "Retrying.",

	"AbstractCoordinator:707":  "A JoinGroup request failed",
	"AbstractCoordinator:716":  "A JoinGroup request failed",
	"AbstractCoordinator:879":  "A SyncGroup request failed",
	"AbstractCoordinator:1152": "poll() has not been called",
	"AbstractCoordinator:1548": "A Heartbeat request failed",
	"ConsumerCoordinator:791":  "without its auto-commit",
	"ConsumerCoordinator:1191": "An auto-commit failed",
	"ConsumerCoordinator:1238": "An auto-commit failed",
	"ConsumerCoordinator:1371": "A commit request failed",
	"ConsumerCoordinator:1373": "A commit request failed",

	"AbstractHeartbeatRequestManager:170": "poll() has not been called",
	"AbstractMembershipManager:903":       "without its auto-commit",
	"AsyncKafkaConsumer:1579":             "An auto-commit failed",
	"CommitRequestManager:377":            "An auto-commit failed",
	"CommitRequestManager:789":            "A commit request failed",
	"CommitRequestManager:794":            "A commit request failed",
	"ConsumerHeartbeatRequestManager:136": "A ConsumerGroupHeartbeat request failed",
	"ConsumerHeartbeatRequestManager:143": "A ConsumerGroupHeartbeat request failed",
}

// logExcuse allows a difference. Its pattern matches "SCRIPT CLIENT LEVEL SOURCE ERRORS".
type logExcuse struct{ pattern, reason string }

// onlyInJava lists what Java logs in an incident and we do not, and why that hides no cause.
var onlyInJava = []logExcuse{
	{"Sender:706", "it repeats the error of a retry or a failed callback, which we log"},
	{"AbstractHeartbeatRequestManager:266", "it repeats the poll timeout, at the next poll"},
	{"COORDINATOR_LOAD_IN_PROGRESS", "it is a part of the recovery: our coordinator loads at once"},
	{"NetworkClient:1255", "it adds that an unreachable broker is a bootstrap server: we have none"},

	{"refused-orders.* NOT_COORDINATOR", commitMeetsHandover},
	{"refused-orders.* Sender:680 (NETWORK_EXCEPTION|NOT_ENOUGH_REPLICAS_AFTER_APPEND)",
		"a batch was in flight just as a broker stopped; we log the refusals that follow"},
	{"refused-orders.* Sender:680 OUT_OF_ORDER_SEQUENCE_NUMBER",
		"it comes as the outage ends, for batches that follow refused or expired ones"},
	{"refused-orders.* Sender:680 REQUEST_TIMED_OUT",
		"it comes as the outage ends, from a broker whose JVM has only just started"},
	{"slow-orders-without-broker-B .* NetworkClient:899",
		"the till starts while the real B is still shutting down, so it learns B's address"},
	{"stalled-kitchens-group.protocol-consumer .* CommitRequestManager:794",
		"a commit crossed a new member epoch by chance, which stalls nothing"},
	{"slow-orders.* Sender:680 REQUEST_TIMED_OUT",
		"one partition shares the slow follower's fetch with the coordinator, so on Kafka its acks " +
			"take over 30 s; our summaries show the same partition's slow acks"},
}

// onlyInOurs lists our lines whose event did not happen in the recorded runs, and why it did not.
var onlyInOurs = []logExcuse{
	{"(coordinator-only-replica|refused-orders).* WARN A commit.* NOT_COORDINATOR",
		commitMeetsHandover},
	{"coordinator-loses-commit .* WARN Could not connect",
		"while a broker starts, the harness's proxy accepts a connection and then closes it"},
}

const commitMeetsHandover = "whether a commit reaches a coordinator just as that changes is a race"

// warning is a kind of WARN or ERROR line in a client library's log.
type warning struct {
	client, level string
	source        string // Java's Class:line, or our sentence
	errors        string // the names of error codes and exceptions, with commas
}

func (w warning) String() string {
	return strings.Join([]string{w.client, w.level, w.source, w.errors}, " ")
}

// isLoggedAs compares one of Java's lines with ours. Some of Java's only describe their error.
func (w warning) isLoggedAs(ours warning) bool {
	sentence, isKnown := sentenceOf[w.source]
	sameError := w.errors == "" || slices.Contains(strings.Split(w.errors, ","), ours.errors)
	return isKnown && strings.Contains(ours.source, sentence) &&
		w.client == ours.client && w.level == ours.level && sameError
}

func (w warning) isExcused(s script, excuses []logExcuse) bool {
	return slices.ContainsFunc(excuses, func(e logExcuse) bool {
		return regexp.MustCompile(e.pattern).MatchString(s.name + " " + w.String())
	})
}

var logFact = regexp.MustCompile(`^log (\S+) (\w+) (\w+)\.\S+(:\d+) ?(.*)`)

// javaWarnings returns those of all attempts, without the lines of the harness's application.
func javaWarnings(t *testing.T, s script) (all []warning) {
	recorded, err := recording.Read("testdata/"+s.name+".txt", s.text)
	must(t, err)
	for _, fact := range slices.Concat(recorded.Facts.Attempts()...) {
		m := logFact.FindStringSubmatch(fact.Key)
		if m == nil || m[3] == "ConsumerLoop" {
			continue
		}
		w := warning{client: m[1], level: m[2], source: m[3] + m[4], errors: m[5]}
		if !slices.Contains(all, w) {
			all = append(all, w)
		}
	}
	return all
}

var clientStart = regexp.MustCompile(`(?m)^\s*(?:producer|consumer) (\S+)`)

// ourWarnings plays a script, and then asks for each client's log.
func ourWarnings(t *testing.T, s script) (all []warning) {
	text := s.text + "\n"
	for _, m := range clientStart.FindAllStringSubmatch(s.text, -1) {
		text += "logs " + m[1] + "\n"
	}
	text += "logs app\n" // last, because it fails unless the default producer has started
	var result struct {
		Steps []struct {
			Command  string
			LogLines []struct {
				Level, Error, Text string
				Application        bool
			}
		}
	}
	must(t, json.Unmarshal(scenario.Play([]byte(text), scenario.Options{JSON: true}).JSON(), &result))
	for _, step := range result.Steps {
		client := strings.TrimPrefix(step.Command, "logs ")
		for _, line := range step.LogLines {
			w := warning{client: client, level: line.Level, source: line.Text, errors: line.Error}
			if line.Level != "INFO" && !line.Application && !slices.Contains(all, w) {
				all = append(all, w)
			}
		}
	}
	return all
}

func TestOurClientsWarnAsJavaDoes(t *testing.T) {
	testtier.Require(t, testtier.CI)
	incidents := incidentScripts(t)
	for _, s := range slices.Concat(incidents, readScripts(t)) {
		t.Run(s.name, func(t *testing.T) {
			java := javaWarnings(t, s)
			ours := ourWarnings(t, s)
			checkNoneInvented(t, s, java, ours)
			if slices.Contains(incidents, s) || strings.HasPrefix(s.name, "log-") {
				checkNoneMissing(t, s, java, ours)
			}
		})
	}
}

func checkNoneInvented(t *testing.T, s script, java, ours []warning) {
	for _, line := range ours {
		isInJava := slices.ContainsFunc(java, func(w warning) bool { return w.isLoggedAs(line) })
		if !isInJava && !line.isExcused(s, onlyInOurs) {
			t.Errorf("only we log %q: correct view/evidence, or add Java's place to sentenceOf", line)
		}
	}
}

func checkNoneMissing(t *testing.T, s script, java, ours []warning) {
	for _, line := range java {
		if !slices.ContainsFunc(ours, line.isLoggedAs) && !line.isExcused(s, onlyInJava) {
			t.Errorf("only Java logs %q: log it too, or explain it in onlyInJava", line)
		}
	}
}
