package settings

import (
	"strings"
	"testing"
)

func editsOf(s *Settings) (all []PlacedEdit) {
	for _, p := range s.Parts {
		all = append(all, p.Edits(Measures)...)
	}
	return all
}

func TestARemedysLinesWorkWhereItSaysToPutThem(t *testing.T) {
	for _, text := range []string{
		"acks = 1\nretries=0",
		"node.id=1\ndefault.replication.factor=1",
		"spring:\n  kafka:\n    producer:\n      acks: \"1\"",
		"spring.kafka.consumer.group-id=g",
		"mp.messaging.outgoing.a.topic=a",
		"connector.class=A",
		"export SPRING_KAFKA_PRODUCER_ACKS=1",
		"services:\n  a:\n    environment:\n      - SPRING_KAFKA_PRODUCER_ACKS=0",
		"kind: KafkaTopic\nspec:\n  replicas: 1\n  config:\n    min.insync.replicas: 1",
	} {
		lines := strings.Split(text, "\n")
		for _, e := range editsOf(readFiles(t, text)) {
			if i := e.Lines[0].Line - 1; e.Remove == "" {
				lines[i] += "\n" + e.Add
			} else if lines[i] == e.Remove {
				lines[i] = e.Add
			}
		}
		edited := strings.Join(lines, "\n")
		if s := readFiles(t, edited); edited == text || s.Refused != "" || editsOf(s) != nil {
			t.Errorf("%q still needs %v %s", edited, editsOf(s), s.Refused)
		}
	}
}

func TestAnyOtherRemedyIsInWordsWithTheClientsOwnNames(t *testing.T) {
	for _, c := range [][2]string{
		{"w := &kafka.Writer{RequiredAcks: 1, Async: true, MaxAttempts: 100}",
			"Set RequiredAcks to kafka.RequireAll. Set Async to false."},
		{"kafka.NewWriter(kafka.WriterConfig{RequiredAcks: 1})",
			"Set RequiredAcks to -1. Set MaxAttempts to 100."},
		{"kgo.NewClient(kgo.RequiredAcks(kgo.NoAck()), kgo.DisableIdempotentWrite())",
			"Set RequiredAcks to kgo.AllISRAcks(). Remove the option DisableIdempotentWrite."},
		{"AIOKafkaProducer()", `Set acks to "all". Set enable_idempotence to True.`},
		{`p.put(ACKS_CONFIG, "1");`, "Set acks to all."},
		{`ClientConfig::new().set("acks", "all").create();`, "Set enable.idempotence to true."},
		{"new ProducerConfig { Acks = Acks.Leader }",
			"Set Acks to Acks.All. Set EnableIdempotence to true."},
		{importKafkaJS + "k.producer({ retry: { retries: 100 } }).send({ acks: 1 })",
			"Set acks to -1 in send(). Set idempotent to true in producer()."},
		{"MP_MESSAGING_OUTGOING_A_TOPIC=a", "Set MP_MESSAGING_OUTGOING_A_ACKS to all."},
		{"SPRING_KAFKA_PRODUCER_ACKS=${SECRET:-1}", "Set SPRING_KAFKA_PRODUCER_ACKS to all."},
		{"spring.kafka.producer: {acks: 1, a: SECRET}", "Set spring.kafka.producer.acks to all."},
		{"ProducerConfig values:\n\tacks = 1", "Set acks to all."},
		{"\n== a.toml\nacks = 1", "Set acks to all."},
		{"output.kafka:\n  required_acks: 1", "Set this client's equivalent of acks=all."},
		{"resource \"kafka_topic\" \"a\" {\n  partitions = 1\n  replication_factor = 1\n}",
			"Set replication_factor to 3. Set min.insync.replicas to 2 in the topic's config."},
		{"auto.offset.reset=earliest\nconsumer.commits=before-work",
			"Commit each offset only after the work on its record."},
		{ELR + "=0", "Upgrade " + ELR + " to 1 with kafka-features."},
	} {
		s := readFiles(t, c[0])
		var all []string
		for _, e := range editsOf(s) {
			all = append(all, e.Remove+e.Add+e.Instruction)
		}
		if got := strings.Join(all, " "); got != c[1] || s.Parts[0].Apply(Measures).refused != "" {
			t.Errorf("%s:\ngot  %s\nwant %s", c[0], got, c[1])
		}
	}
}

func TestEqualPartsInTwoFormatsGetTheirOwnEdits(t *testing.T) {
	all := editsOf(readFiles(t, "acks: 1 # SECRET\n== a.java\np.put(\"acks\", \"1\");"))
	if len(all) != 2 || all[0].Edit != (Edit{Remove: "acks: 1", Add: "acks: all"}) ||
		all[1].Add != "" || all[1].Lines[0].File != "a.java" {
		t.Error(all)
	}
}
