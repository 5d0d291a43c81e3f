package settings

import (
	"slices"
	"testing"
)

// checkAny compares whether a test holds for any part of each text.
func checkAny(t *testing.T, test func(*Part) bool, want bool, texts ...string) {
	t.Helper()
	for _, text := range texts {
		s := readFiles(t, text)
		if slices.ContainsFunc(s.Parts, test) != want {
			t.Errorf("%q: got %t, with %s", text, !want, brief(s))
		}
		checkLink(t, s)
	}
}

func TestWhichInputIsSourceCode(t *testing.T) {
	isAsWritten := func(p *Part) bool { return p.IsAsWritten(Acks) || p.IsAsWritten(Replicas) }
	checkAny(t, isAsWritten, true, `p.put("acks", "all");`,
		"c, _ := kgo.NewClient(kgo.SeedBrokers(b))",
		`new NewTopic("a", 3, (short) 3);`, "\n== a.go\nconst settings = `\nacks=all\n`",
		"\n== a.py\n{\"acks\": \"all\"}",
		importJava+"var p = new Properties();\np.load(in);\nnew KafkaProducer<>(p);\n== b\nacks=all",
		"new DefaultKafkaProducerFactory<>(p.buildProducerProperties());"+carefulYAML)
	checkAny(t, isAsWritten, false, "acks=all", carefulYAML, `{"acks": "all", "retries": 9}`,
		`{"connector.class": "A", "producer.override.acks": "all"}`,
		"resource \"kafka_topic\" \"a\" {\n  name = \"a\"\n  replication_factor = 3\n}",
		"\n== a.conf\noutput {\n  kafka {\n    acks => \"all\"\n  }\n}",
		"KafkaTemplate<K, V> template;"+carefulYAML)
}

func TestAPlaceholdersDefaultIsProvisional(t *testing.T) {
	const profile = "\n#---\nspring.config.activate.on-profile=a\nspring.kafka.producer.acks=all"
	isProvisional := func(p *Part) bool { return p.IsProvisional(Acks) || p.IsProvisional(MinISR) }
	checkAny(t, isProvisional, true, "acks=${A:all}", "acks=${a}\na=${B:all}",
		"acks=all\n== b\nacks=${A:all}", "KAFKA_MIN_INSYNC_REPLICAS=${M:-2}",
		"spring.profiles.active=${P:a}"+profile)
	checkAny(t, isProvisional, false, "acks=${A:1}\n== .env\nA=all", "acks=${a}\na=all",
		"spring.profiles.active=a"+profile)
}

func TestWhatAnUnreadFileOfVariablesCouldSet(t *testing.T) {
	const (
		app      = "services:\n  app:\n    image: shop\n"
		envFile  = "    env_file: prod.env\n"
		ownAcks  = "    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: all\n"
		other    = "  b:\n    image: web\n" + envFile
		pod      = "kind: Pod\nspec:\n  containers:\n  - image: shop\n    envFrom:"
		fromMap  = "\n    - configMapRef: {name: more}"
		theMap   = "\n---\nkind: ConfigMap\nmetadata:\n  name: more\ndata:\n  A: b"
		database = "services:\n  db:\n    image: postgres:18\n" + envFile
	)
	isOpen := func(p *Part) bool { return p.IsUncertain(Acks) }
	checkAny(t, isOpen, true, app+envFile+carefulYAML, app+"    env_file: [a, b]"+carefulYAML,
		app+"    env_file:\n      - path: a\n        required: false"+carefulYAML,
		app+envFile+"== staging/prod.env\nA=b"+carefulYAML,
		app+ownAcks+other+"    environment: [SPRING_KAFKA_BOOTSTRAP_SERVERS=b]",
		pod+fromMap+carefulYAML, pod+fromMap+"\n    - secretRef: {name: more}"+theMap+carefulYAML,
		pod+"\n    {{- toYaml .Values.envFrom }}"+carefulYAML,
		"docker run --env-file a shop"+carefulYAML,
		app+envFile+"== b\nmp.messaging.outgoing.a.acks=all")
	checkAny(t, isOpen, false, app+envFile+ownAcks, app+ownAcks+other, database+carefulYAML,
		app+envFile+"== ./prod.env\nA=b"+carefulYAML, pod+fromMap+theMap+carefulYAML,
		pod+" []"+carefulYAML, app+envFile+"== b\nacks=all", oneBroker+envFile+carefulYAML,
		app+envFile+"== b\nProducerConfig values:\n\tacks = -1\n== c\nspring.kafka.client-id=a")

	const broker = oneBroker + envFile
	isMinimumOpen := func(p *Part) bool { return p.IsUncertain(MinISR) }
	checkAny(t, isMinimumOpen, true, broker+"== b\nnode.id=1\nmin.insync.replicas=2")
	checkAny(t, isMinimumOpen, false, broker+"    environment: [KAFKA_MIN_INSYNC_REPLICAS=2]",
		broker+"== b\nTopic: a ReplicationFactor: 3 Configs: min.insync.replicas=2",
		app+envFile+"== b\nnode.id=1\nmin.insync.replicas=2")

	const (
		ownMinimum = "    environment: [KAFKA_MIN_INSYNC_REPLICAS=2]\n"
		second     = "  k2:\n    image: apache/kafka\n"
	)
	checkAny(t, isMinimumOpen, false, broker+ownMinimum+second+envFile+ownMinimum,
		oneBroker+ownMinimum+second+envFile+ownMinimum, broker+ownMinimum+second+ownMinimum)
	checkAny(t, isMinimumOpen, true, broker+ownMinimum+second+envFile)
}

func TestWhichCommitsAreManual(t *testing.T) {
	isManual := func(p *Part) bool { return p.IsOpen(Commits) }
	checkAny(t, isManual, true, "enable.auto.commit=false", "enable.auto.commit=${A}",
		"enable.auto.offset.store=false", ackMode+"=manual_immediate",
		"spring.cloud.stream.kafka.bindings.a-in-0.consumer.ack-mode=MANUAL",
		"kgo.NewClient(kgo.DisableAutoCommit())", "AIOKafkaConsumer(enable_auto_commit=False)")
	checkAny(t, isManual, false, "enable.auto.commit=true", "connector.class=FileSink",
		"spring.kafka.consumer.enable-auto-commit=false", ackMode+"=record",
		"mp.messaging.incoming.a.topic=a", "enable.auto.commit=false\nconsumer.commits=after-work")
}
