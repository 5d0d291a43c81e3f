package settings

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
)

// resolve adds defaults and implied values to the given ones, as the client does when it starts.
func (s *Settings) resolve() {
	s.Values, s.Warnings, s.Refused = map[string]Value{}, slices.Clone(s.ofText), ""
	for _, k := range allKeys {
		v := s.given[k.Name]
		if v.note != "" {
			s.Warnings = append(s.Warnings, Warning{v.note, k.Name, v.Position})
		}
		if v.Source != FromFile && v.Source != Unknown {
			v.Position = scan.Position{}
		}
		if assumptions[k.Name] != "" {
			v.Source = cmp.Or(v.Source, Assumed)
		}
		v.Text = cmp.Or(v.Text, assumptions[k.Name], clientDefaults[s.Client][k.Name], k.Default)
		v.Source = cmp.Or(v.Source, Default)
		s.Values[k.Name], s.Refused = v, cmp.Or(s.Refused, v.refusal)
	}
	switch s.Client {
	case Librdkafka:
		s.resolveLibrdkafka()
	case Spring:
		s.resolveSpring()
		s.resolveJava()
	default:
		s.resolveJava()
	}
	if s.isTransactional && !s.IsOn(Idempotence) {
		s.refuse("transactional.id needs idempotence, and so acks=all and retries above 0",
			"transactional.id ต้องใช้ idempotence จึงต้องตั้ง acks=all และ retries มากกว่า 0")
	}
	s.warnOfValues()
}

func (s *Settings) resolveJava() {
	given := map[string]int64{}
	for _, k := range Keys {
		if k.Side == scan.Producer && (s.isSet(k.Name) || s.Text(k.Name) != k.Default) {
			given[k.Name] = s.Number(k.Name)
		}
	}
	producer, conflict := meta.ResolveProducer(given)
	if s.refuseConflict(conflict); producer.IdempotenceOffBy != "" {
		s.turnOffIdempotence(producer.IdempotenceOffBy)
	}
	if producer.DeliveryTimeoutRaised {
		s.imply(DeliveryTimeout, itoa(producer.DeliveryTimeoutMs))
	}
	if s.Number(heartbeat) >= s.Number(Session) {
		s.refuse("heartbeat.interval.ms must be below session.timeout.ms",
			"heartbeat.interval.ms ต้องน้อยกว่า session.timeout.ms")
	}
}

// isSet reports whether the client is given a setting, which it then does not change by itself.
func (s *Settings) isSet(name string) bool {
	v := s.Values[name]
	k, _ := findKey(name)
	mayBeDefault := v.isLogged && k.Side == scan.Producer && v.Text == k.Default
	return v.Source == FromFlag || v.Source == FromFile && !mayBeDefault
}

func (s *Settings) asksForIdempotence() bool { return s.isSet(Idempotence) && s.IsOn(Idempotence) }

// imply changes a value unless it is set, and reports whether it has.
func (s *Settings) imply(name, text string) bool {
	v := s.Values[name]
	if s.isSet(name) {
		return false
	} else if v.Source != Unknown {
		v = Value{Source: Implied}
	}
	v.Text = text
	s.Values[name] = v
	return true
}

func (s *Settings) turnOffIdempotence(cause string) {
	if s.imply(Idempotence, "false") {
		s.warn(Idempotence, "{0}={1} silently turns idempotence off.",
			"{0}={1} ทำให้ idempotence ถูกปิดไปเงียบๆ", cause, s.Text(cause))
	}
}

func (s *Settings) refuse(en, th string) { s.Refused = cmp.Or(s.Refused, s.Language.Say(en, th)) }

func (s *Settings) refuseConflict(c meta.ProducerConflict) {
	if c != "" && s.Refused == "" {
		leastMs := min(s.Number(Linger), maxInt) + s.Number(RequestTimeout)
		s.Refused = syntax.ConflictText(s.Language, c, leastMs)
	}
}

func (s *Settings) warn(name, en, th string, args ...any) {
	s.Warnings = append(s.Warnings,
		Warning{s.Language.Say(en, th, args...), name, s.Values[name].Position})
}

func (s *Settings) warnOfValues() {
	for _, k := range allKeys {
		if v := s.Values[k.Name]; v.Source == Unknown && v.refusal == "" {
			s.warn(k.Name, "The value of {0} is unknown, so the search assumes {1}. Set it to yours.",
				"ไม่รู้ค่าของ {0} จึงค้นหาโดยสมมติว่าเป็น {1} ให้กำหนดค่าที่ใช้จริง", k.Name, v.Text)
		}
	}
	switch {
	case s.Number(MinISR) > s.Number(Replicas):
		s.warn(MinISR, "min.insync.replicas is above the replication factor, so Kafka 4.1 uses {0}.",
			"min.insync.replicas มากกว่า replication factor ดังนั้น Kafka 4.1 จะใช้ {0} แทน", s.Text(Replicas))
	case s.Number(MinISR) > 1 && s.Text(Acks) != "all":
		s.warn(MinISR, "With acks={0}, an ack does not wait for min.insync.replicas.",
			"เมื่อใช้ acks={0} การ ack จะไม่รอให้ครบ min.insync.replicas", s.Text(Acks))
	}
}
