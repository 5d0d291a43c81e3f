package settings

import (
	"cmp"
	"strings"

	"kaenlog/engine/internal/server/meta"
)

// librdkafka 2.15, after its CONFIGURATION.md and rdkafka_conf.c. It takes Java's names too.

var librdkafkaNames = map[string]string{
	"request.required.acks": Acks, "message.send.max.retries": Retries, "max.in.flight": InFlight,
	"queue.buffering.max.ms": Linger, "message.timeout.ms": DeliveryTimeout,
}

var librdkafkaResets = map[string]string{"smallest": "earliest", "beginning": "earliest",
	"largest": "latest", "end": "latest", "error": "none"}

func isOnlyOfLibrdkafka(name string) bool {
	return librdkafkaNames[name] != "" || name == offsetStore
}

// lacks reports whether a setting is only another client's.
func (c Client) lacks(name string) bool {
	if c == Librdkafka {
		return name == PollRecords
	}
	return isOnlyOfLibrdkafka(name)
}

func convertAsLibrdkafka(k Key, text string) string {
	switch text = strings.ToLower(text); {
	case k.Name == Reset:
		return cmp.Or(librdkafkaResets[text], text)
	case k.choices == booleans && isOneOf(text, "t|1"):
		return "true"
	case k.choices == booleans && isOneOf(text, "f|0"):
		return "false"
	case k.Name == Linger:
		text, _, _ = strings.Cut(text, ".") // it may have decimals
	case k.Name == DeliveryTimeout && text == "0": // no limit
		return itoa(maxInt)
	}
	return text
}

func (s *Settings) resolveLibrdkafka() {
	if s.isTransactional {
		s.imply(Idempotence, "true")
	}
	if s.IsOn(Idempotence) {
		s.imply(InFlight, itoa(meta.MaxIdempotentInFlight))
		_, conflict := meta.ResolveProducer(map[string]int64{Idempotence: 1, Acks: s.Number(Acks),
			Retries: s.Number(Retries), InFlight: s.Number(InFlight)})
		s.refuseConflict(conflict)
	}
	if s.isSet(Linger) && s.Number(DeliveryTimeout) <= s.Number(Linger) {
		s.refuse("message.timeout.ms must be above linger.ms", "message.timeout.ms ต้องมากกว่า linger.ms")
	}
	if s.Number(PollInterval) < s.Number(Session) {
		s.refuse("max.poll.interval.ms must be at least session.timeout.ms",
			"max.poll.interval.ms ต้องไม่น้อยกว่า session.timeout.ms")
	}
	s.imply(PollRecords, "1")
	if s.IsOn(AutoCommit) && s.IsOn(offsetStore) && s.imply(Commits, BeforeWork) {
		s.warn(Commits, "Unless enable.auto.offset.store=false, librdkafka can commit a record in the "+
			"background while it is being processed.",
			"ถ้าไม่ตั้ง enable.auto.offset.store=false librdkafka อาจ commit record ที่ยังประมวลผลไม่เสร็จ")
	}
	s.warn("", "Names and defaults are librdkafka's, but retries follow the rules of Java's client.",
		"ชื่อและค่า default เป็นของ librdkafka แต่การ retry เป็นไปตามกฎของ Java client")
}
