package settings

import (
	"cmp"
	"path"
	"strings"
	"time"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/tool/audit/internal/scan"
)

// Spring Boot 3.5, which brings Java's client 3.9.
var spring = &library{
	id: Spring, title: "Spring", style: byProperties, isJava: true,
	sign:            scan.Pattern(`springframework\.kafka|KafkaTemplate|DefaultKafka\w+Factory`),
	constructors:    bySide(`DefaultKafkaProducerFactory\(`, `DefaultKafkaConsumerFactory\(`),
	uses:            bySide(`KafkaTemplate`, `@KafkaListener`),
	defaults:        values{Linger: "0"},
	resolveProducer: resolveSpringProducer,
	resolveConsumer: resolveSpringConsumer,
}

var springKey = scan.Pattern(
	`^spring\.kafka\.(?:(producer|consumer|listener|template|admin|streams)\.)?(properties\.)?(.*)`)

// springFields are those that KafkaProperties binds, squashed. Anything else needs "properties".
var springFields = map[string]string{
	"producer.acks": Acks, "producer.retries": Retries,
	"producer.transactionidprefix": transactionalID, "listener.ackmode": ackMode,
	"consumer.enableautocommit": AutoCommit, "consumer.autocommitinterval": CommitInterval,
	"consumer.autooffsetreset": Reset, "consumer.maxpollrecords": PollRecords,
	"consumer.maxpollinterval": PollInterval, "consumer.heartbeatinterval": heartbeat,
	"consumer.isolationlevel": "isolation.level",
}

// Ranks, to which the precedence of the property's source is added.
const (
	commonProperties = 10 * iota
	springField
	ownProperties
)

func isOfSpring(e scan.Entry) bool { return strings.HasPrefix(dotted(e), "spring.kafka.") }

var springSides = map[string]scan.Side{"producer": scan.Producer, "template": scan.Producer,
	"consumer": scan.Consumer, "listener": scan.Consumer}

// applicationOf tells Spring applications apart, by their folders or their containers.
func applicationOf(e scan.Entry) string {
	folder, name := path.Split(withSlashes(e.File))
	switch {
	case e.Form == scan.Variable:
		return e.File + "#" + itoa(int64(e.Block))
	case strings.HasPrefix(name, "application"), strings.HasPrefix(name, "bootstrap"):
		return folder
	}
	return e.File
}

// hasSeveralApplications is false for one application's files with one set of variables over them.
func hasSeveralApplications(entries []scan.Entry) bool {
	first := map[bool]string{}
	for _, e := range entries {
		if !isOfSpring(e) || strings.Contains(squash(e.Key), "bootstrapservers") {
			continue
		}
		isVariable := e.Form == scan.Variable
		if other, exists := first[isVariable]; exists && other != applicationOf(e) {
			return true
		}
		first[isVariable] = applicationOf(e)
	}
	return false
}

// springLibrary returns the one for entries under spring.kafka, which the user can overrule.
func (r *reading) springLibrary() *library {
	if r.chosen == java || r.chosen == librdkafka {
		return r.chosen
	}
	return spring
}

func (r *reading) springDraft(e scan.Entry, side scan.Side) *draft {
	owner := ""
	if r.hasApplications {
		owner = applicationOf(e)
	}
	d := r.draft(r.springLibrary(), side, "application "+owner, e)
	d.isPartial = r.hasKey("spring.config.import") && !r.hasApplications
	d.prefix = "spring.kafka." + string(side) + ".properties."
	return d
}

// readSpring reads an entry under spring.kafka.
func (r *reading) readSpring(c candidate) bool {
	match := springKey().FindStringSubmatch(c.name)
	if match == nil || c.Key == ackMode && r.document(c.Document).listsConsumer { // as in a link
		return false
	}
	section, rest := match[1], match[3]
	r.noteConfigured(r.springLibrary(), c.Entry)
	if section == "admin" || section == "streams" {
		return true
	}
	c.name, c.Side, c.rank = rest, springSides[section], r.precedence(c.Entry)
	if c.Side != "" {
		r.springDraft(c.Entry, c.Side)
	}
	switch field := springFields[section+"."+squash(rest)]; {
	case match[2] != "" && section == "":
		c.rank += commonProperties
	case match[2] != "":
		c.rank += ownProperties
	case field != "" && (c.Form == scan.Variable || !strings.Contains(rest, ".")):
		c.name, c.isConverted = field, true
		c.rank += springField
	default:
		r.warnOfIgnored(c, rest)
		return true
	}
	if side := r.clientSetting(spring, &c); side != "" {
		r.take(r.springDraft(c.Entry, side), c)
	}
	return true
}

func (r *reading) warnOfIgnored(c candidate, rest string) {
	rest = strings.ReplaceAll(rest, "-", ".")
	k, ok := findKey(canonical(cmp.Or(meant(rest), bySquashed[squash(rest)+"ms"],
		bySquashed["enable"+squash(rest)], bySquashed["springkafkalistener"+squash(rest)])))
	if !ok || r.isReferenced[squash(c.Key)] {
		return
	}
	instead := "spring.kafka." + string(k.Side) + ".properties." + k.Name
	if c.name = k.Name; k.Name == ackMode {
		instead = ackMode
	} else if !k.isOfClient() {
		instead = r.Language.Say("{0} on the {1}", "{0} ที่ {1}", k.Name, string(k.Side))
	}
	r.noteIneffective(c)
	r.warn(c, "Spring ignores this name, so it has no effect. Set {0} instead.",
		"Spring ไม่อ่านชื่อนี้ บรรทัดนี้จึงไม่มีผล ให้ตั้ง {0} แทน", instead)
}

func convertAsSpring(k Key, text string) string {
	lower := strings.ToLower(text)
	duration, err := time.ParseDuration(strings.TrimPrefix(lower, "pt"))
	switch {
	case k.choices == booleans && isOneOf(lower, "yes|on|1"):
		return "true"
	case k.choices == booleans && isOneOf(lower, "no|off|0"):
		return "false"
	case k.Name == ackMode:
		return strings.ReplaceAll(lower, "-", "_")
	case strings.HasSuffix(k.Name, ".ms") && err == nil:
		return itoa(duration.Milliseconds())
	}
	return text
}

// warnOfOwnFactories covers a factory bean that replaces the one which Spring Boot would configure.
func (r *reading) warnOfOwnFactories() {
	isConfigured := map[scan.Side]bool{}
	for _, d := range r.drafts {
		if d.library == spring && d.prefix != "" && len(d.candidates) > 0 {
			isConfigured[d.side] = true
		}
	}
	for _, d := range r.drafts {
		if d.library == spring && d.isConstructed && isConfigured[d.side] &&
			!r.document(d.document).readsSpringFiles {
			r.addWarning(Warning{Position: d.at, Message: r.Language.Say(
				"This factory has its own settings, so it ignores spring.kafka.{0} in your YAML or properties.",
				"factory นี้มี setting ของตัวเอง จึงไม่ใช้ spring.kafka.{0} ใน YAML หรือ properties",
				string(d.side))})
		}
	}
}

// Source: ProducerConfig 3.9.
func resolveSpringProducer(p *Part) {
	if p.Number(InFlight) > meta.MaxIdempotentInFlight {
		p.turnOffIdempotence(InFlight)
	}
	resolveJavaProducer(p)
}

// Source: KafkaMessageListenerContainer.determineAutoCommit.
func resolveSpringConsumer(p *Part) {
	p.imply(AutoCommit, "false")
	if p.IsOn(AutoCommit) && strings.HasPrefix(p.Text(ackMode), "manual") {
		p.refuse("a manual ack-mode needs enable.auto.commit=false",
			"ack-mode แบบ manual ต้องใช้ enable.auto.commit=false")
	}
	p.warn("", "By default, Spring skips a record whose listener keeps throwing. The search has no "+
		"failing listener.",
		"ปกติ Spring จะข้าม record ที่ listener throw ซ้ำๆ การค้นหานี้ไม่มี listener ที่ throw")
	resolveJavaConsumer(p)
}

// CommitsOnAssignment reports whether a group has a commit before it has processed anything.
//
// Source: KafkaMessageListenerContainer.determineCommitCurrent.
func (p *Part) CommitsOnAssignment() bool {
	return p.Client() == Spring && !p.IsOn(AutoCommit) && p.Text(Reset) == "latest"
}
