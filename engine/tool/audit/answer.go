package audit

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// The sentences of an answer, which the terminal and the page share.

type message = narration.Message

var problems = map[search.Problem]struct {
	title    message
	lesson   string
	keyEvent string // the kind of story event on which a finding rests
}{
	search.Lost: {message{"An acknowledged record can be lost", "record ที่ได้ ack แล้วอาจหาย"},
		"13-failures", "lost"},
	search.Duplicated: {message{"A record can be stored twice", "record อาจถูกเก็บซ้ำ"},
		"07-idem", "written-twice"},
	search.Reordered: {message{"Records can be stored out of order", "record อาจสลับลำดับ"},
		"12-producer", "reordered"},
	search.Skipped: {message{"The consumer can skip a record", "consumer อาจข้าม record"},
		"05-offsets", "skip"},
	search.Repeated: {message{"A record can be processed twice", "record อาจถูกประมวลผลซ้ำ"},
		"05-offsets", "repeat"},
	search.Unavailable: {message{"Writes can stop", "อาจเขียนไม่ได้"},
		"08-replication", "fail"},
	search.Failed: {message{"A send can fail although the cluster recovers",
		"อาจส่งไม่สำเร็จ แม้ cluster จะกลับมาปกติ"}, "12-producer", "fail"},
}

func (r *report) title(p search.Problem) string { return r.Language.Format(problems[p].title) }

// headline answers whether data can be lost, or is "" while that is open.
func (r *report) headline() string {
	lost, skipped, say := r.outcome(search.Lost), r.outcome(search.Skipped), r.Language.Say
	switch {
	case r.Refused != "":
		return say("Your client would not start.", "client ของคุณจะ start ไม่ขึ้น")
	case !r.Recognised:
		return say("We could not read this.", "เราอ่านข้อความนี้ไม่ออก")
	case lost.Group == judge.Fix && lost.AtBest.Faults > 1:
		return say("Yes. {0} faults at once can lose your records.",
			"หายได้ ถ้าเกิด fault ซ้อนกัน {0} ครั้ง", lost.AtBest.Faults)
	case lost.Group == judge.Fix && lost.AtBest.IsOfBrokers():
		return say("Yes. One broker failure can lose your records.", "หายได้ แค่ broker ล่มตัวเดียว")
	case lost.Group == judge.Fix:
		return say("Yes. One failed request can lose your records.", "หายได้ แค่ request พลาดครั้งเดียว")
	case skipped.Group == judge.Fix:
		return say("Yes. Your consumer can skip records.", "หายได้ เพราะ consumer อาจข้าม record")
	case !r.isFinal:
		return ""
	case lost.Group == judge.Undecided, skipped.Group == judge.Undecided:
		return say("We cannot tell without a few more values.", "ยังบอกไม่ได้ ต้องรู้ค่าเพิ่มอีก")
	case r.HasCaveat(settings.EmptyFile):
		return say("We cannot tell, because a file has no values.",
			"ยังบอกไม่ได้ เพราะมี file ที่ไม่มีค่าอะไรเลย")
	case r.missingClient() != "":
		return say("We cannot tell, because we found no {0}, and a file has no setting.",
			"ยังบอกไม่ได้ เพราะไม่พบ {0} และมี file ที่ไม่มี setting เลย", r.missingClient())
	case r.HasCaveat(settings.Hidden) && !lost.Found && !skipped.Found:
		return say("We found no loss, but an override hides a riskier value.",
			"ไม่พบ record หาย แต่มีค่าที่เสี่ยงกว่าถูก override ไว้")
	case lost.Group == judge.Careful, skipped.Group == judge.Careful:
		return say("Only with as many faults as careful settings need.",
			"หายได้ แต่ต้องเกิด fault มากเท่ากับ setting ที่รอบคอบ")
	case lost.Found, skipped.Found:
		return say("Only with the defaults of a side that you did not give.",
			"หายได้เฉพาะเมื่อฝั่งที่ไม่ได้ให้มาใช้ค่า default")
	case r.HasCaveat(settings.Untested):
		return say("Possibly, through a setting that we did not test.",
			"อาจหายได้ จาก setting ที่เราไม่ได้ทดสอบ")
	case r.isLossAsWritten() && r.group(judge.Fix) != nil:
		return say("Safe as written against loss, but there is something to fix.",
			"record ไม่หายตาม code ที่เขียนไว้ แต่มีเรื่องที่ควรแก้")
	case r.isLossAsWritten():
		return say("Safe as written, but code can change a setting.",
			"ปลอดภัยตามที่เขียนไว้ แต่ code ยังเปลี่ยน setting ได้")
	case r.group(judge.Fix) != nil:
		return say("We found no way to lose a record, but there is something to fix.",
			"ไม่พบทางที่ record จะหาย แต่มีเรื่องที่ควรแก้")
	}
	return say("We found no way to lose a record.", "ไม่พบทางที่ record จะหาย")
}

// advice says what stands in the way of an answer, or returns "".
func (r *report) advice() string {
	switch {
	case r.Refused != "":
		return r.Language.Say("The reason: {0}.", "สาเหตุ: {0}", r.Refused)
	case !r.Recognised:
		return r.Language.Say(`Give us the values in effect: the "Config values" that a Java client `+
			"logs when it starts, and the output of kafka-topics --describe.",
			`ลองใช้ค่าที่มีผลจริง คือ "Config values" ที่ Java client log ไว้ตอน start `+
				"และผลของ kafka-topics --describe")
	}
	return ""
}

// bounds states the limits and the assumptions of the search.
func (r *report) bounds() string {
	if r.outcomes == nil {
		return ""
	}
	assumes := func(name string) bool {
		return slices.ContainsFunc(r.Parts,
			func(p *settings.Part) bool { return p.Values[name].Source == settings.Assumed })
	}
	var assumed []string
	if assumes(settings.ELR) {
		assumed = append(assumed, r.Language.Say("the cluster has eligible leader replicas (Kafka 4.1)",
			"cluster เปิด eligible leader replicas (Kafka 4.1)"))
	}
	if assumes(settings.Commits) && r.Has(scan.Consumer) {
		assumed = append(assumed, r.Language.Say("your code finishes its work before a commit",
			"code ทำงานเสร็จก่อน commit"))
	}
	text := r.Language.Say("We tried up to {0:fault} at a time, on one partition. ",
		"เราลอง fault ไม่เกิน {0} ครั้งต่อกรณี บน partition เดียว ", r.faults)
	if assumed != nil {
		text += r.Language.Say("We assumed that {0}. ", "โดยสมมติว่า {0} ",
			strings.Join(assumed, r.Language.Say(", and that ", " และ ")))
	}
	return text + r.Language.Say("Other failures are possible.", "จึงยังอาจมีปัญหาแบบอื่นอีก")
}

// detail says why a problem happens, and what it takes.
func (r *report) detail(o *judge.Outcome) string {
	var all []string
	for _, cause := range o.Causes {
		all = append(all, r.Language.Format(reason(cause, o)))
	}
	all = slices.Compact(all)
	if o.HasNoRemedy {
		all = append(all, r.Language.Say("{0} has no idempotence, so no setting prevents this.",
			"{0} ไม่มี idempotence จึงไม่มี setting ที่กันได้", o.Worst.Producer.ClientTitle()))
	}
	switch v := shownVerdict(o); {
	case o.Group == judge.Undecided:
	case o.Problem == search.Unavailable:
		all = append(all, r.Language.Say("It happens with {0:broker} down.",
			"เกิดเมื่อ broker ดับ {0} ตัว", v.Faults))
	case v.Faults != 1 || len(all) == 0:
		all = append(all, r.Language.Say("It takes {0:fault}.", "ต้องเกิด fault {0} ครั้ง", v.Faults))
	}
	if o.Group == judge.Careful && isOfRetries(o.Problem) &&
		o.Worst.Producer.IsOn(settings.Idempotence) && o.Finding(r.Language).IsFresh {
		all = append(all, r.Language.Say("Idempotence does not cover a producer's first batches.",
			"เพราะ idempotence ไม่ครอบคลุม batch แรกๆ ของ producer"))
	}
	if o.Problem == search.Repeated {
		all = append(all, r.Language.Say("Make the work harmless to repeat.",
			"ควรออกแบบให้งานทำซ้ำได้โดยไม่เสียหาย"))
	}
	return strings.Join(all, " ")
}

// doubt says why a problem is undecided if no question does, or returns "".
func (r *report) doubt(o *judge.Outcome) string {
	p := o.ShortRetries
	if p == nil {
		return ""
	}
	return r.Language.Say("{0} may run out of retries ({1}) before a failed leader is replaced. "+
		"We simulate only Java's retries, so allow more of them, or a longer backoff.",
		"{0} อาจใช้ retry ({1} ครั้ง) หมดก่อนจะได้ leader ใหม่ เราจำลองได้แค่ retry แบบ Java "+
			"จึงควรเพิ่มจำนวน retry หรือ backoff", p.ClientTitle(), p.Text(settings.Retries))
}

// reasons describe what each measure corrects.
var reasons = map[string]message{
	settings.Acks: {"The leader answers before another broker has a copy.",
		"leader ตอบก่อนที่ broker ตัวอื่นจะมีสำเนา"},
	settings.Retries: {"The producer runs out of retries.", "producer ใช้ retry จนหมดก่อน"},
	settings.Idempotence: {"Without idempotence, a retry looks like a new write.",
		"ไม่มี idempotence ทำให้ retry ดูเหมือนการเขียนครั้งใหม่"},
	settings.DeliveryTimeout: {"The producer gives up before the cluster has recovered.",
		"producer เลิกรอก่อนที่ cluster จะกลับมาปกติ"},
	settings.Replicas: {"The topic has only one replica.", "topic มี replica เดียว"},
	settings.MinISR: {"A leader that is left alone still acknowledges writes.",
		"leader ที่เหลืออยู่ตัวเดียวก็ยัง ack การเขียน"},
	settings.Unclean: {"A replica that lacks records can become the leader.",
		"replica ที่ข้อมูลไม่ครบขึ้นเป็น leader ได้"},
	settings.ELR: {"A broker that lost data in a power cut can become the leader again.",
		"broker ที่ข้อมูลหายตอนไฟดับกลับมาเป็น leader ได้"},
	settings.Reset: {"A group without a valid commit starts at the end of the log.",
		"group ที่ไม่มี commit ที่ใช้ได้จะเริ่มอ่านที่ท้าย log"},
	settings.Commits: {"The client can commit a record before your code has processed it.",
		"client อาจ commit record ก่อนที่ code จะประมวลผลเสร็จ"},
}

func isOfRetries(p search.Problem) bool { return p == search.Duplicated || p == search.Reordered }

func reason(cause string, o *judge.Outcome) message {
	producer, topic := o.Culprit.Producer.Careful(), o.Culprit.Topic.Careful()
	switch {
	case o.Problem == search.Reordered && (cause == settings.Acks || cause == settings.Idempotence):
		return message{"Without idempotence, a retry can land behind a later write.",
			"เมื่อไม่มี idempotence การเขียนครั้งหลังอาจแซง retry"}
	case o.Problem == search.Duplicated && cause == settings.Acks:
		return message{"Without acks=all, idempotence is off, and a retry looks like a new write.",
			"ถ้าไม่ใช้ acks=all ก็ไม่มี idempotence ทำให้ retry ดูเหมือนการเขียนครั้งใหม่"}
	case isOfRetries(o.Problem) && cause == settings.Retries:
		return message{"Without retries, idempotence is off.", "ถ้าไม่มี retry ก็ไม่มี idempotence"}
	case cause == settings.Acks && producer.Values[settings.Acks].Source == settings.Implied:
		return message{"The writer returns at once, and nothing reads its errors.",
			"writer คืนค่าทันที และไม่มี code รับ error"}
	case cause == settings.Acks && producer.Text(settings.Acks) == "0":
		return message{"The producer reports success without waiting for any broker.",
			"producer ถือว่าส่งสำเร็จโดยไม่รอ broker ตอบ"}
	case cause == settings.Replicas && topic.Number(settings.Replicas) > 1:
		return message{"The topic has only two replicas.", "topic มีแค่สอง replica"}
	case cause == settings.MinISR && topic.Number(settings.MinISR) > 1:
		return message{"Every replica has to be in sync.", "ทุก replica ต้อง in sync"}
	}
	return reasons[cause]
}

func (r *report) verdict(v search.Verdict) string {
	say := func(en, th string) string { return r.Language.Say(en, th, v.Faults, v.Histories) }
	switch isOutage := v.Problem == search.Unavailable; {
	case isOutage && v.Found:
		return say("yes, with {0:broker} down", "เกิดได้ เมื่อ broker ดับ {0} ตัว")
	case isOutage && v.Faults > 0:
		return say("not found with up to {0:broker} down", "ไม่พบ เมื่อ broker ดับไม่เกิน {0} ตัว")
	case v.Found:
		return say("yes, with {0:fault}", "เกิดได้ เมื่อมี fault {0} ครั้ง")
	case v.Faults == 0:
		return say("not found without faults", "ไม่พบ เมื่อไม่มี fault")
	}
	return say("not found in {1} histories of up to {0:fault}",
		"ไม่พบ หลังลอง {1} กรณีที่มี fault ไม่เกิน {0} ครั้ง")
}

// need returns the id and the sentence for what a finding needs besides its faults, if anything.
func (r *report) need(p search.Problem, f search.Finding) (id, text string) {
	switch {
	case !f.IsFresh:
		return "", ""
	case p.IsOfConsumer():
		return "no-commit", r.Language.Say("This needs a group that has no commit yet.",
			"กรณีนี้เกิดกับ group ที่ยังไม่เคย commit")
	}
	return "first-batch", r.Language.Say(
		"This needs a producer's first batch to the partition, or its first after a day of silence.",
		"กรณีนี้เกิดกับ batch แรกที่ producer ส่งเข้า partition หรือ batch แรกหลังเงียบไปหนึ่งวัน")
}

// story tells a finding's faults, and what else it needs.
func (r *report) story(p search.Problem, f search.Finding) string {
	_, need := r.need(p, f)
	return strings.TrimSpace(f.Story + " " + need)
}
