package run

import (
	"kaenlog/engine/internal/view/model"
)

// The limits of Kafka mode, in which a short script can cause a lot of work. The limits on records
// and events bound its memory, so they shrink with Options.MaxBytes.
const (
	maxRecords = 50_000
	maxEvents  = 3_000_000
	maxDays    = 10
	maxFaults  = 32
	maxLoops   = 24 // consumers, each of which may read every record

	maxKafkaOperations = 250_000_000 // each record is also replicated and fetched
)

var (
	errRecords = message{"this would make {0} records, which exceeds the limit of {1}: " +
		"send fewer, lower the load, or put load 0 before a long wait",
		"จะมี record รวม {0} ตัว ซึ่งเกินขีดจำกัด {1} ให้ส่งน้อยลง ลด load หรือใส่ load 0 ก่อน wait นาน ๆ"}
	errDays = message{"the simulated time would exceed the limit of {0} days: " +
		"wait less, and shorten a timer such as retention.ms instead",
		"เวลาจำลองจะเกินขีดจำกัด {0} วัน ให้ wait สั้นลง แล้วลดค่าเวลาอย่าง retention.ms แทน"}
	errEvents = message{"the events exceed the limit of {0}: " +
		"lower the load, wait less, or end a fault that keeps the clients retrying",
		"จำนวน event เกินขีดจำกัด {0} ให้ลด load, wait สั้นลง หรือหยุด fault ที่ทำให้ client retry ไม่จบ"}
	errBusy = message{"the simulation would exceed its limit of work: " +
		"wait less, lower the load, or use fewer clients and longer intervals",
		"งานของการจำลองจะเกินขีดจำกัด ให้ wait สั้นลง ลด load ลดจำนวน client หรือเพิ่ม interval"}
	errLoops = message{"the consumers exceed the limit of {0}: use an earlier one's name again",
		"จำนวน consumer เกินขีดจำกัด {0} ตัว ให้ใช้ชื่อของตัวก่อนหน้าซ้ำ"}
	errFaults = message{"the fault rules exceed the limit of {0}: put fault off before it",
		"จำนวน fault rule เกินขีดจำกัด {0} ให้ใส่ fault off ก่อน"}
)

// scaled shrinks a limit by the same factor as the session's limit on bytes.
func (s *kafkaMode) scaled(limit int64) int64 { return max(limit*s.maxBytes/MaxBytes, 1) }

// overLimit refuses a command before it has done anything, so that a session can go on.
func (s *kafkaMode) overLimit(c *command, m message, args ...any) *Error {
	err := s.impossible(c, m, args...)
	err.Code = CodeLimit
	return err
}

// needRoom refuses a command if this many more records would exceed the limit.
func (s *kafkaMode) needRoom(c *command, records int64) *Error {
	total := int64(len(s.model.Records())) + records
	limit := s.scaled(maxRecords)
	if total > limit {
		return s.overLimit(c, errRecords, total, limit)
	}
	return nil
}

func (s *kafkaMode) canAddFault(c *command, _ *model.Log) *Error {
	_, addsRule := c.FaultRule()
	if addsRule && s.faults == maxFaults {
		return s.overLimit(c, errFaults, maxFaults)
	}
	return nil
}

// canReset limits the groups that resets create. A consumer without --group has a group too.
func (s *kafkaMode) canReset(c *command, _ *model.Log) *Error {
	const limit = maxGroups + maxLoops
	isNew := s.model.Group(c.Get("GROUP").Text) == nil
	if isNew && len(s.model.AllGroups()) >= limit {
		return s.overLimit(c, errGroups, limit)
	}
	return nil
}
