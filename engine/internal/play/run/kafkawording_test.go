package run

import (
	"strings"
	"testing"
)

func TestKafkaModeSaysWhatItsExpectationsCount(t *testing.T) {
	for script, want := range map[string]string{
		// A fetch that is on its way at the election still brings n193 to n196.
		"config replicas=3 network.latency.ms=20;producer p acks=1;load 100/s;wait 2s;load 0;stop A;" +
			"wait 5s;expect acknowledged-lost=n197,n198,n199,n200": "leader, B: n197 and n198.",
		"consumer a --group g;load 10/s;wait 6s;kill a;consumer a --group g;wait 60s;" +
			"expect skipped-count=421": "SKIPPED: that takes a past 421 offsets",
		"load 10/s;wait 6s;consumer a --group g;wait 4s;expect lag=100": "counts as lag: 100 records",
		"load 10/s;wait 60s;load 0;consumer a --group g --rate 1/s auto.offset.reset=earliest;" +
			"wait 20m;expect repeated=690": "[690 in all",
		"consumer a;load 10/s;wait 5s;show consumers;expect processed-count=50": "(38 older),n39,",
	} {
		if s := playKafkaLines(script); s.Exit() != 0 || !strings.Contains(s.Text(), want) {
			t.Errorf("want %q in:\n%s", want, s.Text())
		}
	}
}

func TestKafkaModeHelpsWithLikelyMistakes(t *testing.T) {
	for script, want := range map[string]string{
		"config replicas=3;kill;wait 20s;restart": "restart A or restart B",
		"expect acknowledged-lost=0":              "write acknowledged-lost-count=0",
		"freeze A":                                "A is a broker",
		"config brokers=3":                        "replicas=N",
		"load -0.5/s":                             "records a second",
		"load 0.0001/s":                           "records a second",
		"load 0.5":                                "records a second",
	} {
		if got := errorsOf(playKafkaLines(script)); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}

func playKafkaLines(lines string) *Session {
	return Play([]byte("config mode=kafka\n"+strings.ReplaceAll(lines, ";", "\n")), Options{})
}
