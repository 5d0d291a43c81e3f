package settings

import (
	"strconv"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Settings that can lose records in ways that the search does not try.

const (
	offsetsReplicas  = "offsets.topic.replication.factor"
	offsetsRetention = "offsets.retention.minutes"

	dayMinutes  = 24 * 60
	weekMinutes = 7 * dayMinutes
)

var shortRetention = message{
	"{0} is below the default of 7 days. Kafka deletes old records even if nobody has read them, " +
		"and we did not test that.",
	"{0} สั้นกว่าค่า default 7 วัน Kafka จะลบ record เก่าแม้ยังไม่มีใครอ่าน ซึ่งเราไม่ได้ทดสอบ"}

// untestedRisks has two limits for each setting. Many topics keep a few days on purpose, so a value
// between the limits gets a remark, and leaves the headline alone.
var untestedRisks = map[string]struct {
	remarkBelow, headlineBelow int64
	why                        message
}{
	"retention.ms":          {weekMinutes * 60_000, dayMinutes * 60_000, shortRetention},
	"log.retention.minutes": {weekMinutes, dayMinutes, shortRetention},
	"log.retention.hours":   {weekMinutes / 60, dayMinutes / 60, shortRetention},
	"retention.bytes": {maxLong, 1 << 20, message{
		"With {0}, a full partition deletes records even if nobody has read them. We did not test that.",
		"เมื่อ partition โตเกิน {0} Kafka จะลบ record เก่าแม้ยังไม่มีใครอ่าน ซึ่งเราไม่ได้ทดสอบ"}},
	offsetsReplicas: {2, 2, message{
		"With {0}=1, one broker's failure stops its consumer groups, and can lose their commits. " +
			"We did not test that.",
		"เมื่อ {0}=1 แค่ broker ล่มตัวเดียว consumer group ที่อยู่บนนั้นก็หยุด " +
			"และ commit อาจหาย ซึ่งเราไม่ได้ทดสอบ"}},
	offsetsRetention: {weekMinutes, weekMinutes, message{
		"{0} is below the default of 7 days. A group that stays empty for longer loses its commits, " +
			"and can then skip or repeat records. We did not test that.",
		"{0} สั้นกว่าค่า default 7 วัน ถ้า group ไม่มี member นานกว่านั้น commit จะหาย " +
			"แล้วอาจข้ามหรืออ่าน record ซ้ำ ซึ่งเราไม่ได้ทดสอบ"}},
}

// noteUntested adds a caveat if an entry gives such a setting a risky value, and reports that.
func (r *reading) noteUntested(name string, e scan.Entry) bool {
	risk := untestedRisks[name]
	text, _ := r.expand(e, name)
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 0 || n >= risk.remarkBelow {
		return false
	}
	r.Recognised = true
	if least, exists := r.untested[name]; !exists || n < number(least) {
		r.untested[name] = itoa(n)
	}
	kind := Remark
	if n < risk.headlineBelow {
		kind = Untested
	}
	r.addCaveat(kind, name, e.Position, risk.why[0], risk.why[1], name)
	return true
}

// findRiskyOffsets needs no reader, because these names mean the same under any prefix.
func (r *reading) findRiskyOffsets(entries []scan.Entry) {
	for _, name := range []string{offsetsReplicas, offsetsRetention} {
		suffix := squash(name)
		for _, e := range entries {
			isDescribed := name == offsetsReplicas && e.Topic == "__consumer_offsets" && e.Key == Replicas
			if isDescribed || strings.HasSuffix(squash(e.Key), suffix) {
				r.noteUntested(name, e)
			}
		}
	}
}
