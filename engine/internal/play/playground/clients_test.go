package playground

import (
	"strings"
	"testing"
)

const twoCooks = "consumer k1 --group cooks\nconsumer k2 --group cooks --rate 2/s\n"

func checkEdits(t *testing.T, script, edits, want string) {
	t.Helper()
	p := open(t, script, nil)
	got := p.do(edits)
	if got.Script != want {
		t.Errorf("%s: %s\ngot\n%swant\n%s", edits, got.Refusal, got.Script, want)
	}
	p.checkAgainstReplay()
}

func TestControlsAppendTheirLines(t *testing.T) {
	for _, c := range []struct{ script, edits, want string }{
		{"", "slow broker=C; heal broker=C", "slow C 5s\nheal C\n"},
		{"", "slow; heal", "slow B 5s\nheal B\n"},
		{"producer p acks=1\nload 2/s --keys 3\nproducer q\n",
			"kill-producer producer=p; start-producer producer=p",
			"kill p\nproducer p acks=1\nload 2/s --keys 3\n"},
		{"load 2/s\nload 0\n", "kill-producer; start-producer", "kill app\nproducer app\n"},
		{twoCooks, "kill-consumer member=k1; start-consumer member=k1",
			"kill k1\nconsumer k1 --group cooks\n"},
		{twoCooks + "consumer other --group g\n", "stop-group member=k1; run; start-group member=k1",
			"leave k1\nleave k2\nwait 1s\n" + twoCooks},
		{twoCooks, "reset-offsets reset-to=latest", "reset cooks latest\n"},
		{"topic bills\nconsumer k --topic bills --fail-on \"a b\"\n", "send-bad",
			"send \"a b\" --topic bills\n"},
		{"", "min.insync.replicas=2 scope=topic", "topic orders min.insync.replicas=2\n"},
		{"topic bills\nsend a --topic bills\nwait 1s\n", "min.insync.replicas=2 scope=topic",
			"topic bills min.insync.replicas=2\n"},
	} {
		checkEdits(t, three+c.script, c.edits, three+c.script+c.want)
	}
}

func TestControlsRewriteTheConsumers(t *testing.T) {
	for _, c := range []struct{ script, edits, want string }{
		{"consumer k # mine\n", "send-bad; send-bad",
			"consumer k --fail-on burnt # mine\nsend burnt\nsend burnt\n"},
		{"consumer a\nconsumer b\n", "--on-error=dead-letter; --on-error=skip; --on-error=dead-letter",
			"topic orders-dlt partitions=1\nconsumer a --fail-on burnt --on-error dead-letter\n" +
				"consumer b --fail-on burnt --on-error dead-letter\n"},
		{"consumer a\nconsumer b --group g\n", "session.timeout.ms=6000; session.timeout.ms=10000",
			"consumer a\nconsumer b --group g session.timeout.ms=10000\n"},
		{"consumer a\nconsumer b --group g session.timeout.ms=6000 # mine\n", "group.protocol=consumer",
			"consumer a\nconsumer b --group g group.protocol=consumer # mine\n"},
		{"consumer k --group g heartbeat.interval.ms=50000 session.timeout.ms=60000\n",
			"group.protocol=consumer", "consumer k --group g group.protocol=consumer\n"},
		{"consumer k --group g group.protocol=consumer group.remote.assignor=range\n",
			"group.protocol=classic", "consumer k --group g\n"},
		{"consumer k1 --group g\n", "group.protocol=consumer; add-member",
			"consumer k1 --group g group.protocol=consumer\n" +
				"consumer k2 --group g group.protocol=consumer\n"},
		{"consumer k --commit after\n", "enable.auto.commit=true",
			"consumer k enable.auto.commit=true\n"},
		{"consumer k --group g\n", "partition.assignment.strategy=range,cooperative-sticky",
			"consumer k --group g partition.assignment.strategy=range,cooperative-sticky\n"},
	} {
		checkEdits(t, three+c.script, c.edits, three+c.want)
	}
}

func TestTheGroupsLogFollowsTheNumberOfBrokers(t *testing.T) {
	config := func(brokers, copies string) string {
		return "config mode=kafka replicas=" + brokers +
			" offsets.topic.replication.factor=" + copies + "\n"
	}
	checkEdits(t, config("3", "3"), "replicas=2", config("2", "2"))
	checkEdits(t, config("2", "2"), "replicas=5", config("5", "3"))
	checkEdits(t, config("3", "1"), "replicas=4", config("4", "1"))
}

func TestAClientsControlSaysWhyItCannotWork(t *testing.T) {
	for _, c := range []struct{ setup, edit, want string }{
		{"", "send-bad", "no consumer has --fail-on"},
		{twoCooks, "send-bad", "no consumer has --fail-on"},
		{twoCooks, "max.poll.records=1", "fixes max.poll.records"},
		{"producer x\nconsumer x\n", "kill-producer", "same name"},
		{"producer a\n", "kill-producer", "same name"},
		{"consumer A\n", "kill-consumer", "same name"},
		{"slow B 1s\n", "slow broker=B", "already slow"},
		{"crash controller\n", "min.insync.replicas=2 scope=topic", "controller"},
	} {
		p := open(t, three+c.setup, request{"setup": three + c.setup})
		got := p.do(c.edit)
		if !strings.Contains(got.Refusal, c.want) {
			t.Errorf("%s after %q: refusal %q, want %q", c.edit, c.setup, got.Refusal, c.want)
		}
	}
}

func TestThePanelShowsTheValueOfEachScope(t *testing.T) {
	p := open(t, shop, nil)
	p.do("min.insync.replicas=1 scope=topic; --on-error=skip; max.poll.records=10")
	for _, want := range []string{
		"at least 1 in sync",
		`"min.insync.replicas","scope":"topic","control":"topic-settings","value":"1"`,
		`"min.insync.replicas","scope":"cluster","control":"settings","value":"2"`,
		`"--on-error","scope":"consumer","control":"consumer-settings","value":"skip"`,
		`"max.poll.records","scope":"consumer","control":"consumer-settings","value":"10"`,
	} {
		if !strings.Contains(string(p.Controls), want) {
			t.Errorf("no %s in %s", want, p.Controls)
		}
	}
}

func TestThePanelOffersOnlyTheSettingsOfTheProtocol(t *testing.T) {
	p := open(t, three+twoCooks, nil)
	for _, protocol := range []string{"consumer", "classic"} {
		p.do("group.protocol=" + protocol)
		controls := string(p.Controls)
		if !strings.Contains(controls, `"control":"protocol-setting","value":"`+protocol) {
			t.Errorf("the protocol is not %s in %s", protocol, controls)
		}
		for _, name := range []string{`"session.timeout.ms"`, `"partition.assignment.strategy"`} {
			isOffered := strings.Contains(controls, name)
			if isOffered != (protocol == "classic") {
				t.Errorf("with the %s protocol, %s is offered: %t", protocol, name, isOffered)
			}
		}
	}
}
