package settings

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/tool/audit/internal/scan"
)

// brief has a phrase for each part: a producer's client, acks and idempotence; a topic's
// replicas and minimum; a consumer's client, reset and commits. An open value is "?".
func brief(s *Settings) string {
	if s.Refused != "" {
		return "refused"
	}
	shown := map[scan.Side][]string{scan.Producer: {Acks, Idempotence}, scan.Topic: {Replicas, MinISR},
		scan.Consumer: {Reset, Commits}}
	var all []string
	for _, p := range s.Parts {
		text := string(p.Client())
		if p.Side == scan.Topic {
			text = "topic"
		}
		for _, name := range shown[p.Side] {
			if p.IsOpen(name) {
				text += " ?"
			} else {
				text += " " + strings.TrimSuffix(p.Text(name), "-work")
			}
		}
		if !p.IsAbsent {
			all = append(all, text)
		}
	}
	return strings.Join(all, "; ")
}

// readFiles splits a text at each line "== NAME".
func readFiles(t *testing.T, text string) *Settings {
	t.Helper()
	var files []scan.File
	for file := range strings.SplitSeq("first\n"+text, "\n== ") {
		name, data, _ := strings.Cut(file, "\n")
		files = append(files, scan.File{Name: name, Data: []byte(data)})
	}
	s, err := Read(files, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

const (
	importJava    = "import org.apache.kafka.clients.producer.*;\n"
	importKafkaGo = "import \"github.com/segmentio/kafka-go\"\n"
	importKafkaJS = "const { Kafka } = require('kafkajs')\n"
	newSarama     = "c := sarama.NewConfig()\n"
	carefulYAML   = "\n== application.yml\nspring.kafka:\n  producer.acks: all\n" +
		"  consumer.auto-offset-reset: earliest"
	oneBroker = "services:\n  k:\n    image: apache/kafka:4.1.0\n"
)

var programs = []struct{ name, text, want string }{
	{"Sarama's defaults", newSarama + "p, err := sarama.NewSyncProducer(brokers, c)",
		"sarama 1 false"},
	{"Sarama without a config", "p, _ := sarama.NewAsyncProducer(brokers, nil)", "sarama 1 false"},
	{"Sarama with a config from elsewhere", "p, _ := sarama.NewSyncProducer(b, load())", "sarama ? ?"},
	{"careful Sarama", newSarama + "c.Producer.RequiredAcks = sarama.WaitForAll\n" +
		"c.Producer.Idempotent = true\nc.Net.MaxOpenRequests = 1", "sarama all true"},
	{"Sarama implies nothing", newSarama + "c.Producer.Idempotent = true", "refused"},
	{"a stand-in causes no refusal", newSarama + "c.Producer.Idempotent = true\n" +
		"c.Net.MaxOpenRequests = 1\nc.Producer.RequiredAcks = level", "sarama ? true"},
	{"a branch", newSarama + "if safe {\n\tc.Producer.RequiredAcks = sarama.WaitForAll\n}",
		"sarama ? false"},
	{"two functions with one name for their configs", "func a() {\n\t" + newSarama +
		"\tc.Producer.RequiredAcks = sarama.WaitForAll\n\tsarama.NewSyncProducer(b, c)\n}\n" +
		"func b() {\n\t" + newSarama + "\tsarama.NewAsyncProducer(b, c)\n}",
		"sarama all false; sarama 1 false"},
	{"Sarama's group", newSarama + "g, _ := sarama.NewConsumerGroup(b, id, c)", "sarama latest after"},

	{"a second writer that sets nothing", "a := &kafka.Writer{RequiredAcks: kafka.RequireAll}\n" +
		"b := &kafka.Writer{Topic: t}", "kafka-go all false; kafka-go 0 false"},
	{"a result type is no writer", importKafkaGo + "func open() *kafka.Writer {\n" +
		"\treturn &kafka.Writer{\n\t\tRequiredAcks: kafka.RequireAll,\n\t}\n}", "kafka-go all false"},
	{"NewWriter", "w := kafka.NewWriter(kafka.WriterConfig{RequiredAcks: 0})", "kafka-go all false"},
	{"a field after NewWriter", "w := kafka.NewWriter(kafka.WriterConfig{})\n" +
		"w.RequiredAcks = kafka.RequireNone", "kafka-go 0 false"},
	{"Async", "w := &kafka.Writer{RequiredAcks: -1, Async: true}", "kafka-go 0 false"},
	{"Async with a completion", "w := &kafka.Writer{RequiredAcks: -1, Async: true, Completion: done}",
		"kafka-go all false"},
	{"code without its indentation", "w := &kafka.Writer{\nRequiredAcks: -1,\nAsync: true,\n" +
		"Completion: func(_ []kafka.Message, err error) { log.Print(err) },\n}", "kafka-go all false"},
	{"ReadMessage", "r := kafka.NewReader(kafka.ReaderConfig{GroupID: g, MaxAttempts: 1})\n" +
		"m, _ := r.ReadMessage(ctx)", "kafka-go earliest before"},
	{"a reader whose loop is not shown", "kafka.NewReader(kafka.ReaderConfig{GroupID: g})",
		"kafka-go earliest ?"},
	{"a reader without a group", "r := kafka.NewReader(kafka.ReaderConfig{Partition: 0})\n" +
		"m, _ := r.ReadMessage(ctx)", "kafka-go earliest after"},
	{"FetchMessage", "r := kafka.NewReader(kafka.ReaderConfig{GroupID: g})\n" +
		"m, _ := s.reader.FetchMessage(ctx)\nsocket.ReadMessage()", "kafka-go earliest ?"},

	{"franz-go's options", "opts := []kgo.Opt{kgo.SeedBrokers(b...), kgo.DisableIdempotentWrite()}\n" +
		"opts = append(opts, kgo.RequiredAcks(kgo.LeaderAck()))\nc, _ := kgo.NewClient(opts...)",
		"franz-go 1 false"},
	{"franz-go's defaults", "c, _ := kgo.NewClient(kgo.SeedBrokers(seeds...))",
		"franz-go all true; franz-go earliest after"},
	{"franz-go's options from elsewhere", "c, _ := kgo.NewClient(opts...)\nc.Produce(r)",
		"franz-go ? ?"},
	{"a greedy commit", "kgo.NewClient(kgo.GreedyAutoCommit(),\n" +
		"  kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()))", "franz-go latest before"},

	{"two sends", importKafkaJS + "const p = k.producer()\nawait p.send({ acks: -1 })\n" +
		"await p.send({ acks: 0 })", "kafkajs all false; kafkajs 0 false"},
	{"a class", importKafkaJS + "class A {\n  constructor() {\n" +
		"    this.#c = k.consumer({ groupId, retry: { retries: 0 } })\n  }\n  async run() {\n" +
		"    await this.#c.subscribe({ fromBeginning: true })\n  }\n}", "kafkajs earliest after"},
	{"a send in another file", "\n== a.js\n" + importKafkaJS + "export const p = k.producer()\n" +
		"== b.js\np.send({ acks: 1 })", "kafkajs 1 false"},
	{"two subscriptions", importKafkaJS + "const c = k.consumer({ groupId: 'g' })\n" +
		"c.subscribe({ topic: 'a', fromBeginning: true })\nc.subscribe({ topic: 'b' })",
		"kafkajs earliest after; kafkajs latest after"},
	{"an option in the wrong call", importKafkaJS + "k.producer().send({ idempotent: true })",
		"kafkajs all false"},
	{"a shorthand property", importKafkaJS + "k.producer().send({ topic, acks })", "kafkajs ? false"},

	{"kafka-python's versions differ", "from kafka import KafkaProducer\nKafkaProducer()",
		"kafka-python ? ?"},
	{"kafka-python's versions agree", "from kafka import KafkaProducer\nKafkaProducer(acks=1)",
		"kafka-python 1 false"},
	{"a dictionary of arguments", "conf = {'acks': 'all'}\np = AIOKafkaProducer(**conf)",
		"aiokafka all false"},
	{"a dictionary of which only a part is passed", "conf = {'acks': 'all', 'b': 'b'}\n" +
		"p = AIOKafkaProducer(bootstrap_servers=conf['b'])", "aiokafka ? false"},
	{"arguments from elsewhere", "p = AIOKafkaProducer(**load())", "aiokafka ? ?"},
	{"a variable that is never passed", "import aiokafka\nacks = 'all'\np = AIOKafkaProducer()",
		"aiokafka ? false"},
	{"aiokafka", "AIOKafkaProducer(enable_idempotence=True)\nAIOKafkaConsumer('t')",
		"aiokafka all true; aiokafka latest before"},

	{"two maps", importJava + `a.put(ENABLE_IDEMPOTENCE_CONFIG, true); b.put(ACKS_CONFIG, "1");`,
		"java all true; java 1 false"},
	{"one map for two producers", importJava + `p.put("acks", "0"); open(p); p.put("acks", "all");`,
		"java 0 false; java all true"},
	{"properties from a file", importJava + "var p = new Properties();\np.load(in);\n" +
		"var k = new KafkaProducer<>(p);", "java ? ?"},
	{"that file", importJava + "var p = new Properties();\np.load(in);\n" +
		"var k = new KafkaProducer<>(p);\n== p.properties\nacks=all", "java all true"},
	{"an old client",
		"linger.ms=1\n== build.gradle\nimplementation(\"org.apache.kafka:kafka-clients:2.8.1\")",
		"java ? ?"},
	{"Rust", "use rdkafka::ClientConfig;\nlet p: FutureProducer = ClientConfig::new()\n" +
		"    .set(\"bootstrap.servers\", b)\n    .set(\"acks\", \"1\")\n    .create();",
		"librdkafka 1 false"},
	{"Rust's defaults", "use rdkafka::ClientConfig;\n" +
		`let p: FutureProducer = ClientConfig::new().set("bootstrap.servers", b).create();`,
		"librdkafka all false"},
	{"librdkafka without its import", `c = Consumer({"group.id": "g"})`, "librdkafka latest before"},
	{"C", `if (rd_kafka_conf_set(c, "acks", "all", e, n) != OK) { return 1; }` + "\n" +
		`if (rd_kafka_conf_set(c, "enable.idempotence", "true", e, n) != OK) { return 1; }`,
		"librdkafka all true"},
	{".NET's binding", "using Confluent.Kafka;\nvar c = new ProducerConfig();\nsection.Bind(c);",
		"librdkafka ? ?"},
	{"an imported file", "spring.config.import=a.yml\nspring.kafka.producer.retries=9", "spring ? ?"},
	{"a tool's file", "kafka-console-producer --producer.config a.properties", "java ? true"},
	{"a list as a value", "SPRING_KAFKA_PRODUCER_ACKS: [0, all]", "spring ? true"},
	{"a template in the place of a key", "spring.kafka.producer:\n  retries: 9\n  {{ toYaml .acks }}",
		"spring ? true"},
	{"sections", "[a]\nacks=1\n[b]\nacks=all", "java 1 false; java all true"},
	{"two files", "acks=0\n== second\nacks=all", "java 0 false; java all true"},
	{"two logs", "ProducerConfig values:\n\tacks = 1\nProducerConfig values:\n\tacks = -1",
		"java 1 false; java all true"},
	{"a list of producers", "- acks: 0\n- acks: all", "java 0 false; java all true"},

	{"a factory beside the YAML", `new DefaultKafkaProducerFactory<>(Map.of(ACKS_CONFIG, "1"));` +
		carefulYAML, "spring all true; spring 1 false; spring earliest after"},
	{"a factory that reads the YAML",
		"new DefaultKafkaConsumerFactory<>(p.buildConsumerProperties());" +
			carefulYAML, "spring all true; spring earliest after"},
	{"two applications", "\n== a/application.yml\nspring.kafka.producer.acks: 0" + carefulYAML,
		"spring 0 false; spring all true; spring earliest after"},
	{"a profile that may be the one", "\n== application-prod.yml\nspring.kafka.producer.acks: 0" +
		carefulYAML, "spring ? true; spring earliest after"},
	{"SmallRye", "mp.messaging.outgoing.a.topic=a\nmp.messaging.outgoing.b.acks=0\n" +
		"%prod.mp.messaging.outgoing.b.acks=all\n%dev.mp.messaging.outgoing.b.acks=0\n" +
		"mp.messaging.incoming.c.enable.auto.commit=true\nkafka.auto.offset.reset=earliest",
		"smallrye 1 false; smallrye all true; smallrye earliest before"},
	{"Cloud Stream", "spring.cloud.stream.bindings:\n  f-out-0.destination: a\n  f-in-0.group: g",
		"spring-cloud-stream 1 false; spring-cloud-stream earliest after"},
	{"Cloud Stream's precedence", "spring.cloud.stream:\n  kafka.binder.requiredAcks: 0\n" +
		"  bindings.a-out-0.destination: a\n  kafka.bindings.b-out-0.producer.configuration.acks: 1\n" +
		"spring.kafka.producer.acks: all",
		"spring-cloud-stream all true; spring-cloud-stream 1 false"},
	{"a source connector", `{"connector.class": "Db", "heartbeat.interval.ms": "60000"}`,
		"connect all false"},
	{"a worker and connectors", "offset.storage.topic=o\nproducer.acks=1\n== a\nconnector.class=A\n" +
		"== b\nconnector.class=B\nproducer.override.acks=0\n== c\nconnector.class=FileSink",
		"connect 1 false; connect 0 false; connect earliest after"},

	{"a client in no table", "require 'kafka'\nk = Kafka.new(b)\nk.producer.produce(m)",
		"unknown ? ?"},
	{"Logstash", "output {\n  kafka {\n    acks => \"1\"\n  }\n}", "unknown 1 ?"},
	{"Filebeat", "output.kafka:\n  required_acks: 1", "unknown 1 ?"},
	{"a shipper's defaults", "[OUTPUT]\n    Name kafka\n\nnode.id=1\nmin.insync.replicas=2",
		"unknown ? ?; topic ? 2"},
	{"a sentence is no client", "Here is our Kafka producer.\nacks=all", "java all true"},

	{"a topic's setting in a client's file", "bootstrap.servers=b\nacks=all\nmin.insync.replicas=2",
		"java all true"},
	{"a topic's setting in a client's code", `p.put("min.insync.replicas", 2); p.put("acks", "all");`,
		"java all true"},
	{"a topic's setting in a client's YAML", "spring.kafka.properties.min.insync.replicas: 2\n" +
		"spring.kafka.producer.acks: all", "spring all true"},
	{"Terraform", "resource \"kafka_topic\" \"a\" {\n  name = \"a\"\n  replication_factor = 1\n}\n" +
		"resource \"kafka_topic\" \"b\" {\n  name = \"b\"\n  replication_factor = 3\n" +
		"  config = {\n    \"min.insync.replicas\" = \"2\"\n  }\n}", "topic 1 ?; topic 3 2"},
	{"a here document", "resource \"msk\" \"a\" {\n  properties = <<-EOT\n" +
		"    default.replication.factor = 1\n    min.insync.replicas = 1\n  EOT\n}", "topic 1 1"},
	{"Helm", "controller.replicaCount: 3\nextraConfig: |\n  min.insync.replicas=2\n" +
		"topics:\n  - name: a\n    replicationFactor: 1", "topic 1 2"},
	{"a builder", `TopicBuilder.name("a").replicas(3).config(MIN_IN_SYNC_REPLICAS_CONFIG, "2");` +
		`TopicBuilder.name("b").build();`, "topic 3 2; topic ? ?"},
	{"replicas as an argument", "admin.CreateTopic(ctx, 3, 1, nil, name)\n== b\n" +
		"default.replication.factor=3", "topic ? ?"},
	{"one broker among other services", oneBroker +
		"  init:\n    image: apache/kafka\n    command: sleep\n" +
		"  ui:\n    image: provectuslabs/kafka-ui\n    deploy: {replicas: 2}\n" +
		"  c:\n    image: apache/kafka\n    environment: [KAFKA_PROCESS_ROLES=controller]\n" +
		"== b\nTopic: a ReplicationFactor: 3", "topic 1 ?"},
	{"brokers in invalid YAML", oneBroker + "   a: [\n== b\nacks=all\nreplication.factor=3",
		"java all true; topic ? ?"},
	{"a producer at its defaults", "key.serializer=a\n== b\nreplication.factor=3",
		"java all true; topic 3 ?"},
	{"two brokers", oneBroker + "  l:\n    image: apache/kafka", "topic ? ?"},
	{"no broker", "services:\n  a:\n    image: shop\n== b\nreplication.factor=3", "topic 3 ?"},
	{"lines that are something else", "acks=all\nspring.datasource.hikari.auto-commit=true\n" +
		"offsets.topic.replication.factor=1\ncallbacks=2\n# acks=0\n---\nkind: Deployment\nspec:\n" +
		"  replicas: 1\nlog.info(\"acks=0 is fast\"); // acks=0", "java all true"},
}

func TestEachProducerTopicAndConsumer(t *testing.T) {
	for _, c := range programs {
		s := readFiles(t, c.text)
		if got := brief(s); got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s\n%s %v", c.name, got, c.want, s.Refused, s.Warnings)
		}
		checkLink(t, s)
	}
}

func TestAFactoryThatIgnoresTheYAMLGetsAWarning(t *testing.T) {
	for argument, want := range map[string]bool{`Map.of(GROUP_ID_CONFIG, "g")`: true,
		"p.buildConsumerProperties()": false} {
		s := readFiles(t, "new DefaultKafkaConsumerFactory<>("+argument+");"+carefulYAML)
		if strings.Contains(fmt.Sprint(s.Warnings), "ignores spring.kafka.consumer") != want {
			t.Errorf("%s: %v", argument, s.Warnings)
		}
	}
}

func TestAnAnswerLeavesShownValuesAlone(t *testing.T) {
	s := mustPaste(t, "- acks: 1\n- acks: ${X}", Options{Assume: values{Acks: "all"}})
	if got := brief(s); got != "java 1 false; java all true" {
		t.Error(got)
	}
}

func TestEqualTopicsAreOnePartAndTooManyKindsAreRefused(t *testing.T) {
	var threeKinds, allDifferent string
	for i := range MaxCombinations {
		threeKinds += fmt.Sprintf("Topic: t%d ReplicationFactor: %d\n", i, 1+i%3)
		allDifferent += fmt.Sprintf("Topic: t%d ReplicationFactor: %d\n", i, 1+i)
	}
	if got := brief(mustPaste(t, threeKinds, Options{})); got != "topic 1 ?; topic 2 ?; topic 3 ?" {
		t.Error(got)
	}
	if _, err := paste(allDifferent, Options{}); !strings.Contains(fmt.Sprint(err), "combinations") {
		t.Error(err)
	}
}
