package settings

import (
	"strings"
	"testing"
)

// checkLines puts each line in the place of @, and compares the parts.
func checkLines(t *testing.T, around, want string, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if got := brief(readFiles(t, strings.Replace(around, "@", line, 1))); got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}

func TestSettingsThatAreMergedInLeaveACarefulValueAsWritten(t *testing.T) {
	const ruby = "require 'rdkafka'\ndef f\n  c = { 'acks' => 'all' }\n  @\nend"
	checkLines(t, ruby, "librdkafka all ?", "c.merge!(Shop.more)", "c.deep_merge!(more)",
		"c = c.merge(more)", "c.merge! more", "more.each { |k, v| c[k] = v }")
	checkLines(t, ruby, "librdkafka all false", "other.merge!(more)", "c.merge!({ 'linger.ms' => 1 })")

	const python = "import confluent_kafka\ndef f():\n  c = {'acks': 'all'}\n  @\n  Producer(c)"
	checkLines(t, python, "librdkafka all ?", "c |= more", "c.update(more)", "c[key] = value",
		"maps.Copy(c, more)", "Object.assign(c, more)")
	checkLines(t, python, "librdkafka all false", "x = c[key]", "c['client.id'] = name")

	const java = importJava + "void f() {\n  var p = new Properties();\n" +
		"  p.put(\"acks\", \"all\");\n  @\n  new KafkaProducer<>(p);\n}"
	checkLines(t, java, "java all true", "more.forEach(p::put);")
	consumer := asJavaConsumer.Replace(java)
	checkLines(t, consumer, "java ? after",
		"more.forEach(p::put);", "p.put(e.getKey(), e.getValue());")
	checkLines(t, consumer, "java latest after", "p.put(CLIENT_ID_CONFIG, name);")
}

func TestANestedBlockIsNoSecondClient(t *testing.T) {
	const put = "\n    put(MAX_POLL_RECORDS_CONFIG, 9)\n  }"
	for _, start := range []string{"val p = Properties().apply {", "p = new Properties() {{"} {
		around := importJava + start + "\n  put(AUTO_OFFSET_RESET_CONFIG, \"earliest\")\n  @\n}"
		checkLines(t, around, "java earliest after", "if (a) {"+put, "a?.let {"+put,
			"if (a) {"+put+" else {"+put)
		checkLines(t, around, "java ? after",
			"if (a) {\n    put(AUTO_OFFSET_RESET_CONFIG, \"latest\")\n  }")
	}
}

func TestTheBodyOfAScopeFunctionAddsToItsReceiver(t *testing.T) {
	const consumer = importJava + "fun f() {\n  @\n  KafkaConsumer<K, V>(p)\n}"
	const reset, records = `"auto.offset.reset"`, "[MAX_POLL_RECORDS_CONFIG] = 9"
	for start, name := range map[string]string{"also {": "it", "also { q ->": "q", "apply {": "this",
		"let {": "it", "tap { q =>": "q"} {
		start = "val p = Properties()." + start + "\n    "
		set := name + "[" + reset + `] = "earliest"`
		checkLines(t, consumer, "java earliest after",
			start+set+"\n    if (a) {\n      "+name+records+"\n    }\n  }",
			start+"a?.let { use(it) }\n    "+set+"\n  }",
			start+name+".put("+reset+`, "earliest")`+"\n  }")
		checkLines(t, consumer, "java ? after", start+"if (a) {\n      "+set+"\n    }\n  }",
			start+name+records+"\n    "+name+".putAll(more)\n  }")
	}
	checkLines(t, strings.Replace(consumer, "@", "val p = Properties()\n  @", 1),
		"java earliest after", "with(p) { put("+reset+`, "earliest") }`,
		"p.let { it["+reset+`] = "earliest" }`)
	checkLines(t, importJava+"KafkaConsumer(mapOf("+reset+` to "earliest")).@`,
		"java earliest after", "also { it.assign(partitions) }")
}

func TestAnIfAfterAnAssignmentIsNoPartOfItsValue(t *testing.T) {
	const around = "import confluent_kafka\ndef f():\n  c = {}\n  c['acks'] = @\n  Producer(c)"
	checkLines(t, around, "librdkafka all false", "'all'\n  if a:\n    g()")
	checkLines(t, around, "librdkafka ? false", "'all' if a else 0")
}

func TestOnlyARiskyValueCountsUnderAnApplicationsPrefix(t *testing.T) {
	checkLines(t, "@", "unknown 0 ?", "kafka.producer.acks=0", "shop.kafka.acks=0",
		"shop:\n  kafka:\n    required-acks: 0", "KAFKA_PRODUCER_ACKS=0")
	checkLines(t, "@", "unknown 0 ?; unknown 1 ?", "kafka.a.acks=0\nkafka.b.acks=1")
	checkLines(t, "@", "unknown ? ?", "kafka.producer.acks=all", "kafka.producer.callbacks=0")
}

func TestTerraformHasNoClientAndNoProperties(t *testing.T) {
	const topic = "resource \"kafka_topic\" \"a\" {\n  name = \"a\"\n  replication_factor = 3\n"
	checkLines(t, topic+"}\n@\nmodule \"m\" {\n  produce_to = [kafka_topic.a.name]\n}", "topic 3 ?",
		"moved {\n  from = kafka_topic.b\n}", "removed {\n  from   = kafka_topic.b\n}")
	checkLines(t, topic+"  @\n}", "topic 3 ?", "min.insync.replicas=2", `"min.insync.replicas" = 2`,
		"config = {\n    min.insync.replicas = 2\n  }")
	checkLines(t, "\n== a.tf\n"+topic+"}\n@", "topic 3 ?", "min.insync.replicas=2")
}

func TestSaramasNamesBesideAnotherClientAreNoProducer(t *testing.T) {
	const around = "func f() {\n\t@\n\tkgo.NewClient(kgo.RequiredAcks(kgo.AllISRAcks()))\n}"
	checkLines(t, around, "franz-go all true", "use(sarama.CompressionGZIP, c.Producer.Level)",
		"c.Producer.Return.Successes = true")
	checkLines(t, around, "sarama 1 false; franz-go all true",
		"sarama.NewSyncProducer(b, sarama.NewConfig())")
}

func TestABrokersListenersAreNoClient(t *testing.T) {
	listeners := []string{"listeners=PLAINTEXT://:9092", "listeners=A://:9092,CONTROLLER://:9093",
		"listeners = SSL://[::1]:9092,", "listeners=PLAINTEXT://${HOST}:9092",
		"listeners=SASL_SSL://kafka.local:9093", "advertised.listeners=PLAINTEXT://kafka:9092",
		"KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093"}
	checkLines(t, "@\ndefault.replication.factor=3\nmin.insync.replicas=2", "topic 3 2", listeners...)
	checkLines(t, "@\n== b\nreplication.factor=3", "topic 3 ?", listeners...)
	checkLines(t, "@\nbootstrap.servers=b\nacks=all\nmin.insync.replicas=2", "java all true",
		"listeners=http://:8083")
	checkLines(t, "node.id=1\nlisteners=PLAINTEXT://:9092\n@", "unknown ? ?; topic ? ?",
		"producer = kafka.connect(url)")
}
