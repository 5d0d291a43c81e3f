package settings

import (
	"strings"
	"testing"
)

// mergeCases has statements that build the settings c, in which ACKS stands for the text that sets
// acks=all and x for something that the code does not show. "; " separates statements.
type mergeCases struct {
	client, around, acks string

	overridden []string // x may override acks
	overriding []string // acks overrides x, which leaves only the other settings unknown
	shown      []string // x does not reach the client
}

var merges = map[string]mergeCases{
	"Scala": {
		client: "java", acks: `Map("acks" -> "all")`,
		around: importJava + "def f() = {\n  @\n  new KafkaProducer[K, V](c.asJava)\n}",
		overridden: []string{"val c = ACKS ++ x.more", "val c = ACKS ++\n    x", "val c = ACKS\n    ++ x",
			`val c = Map[K, V]("acks" -> "all") ++ x()`, "val b = ACKS; val c = b ++ x",
			"val c = mutable.ACKS; c ++= x", "val c = ACKS.concat(x)", "val c = ACKS; c.addAll(x)",
			`val c = ACKS ++ Map("a" -> b) ++ x`, "val c = ACKS ++ (if (a) x else Map())",
			"val c = ACKS; x.foreach { case (k, v) => c(k) = v }",
			"val c = ACKS; x.foreach(e => c.put(e._1, e._2))"},
		overriding: []string{"val c = x ++ ACKS", "val c = x() ++ ACKS", "val b = ACKS; val c = x ++ b",
			`val c = x + ("acks" -> "all")`},
		shown: []string{`val c = ACKS ++ Map("a" -> x)`, `val c = ACKS + ("a" -> x)`,
			`val b = Map("a" -> x); val c = ACKS ++ b`, `val c = ACKS + ("a" -> (x + y))`,
			`val c = ACKS ++ (if (x) Map("a" -> b) else Map())`},
	},
	"Kotlin": {
		client: "java", acks: `mapOf("acks" to "all")`,
		around: importJava + "fun f() {\n  @\n  KafkaProducer<K, V>(c)\n}",
		overridden: []string{"val c = ACKS.plus(x)", "val b = ACKS; val c = b + x",
			"val c = ACKS; c += x", `val c = Properties().apply { put("acks", "all") } + x`,
			"val c = Properties().apply { putAll(ACKS); x.forEach { (k, v) -> put(k, v) } }",
			"val c = Properties().apply { putAll(ACKS); this += x }"},
		overriding: []string{"val c = x + ACKS", `val c = x().also { it["acks"] = "all" }`,
			`val c = x.apply {; put("acks", "all"); }`,
			"val c = Properties().also { it.putAll(x); it.putAll(ACKS) }"},
		shown: []string{`val c = ACKS + mapOf("a" to x)`, `val c = ACKS; c += "a" to x`},
	},
	"Java": {
		client: "java", acks: `c.put("acks", "all")`,
		around: importJava + "void f() {\n  var c = new Properties();\n  @\n  new KafkaProducer<>(c);\n}",
		overridden: []string{"ACKS; c.loadFromXML(x)", "ACKS; c << x",
			"var in = new FileInputStream(x); ACKS; c.load(in)",
			"var b = new Properties(); b.load(x); ACKS; c.putAll(b)",
			"ACKS; c.putAll(new HashMap<>(x))"},
		overriding: []string{"c.load(x); ACKS", "c = new HashMap<>(x); ACKS",
			`var b = Map.of("acks", "all"); c.putAll(x); c.putAll(b)`,
			`var b = x(); b.put("acks", "all"); c.putAll(b)`},
		shown: []string{"ACKS; x.putAll(c)", `ACKS; c.putAll(Map.of("a", x))`,
			"ACKS; c.putIfAbsent(x, y)", `var s = x + y; ACKS; c.put("client.id", s)`,
			`var s = x.concat(y); ACKS; c.put("client.id", s)`, "c = new HashMap<>(16); ACKS"},
	},
	"Python": {
		client: "librdkafka", acks: "{'acks': 'all'}",
		around: "import confluent_kafka\ndef f():\n  @\n  Producer(c)",
		overridden: []string{"b = ACKS; c = b | x", "c = ACKS; c = c | x", "c = ACKS | (x or {})",
			"b = ACKS; c = {**b, **x}", "b = ACKS; c = dict(b, **x)", "c = ACKS; c[k.lower()] = v",
			"c = ACKS; c.update({k: v for k, v in x})"},
		overriding: []string{"c = x | ACKS", "c = x(); c |= ACKS", "b = ACKS; c = {**x, **b}",
			"c = x.kafka; c['acks'] = 'all'", "c = dict(x); c.update(ACKS)"},
		shown: []string{"c = ACKS | {'a': x}", "c = ACKS; c |= {'a': x}", "b = {}; c = ACKS | b",
			"c = ACKS; d = c | x"},
	},
	"JavaScript": {
		client: "librdkafka", acks: "{ 'acks': 'all' }",
		around: "const Kafka = require('node-rdkafka');\nfunction f() {\n  @\n" +
			"  new Kafka.Producer(c);\n}",
		overridden: []string{"const c = Object.assign(ACKS, x)", "const c = _.merge({}, ACKS, x)",
			"let c = ACKS; c = Object.assign({}, c, x)", "const c = ACKS; Object.assign(c, {}, x)",
			"const c = { ...ACKS, ...(x || {}) }", "const c = { ...ACKS, ...(a ? x : {}) }",
			"const c = { 'acks': 'all', [k]: v }"},
		overriding: []string{"const c = Object.assign({}, x, ACKS)", "const c = { ...x, ...ACKS }",
			"const c = x(); Object.assign(c, ACKS)"},
		shown: []string{"const c = Object.assign(ACKS, { a: x })", "const c = ACKS; Object.assign(x, c)",
			"const c = { ...ACKS, ...(x ? { a: 1 } : {}) }", "const c = { ...ACKS, ...(x && { a }) }"},
	},
	"Go": {
		client: "librdkafka", acks: `c := kafka.ConfigMap{"acks": "all"}`,
		around: "func f() {\n  @\n  kafka.NewProducer(&c)\n}",
		overridden: []string{"ACKS; maps.Copy(*c, x)", "ACKS; maps.Insert(c, x)", "ACKS; (*c)[k] = v",
			"ACKS; err := json.Unmarshal(x, &c)", "ACKS; err := mergo.Merge(&c, x)"},
		overriding: []string{`c := kafka.ConfigMap{}; json.Unmarshal(x, &c); c["acks"] = "all"`},
		shown:      []string{"ACKS; maps.Copy(x, c)", "ACKS; json.Unmarshal(c, &x)"},
	},
	"Ruby": {
		client: "librdkafka", acks: "{ 'acks' => 'all' }",
		around:     "require 'rdkafka'\ndef f\n  @\n  Rdkafka::Config.new(c).producer\nend",
		overridden: []string{"c = ACKS.merge({}, x)", "b = ACKS; c = b.merge(x)"},
		overriding: []string{"c = x.merge(ACKS)"},
		shown:      []string{"c = ACKS.merge('a' => x)"},
	},
	"PHP": {
		client: "librdkafka", acks: "['acks' => 'all']", around: "use RdKafka\\Conf;\n@",
		overridden: []string{"$c = array_merge(ACKS, $x)", "$c = ACKS; $c = array_replace($c, $x)"},
		overriding: []string{"$c = array_merge($x, ACKS)"},
	},
}

func TestAMergeHidesOnlyTheSettingsThatComeBeforeIt(t *testing.T) {
	for language, c := range merges {
		t.Run(language, func(t *testing.T) {
			expand := strings.NewReplacer("ACKS", c.acks, "; ", "\n  ")
			idempotence := findLibrary(Client(c.client)).defaultOf(keyOf(Idempotence))
			for want, lines := range map[string][]string{" ? ?": c.overridden,
				" all ?": c.overriding, " all " + idempotence: c.shown} {
				for _, line := range lines {
					checkLines(t, c.around, c.client+want, expand.Replace(line))
				}
			}
		})
	}
}

func TestMergesWithClientsThatHaveTheirOwnOptions(t *testing.T) {
	checkLines(t, importKafkaJS+"@", "kafkajs ? ?",
		"k.producer(Object.assign({ idempotent: true }, x))")
	checkLines(t, importKafkaJS+"const p = k.producer()\n@", "kafkajs ? false",
		"q.send(Object.assign({ acks: -1 }, x))")
	checkLines(t, newSarama+"c.Producer.RequiredAcks = sarama.WaitForAll\n@\n"+
		"sarama.NewSyncProducer(b, c)", "sarama ? ?", "yaml.Unmarshal(x, c)", "mergo.Merge(c, x)")
	checkLines(t, "o := []kgo.Opt{kgo.RequiredAcks(kgo.AllISRAcks())}\n@\nkgo.NewClient(o...)",
		"franz-go ? ?", "o = append(o, x...)", "o = slices.Concat(o, x)")
}

func TestAMergeCountsOutsideTheFunctionThatMakesTheClient(t *testing.T) {
	checkLines(t, "import confluent_kafka\nb = {'acks': 'all'}\n@", "librdkafka ? ?",
		"c = b | x\nProducer(c)", "Producer(b | x)", "def f(x):\n  return b | x",
		"def f(x):\n  return {**b, **x}")

	const function = "import confluent_kafka\ndef base():\n  return {'acks': 'all'}\ndef f(x):\n  @"
	checkLines(t, function, "librdkafka all false", "Producer(base())", "Producer({**base()})")
	checkLines(t, function, "librdkafka ? ?; librdkafka all false", "Producer({**base(), **x})",
		"c = base()\n  c.update(x)\n  Producer(c)")
}

func TestTheResultOfAFunctionOfTheFileCanBeMerged(t *testing.T) {
	for _, function := range []string{
		"def base():\n  return {'acks': 'all'}",
		"def base(self):\n  c = {'acks': 'all'}\n  return c",
		"def base(self) -> dict[str, str]:\n  c: Settings = {'acks': 'all'}\n  return c",
	} {
		python := "import confluent_kafka\ndef f(x):\n  @\n" + function
		checkLines(t, python, "librdkafka ? ?; librdkafka all false", "Producer(base() | x)",
			"Producer(self.base() | x)", "c = base() | x\n  Producer(c)", "b = base()\n  Producer(b | x)")
		checkLines(t, python, "librdkafka all false", "Producer(base() | {'a': x})")
	}

	kotlin := importJava + "fun base() = mapOf(\"acks\" to \"all\")\n@"
	checkLines(t, kotlin, "java ? ?; java all true", "KafkaProducer<K, V>(base() + x)",
		"val c = base() + x\nKafkaProducer<K, V>(c)", "KafkaProducer<K, V>(base().plus(x))")

	const sum = "KafkaProducer<K, V>(base() + tls())\nfun tls(): Map<K, V> = "
	checkLines(t, kotlin, "java all true", sum+`mapOf("a" to b)`)
	checkLines(t, kotlin, "java ? ?; java all true", sum+"x()", sum+`mapOf("a" to b) + x`)

	scala := importJava + "def base: Map[K, V] = Map(\"acks\" -> \"all\")\ndef f() = {\n  @\n}"
	checkLines(t, scala, "java ? ?; java all true", "new KafkaProducer[K, V]((base ++ x).asJava)",
		"val c = base ++ x\n  new KafkaProducer[K, V](c.asJava)")
}

func TestTextFromAFunctionOfTheFileIsNoMerge(t *testing.T) {
	const kotlin = importJava + `fun ids() = mapOf("a" to "b")
fun id(): String {
  val all = mapOf("a" to "b")
  return all["a"]
}
fun f() {
  val c = Properties()
  c.put("acks", "all")
  @
  c.put("client.id", s)
  KafkaProducer<K, V>(c)
}`
	checkLines(t, kotlin, "java all true", "val s = id() + x", `val s = ids()["a"] + x`,
		`val s = ids().getValue("a") + x`, "val a = ids()[\"a\"]\n  val s = a + x")
}

func TestASettingInAConditionalOperandIsUnknown(t *testing.T) {
	checkLines(t, importKafkaJS+"k.producer(@)", "kafkajs all ?",
		"{ ...(prod ? { idempotent: true } : {}) }", "{ ...(test ? {} : { idempotent: true }) }",
		"{ ...(!test && { idempotent: true }) }")
	checkLines(t, importKafkaJS+"k.producer(@)", "kafkajs all true",
		"{ ...(prod ? { a: 1 } : {}), idempotent: true }", "{ ...({ idempotent: true }) }")
	checkLines(t, importKafkaJS+"k.producer(@)", "kafkajs ? ?", // prod itself might be the settings
		"{ ...prod && { idempotent: true } }", "Object.assign({}, prod ? { idempotent: true } : {})")
	checkLines(t, "import confluent_kafka\n@\nProducer(c)", "librdkafka all ?",
		"c = {**({'enable.idempotence': True} if prod else {})}",
		"c = {'a': 1} | ({'enable.idempotence': True} if prod else {})",
		"c = {'a': 1}\nc.update({'enable.idempotence': True} if prod else {})")
	checkLines(t, importJava+"@\nKafkaProducer<K, V>(c)", "java all ?",
		`val c = mapOf("acks" to "all") + (if (a) mapOf("enable.idempotence" to false) else mapOf())`)
}
