package meta

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
)

// Key is a setting under one of its names, as one driver takes it. Its Spec reads a value.
type Key struct {
	option.Spec
	Setting    string   // the setting's own name, whichever name Spec has
	KafkaNames []string // of the broker setting, where they differ
	Default    string   // a value, or else a description
	About      string
	Topic      bool // a topic may override it

	row *row
}

// Keys lists the settings that a driver takes, under their own names.
func Keys(d Driver) []Key {
	var all []Key
	for i := range table {
		if k, ok := table[i].key(d, table[i].name); ok {
			all = append(all, k)
		}
	}
	return all
}

// Find looks up a setting by its own name, by Kafka's broker name, or by the variable of Kafka's
// Docker image, such as KAFKA_LOG_RETENTION_MS. If the driver does not take it, see WhyNot.
func Find(d Driver, typed string) (Key, bool) {
	if r, name := findRow(typed); r != nil {
		return r.key(d, name)
	}
	return Key{}, false
}

func findRow(typed string) (r *row, name string) {
	name = plainName(typed)
	for i := range table {
		if r := &table[i]; r.name == name || hasWord(r.kafka, name) {
			return r, name
		}
	}
	return nil, name
}

func plainName(typed string) string {
	name := option.Fold(typed)
	if variable, ok := strings.CutPrefix(name, "kafka_"); ok {
		return strings.ReplaceAll(variable, "_", ".")
	}
	return name
}

func hasWord(words, word string) bool {
	return strings.Contains(words, word) && slices.Contains(strings.Fields(words), word)
}

// spec returns the widest range that any driver takes.
func (r *row) spec() option.Spec {
	return option.Spec{Name: r.name, Kind: r.kind, Min: r.min, Max: cmp.Or(r.max, option.NoLimit),
		Choices: r.choices}
}

func (r *row) key(d Driver, name string) (Key, bool) {
	u := r.scenario
	if d == Serve {
		u = r.serve
	} else if d == KafkaScenario {
		u = cmp.Or(r.kafkaMode, u)
	}
	if u == nil {
		return Key{}, false
	}
	k := Key{Spec: r.spec(), Setting: r.name, KafkaNames: strings.Fields(r.kafka), Default: u.preset,
		About: r.about, Topic: r.topic, row: r}
	k.Name, k.Max = name, cmp.Or(u.max, k.Max)
	k.IsList = d == KafkaScenario && r.name == assignmentStrategy
	if strings.HasSuffix(name, ".minutes") {
		k.Unit = option.Minute
	} else if strings.HasSuffix(name, ".hours") {
		k.Unit = option.Hour
	}
	return k, true
}

// WhyNot explains a name that Find does not find, in a clause that can follow a colon. It returns
// "" if the name means nothing here or in Kafka: then see Near.
func WhyNot(d Driver, typed string, l narration.Language) string {
	r, name := findRow(typed)
	switch {
	case r != nil && d != Serve:
		return l.Say("only klog serve has this setting", "setting นี้มีเฉพาะใน klog serve")
	case r != nil && r.name == "fsync":
		return "only a scenario has this setting; use flush.messages or flush.ms to sync less often"
	case r != nil && hasWord(consumerSettings, r.name):
		return "it is a setting of Kafka's clients, not of a broker"
	case r != nil:
		return "only a scenario has this setting"
	}
	if flag := serveFlags[name]; flag != "" && d == Serve {
		return "use " + flag + " instead"
	}
	switch {
	case hasWord(clientSettings, name):
		return l.Say("it is a setting of Kafka's clients, not of a broker",
			"เป็น setting ของ client ไม่ใช่ของ broker")
	case isKafkaSetting(name):
		return l.Say("it is a Kafka setting that kaen-log does not have",
			"เป็น setting ของ Kafka ที่ kaen-log ไม่มี")
	}
	return ""
}

// Near returns the names that a user may have meant: the settings' own, or else Kafka's.
func Near(d Driver, typed string) []string {
	var own, kafka []string
	for _, k := range Keys(d) {
		own, kafka = append(own, k.Name), append(kafka, k.KafkaNames...)
	}
	if near := option.Near(plainName(typed), own); near != nil {
		return near
	}
	return option.Near(plainName(typed), kafka)
}

// fixedSettings are Kafka's settings that have one possible value in klog serve. It accepts that
// value, since people copy them from the configuration of a single Kafka broker.
var fixedSettings = []struct {
	name, value string
	typ         ConfigType // 0 is not described, since the broker has no such part
	about       string
}{
	{"default.replication.factor", "1", typeInt, "there is one broker"},
	{"delete.topic.enable", "true", typeBoolean, "clients may always delete topics"},
	{"log.cleaner.enable", "true", typeBoolean, "compaction always runs"},
	{"process.roles", "broker,controller", 0, "the broker is its own controller"},
	{"share.coordinator.state.topic.replication.factor", "1", 0, "there is one broker"},
	{"share.coordinator.state.topic.min.isr", "1", 0, "there is one broker"},
	{"offsets.topic.replication.factor", "1", typeShort, "there is one broker"},
	{"offsets.topic.num.partitions", "1", typeInt, "__consumer_offsets has one partition"},
	{"group.coordinator.rebalance.protocols", "classic", typeList, "there is no other group protocol"},
	{"transaction.state.log.replication.factor", "1", typeShort, "there is one broker"},
	{"transaction.state.log.min.isr", "1", typeInt, "there is one broker"},
	{"transaction.state.log.num.partitions", "1", typeInt, "__transaction_state has one partition"},
}

// CheckFixed reports whether a setting has only one value in klog serve, and refuses any other.
func CheckFixed(typed, value string) (fixed bool, err error) {
	name := plainName(typed)
	check := func(only, about string) error {
		items := strings.Split(option.Fold(value), ",") // a list may be in any order
		if slices.Sort(items); strings.Join(items, ",") == only {
			return nil
		}
		return errors.New(option.Invalid(name, value, only+", or leave it out: "+about))
	}
	for _, f := range fixedSettings {
		if f.name == name {
			return true, check(f.value, f.about)
		}
	}
	for _, c := range topicConfigs {
		if c.broker == name && name != "" {
			return true, check(c.preset, c.about)
		}
	}
	return false, nil
}

// serveFlags are Kafka's settings that klog serve has as flags.
var serveFlags = map[string]string{"log.dir": "--dir", "log.dirs": "--dir", "listeners": "--addr",
	"advertised.listeners": "--advertise"}

// consumerSettings are the settings of clients that a scenario takes.
const consumerSettings = `auto.offset.reset max.poll.interval.ms partition.assignment.strategy
	session.timeout.ms transaction.timeout.ms`

const clientSettings = `acks auto.commit.interval.ms batch.size bootstrap.servers
	buffer.memory client.id delivery.timeout.ms enable.auto.commit enable.idempotence
	fetch.max.wait.ms fetch.min.bytes group.id heartbeat.interval.ms isolation.level linger.ms
	max.block.ms max.in.flight.requests.per.connection max.partition.fetch.bytes
	max.poll.records max.request.size retries retry.backoff.ms
	transactional.id`

// kafkaSettings are Kafka's broker and topic settings that the table lacks: the well-known ones,
// and those that look like a misspelling of ours. A word that ends in a dot is a family.
const kafkaSettings = `advertised.listeners
	broker. compression. controlled. controller. delete.topic.enable
	file.delete.delay.ms flush. follower. group. inter.broker. leader. listener. listeners
	local.retention.
	log.cleaner. log.cleaner.max.compaction.lag.ms log.dir log.dirs log.flush. log.local.
	log.message. log.preallocate log.roll.jitter.
	log.segment.delete.delay.ms max.compaction.lag.ms max.connection.creation.rate max.connections.
	message.timestamp. metadata. num. offsets. preallocate process.roles
	producer.id.expiration.check.interval.ms queued.max.requests quota. remote. replica.
	replica.fetch.min.bytes replication. request.timeout.ms sasl. security.
	segment.jitter.ms share. socket. ssl.
	transaction.`

func isKafkaSetting(name string) bool {
	return hasWord(kafkaSettings, name) ||
		mayBeKafkaSetting(name) && Near(KafkaScenario, name) == nil && Near(Serve, name) == nil
}

// mayBeKafkaSetting reports whether kafkaSettings has the name or its family.
func mayBeKafkaSetting(name string) bool {
	return slices.ContainsFunc(strings.Fields(kafkaSettings), func(known string) bool {
		return known == name || strings.HasSuffix(known, ".") && strings.HasPrefix(name, known)
	})
}

// Number returns the setting's value in s, or 0 if it is not a number.
func (k Key) Number(s Settings) int64 {
	if k.row == nil {
		return 0
	}
	if k.row.name == offsetsRetention {
		return *k.row.field(&s)
	}
	n, _ := option.Int(k.row.get(&s))
	return n
}
