package settings

// sample is a text and what it gives. want has NAME=VALUE@LINE for each value from the file, and
// NAME=? for each unknown one, in the order of Keys. warns has parts of warnings.
type sample struct{ name, text, want, warns string }

const (
	inFlight        = " " + InFlight
	unknownProducer = "acks=? enable.idempotence=? retries=?" + inFlight + "=?"
)

var samples = []sample{
	{"properties", `# a comment
acks=0
retries : 3
linger.ms 9
!enable.idempotence=false
request.timeout.ms=\
   8000
sasl.jaas.config=Login required \
   password="SECRET,retries=8";
path=/*
acks = -1`, "acks=all@11 retries=3@3 linger.ms=9@4 request.timeout.ms=8000@6",
		"another value at line 2"},
	{"typos", "ack=SECRET\nenable.idempotent=true\nmin.in.sync.replicas=2\nLinger_Ms=1\nretries=1",
		"acks=? retries=1@5",
		"may still pass|mean acks?|mean enable.idempotence?|mean min.insync.replicas?|mean linger.ms?"},
	{"a broker", `node.id=1
default.replication.factor=4
unclean.leader.election.enable=TRUE
offsets.topic.replication.factor=2
group.coordinator.append.linger.ms=3
request.timeout.ms=5
log.flush.interval.messages=1
log.retention.hours=168`,
		"replication.factor=4@2 unclean.leader.election.enable=true@3 flush.messages=1@7",
		"unclean elections"},
	{"a consumer", "group.id=g\nrequest.timeout.ms=305000\nmax.poll.records=7",
		"max.poll.records=7@3", ""},
	{"unmodelled", "transactional.id=SECRET\nisolation.level=read_uncommitted", "",
		"transactional.id is not modelled"},
	{"providers", "acks=${file:/SECRET:acks}\nretries=<SECRET>", "acks=? retries=?",
		"acks is unknown|retries is unknown"},

	{"Spring's YAML", `version: @project.version@
shop:
  wait: 7
  retries: 2
spring.kafka:
  properties:
    retries: 1
    max.poll.records: 3
  producer:
    properties:
      acks: ${ACKS:-1}
      linger:
        ms: ${shop.wait}
      "[request.timeout.ms]": ${SECRET}
    acks: 0
    retries: "6"
    enable-idempotence: false
  consumer:
    enableAutoCommit: on
    auto-commit-interval: 2S`, "acks=all@11 enable.idempotence=? " +
		"retries=6@16 linger.ms=7@13 request.timeout.ms=? " +
		"enable.auto.commit=true@19 auto.commit.interval.ms=2000@20 max.poll.records=3@8",
		"properties.enable.idempotence instead|placeholder's default|keeps throwing|ms is unknown|" +
			"may still pass"},
	{"Spring's variables", `export SPRING_KAFKA_PRODUCER_RETRIES="2"
SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET=none
spring.kafka.producer.retries=5
spring.kafka.producer.properties[linger.ms]=4
spring.kafka.consumer.max.poll.records=1
spring.kafka.producer.properties.min.insync.replicas=2`,
		"retries=2@1 linger.ms=4@4 auto.offset.reset=none@2",
		"Spring ignores|belongs to the topic|keeps throwing"},
	{"profiles", profiles, "retries=2@5", "profile prod. For another"},
	{"an application's own names", "shop:\n  kafka:\n    acks: -1\nKAFKA_RETRIES=0", unknownProducer,
		"names acks|names retries|rules of Java's"},

	{"Compose", `x-base: &base
  KAFKA_MIN_INSYNC_REPLICAS: ${ISR:-2}
  KAFKA_DEFAULT_REPLICATION_FACTOR: 1
services:
  one:
    environment:
      KAFKA_DEFAULT_REPLICATION_FACTOR: 2
      <<: *base
    healthcheck: {retries: 5}
  two:
    environment:
      - KAFKA_CFG_UNCLEAN_LEADER_ELECTION_ENABLE=true
      - KAFKA_SSL_KEY_PASSWORD=SECRET`,
		"replication.factor=2@7 min.insync.replicas=2@2 unclean.leader.election.enable=true@12",
		"placeholder's default|unclean elections"},
	{"internal topics", "docker run -d \\\n -e KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 kafka", "",
		""},
	{"Strimzi", `kind: KafkaTopic
metadata: {name: bills}
spec:
  config:
    min.insync.replicas: 3
---
kind: Kafka
spec:
  kafka:
    replicas: 9
    config:
      default.replication.factor: 4
      min.insync.replicas: 2
kind: Deployment
spec:
  replicas: 8`, "replication.factor=4@12 min.insync.replicas=3@5", ""},
	{"Kubernetes", `data:
  client.properties: |
    # a comment
    retries=4
{{- if .Values.on }}
env:
- name: KAFKA_MIN_INSYNC_REPLICAS
  value: {{ .Values.isr | quote }}
- name: KAFKA_DEFAULT_REPLICATION_FACTOR
  value: "2"`, "retries=4@4 replication.factor=2@10 min.insync.replicas=?", "is unknown"},

	{"a log", "app | \x1b[32mINFO\x1b[0m ProducerConfig values: \napp | \tacks = -1\ndb | ready\n" +
		"app | \tdelivery.timeout.ms = 120000\napp | \trequest.timeout.ms = 300000\n" +
		"app | \ttransactional.id = null\napp | \n" +
		"app | AdminClientConfig values:\napp | \tretries = 1\n" +
		"ConsumerConfig values:\n\trequest.timeout.ms = 1\n\tenable.auto.commit = false\n\nlinger.ms = 2",
		"acks=all@2 request.timeout.ms=300000@5 | linger.ms=2@14 enable.auto.commit=false@12 " +
			"consumer.commits=?", ""},
	{"kafka-configs", `Dynamic configs for topic bills are:
  min.insync.replicas=2 sensitive=false synonyms={DEFAULT_CONFIG:min.insync.replicas=1}
All configs for broker 1 are:
  min.insync.replicas=3 sensitive=false synonyms={}`, "min.insync.replicas=2@2", ""},
	{"kafka-topics", topics, "replication.factor=3@1 min.insync.replicas=2@1 | replication.factor=3@4",
		""},
	{"a command", "$ kafka-topics.sh --create --topic t \\\n --replication-factor 2 " +
		"--config min.insync.replicas=2", "replication.factor=2@2 min.insync.replicas=2@2", ""},

	{"Java", `class Till {
  int retries = 9;
  void start() {
    p.put("url", "SSL://SECRET"); p.put(ProducerConfig.ACKS_CONFIG, "all");
    // p.put(ACKS_CONFIG, "0");
    p.put(MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
        2);
    p.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, 5);
    p.put("retries", env.get("retries", "1"));
    p.putAll(Map.of("linger.ms", 1_000L, "retry.backoff.ms", 2 * 100));
  }
}
/*
linger.ms=1
*/`, "acks=all@4 retries=?" + inFlight + "=2@6 linger.ms=1000@10 retry.backoff.ms=?",
		"retries is unknown|backoff.ms is unknown"},
	{"Python", `try:
    retries = 7
    conf = {
        'sasl.password': 'SECRET#', 'request.required.acks': -1,
        # 'linger.ms': 1,
        "auto.offset.reset": "smallest"
    }
conf['enable.auto.commit'] = False`,
		"acks=all@4 enable.auto.commit=false@8 auto.offset.reset=earliest@6 consumer.commits=?",
		"rules of Java's"},
	{"Kotlin", `val p = mapOf(RETRIES_CONFIG to 3, "linger.ms" to "8")`,
		"retries=3@1 linger.ms=8@1", ""},
	{"an annotation", `@Listener(properties = {"max.poll.records=2", "retries=" + n})`,
		"max.poll.records=2@1", ""},
	{"an indexed constant", `p[ProducerConfig.LINGER_MS_CONFIG] = "1"`, "linger.ms=1@1", ""},
	{"C#", "var c = new ProducerConfig { Acks = Acks.Leader };", "acks=1@1",
		"rules of Java's"},
	{".NET's JSON", `{"Kafka": {"Acks": "Leader"}}`, unknownProducer, "names acks|rules of Java's"},
	{"a program's own retries", "import os\nretries = 0\n@task(retries=0)\nf({'linger.ms': 1})",
		"linger.ms=1@4", ""},
	{"topics in code", `new NewTopic("a", 3, (short) 1); TopicBuilder.name("b").replicas(1);`,
		"replication.factor=1@1", ""},
	{"two commands", "kafka-topics --topic a --replication-factor 2 && kafka-topics --topic b " +
		"--replication-factor 1\nKAFKA_CREATE_TOPICS=c:1:1",
		"replication.factor=2@1 | replication.factor=1@1",
		""},
	{"settings inside variables", `- value: -Xmx1g -Dspring.kafka.producer.retries=2
  name: JAVA_OPTS
SPRING_APPLICATION_JSON='{"spring": {"kafka.consumer.max-poll-records": 1_000}}'`,
		"retries=2@1 max.poll.records=1000@3", "keeps throwing"},
	{"a JSON log", `{"message":"ProducerConfig values: \n\tretries = 1\n"}`, "retries=1@1", ""},
	{"another client", "from kafka import KafkaProducer\np = KafkaProducer(linger_ms=8)",
		"acks=? enable.idempotence=? linger.ms=8@2", "rules of Java's"},

	{"a mixture", "Here is what we run:\n```yaml\nspring:\n  kafka.producer.retries: 2\n" +
		"Topic: t  ReplicationFactor: 2\nConfigs: min.insync.replicas=2\n```\nConsumer:\n" +
		"  max.poll.records=4\np.put(\"linger.ms\", 3);",
		"retries=2@4 | linger.ms=3@10 replication.factor=2@5 min.insync.replicas=2@6 " +
			"max.poll.records=4@9",
		"keeps throwing"},
	{"invalid YAML", "a:\n  b: *SECRET\nretries=1", "retries=1@3", "YAML near this line is invalid"},
}

const profiles = `spring.profiles.active=prod
spring.kafka.producer.retries=1
#---
spring.config.activate.on-profile=prod & !(eu | us)
spring.kafka.producer.retries=2
---
spring:
  config.activate.on-profile: [dev, test]
  kafka.producer.retries: 3`

const topics = `Topic: bills	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: bills	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1
Topic: __consumer_offsets	PartitionCount: 1	ReplicationFactor: 1	Configs: cleanup.policy=compact
Topic: orders	PartitionCount: 1	ReplicationFactor: 3	Configs: `
