package scenario

// Errors in the text of a script.
var (
	errEncoding = message{"the file's encoding is not UTF-8: save it as UTF-8",
		"encoding ของ file ไม่ใช่ UTF-8 ให้บันทึกใหม่เป็น UTF-8"}
	errZeroByte = message{"the file's encoding may be UTF-16, as it has a zero byte: save it as UTF-8",
		"พบ byte ศูนย์ encoding ของ file อาจเป็น UTF-16 ให้บันทึกใหม่เป็น UTF-8"}
	errUTF16 = message{"the file's encoding is damaged UTF-16: save it as UTF-8",
		"encoding ของ file เป็น UTF-16 ที่เสีย ให้บันทึกใหม่เป็น UTF-8"}
	errQuote = message{`this quote is not closed: add a " at the end of the text`,
		`ยังไม่ได้ปิดเครื่องหมายคำพูด ให้เติม " ท้ายข้อความ`}
	errEscape = message{`unknown escape: write \\ for a backslash, or use \", \n, \t, \xFF or \u0E01`,
		`ไม่รู้จัก escape นี้ ให้เขียน backslash เป็น \\ หรือใช้ \", \n, \t, \xFF, \u0E01`}

	errCommand   = message{"unknown command {0}", "ไม่รู้จักคำสั่ง {0}"}
	errOption    = message{"unknown option {0}", "ไม่รู้จัก option {0}"}
	errSetting   = message{"unknown name {0}", "ไม่รู้จักชื่อ {0}"}
	didYouMean   = message{": did you mean {0}?", " หมายถึง {0} หรือเปล่า"}
	useOneOf     = message{": use {0}", " ให้ใช้ {0}"}
	quoteIfValue = message{" (if it is a value, put it in double quotes)",
		" (ถ้าเป็น value ให้ใส่ในเครื่องหมายคำพูด)"}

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
	errNeedsOn    = message{"to name a broker here, write --on {0}", "ถ้าจะระบุ broker ให้เขียน --on {0}"}
	errOnUnused   = message{"--on applies only to {0}", "--on ใช้ได้กับ {0} เท่านั้น"}
	errKeep       = message{"--keep needs --crash-after", "--keep ต้องใช้คู่กับ --crash-after"}
	errLateConfig = message{"config must come before all other commands",
		"config ต้องมาก่อนคำสั่งอื่นทั้งหมด"}
	errDropAndCrash = message{"a dropped request reaches no stage: remove --drop or --crash-after",
		"request ที่หายจะไปไม่ถึงขั้นไหนเลย ให้ลบ --drop หรือ --crash-after ออก"}

	useInt      = message{"a whole number", "จำนวนเต็ม"}
	useAtLeast  = message{"a whole number from {0} up", "จำนวนเต็มตั้งแต่ {0} ขึ้นไป"}
	useRange    = message{"a whole number from {0} to {1}", "จำนวนเต็มตั้งแต่ {0} ถึง {1}"}
	useName     = message{"a name of 1 to 255 bytes", "ชื่อยาว 1 ถึง 255 byte"}
	useDuration = message{"a duration such as 500ms, 30s, 5m, 2h or 7d, up to 36500d",
		"ระยะเวลา เช่น 500ms, 30s, 5m, 2h หรือ 7d ไม่เกิน 36500d"}
	useError = message{
		"NONE, LOST, PENDING, or a Kafka error's name or number (DUPLICATE is a verdict)",
		"NONE, LOST, PENDING หรือชื่อหรือเลข error ของ Kafka (DUPLICATE เป็น verdict)"}
	useValues = message{`a list such as tea,"khao soi","",null`,
		`รายการ เช่น tea,"khao soi","",null`}
	useBrokers = message{"a list such as A,B", "รายการ เช่น A,B"}
	useKey     = message{"a key, without a value", "key อย่างเดียว ไม่ต้องมี value"}
	useOffsets = message{"a list such as 0,1,2", "รายการ เช่น 0,1,2"}
)

// Limits.
var (
	errScriptSize = message{"the script exceeds the limit of {0}", "script ใหญ่เกินขีดจำกัด {0}"}
	errCommands   = message{"the script exceeds the limit of {0} commands",
		"script ยาวเกินขีดจำกัด {0} คำสั่ง"}
	errLogSize    = message{"the log exceeds the limit of {0}", "log ใหญ่เกินขีดจำกัด {0}"}
	errOutputSize = message{"the output exceeds the limit of {0}", "output ใหญ่เกินขีดจำกัด {0}"}
	errWork       = message{"the bytes sent and read exceed the limit of {0}: " +
		"resend, fetch or restart less often, and leave fewer requests waiting",
		"ข้อมูลที่ส่งและอ่านรวมกันเกินขีดจำกัด {0} ให้ลด resend, fetch, restart หรือ request ที่รอค้าง"}
)

// Errors in a run.
var (
	errDown = message{"{0} needs a running broker: put restart{1} before it",
		"{0} ใช้ได้ตอน broker ทำงานอยู่เท่านั้น ให้ restart{1} ก่อน"}
	errUp = message{"{0} needs the broker to be down: put crash{1} before it",
		"{0} ใช้ได้ตอน broker ดับเท่านั้น ให้ crash{1} ก่อน"}
	errNoProducer = message{"there is no producer {0}: start it with producer {0}",
		"ไม่มี producer ชื่อ {0} ให้เริ่มด้วย producer {0} ก่อน"}
	errMeantProducer = message{"there is no producer {0}: did you mean {1}?",
		"ไม่มี producer ชื่อ {0} หมายถึง {1} หรือเปล่า"}
	errNeedsID = message{"{0} needs a producer id: start one with producer NAME --idempotent",
		"{0} ต้องมี producer id ให้เริ่มด้วย producer NAME --idempotent ก่อน"}
	errNothingSent = message{"there is nothing to resend: put send before it",
		"ยังไม่มีอะไรให้ส่งซ้ำ ให้ send ก่อน"}
	errNoSuchSend = message{"there is no batch {0}: the last one sent is batch {1}",
		"ไม่มี batch {0} อันล่าสุดที่ส่งคือ batch {1}"}
	errTorn = message{"the log ends in damaged bytes: put restart before {0}",
		"ท้าย log ยังมี byte ที่เสียอยู่ ให้ restart ก่อน {0}"}
	errTear = message{"cannot remove {0:byte}: the last segment has only {1}",
		"ตัด {0} byte ไม่ได้ เพราะ segment สุดท้ายมีแค่ {1} byte"}
	errFlip = message{"the last segment has no byte {0}: use a position from 0 to {1}",
		"segment สุดท้ายไม่มี byte {0} ให้ใช้ตำแหน่ง 0 ถึง {1}"}
	errEmptySegment = message{"the last segment is empty: send and sync a batch before the crash",
		"segment สุดท้ายยังว่าง ให้ส่ง batch และ sync ก่อน crash"}
	errNoBatch = message{"no batch holds offset {0}: show log lists the offsets",
		"ไม่มี batch ที่ offset {0} ดู offset ที่มีได้ด้วย show log"}

	errExpect   = message{"{0}: expected {1}, got {2}", "{0}: ควรเป็น {1} แต่ได้ {2}"}
	errTooEarly = message{"{0}: there has been no {1} yet", "{0}: ยังไม่เคย {1}"}
	noRecords   = message{"no records", "ไม่มี record"}
)
