package search

import (
	"iter"
	"maps"
	"math/bits"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/settings"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
)

// measure is a change of settings that may help. Only a search shows whether it does.
type measure struct {
	against []Problem
	changes map[string]string
	cost    narration.Message
}

// measures returns them cheapest first, each with what it requires. None is against Repeated: to
// commit before the work would only skip records instead.
func measures(s *settings.Settings) []measure {
	type set = map[string]string
	atLeast := func(name string, n int64) string { return itoa(max(s.Number(name), n)) }
	ofOrder, ofLog := []Problem{Duplicated, Reordered}, []Problem{Lost, Skipped}
	idempotence := set{settings.Idempotence: "true", settings.Acks: "all",
		settings.InFlight: itoa(min(s.Number(settings.InFlight), meta.MaxIdempotentInFlight))}
	if s.Number(settings.Retries) == 0 {
		idempotence[settings.Retries] = "2147483647"
	}
	lateCommit := narration.Message{"your code must commit after the work, which a crash then repeats",
		"โค้ดต้อง commit หลังทำงานเสร็จ และอาจทำงานซ้ำหลัง crash"}
	if s.Client == settings.Librdkafka {
		lateCommit = narration.Message{
			"with enable.auto.offset.store=false, your code must store each offset after its work",
			"ต้องตั้ง enable.auto.offset.store=false แล้วให้โค้ด store offset เองหลังทำงานเสร็จ"}
	}
	return []measure{
		{[]Problem{Skipped}, set{settings.Reset: "earliest"}, narration.Message{
			"a new group reads the whole topic", "group ใหม่จะอ่านตั้งแต่ต้น topic"}},
		{[]Problem{Skipped}, set{settings.Commits: settings.AfterWork}, lateCommit},
		{ofOrder, idempotence, narration.Message{
			"it needs acks=all, which waits for the followers", "ต้องใช้ acks=all ซึ่งรอ follower"}},
		{ofOrder, set{settings.InFlight: "1"}, narration.Message{
			"less throughput on a slow network", "throughput ลดลงเมื่อ network ช้า"}},
		{ofLog, set{settings.Acks: "all"}, narration.Message{
			"each ack waits for the followers, and writes stop below min.insync.replicas",
			"ทุก ack ต้องรอ follower และเขียนไม่ได้เมื่อ ISR ต่ำกว่า min.insync.replicas"}},
		{ofLog, set{settings.Unclean: "false"}, narration.Message{
			"a partition stays offline until an up-to-date replica returns",
			"partition จะ offline จนกว่า replica ที่ข้อมูลครบจะกลับมา"}},
		{ofLog, set{settings.ELR: "1"}, narration.Message{
			"the cluster needs Kafka 4 and a feature upgrade", "ต้องใช้ Kafka 4 และ upgrade feature"}},
		{ofLog, set{settings.Replicas: atLeast(settings.Replicas, 3)}, moreCopies},
		{ofLog, set{settings.MinISR: atLeast(settings.MinISR, 2)}, narration.Message{
			"writes stop while only one replica is in sync", "เขียนไม่ได้เมื่อ ISR เหลือ replica เดียว"}},
		{[]Problem{Unavailable}, set{settings.MinISR: itoa(min(s.Number(settings.MinISR), 2))},
			narration.Message{"an ack may stand for only two copies", "ตอนได้ ack อาจมีสำเนาแค่สองชุด"}},
		{[]Problem{Unavailable}, set{settings.Replicas: itoa(
			max(s.Number(settings.Replicas)+1, s.Number(settings.MinISR)+1, 3))}, moreCopies},
		{ofLog, set{settings.FlushMessages: "1"}, narration.Message{
			"each write waits for the disk", "ทุกการเขียนต้องรอ disk"}},
	}
}

var moreCopies = narration.Message{"more brokers, disk space and traffic",
	"ใช้ broker, disk และ network มากขึ้น"}

// Remedy is a change of settings, and the search that puts it to the test.
type Remedy struct {
	Changes map[string]string
	Cost    string
	*Search
}

// Helps reports whether the finished search has shown that the problem now takes more faults.
func (r *Remedy) Helps() bool {
	v := r.Verdicts[0]
	return v.Finding == nil && v.Faults == r.maxFaults
}

// Remedies yields the changes to try against a finding. The dearest measure comes in last: all
// combinations of the cheaper ones precede it.
func Remedies(s *settings.Settings, v *Verdict) iter.Seq[*Remedy] {
	open := slices.DeleteFunc(measures(s), func(m measure) bool {
		maps.DeleteFunc(m.changes, func(name, text string) bool { return s.Text(name) == text })
		return len(m.changes) == 0 || !slices.Contains(m.against, v.Problem)
	})
	return func(yield func(*Remedy) bool) {
		for subset := uint(1); subset < 1<<len(open); subset++ {
			changes, costs := map[string]string{}, []string{}
			for rest := subset; rest != 0; rest &= rest - 1 {
				m := open[bits.TrailingZeros(rest)]
				maps.Copy(changes, m.changes)
				costs = append(costs, s.Language.Format(m.cost))
			}
			changed, cost := s.With(changes), strings.Join(costs, s.Language.Say("; ", " และ "))
			if changed.Refused == "" && !yield(&Remedy{changes, cost, New(changed, v.Faults, v.Problem)}) {
				return
			}
		}
	}
}
