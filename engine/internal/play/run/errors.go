package run

import (
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
)

// The codes of an Error, which package scenario exports.
const (
	CodeSyntax     = "syntax"
	CodeLimit      = "limit"
	CodeImpossible = "impossible"
	CodeExpect     = "expect"
)

// Error is a problem at one place in a script: see scenario.Error.
type Error struct {
	Line, Column int
	Code         string
	Message      string
}

func syntaxError(e *syntax.Error) *Error {
	err := &Error{Line: e.Line, Column: e.Column, Code: CodeSyntax, Message: e.Message}
	if e.Limit {
		err.Code = CodeLimit
	}
	return err
}

func (s *runner) impossible(c *command, m message, args ...any) *Error {
	return &Error{Line: c.Line, Column: c.Column, Code: CodeImpossible, Message: s.say(m, args...)}
}

// impossibleAt is impossible for a reason that lies in one partition.
func (s *runner) impossibleAt(c *command, r *model.Log, m message, args ...any) *Error {
	return s.impossible(c, verbatim, transcript.Tag(s.model, r.Partition)+s.say(m, args...))
}

// failure turns a failure of the simulation into the command's error, and nil into nil.
func (s *runner) failure(c *command, err error) *Error {
	if err == nil {
		return nil
	}
	return s.impossible(c, verbatim, err.Error())
}

var verbatim = message{"{0}", "{0}"}

// Limits.
var (
	errLogSize    = message{"the log exceeds the limit of {0}", "log ใหญ่เกินขีดจำกัด {0}"}
	errOutputSize = message{"the output exceeds the limit of {0}", "output ใหญ่เกินขีดจำกัด {0}"}
	errWork       = message{"the bytes sent and read exceed the limit of {0}: " +
		"resend, fetch or restart less often, and leave fewer requests waiting",
		"ข้อมูลที่ส่งและอ่านรวมกันเกินขีดจำกัด {0} ให้ลด resend, fetch, restart หรือ request ที่รอค้าง"}
	errCancelled  = message{"the run was cancelled", "การรันถูกยกเลิก"}
	errOperations = message{"the operations on files and records exceed the limit of {0}: " +
		"compact, fetch, poll or resend less often, or use fewer segments",
		"งานที่ทำกับไฟล์และ record รวมกันเกินขีดจำกัด {0} ครั้ง " +
			"ให้ลด compact, fetch, poll, resend หรือจำนวน segment"}
)

// Errors in a run.
var (
	errDown = message{"{0} needs a running broker: put restart{1} before it",
		"{0} ใช้ได้ตอน broker ทำงานอยู่เท่านั้น ให้ restart{1} ก่อน"}
	errUp = message{"{0} needs the broker to be down: put crash{1} before it",
		"{0} ใช้ได้ตอน broker ดับเท่านั้น ให้ crash{1} ก่อน"}
	errNoBroker = message{"there is no broker {0}: begin the script with config replicas={1}",
		"ไม่มี broker {0} ถ้าจะใช้ ต้องขึ้นต้น script ด้วย config replicas={1}"}
	errOneBroker = message{"{0} needs several brokers: begin the script with config replicas=3",
		"{0} ต้องมี broker หลายตัว ให้ขึ้นต้น script ด้วย config replicas=3"}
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
	errNotThere = message{"{0}: the last {1} was not about {2}", "{0}: {1} ครั้งล่าสุดไม่ได้ใช้ {2}"}
	noRecords   = message{"no records", "ไม่มี record"}
)
