package run

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/syntax"
)

// wording tells a miss. The English is a sentence with what is as {0}, and what is wanted as {1}.
// The Thai is the subject of one.
type wording struct{ en, thSubject string }

// wordings has a row for each expectation.
var wordings = map[string]wording{
	"log-start": {"The log starts at offset {0}, but should start at {1}.",
		"log start offset "},
	"log-end":        {"The log ends at offset {0}, but should end at {1}.", "log end offset "},
	"high-watermark": {"The high watermark is {0}, but should be {1}.", "high watermark "},
	"segments":       {"The log has {0:segment}, but should have {1}.", "จำนวน segment "},
	"log":            {"The log holds {0}, but should hold {1}.", "record ใน log "},
	"acknowledged": {"Producers have an ack for {0}, but should have one for {1}.",
		"record ที่ producer ได้ ack แล้ว "},
	"acknowledged-lost": {"After an ack, the log has lost {0}, but it should have lost {1}.",
		"record ที่ได้ ack แล้วแต่หายไป "},
	"duplicated": {"Retries have duplicated {0}, but should have duplicated {1}.",
		"record ที่ retry เขียนซ้ำ "},
	"error": {"The last request ended in {0}, but should end in {1}.",
		"ผลของ request ล่าสุด "},
	"verdict": {"The last batch was {0}, but should be {1}.", "ผลของ batch ล่าสุด "},
	"base-offset": {"The last batch's offset is {0}, but should be {1}.",
		"offset ของ batch ล่าสุด "},
	"partition": {"The last records went to partition {0}, but should go to {1}.",
		"partition ของ record ที่ส่งล่าสุด "},
	"values": {"The last read returned {0}, but should return {1}.", "record ที่อ่านได้ล่าสุด "},
	"offsets": {"The offsets of the last read are {0}, but should be {1}.",
		"offset ที่อ่านได้ล่าสุด "},
	"keys":         {"The keys of the last read are {0}, but should be {1}.", "key ที่อ่านได้ล่าสุด "},
	"leader":       {"The leader is broker {0}, but should be {1}.", "leader "},
	"leader-epoch": {"The leader epoch is {0}, but should be {1}.", "leader epoch "},
	"isr":          {"The in-sync replicas are {0}, but should be {1}.", "ISR "},
	"processed": {"So far {0} has been processed, but it should be {1}.",
		"record ที่ process แล้ว "},
	"position": {"The consumer's position is {0}, but should be {1}.",
		"position ของ consumer "},
	"committed": {"The committed offset is {0}, but should be {1}.", "offset ที่ commit ไว้ "},
	"lost": {"The number of lost records (passed, but never processed) is {0}, but should be {1}.",
		"จำนวน record ที่ถูกข้ามไปโดยไม่ได้ process "},
	"repeated": {"The number of records processed again is {0}, but should be {1}.",
		"จำนวน record ที่ process ซ้ำ "},
	"bytes-read": {"The last lookup read {0:byte}, but should read {1}.",
		"จำนวน byte ที่ lookup อ่าน "},
	"batch-bytes": {"The batch has {0:byte}, but should have {1}.", "จำนวน byte ของ batch "},
	"index-entries": {"The number of index entries is {0}, but should be {1}.",
		"จำนวน entry ใน index "},
	"assigned": {"The assigned partitions are {0}, but should be {1}.", "partition ที่ได้รับ "},
	"revoked": {"The partitions given up in the last rebalance are {0}, but should be {1}.",
		"partition ที่คืนไปใน rebalance ล่าสุด "},
	"members": {"The group's members are {0}, but should be {1}.", "member ของ group "},
	"idle": {"The group has {0:member} without a partition, but should have {1}.",
		"จำนวน member ที่ไม่ได้ partition "},
	"generation":  {"The generation is {0}, but should be {1}.", "generation "},
	"group-state": {"The group's state is {0}, but should be {1}.", "สถานะของ group "},
	"lag":         {"The lag is {0}, but should be {1}.", "lag "},
	"last-stable": {"The last stable offset is {0}, but should be {1}.", "last stable offset "},
	"readable": {"A read_committed consumer would get {0}, but should get {1}.",
		"record ที่ consumer แบบ read_committed อ่านได้ "},
	"aborted":   {"Aborted transactions hold {0}, but should hold {1}.", "record ที่โดน abort "},
	"markers":   {"The log's markers are {0}, but should be {1}.", "marker ใน log "},
	"txn-state": {"The transaction's state is {0}, but should be {1}.", "สถานะของ transaction "},
	"sms": {"An SMS has gone out for {0}, but should go out for {1}.",
		"record ที่ส่ง SMS แล้ว "},
	"elr": {"The eligible leader replicas are {0}, but should be {1}.", "ELR "},
	"failed": {"Producers have got an exception for {0}, but should get one for {1}.",
		"record ที่ callback ได้ exception "},
	"reordered": {"The log has {0} out of order, but should have {1} out of order.",
		"record ที่ลำดับสลับใน log "},
	"skipped": {"The group has skipped {0}, but should have skipped {1}.",
		"record ที่ group ข้ามไปโดยไม่ได้ process "},
	"handled": {"The group has handled {0}, but should have handled {1}.",
		"record ที่ group จัดการแล้ว "},
	"out-of-order": {"The group has processed {0} out of order, but that should be {1}.",
		"record ที่ group process ผิดลำดับ "},
	"max-latency": {"The longest wait for the group was {0}, but should be {1}.",
		"เวลาที่ record รอ group นานที่สุด "},
	"coordinator": {"The coordinator is broker {0}, but should be {1}.", "coordinator "},
	"slowest-ack": {"The slowest ack took {0}, but should take {1}.", "เวลารอ ack ที่นานที่สุด "},
}

// counted says in English what NAME-count counts, unless that is "NAME records".
var counted = map[string]string{
	"log": "records in the log", "acknowledged-lost": "records lost after an ack",
	"partition": "records in the last send", "values": "records in the last read",
	"offsets": "records in the last read", "keys": "records in the last read",
	"isr": "in-sync replicas", "elr": "eligible leader replicas", "members": "members",
	"assigned": "assigned partitions", "revoked": "revoked partitions", "markers": "markers",
	"sms": "SMS messages",
}

func wordingOf(m miss) wording {
	name := m.want.Subject()
	w := wordings[name]
	switch {
	case m.want.IsCount():
		w.en = "The number of " + cmp.Or(counted[name], name+" records") + " is {0}, but should be {1}."
		if name == "isr" || name == "elr" {
			w.thSubject = "broker ใน " + w.thSubject
		}
		w.thSubject = "จำนวน " + w.thSubject
	case (name == "leader" || name == "coordinator") && m.got == "none":
		w.en = "There is no " + name + ", but it should be broker {1}."
	}
	return w
}

// resultWords are the results of a request that are not Kafka's errors.
var resultWords = map[string]message{
	"error " + noError:             {"success", "สำเร็จ"},
	"error " + syntax.ErrorPending: {"a wait", "ยังรออยู่"},
	"error " + syntax.ErrorLost:    {"no result", "ไม่มีผลกลับมา"},
	"verdict APPEND":               {"appended", "เขียนลง log"},
	"verdict DUPLICATE":            {"recognised as a duplicate", "broker รู้ว่าเป็นของซ้ำ"},
	"verdict NONE":                 {"left unwritten", "ไม่ได้เขียน"},
}

// notYet says that the command which gives an expectation its value has not run.
var notYet = map[string]message{
	"send":     {"Nothing has been sent yet.", "ยังไม่ได้ส่งอะไรเลย"},
	"fetch":    {"Nothing has been read yet.", "ยังไม่ได้อ่านอะไรเลย"},
	"lookup":   {"No lookup has found a batch yet.", "ยังไม่มี lookup ที่เจอ batch"},
	"consumer": {"No consumer has started yet.", "ยังไม่มี consumer เริ่มทำงาน"},
}

var (
	sayRefused  = message{"refused with {0}", "โดนปฏิเสธด้วย {0}"}
	sayOtherLog = message{"The last request was for another partition.",
		"request ล่าสุดเป็นของ partition อื่น"}
	sayNotOwner = message{"The consumer does not read this partition.",
		"consumer ไม่ได้อ่าน partition นี้"}
	sayNoTxn = message{"The producer in use is not transactional.",
		"producer ที่ใช้อยู่ไม่ใช่ transactional producer"}
	sayAfterGoal = message{"The check went on from where you stopped. {0}",
		"ตอนตรวจจะทำต่อจาก script อีกเล็กน้อย แล้วพบว่า {0}"}
	sayScriptFails = message{"Line {0} has an error, so the goal is not checked: {1}",
		"บรรทัด {0} มี error จึงยังไม่ได้ตรวจเป้าหมาย: {1}"}
	sayBadGoal   = message{"The lesson's goal has a mistake: {0}", "เป้าหมายของบทเรียนเขียนไว้ผิด: {0}"}
	sayCannotTry = message{"The goal cannot be checked yet: {0}", "ยังตรวจเป้าหมายไม่ได้: {0}"}
)

// feedback says in plain words why the expect command that has just run failed.
func (s *runner) feedback(c *command) string {
	m := s.misses[0]
	name := m.want.Subject()
	var sentence string
	switch words, isKnown := notYet[m.why.needs]; {
	case m.why.notTransactional:
		sentence = s.say(sayNoTxn)
	case m.why.awaits != message{}:
		return s.say(sayCannotTry, s.say(m.why.awaits))
	case m.why.elsewhere:
		sentence = s.say(sayOtherLog)
	case isKnown:
		return s.say(words)
	case m.why != unknown{}:
		sentence = s.say(sayNotOwner)
	default:
		w := wordingOf(m)
		sentence = s.words.Say(w.en, w.thSubject+"ตอนนี้{0} แต่เป้าหมาย{1}",
			s.actual(m, s.inWords(m.want, m.got)),
			s.wanted(c, m.want, s.inWords(m.want, m.want.Text)))
	}
	if about := s.subjects(c, name); about != nil {
		return strings.Join(about, ", ") + ": " + sentence
	}
	return sentence
}

// subjects names the broker, the log and the consumer of an expectation, unless they are obvious.
func (s *runner) subjects(c *command, name string) (all []string) {
	if c.Has("--on") && syntax.IsOfBroker(name) {
		all = append(all, "Broker "+c.Get("--on").Text)
	}
	p := s.target().Partition
	if c.Has("--partition") || isOfPartition(name) && s.model.IsPartitioned() {
		all = append(all, "Partition "+p.Name)
	} else if c.Has("--topic") {
		all = append(all, "Topic "+p.Topic.Name)
	}
	if c.Has("--from") && syntax.IsOfConsumer(name) {
		all = append(all, "Consumer "+c.Get("--from").Text)
	} else if c.Has("--group") && syntax.IsOfConsumer(name) {
		all = append(all, "Group "+c.Get("--group").Text)
	}
	return all
}

// inWords writes an expectation's value for a sentence. In Thai, that includes the verb.
func (s language) inWords(of syntax.Value, text string) string {
	name := of.Name()
	words, isResult := resultWords[name+" "+text]
	switch low, high, isRange := of.Range(); {
	case isRange && text == of.Text:
		text = s.words.Say("{0} to {1}", "{0} ถึง {1}", low.Text, high.Text)
	case text == "" && of.IsRecords() && name != "keys":
		return s.words.Say("no record", "คือไม่มี")
	case text == "", !of.IsRecords() && text == "-1" && name != "lag",
		name == "leader" && text == "none":
		return s.words.Say("none", "คือไม่มี")
	case isResult:
		text = s.say(words)
	case name == "verdict":
		text = s.say(sayRefused, text)
	default:
		text = syntax.Brief(strings.Join(items(text, syntax.MaxBrief), ", "))
	}
	return s.words.Say("{0}", "คือ {0}", text)
}

// items returns the first items of a list in canonical form.
func items(list string, most int) (all []string) {
	for list != "" && len(all) < most {
		item, err := strconv.QuotedPrefix(list)
		if err != nil || list[0] != '"' {
			item, _, _ = strings.Cut(list, ",")
		}
		all, list = append(all, item), strings.TrimPrefix(list[len(item):], ",")
	}
	return all
}

// acts reports whether any of the commands changes something.
func acts(commands []*command) bool {
	return slices.ContainsFunc(commands, func(c *command) bool { return !onlyLooks(c.Name()) })
}
