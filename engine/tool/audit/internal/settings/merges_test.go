package settings

import (
	"strings"
	"testing"
)

// mergeCases has statements that build the settings c, in which ACKS stands for the text that sets
// acks=all and x for something that the code does not show. "; " separates statements.
type mergeCases struct {
	client, around, acks string

	hidden []string // x may replace a risky default
	shown  []string // x does not reach the client
}

var merges = map[string]mergeCases{
	"Scala": {
		client: "java", acks: `Map("acks" -> "all")`,
		around: importJava + "def f() = {\n  @\n  new KafkaProducer[K, V](c.asJava)\n}",
		hidden: []string{"val c = ACKS ++ x.more", "val c = ACKS ++\n    x", "val c = ACKS\n    ++ x",
			`val c = Map[K, V]("acks" -> "all") ++ x()`, "val b = ACKS; val c = b ++ x",
			"val c = mutable.ACKS; c ++= x", "val c = ACKS.concat(x)", "val c = ACKS; c.addAll(x)",
			`val c = ACKS ++ Map("a" -> b) ++ x`, "val c = ACKS ++ (if (a) x else Map())",
			"val c = ACKS; x.foreach { case (k, v) => c(k) = v }",
			"val c = ACKS; x.foreach(e => c.put(e._1, e._2))",
			"val c = x ++ ACKS", "val c = x() ++ ACKS", "val b = ACKS; val c = x ++ b",
			"val c = x().concat(ACKS)",
			`val c = x + ("acks" -> "all")`},
		shown: []string{`val c = ACKS ++ Map("a" -> x)`, `val c = ACKS + ("a" -> x)`,
			`val b = Map("a" -> x); val c = ACKS ++ b`, `val c = ACKS + ("a" -> (x + y))`,
			`val c = ACKS ++ (if (x) Map("a" -> b) else Map())`},
	},
	"Kotlin": {
		client: "java", acks: `mapOf("acks" to "all")`,
		around: importJava + "fun f() {\n  @\n  KafkaProducer<K, V>(c)\n}",
		hidden: []string{"val c = ACKS.plus(x)", "val b = ACKS; val c = b + x",
			"val c = ACKS; c += x", `val c = Properties().apply { put("acks", "all") } + x`,
			"val c = Properties().apply { putAll(ACKS); x.forEach { (k, v) -> put(k, v) } }",
			"val c = Properties().apply { putAll(ACKS); this += x }",
			"val c = x().plus(ACKS)", "val c = x.plus(ACKS)",
			"val c = x + ACKS", `val c = x().also { it["acks"] = "all" }`,
			`val c = x.apply {; put("acks", "all"); }`,
			"val c = Properties().also { it.putAll(x); it.putAll(ACKS) }"},
		shown: []string{`val c = ACKS + mapOf("a" to x)`, `val c = ACKS; c += "a" to x`},
	},
	"Java": {
		client: "java", acks: `c.put("acks", "all")`,
		around: importJava + "void f() {\n  var c = new Properties();\n  @\n  new KafkaProducer<>(c);\n}",
		hidden: []string{"ACKS; c.loadFromXML(x)", "ACKS; c << x",
			"var in = new FileInputStream(x); ACKS; c.load(in)",
			"var b = new Properties(); b.load(x); ACKS; c.putAll(b)",
			"ACKS; c.putAll(new HashMap<>(x))",
			"c.load(x); ACKS", "c = new HashMap<>(x); ACKS",
			`var b = Map.of("acks", "all"); c.putAll(x); c.putAll(b)`,
			`var b = x(); b.put("acks", "all"); c.putAll(b)`},
		shown: []string{"ACKS; x.putAll(c)", `ACKS; c.putAll(Map.of("a", x))`,
			"ACKS; c.putIfAbsent(x, y)", `var s = x + y; ACKS; c.put("client.id", s)`,
			`var s = x.concat(y); ACKS; c.put("client.id", s)`, "c = new HashMap<>(16); ACKS"},
	},
	"Python": {
		client: "librdkafka", acks: "{'acks': 'all'}",
		around: "import confluent_kafka\ndef f():\n  @\n  Producer(c)",
		hidden: []string{"b = ACKS; c = b | x", "c = ACKS; c = c | x", "c = ACKS | (x or {})",
			"b = ACKS; c = {**b, **x}", "b = ACKS; c = dict(b, **x)", "c = ACKS; c[k.lower()] = v",
			"c = ACKS; c.update({k: v for k, v in x})",
			"c = x | ACKS", "c = x(); c |= ACKS", "b = ACKS; c = {**x, **b}",
			"c = x.kafka; c['acks'] = 'all'", "c = dict(x); c.update(ACKS)"},
		shown: []string{"c = ACKS | {'a': x}", "c = ACKS; c |= {'a': x}", "b = {}; c = ACKS | b",
			"c = ACKS; d = c | x"},
	},
	"JavaScript": {
		client: "librdkafka", acks: "{ 'acks': 'all' }",
		around: "const Kafka = require('node-rdkafka');\nfunction f() {\n  @\n" +
			"  new Kafka.Producer(c);\n}",
		hidden: []string{"const c = Object.assign(ACKS, x)", "const c = _.merge({}, ACKS, x)",
			"let c = ACKS; c = Object.assign({}, c, x)", "const c = ACKS; Object.assign(c, {}, x)",
			"const c = { ...ACKS, ...(x || {}) }", "const c = { ...ACKS, ...(a ? x : {}) }",
			"const c = { 'acks': 'all', [k]: v }",
			"const c = Object.assign({}, x, ACKS)", "const c = { ...x, ...ACKS }",
			"const c = x(); Object.assign(c, ACKS)"},
		shown: []string{"const c = Object.assign(ACKS, { a: x })", "const c = ACKS; Object.assign(x, c)",
			"const c = { ...ACKS, ...(x ? { a: 1 } : {}) }", "const c = { ...ACKS, ...(x && { a }) }"},
	},
	"Go": {
		client: "librdkafka", acks: `c := kafka.ConfigMap{"acks": "all"}`,
		around: "func f() {\n  @\n  kafka.NewProducer(&c)\n}",
		hidden: []string{"ACKS; maps.Copy(*c, x)", "ACKS; maps.Insert(c, x)", "ACKS; (*c)[k] = v",
			"ACKS; err := json.Unmarshal(x, &c)", "ACKS; err := mergo.Merge(&c, x)",
			`c := kafka.ConfigMap{}; json.Unmarshal(x, &c); c["acks"] = "all"`},
		shown: []string{"ACKS; maps.Copy(x, c)", "ACKS; json.Unmarshal(c, &x)"},
	},
	"Ruby": {
		client: "librdkafka", acks: "{ 'acks' => 'all' }",
		around: "require 'rdkafka'\ndef f\n  @\n  Rdkafka::Config.new(c).producer\nend",
		hidden: []string{"c = ACKS.merge({}, x)", "b = ACKS; c = b.merge(x)",
			"c = x.merge(ACKS)", "c = x().merge(ACKS)"},
		shown: []string{"c = ACKS.merge('a' => x)"},
	},
	"PHP": {
		client: "librdkafka", acks: "['acks' => 'all']", around: "use RdKafka\\Conf;\n@",
		hidden: []string{"$c = array_merge(ACKS, $x)", "$c = ACKS; $c = array_replace($c, $x)",
			"$c = array_merge($x, ACKS)"},
	},
}

// Java's producer has no risky default, so its cases build a consumer instead.
var asJavaConsumer = strings.NewReplacer("KafkaProducer", "KafkaConsumer", `"acks"`, `"group.id"`)

func TestAMergeMakesARiskyDefaultUnknown(t *testing.T) {
	for language, c := range merges {
		t.Run(language, func(t *testing.T) {
			expand, adapt := strings.NewReplacer("ACKS", c.acks, "; ", "\n  "), strings.NewReplacer()
			wantHidden, wantShown := "librdkafka all ?", "librdkafka all false"
			if c.client == "java" {
				adapt, wantHidden, wantShown = asJavaConsumer, "java ? after", "java latest after"
			}
			for want, lines := range map[string][]string{wantHidden: c.hidden, wantShown: c.shown} {
				for _, line := range lines {
					checkLines(t, adapt.Replace(c.around), want, adapt.Replace(expand.Replace(line)))
				}
			}
		})
	}
}

func TestMergesWithClientsThatHaveTheirOwnOptions(t *testing.T) {
	checkLines(t, importKafkaJS+"@", "kafkajs all ?", "k.producer(Object.assign({ retries: 9 }, x))")
	checkLines(t, importKafkaJS+"const c = k.consumer({ groupId })\n@", "kafkajs ? after",
		"c.subscribe({ topic, ...x })")
	checkLines(t, newSarama+"c.Producer.Retry.Max = 9\n@\nsarama.NewSyncProducer(b, c)",
		"sarama ? ?", "yaml.Unmarshal(x, c)", "mergo.Merge(c, x)")
}

func TestAMergeCountsOutsideTheFunctionThatMakesTheClient(t *testing.T) {
	checkLines(t, "import confluent_kafka\nb = {'acks': 'all'}\n@", "librdkafka all ?",
		"c = b | x\nProducer(c)", "Producer(b | x)", "def f(x):\n  return b | x",
		"def f(x):\n  return {**b, **x}")
}

func TestASettingInAConditionalOperandIsUnknown(t *testing.T) {
	checkLines(t, importKafkaJS+"k.producer(@)", "kafkajs all ?",
		"{ ...(prod ? { idempotent: true } : {}) }", "{ ...(test ? {} : { idempotent: true }) }",
		"{ ...(!test && { idempotent: true }) }")
	checkLines(t, importKafkaJS+"k.producer(@)", "kafkajs all true",
		"{ ...(prod ? { a: 1 } : {}), idempotent: true }", "{ ...({ idempotent: true }) }")
	checkLines(t, importKafkaJS+"k.producer(@)", "kafkajs all ?",
		"{ ...prod && { idempotent: true } }", "Object.assign({}, prod ? { idempotent: true } : {})")
	checkLines(t, "import confluent_kafka\n@\nProducer(c)", "librdkafka all ?",
		"c = {**({'enable.idempotence': True} if prod else {})}",
		"c = {'a': 1} | ({'enable.idempotence': True} if prod else {})",
		"c = {'a': 1}\nc.update({'enable.idempotence': True} if prod else {})")
	checkLines(t, importJava+"@\nKafkaProducer<K, V>(c)", "java all ?",
		`val c = mapOf("acks" to "all") + (if (a) mapOf("enable.idempotence" to false) else mapOf())`)
}
