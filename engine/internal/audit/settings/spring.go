package settings

import (
	"cmp"
	"strings"
	"time"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/server/meta"
)

// Spring Boot 3.5, which brings Java's client 3.9.

var springKey = scan.Pattern(
	`^spring\.kafka\.(?:(producer|consumer|listener|admin|streams)\.)?(properties\.)?(.*)`)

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

// identifySpring reports whether a candidate is under spring.kafka, and deals with it if so.
func (r *reading) identifySpring(c candidate) bool {
	match := springKey().FindStringSubmatch(c.name)
	if match == nil || match[1] == "admin" || match[1] == "streams" {
		return match != nil
	}
	section, rest := match[1], match[3]
	field := springFields[section+"."+squash(rest)]
	c.name, c.Side, c.rank = rest, scan.Side(section), r.precedence(c.Entry)
	switch k, _ := findKey(canonical(meant(rest))); {
	case match[2] != "":
		if c.rank += ownProperties; section == "" {
			c.Side, c.rank = scan.Producer, r.precedence(c.Entry)+commonProperties
			if k.Side == scan.Consumer {
				c.Side = k.Side
			}
		}
		if !r.take(c) {
			r.warnOfTypo(c)
		}
	case field != "" && (c.Form == scan.Variable || !strings.Contains(rest, ".")):
		c.name, c.Side, c.isConverted, c.rank = field, "", true, c.rank+springField
		r.take(c)
	default:
		r.warnOfIgnored(c, rest)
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

// resolveSpring comes before Java's rules.
//
// Source: KafkaMessageListenerContainer.determineAutoCommit, and ProducerConfig 3.9.
func (s *Settings) resolveSpring() {
	s.imply(AutoCommit, "false")
	if s.IsOn(AutoCommit) && strings.HasPrefix(s.Text(ackMode), "manual") {
		s.refuse("a manual ack-mode needs enable.auto.commit=false",
			"ack-mode แบบ manual ต้องใช้ enable.auto.commit=false")
	}
	if s.Number(InFlight) > meta.MaxIdempotentInFlight && !s.asksForIdempotence() {
		s.turnOffIdempotence(InFlight)
	}
	s.warn("", "By default, Spring skips a record whose listener throws ten times. The search has "+
		"no failing listener, and its retries follow the rules of Java's client 4.1.",
		"ปกติ Spring จะข้าม record ที่ listener throw ครบสิบครั้ง การค้นหานี้ไม่มี listener "+
			"ที่ throw และ retry ตามกฎของ Java client 4.1")
}

// CommitsOnAssignment reports whether a group has a commit before it has processed anything.
//
// Source: KafkaMessageListenerContainer.determineCommitCurrent.
func (s *Settings) CommitsOnAssignment() bool {
	return s.Client == Spring && !s.IsOn(AutoCommit) && s.Text(Reset) == "latest"
}
