package audit

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/scripts/check/testtier"
)

// lossy is an input whose line, which takes the place of @, loses data on a careful cluster. With
// the careful value instead, nothing is lost.
type lossy struct{ around, line, name, risky, careful string }

var lossyInputs = []lossy{
	{"bootstrap.servers=b\n@\nlinger.ms=1", "%s=%s", "acks", "1", "all"},
	{"acks=all\n@", "%s=%s", "acks", "0", "all"},
	{"node.id=2\n@", "%s=%s", "default.replication.factor", "1", "3"},
	{"spring:\n  kafka:\n    producer:\n      retries: 99\n      @", "%s: %s", "acks", "1", "all"},
	{"services:\n  a:\n    environment:\n      @", "%s: %s", "SPRING_KAFKA_PRODUCER_ACKS", "0", "all"},
	{"kind: KafkaTopic\nspec:\n  partitions: 1\n  @", "%s: %s", "replicas", "1", "3"},
	{"topics:\n  - name: a\n    @", "%s: %s", "replicationFactor", "1", "3"},
	{"resource \"kafka_topic\" \"a\" {\n  partitions = 1\n  @\n}", "%s = %s", "replication_factor",
		"1", "3"},
	{"kafka-topics --create --topic a \\\n  @", "--%s %s", "replication-factor", "1", "3"},
	{"Topic: a PartitionCount: 1 @", "%s: %s", "ReplicationFactor", "1", "3"},
	{"ProducerConfig values:\n\t@\n\tlinger.ms = 5", "%s = %s", "acks", "1", "-1"},
	{"{\n  \"connector.class\": \"A\",\n  @\n}", `"%s": "%s"`, "producer.override.acks", "1", "all"},
	{"kafka.acks=all\nmp.messaging.outgoing.a.topic=a\n@", "%s=%s", "mp.messaging.outgoing.a.acks",
		"1", "all"},
	{"void f() {\n  var p = new Properties();\n  @\n  new KafkaProducer<>(p);\n}", `p.put(%s, "%s");`,
		"ProducerConfig.ACKS_CONFIG", "1", "all"},
	{"from confluent_kafka import Producer\nProducer({\n  @\n})", "'%s': %s,", "acks", "1", "-1"},
	{"AIOKafkaProducer(\n  @\n)", "%s=%s,", "acks", "0", "'all'"},
	{"var c = new ProducerConfig {\n  @\n};", "%s = Acks.%s,", "Acks", "Leader", "All"},
	{"require('kafkajs')\nconst p = k.producer()\np.send({\n  @\n})", "%s: %s,", "acks", "1", "-1"},
	{"kafka.NewWriter(kafka.WriterConfig{\n\t@\n})", "%s: %s,", "RequiredAcks", "1", "-1"},
	{"c := sarama.NewConfig()\nc.Producer.RequiredAcks = -1\n@", "c.%s = sarama.%s",
		"Producer.RequiredAcks", "NoResponse", "WaitForAll"},
	{"kgo.NewClient(\n\tkgo.DisableIdempotentWrite(),\n\t@\n)", "kgo.%s(kgo.%s()),", "RequiredAcks",
		"NoAck", "AllISRAcks"},
}

// rewrite draws a line that still names the setting, in some form that a reader may not know.
func (in lossy) rewrite(t *rapid.T) string {
	pick := func(from ...string) string { return rapid.SampledFrom(from).Draw(t, "") }
	name := pick(in.name, in.name, strings.ToUpper(in.name), strings.ToLower(in.name),
		strings.ReplaceAll(in.name, ".", "_"), strings.ReplaceAll(in.name, ".", "-"))
	name = pick("", "", "", "my.", "shop_", "x-", "rdkafka.", "a/") + name +
		pick("", "", "", "_level", "[0]", ".value")
	value := pick(in.risky, "${X}", "level", "f("+in.risky+")", "one", "", "<%= x %>", "{{ x }}", "[]",
		in.careful+" if x else "+in.risky, "x ? "+in.careful+" : "+in.risky,
		"["+in.risky+", "+in.careful+"]",
		in.careful+" - 2", "*x", "!Ref X", "หนึ่ง")
	noise := rapid.StringMatching(`[ :=>|~(\[{"',@&*+\-]{1,4}`).Draw(t, "noise")
	return fmt.Sprintf(pick(in.line, in.line, in.line, "%s"+noise+"%s", noise+in.line, "set(%s, %s)",
		"<%s>%s</x>", `<p name="%s" value="%s"/>`, "url = kafka://b/a?%s=%s", "--%s=%s", "%s is %s",
		`x: "%s=%s"`, "put %[2]s in %[1]s", "| %s | %s |", ":%s => %s"), name, value)
}

// isCalledSafe reports whether klog audit --faults 1 --fail-on lost passes, or says "Safe as
// written". It repeats no search.
func isCalledSafe(searcher *search.Searcher, in lossy, line string) bool {
	s, err := settings.Read([]scan.File{{Name: "a",
		Data: []byte(strings.Replace(in.around, "@", line, 1))},
		{Name: "cluster", Data: files["cluster"].Data}}, settings.Options{})
	if err != nil {
		return false
	}
	r := &report{Settings: s, asked: []search.Problem{search.Lost}}
	if r.canSearch() {
		j := judge.Judge{Settings: s, Searcher: searcher}
		r.outcomes = j.Assess(r.asked, 1)
	}
	status, _ := r.exit(false)
	return status == 0 || r.Recognised && r.isLossAsWritten()
}

func TestALineThatWasNotUnderstoodIsNeverCalledSafe(t *testing.T) {
	testtier.Require(t, testtier.CI)
	searcher := search.NewSearcher(2, search.Parallel)
	for _, in := range lossyInputs {
		if isCalledSafe(searcher, in, fmt.Sprintf(in.line, in.name, in.risky)) ||
			!isCalledSafe(searcher, in, fmt.Sprintf(in.line, in.name, in.careful)) {
			t.Errorf("the line does not decide in %q", in.around)
		}
		t.Run(in.name, rapid.MakeCheck(func(t *rapid.T) {
			if line := in.rewrite(t); isCalledSafe(searcher, in, line) {
				t.Fatalf("%q passes in %q", line, in.around)
			}
		}))
	}
}
