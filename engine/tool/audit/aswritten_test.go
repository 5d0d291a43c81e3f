package audit

import (
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

const (
	describedTopic = "Topic: a ReplicationFactor: 3 Configs: min.insync.replicas=2"
	withTopic      = "\n==\n" + describedTopic
)

func TestSourceCodeFailsTheGateUntilItsValuesAreConfirmed(t *testing.T) {
	const code = `p.put("acks", "all"); tune(p);` + withTopic
	checkGates(t, []gateCase{
		{code, gate, 1, "cannot tell from source code: lost\n"},
		{code, "--strict", 1, "Safe as written (lost"},
		{code, "", 0, `"ProducerConfig values:"`},
		{code, gate + "--format json", 1, `"group":"undecided","causes":[],"asWritten":true`},
		{code, gate + "--assume acks=all", 0, ""},
		{code, gate + "--assume acks=1", 1, "found lost"},
		{code, gate + "--assume retries=2147483647", 1, "source code: lost"},
		{`p.put("acks", acks());` + withTopic, gate + "--faults 0", 1, "source code: lost"},
	})
}

func TestTheFlagsThatTheReportListsPassTheGate(t *testing.T) {
	testtier.Require(t, testtier.CI)
	listed := regexp.MustCompile(`(?m)^    (\w+): (--assume .*)$`)
	for _, code := range []string{
		`p.put("acks", "all"); p.put("auto.offset.reset", "earliest");`,
		"from confluent_kafka import Producer\nProducer({'enable.idempotence': True})",
		"from kafka import KafkaProducer\nKafkaProducer(enable_idempotence=True)",
		"AIOKafkaProducer(enable_idempotence=True)",
		"w := &kafka.Writer{RequiredAcks: -1, MaxAttempts: 100}",
		"c, _ := kgo.NewClient(kgo.SeedBrokers(b))",
		newSarama + "c.Producer.RequiredAcks = -1\nc.Producer.Retry.Max = 100",
		"require('kafkajs')\nk.producer({ idempotent: true, retry: { retries: 100 } })",
		`TopicBuilder.name("b").replicas(3).config(MIN_IN_SYNC_REPLICAS_CONFIG, "2");`,
	} {
		report := gateCase{code + withTopic, gate, 1, "source code: lost"}.check(t)
		rows := listed.FindAllStringSubmatch(report, -1)
		if rows == nil {
			t.Errorf("no flags in %s", report)
		}
		for _, row := range rows {
			gateCase{code + withTopic, "--fail-on " + row[1] + " " + row[2], 0, ""}.check(t)
		}
	}
}

func TestAClientsLogCanPassOrFail(t *testing.T) {
	const java = "[main] INFO o.a.k.c.c.AbstractConfig - ProducerConfig values: \n\tacks = @\n\n" +
		"[main] INFO o.a.k.c.c.AbstractConfig - These configurations '[acks]' were not used yet.\n" +
		"10:00 INFO 1 --- [main] o.s.kafka.listener.KafkaMessageListenerContainer : consumer started"
	const line = "%7|1.5|CONF|till#producer-1| [thrd:app]: "
	const librdkafka = line + "Client configuration:\n" + line + "  sasl.password = SECRET\n" +
		line + "Default topic configuration:\n" + line + "  request.required.acks = @\n" +
		line + "Topic \"a\" configuration:\n" + line + "  request.required.acks = -1"
	const unnamed = "DEBUG rdkafka: [thrd:app]: librdkafka v2.16.0 rdkafka#producer-1 initialized\n" +
		"DEBUG rdkafka: [thrd:app]: Client configuration:\n" +
		`{"message": "[thrd:app]:   request.required.acks = @"}` + "\n" +
		"DEBUG rdkafka: [thrd:app]: Topic \"a\" configuration (default_topic_conf):\n" +
		"DEBUG rdkafka: [thrd:app]:   request.required.acks = @"
	for _, log := range []string{java, librdkafka, unnamed} {
		checkGates(t, []gateCase{
			{strings.ReplaceAll(log, "@", "-1") + withTopic, gate, 0, "data? We found no way"},
			{strings.ReplaceAll(log, "@", "1") + withTopic, gate, 1, "found lost"},
		})
	}
}

func TestALoggedValueThatWasNotReadIsUndecided(t *testing.T) {
	const (
		line  = "DEBUG rdkafka: [thrd:app]: "
		start = line + "librdkafka v2.16.0 rdkafka#producer-1 initialized\n"
		list  = line + "Client configuration:\n"
		acks  = line + "  request.required.acks = 1"
	)
	for _, log := range []string{
		"INFO ProducerConfig values: #012#011acks = 1#012#011batch.size = 16384",
		`{"level":"INFO","message":"ProducerConfig values: \r\n\tacks = 1\r\n"}`,
		"INFO ProducerConfig values: \tacks = 1\tbatch.size = 16384",
		list + acks,
		start + list + line + "Topic \"a\" configuration (user-supplied):\n" + acks,
	} {
		gateCase{log + withTopic, gate, 1, "cannot tell: lost"}.check(t)
	}
}

func TestWhatTheEnvironmentMayChangeIsUndecided(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const (
		acks    = "spring.kafka.producer.acks="
		app     = "services:\n  app:\n    image: shop\n    env_file: prod.env\n"
		brokers = "kind: StatefulSet\nspec:\n  containers:\n  - image: apache/kafka\n" +
			"    envFrom:\n    - secretRef: {name: more}"
	)
	for text, flags := range map[string]string{
		acks + "${A:all}" + withTopic:                        "--assume acks=all",
		"acks=${A:all}\nenable.idempotence=true" + withTopic: "--assume acks=all",
		acks + "all\n==\n" + app + withTopic:                 "--assume acks=all",
		brokers + "\n==\nnode.id=1\ndefault." + carefulTopic: assumeTopic,
	} {
		const twoFaults = gate + "--faults 2 "
		checkGates(t, []gateCase{
			{text, twoFaults, 1, "cannot tell: lost"},
			{text, twoFaults + flags, 0, ""},
		})
	}
	checkGates(t, []gateCase{
		{acks + "${A:1}" + withTopic, gate + "--assume acks=all", 1, "found lost"},
		{acks + "1\n==\n" + app + withTopic, gate, 1, "found lost"},
		{"retries=${R:9}" + withTopic, "--fail-on failed", 1, "cannot tell: failed"},
		{"retries=${R:9}" + withTopic, "--fail-on failed --assume retries=9", 0, ""},
		{"retries=${R:9}" + withTopic, gate, 0, ""},
		{"replication.factor=${R:2}\nmin.insync.replicas=2", gate, 1, "cannot tell: lost"},
	})
}

func TestAManualCommitLeavesOnlySkippedUndecided(t *testing.T) {
	const manual = "enable.auto.commit=false\nauto.offset.reset=earliest" + withTopic
	out := gateCase{manual, "--strict", 1, "cannot tell: skipped\n"}.check(t)
	if strings.Count(out, "Answer with") != 1 {
		t.Error(out)
	}
	gateCase{manual, "--fail-on skipped --assume consumer.commits=after-work", 0, ""}.check(t)
}

func TestATopicAlonePassesAndSaysThatNoClientWasChecked(t *testing.T) {
	gateCase{describedTopic, gate, 0, "No client was checked"}.check(t)
	out := gateCase{"acks=all" + withTopic, gate, 0, ""}.check(t)
	if strings.Contains(out, "No client") {
		t.Error(out)
	}
}
