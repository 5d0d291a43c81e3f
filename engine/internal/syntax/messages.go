package syntax

import (
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
)

// message is a template in English and Thai. See narration.Language.Say.
type message struct{ en, th string }

// language picks one side of a message.
type language struct{ words narration.Language }

func (l language) say(m message, args ...any) string { return l.words.Say(m.en, m.th, args...) }

// or writes "a|b|c" as "a, b or c".
func (l language) or(choices string) string {
	return option.Or(choices, l.say(message{"or", "หรือ"}))
}

// Errors in the text of a script.
var (
	errEncoding = message{"the file's encoding is not UTF-8: save it as UTF-8",
		"encoding ของ file ไม่ใช่ UTF-8 ให้บันทึกใหม่เป็น UTF-8"}
	errZeroByte = message{"the file's encoding may be UTF-16, as it has a zero byte: save it as UTF-8",
		"พบ byte ศูนย์ encoding ของ file อาจเป็น UTF-16 ให้บันทึกใหม่เป็น UTF-8"}
	errQuote = message{`this quote is not closed: add a " at the end of the text`,
		`ยังไม่ได้ปิดเครื่องหมายคำพูด ให้เติม " ท้ายข้อความ`}
	errEscape = message{`unknown escape: write \\ for a backslash, or use \", \n, \t, \xFF or \u0E01`,
		`ไม่รู้จัก escape นี้ ให้เขียน backslash เป็น \\ หรือใช้ \", \n, \t, \xFF, \u0E01`}

	errCommand   = message{"unknown command {0}", "ไม่รู้จักคำสั่ง {0}"}
	errOption    = message{"unknown option {0}", "ไม่รู้จัก option {0}"}
	errSetting   = message{"unknown name {0}", "ไม่รู้จักชื่อ {0}"}
	didYouMean   = message{": did you mean {0}?", " หมายถึง {0} หรือเปล่า"}
	useOneOf     = message{": use {0}", " ให้ใช้ {0}"}
	orFrom       = message{", or --from NAME to name a consumer", " หรือใช้ --from NAME เพื่อระบุ consumer"}
	quoteIfValue = message{" (if it is a value, put it in double quotes)",
		" (ถ้าเป็น value ให้ใส่ในเครื่องหมายคำพูด)"}
	notAScript = message{
		": this text does not look like a script, which has one command on each line, such as send tea",
		" ข้อความนี้ดูไม่ใช่ script ซึ่งต้องเขียนบรรทัดละหนึ่งคำสั่ง เช่น send tea"}

	errInvalid  = message{"invalid {0} {1}: use {2}", "{0} เป็น {1} ไม่ได้ ค่าที่ใช้ได้: {2}"}
	errNoValue  = message{"{0} needs a value: use {1}", "{0} ต้องมีค่าตามหลัง ค่าที่ใช้ได้: {1}"}
	errSwitch   = message{"{0} takes no value", "{0} ไม่รับค่า"}
	errMissing  = message{"missing {0}: use {1}", "ต้องระบุ {0} รูปแบบคือ {1}"}
	errExtra    = message{"unexpected {0}: use {1}", "มี {0} เกินมา ให้ใช้ {1}"}
	errNoEquals = message{"write {0}=VALUE, without spaces around =",
		"ให้เขียน {0}=VALUE โดยไม่เว้นวรรครอบ ="}
	errLoneEquals = message{"remove the spaces around =, or put it in double quotes",
		"ให้ลบช่องว่างรอบ = หรือใส่ไว้ในเครื่องหมายคำพูด"}
	errListSpace = message{"separate list items with commas, and quote an item that has a space",
		"ให้คั่นรายการด้วย , และใส่เครื่องหมายคำพูดถ้าค่ามีช่องว่าง"}
	errOtherOption = message{"{0} is not an option of {1}: it belongs to {2}",
		"{0} ไม่ใช่ option ของ {1} แต่เป็นของ {2}"}
	errNoOn = message{"{0} takes the broker without --on, as in {0} B",
		"{0} ใส่ชื่อ broker ได้เลย ไม่ต้องมี --on เช่น {0} B"}
	errNeedsOn   = message{"to name a broker here, write --on {0}", "ถ้าจะระบุ broker ให้เขียน --on {0}"}
	errUnused    = message{"{0} applies only to {1}", "{0} ใช้ได้กับ {1} เท่านั้น"}
	errTopicName = message{
		"invalid topic name: use up to 249 of a-z, A-Z, 0-9, dot, _ and -, and not Kafka's own",
		"ชื่อ topic ใช้ได้แค่ a-z, A-Z, 0-9, จุด, _ และ - ไม่เกิน 249 ตัว และห้ามใช้ชื่อของ Kafka"}
	errKeep       = message{"--keep needs --crash-after", "--keep ต้องใช้คู่กับ --crash-after"}
	errLateConfig = message{"config must come before all other commands",
		"config ต้องมาก่อนคำสั่งอื่นทั้งหมด"}
	errDropAndCrash = message{"a dropped request reaches no stage: remove --drop or --crash-after",
		"request ที่หายจะไปไม่ถึงขั้นไหนเลย ให้ลบ --drop หรือ --crash-after ออก"}
	orMember = message{"; to stop a member, use freeze or leave, and consumer to restart it",
		" ถ้าจะหยุดสมาชิกให้ใช้ freeze หรือ leave และใช้ consumer เพื่อ restart"}
	orOtherProcess = message{"; a consumer takes kill, leave or freeze, and restarts with " +
		"consumer NAME; a producer's load stops with load 0",
		" ส่วน consumer ใช้ kill, leave หรือ freeze และ restart ด้วย consumer NAME " +
			"ถ้าจะหยุด load ของ producer ให้ใช้ load 0"}
	errNeedsGroup   = message{"{0} needs --group", "{0} ต้องใช้คู่กับ --group"}
	errFromAndGroup = message{"use either --from for one consumer, or --group for all of a group",
		"ให้เลือกอย่างเดียว: --from สำหรับ consumer ตัวเดียว หรือ --group สำหรับทั้ง group"}
	errGroupPosition = message{"a group has no position: use --from NAME, or check committed",
		"group ไม่มี position ให้ใช้ --from NAME หรือตรวจ committed แทน"}
	errOffsetsOnly = message{"--offsets compacts the coordinator's log: use it alone",
		"--offsets ใช้ compact log ของ coordinator ให้ใส่ตัวเดียว"}
)

// Limits.
var (
	errScriptSize = message{"the script exceeds the limit of {0}", "script ใหญ่เกินขีดจำกัด {0}"}
	errCommands   = message{"the script exceeds the limit of {0} commands",
		"script ยาวเกินขีดจำกัด {0} คำสั่ง"}
)
