package audit

import (
	"cmp"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
)

// The questions for values that the input does not tell.

var trueOrFalse = []string{"true", "false"}

var questions = map[string]struct {
	answers []string
	why     message
}{
	settings.Acks: {[]string{"0", "1", "all"}, message{
		"With 0 or 1, a write counts before a second broker has it.",
		"ถ้าเป็น 0 หรือ 1 จะถือว่าเขียนสำเร็จก่อนที่ broker ตัวที่สองจะได้รับ"}},
	settings.Async: {trueOrFalse, message{"If it is true, your code does not see a failed write.",
		"ถ้าเปิดไว้ code จะไม่รู้ว่าเขียนไม่สำเร็จ"}},
	settings.Idempotence: {trueOrFalse, message{"If it is false, a retry looks like a new write.",
		"ถ้าปิดไว้ retry จะดูเหมือนการเขียนครั้งใหม่"}},
	settings.Retries: {[]string{"0", "3", "10", "2147483647"}, message{
		"With few retries, a short fault can fail a send.",
		"ถ้า retry น้อย fault สั้นๆ ก็ทำให้ส่งไม่สำเร็จได้"}},
	settings.InFlight: {[]string{"1", "5"}, message{"Above 1, a later write can overtake a retry.",
		"ถ้ามากกว่า 1 การเขียนครั้งหลังอาจแซง retry"}},
	settings.DeliveryTimeout: {[]string{"35000", "60000", "120000"}, message{
		"If it is short, the producer gives up during a fault.",
		"ถ้าสั้นไป producer จะเลิกรอระหว่างที่เกิด fault"}},
	settings.Replicas: {[]string{"1", "2", "3"}, message{
		"Kafka's default is 1, which keeps no second copy.",
		"ค่า default ของ Kafka คือ 1 ซึ่งไม่มีสำเนาสำรอง"}},
	settings.MinISR: {[]string{"1", "2", "3"}, message{
		"If it is 1, a lone leader still acknowledges writes.",
		"ถ้าตั้งไว้ที่ 1 แม้เหลือ leader ตัวเดียวก็ยังตอบ ack"}},
	settings.Unclean: {trueOrFalse, message{"If it is true, a replica that lacks records can lead.",
		"ถ้าเปิดไว้ replica ที่ข้อมูลไม่ครบก็เป็น leader ได้"}},
	settings.ELR: {[]string{"0", "1"}, message{"Clusters created before Kafka 4.1 usually have 0.",
		"cluster ที่สร้างก่อน Kafka 4.1 มักเป็น 0"}},
	settings.Reset: {[]string{"earliest", "latest"}, message{
		"With latest, a group without a commit starts at the end.",
		"latest ทำให้ group ที่ยังไม่มี commit เริ่มอ่านที่ท้าย log"}},
	settings.AutoCommit: {trueOrFalse, message{"If it is true, the client chooses when to commit.",
		"ถ้าเปิดไว้ client จะเลือกจังหวะ commit เอง"}},
	settings.OffsetStore: {trueOrFalse, message{"If it is true, a commit can come before the work.",
		"ถ้าเป็น true อาจ commit ก่อนทำงานเสร็จ"}},
	settings.Commits: {[]string{settings.AfterWork, settings.BeforeWork}, message{
		"If the commit comes first, a crash skips the unfinished work.",
		"ถ้า commit ก่อน งานที่ค้างอยู่ตอน crash จะถูกข้าม"}},
}

// possibleValue returns a risky one that the input shows, which an assumption does not replace.
func possibleValue(q judge.Question) (v settings.PossibleValue) {
	for _, p := range q.Parts {
		v = cmp.Or(v, p.Values[q.Setting].Possible)
	}
	return v
}

// placeOf returns the line that leaves a value open, or else its client's.
func placeOf(q judge.Question) scan.Position {
	if v := possibleValue(q); v.Line > 0 {
		return v.Position
	}
	p := q.Parts[0]
	if v := p.Values[q.Setting]; v.Line > 0 || p.Side == scan.Topic {
		return v.Position
	}
	return p.Position
}

func (r *report) questionTitle(q judge.Question) string {
	switch q.Setting {
	case settings.Replicas:
		return r.Language.Say("How many replicas does the topic have?", "topic มีกี่ replica")
	case settings.Commits:
		return r.Language.Say("When does the consumer commit?", "consumer commit ตอนไหน")
	}
	return r.Language.Say("What is the value of {0}?", "{0} มีค่าเท่าไร", q.Setting)
}

func (r *report) questionDetail(q judge.Question) string {
	p, why := q.Parts[0], r.Language.Format(questions[q.Setting].why)
	changedIn3 := q.Setting == settings.Acks || q.Setting == settings.Idempotence
	if p.Client() == settings.KafkaPython && changedIn3 && p.Values[q.Setting].Line == 0 {
		why = r.Language.Say(
			"kafka-python 2 defaults to acks=1 without idempotence, and 3 to all with it.",
			"default ของ kafka-python 2 คือ acks=1 ไม่มี idempotence ส่วนรุ่น 3 คือ all และมี idempotence")
	}
	if v := possibleValue(q); v.Line > 0 {
		return why + " " + r.Language.Say("This line has {0}, so we will not assume a better value. "+
			"If the line never applies, leave it out or override the value.",
			"บรรทัดนี้ตั้งไว้เป็น {0} เราจึงไม่สมมติค่าที่ดีกว่านั้น "+
				"ถ้าบรรทัดนี้ไม่มีผล ให้เอาออกหรือ override ค่า", v.Text) + r.profileHint()
	}
	if doubt := p.Doubt(q.Setting); doubt != "" {
		why = doubt + " " + why
	}
	if len(q.Parts) > 1 {
		why += " " + r.Language.Say("If your {0}s differ, answer for the weakest.",
			"ถ้าแต่ละ {0} ไม่เท่ากัน ให้ตอบค่าที่เสี่ยงที่สุด", string(p.Side))
	}
	return why
}

func (r *report) profileHint() string {
	for _, c := range r.Choices {
		if c.Name == settings.ProfileChoice {
			return r.Language.Say(" If it is another profile's, choose your profile.",
				" ถ้าเป็นของ profile อื่น ให้เลือก profile ที่ใช้")
		}
	}
	return ""
}

// questionHelp says how to find the value.
func (r *report) questionHelp(q judge.Question) string {
	switch p := q.Parts[0]; {
	case q.Setting == settings.Commits:
		return r.Language.Say("Find where your code commits, stores or acknowledges an offset. If the "+
			"record may still be in a buffer or with another thread, that is before the work.",
			"หาจุดที่ code commit, store หรือ acknowledge offset ถ้าตอนนั้น record ยังอาจค้างใน buffer "+
				"หรือ thread อื่น ถือว่า commit ก่อนทำงาน")
	case q.Setting == settings.Replicas:
		return r.Language.Say("Add the output of: kafka-topics --describe --topic NAME",
			"วางผลของคำสั่งนี้เพิ่ม: kafka-topics --describe --topic NAME")
	case p.Side == scan.Topic:
		return r.Language.Say("Add the output of: kafka-configs --describe --all --topic NAME",
			"วางผลของคำสั่งนี้เพิ่ม: kafka-configs --describe --all --topic NAME")
	case p.IsJava():
		return r.Language.Say(
			`Look under "Config values" in the log that the client writes as it starts.`,
			`ดูใต้ "Config values" ใน log ตอน client start`)
	}
	return r.Language.Say("Print the value that your code passes. If it passes none, look up the "+
		"default of your client's version.",
		"ลอง print ค่าที่ code ส่งให้ client ถ้าไม่ได้ส่ง ให้ดูค่า default ของ client รุ่นที่ใช้")
}
