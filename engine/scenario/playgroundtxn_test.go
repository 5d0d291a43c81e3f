package scenario_test

import (
	"cmp"
	"encoding/json"
	"math/rand"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

const (
	withTill = "producer till --transactional\n"
	withTea  = withTill + "txn begin\nsend tea\n"
	withTwo  = withTea + "producer till2 --transactional --id till\n"
)

func TestButtonsWriteTheLinesOfATransaction(t *testing.T) {
	const bills = "topic bills partitions=2\n"
	zombie, toBills := request{"producer": "till"}, request{"topic": "bills"}
	for _, c := range []struct {
		script, name string
		fields       request
		want         string
	}{
		{"", "txn-producer", nil, "producer till --transactional"},
		{"producer till\n", "txn-producer", nil, "producer till2 --transactional"},
		{withTwo, "txn-producer", nil, "producer till2 --transactional --id till"},
		{withTwo, "second-producer", zombie, "producer till3 --transactional --id till"},
		{"send a\n", "begin", nil, "producer till --transactional\ntxn begin"},
		{withTill, "begin", nil, "txn begin"},
		{withTill, "send", request{"acks": "0"}, "txn begin\nsend tea"},
		{withTea, "drop-ack", nil, "send rice --drop ack"},
		{withTea, "delay-send", nil, "send rice --delay"},
		{withTwo, "send", zombie, "send rice --from till"},
		{bills + withTea, "send", toBills, "send rice --topic bills"},
		{withTea, "txn-commit", nil, "txn commit"},
		{withTwo, "txn-abort", zombie, "txn abort --from till"},
		{withTea, "crash-commit", nil, "txn commit --crash-after marker"},
		{withTea, "delay-commit", nil, "txn commit --delay"},
		{withTea + "txn commit --delay\n", "deliver", nil, "deliver"},
		{withTea + "consumer a\n", "txn-offsets", nil, "txn offsets"},
		{withTea + "consumer a\nconsumer b\n", "txn-offsets", request{"member": "a"},
			"txn offsets --consumer a"},
		{"config transaction.timeout.ms=5000\n", "wait-txn", nil, "wait 6s"},
		{withTill, "restart-coordinator", nil, "restart coordinator"},
		{"", "fetch-committed", nil, "fetch 0 --isolation read_committed"},
		{bills, "fetch-uncommitted", toBills,
			"fetch 0 --topic bills --partition 0 --isolation read_uncommitted\n" +
				"fetch 0 --topic bills --partition 1 --isolation read_uncommitted"},
		{"send a\npoll\n", "process-sms", nil, "process --sms"},
		{bills + "consumer k --topic bills --isolation read_committed\n", "consumer", nil,
			"consumer k --topic bills --isolation read_committed"},
	} {
		got := pressButton(t, c.script, c.name, c.fields)
		if line := strings.TrimSpace(strings.TrimPrefix(got.Script, c.script)); line != c.want ||
			got.Exit != 0 {
			t.Errorf("%s after %q: got %q (%s, %v), want %q", c.name, c.script, line, got.Refusal,
				got.Errors, c.want)
		}
	}
}

func TestAButtonThatCannotWorkGivesTheErrorOfItsLine(t *testing.T) {
	for _, c := range [][3]string{
		{"", "txn-commit", "txn commit"},
		{"send a\n", "second-producer", "txn begin"},
		{withTill, "txn-abort", "txn abort"},
		{withTea, "begin", "txn begin"},
		{withTea, "txn-offsets", "txn offsets"},
		{withTea, "deliver", "deliver"},
		{withTea, "new-epoch", "send a --epoch 1"},
		{"crash\n", "roll", "roll"},
	} {
		want := scenario.Play([]byte(c[0]+c[2]), scenario.Options{}).Errors()
		got := pressButton(t, c[0], c[1], nil)
		if len(want) != 1 || got.Refusal != "Not now: "+want[0].Message+"." {
			t.Errorf("%s after %q: got %q, want %v", c[1], c[0], got.Refusal, want)
		}
	}
}

func TestEveryReadyButtonOfATransactionRuns(t *testing.T) {
	testtier.Require(t, testtier.CI)
	random := rand.New(rand.NewSource(7))
	names := strings.Fields(`send send drop-ack drop-request retry delay-send crash-after txn-producer
		second-producer begin txn-commit txn-commit txn-abort txn-offsets crash-commit delay-commit
		deliver wait-txn fetch-committed consumer poll process-sms crash restart restart
		restart-coordinator`)
	for _, config := range []string{"transaction.version=1 partitions=2", "replicas=2"} {
		answer, script := scenario.Playground(), "config "+config+"\n"
		for range 80 {
			r := request{"edit": "button", "name": names[random.Intn(len(names))], "stage": "sync",
				"producer": []string{"", "", "", "till"}[random.Intn(4)]}
			var got playgroundAnswer
			data, _ := answer([]byte(script), r)
			if err := json.Unmarshal(data, &got); err != nil || got.Exit != 0 {
				t.Fatalf("%v after\n%s%v %v", r, script, err, got.Errors)
			}
			script = cmp.Or(got.Script, script)
		}
	}
}

func TestTransactionSwitchesEditTheScript(t *testing.T) {
	const option = " --isolation read_committed"
	for _, c := range [][3]string{
		{withTill, "txn-v2", "config transaction.version=1\n" + withTill},
		{"config transaction.version=1\n" + withTill, "txn-v2", withTill},
		{"", "read-committed", "consumer kitchen" + option + "\n"},
		{"consumer a --isolation read_uncommitted # c\nconsumer b --group g\n", "read-committed",
			"consumer a" + option + " # c\nconsumer b" + option + " --group g\n"},
		{"consumer a --isolation=read_committed\nconsumer b" + option + " --group g\n",
			"read-committed", "consumer a\nconsumer b --group g\n"},
	} {
		if got, _, err := scenario.FlipSwitch(c[0], c[1]); got != c[2] || err != nil {
			t.Errorf("%s in %q: got %q (%v), want %q", c[1], c[0], got, err, c[2])
		}
	}
	got := askPlayground[playgroundAnswer](t, withTill,
		request{"edit": "switch", "name": "idempotent", "on": "false"})
	if !strings.Contains(got.Refusal, "always idempotent") {
		t.Errorf("got %+v", got)
	}
}
