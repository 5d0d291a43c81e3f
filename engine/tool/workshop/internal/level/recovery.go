package level

import "kaenlog/engine/tool/workshop/internal/world"

var recovery = &Level{
	Name:  "recovery",
	Title: message{"Cut off the damaged tail", "ตัดท้าย file ที่เสียทิ้ง"},
	Task: message{
		"The broker starts after a power cut. Its segment file had three batches, one after the " +
			"other. A batch's length counts the bytes after that field, and its CRC is the checksum of " +
			"everything from byte 21 to the batch's end. A batch has at least 61 bytes:\n" + batchLayout,
		"broker เพิ่งเปิดขึ้นมาหลังไฟดับ เดิม segment file มีสาม batch เรียงต่อกัน ค่า length ของ batch คือจำนวน " +
			"byte ที่ตามหลัง field นั้น ส่วน CRC คือ checksum ของ byte 21 จนจบ batch แต่ละ batch " +
			"ยาวอย่างน้อย 61 byte เรียงดังนี้\n" + batchLayout,
	},
	Goal: message{
		"Truncate the file, so that it keeps exactly the batches before the first damaged one.",
		"ตัด file ให้เหลือเฉพาะ batch ที่อยู่ก่อน batch แรกที่เสีย ไม่ขาดไม่เกิน",
	},
	Start: `data = file.read()
end = 0
while end + 12 <= len(data):
    size = 12 + uint32(data, end + 8)
    if end + size > len(data):
        break
    end += size
file.truncate(end)
`,
	Lesson: message{
		"A length only says where a batch should end. " +
			"The CRC says whether its bytes are the ones that were written. " +
			"Log recovery checks both, and stops at the first batch that fails.",
		"length บอกแค่ว่า batch ควรจบตรงไหน ส่วน CRC บอกว่า byte ยังตรงกับที่เขียนไว้หรือไม่ log recovery " +
			"ตรวจทั้งสองอย่าง และหยุดที่ batch แรกที่ไม่ผ่าน",
	},
	AtWork: message{
		"Kafka does this after an unclean shutdown, and also rebuilds the indexes. " +
			"It acks without an fsync, so the tail may have held acked batches, which a follower then " +
			"fetches from its leader.",
		"Kafka ทำแบบนี้หลังปิดตัวไม่เรียบร้อย และสร้าง index ใหม่ด้วย เนื่องจาก Kafka ตอบ ack โดยไม่ fsync " +
			"ส่วนที่ตัดทิ้งจึงอาจมี batch ที่ ack ไปแล้ว ซึ่ง follower จะ fetch กลับมาจาก leader",
	},
	EngineFile: "engine/segment/scan.go",
	Setup: world.Setup{
		Uses:   []string{"file", "uint32", "crc32c"},
		Faults: []world.FaultKind{world.Cut, world.Zeros, world.Flip},
		Data:   world.Data{Batches: taskBatches[:3]},
	},
	MaxFaults: 1,
	otherData: world.Data{Batches: otherBatches[:4], IsLastCompacted: true},
	check:     checkRecovery,
}

const batchLayout = `   0-7   base offset
   8-11  length
  12-16  leader epoch, magic
  17-20  CRC
  21-60  the rest of the header
  61-    records`

func checkRecovery(c *checker) {
	size := c.File.Size
	for i, b := range c.File.Batches {
		switch {
		case b.IsDamaged && size > b.Pos:
			c.report(Damage,
				c.Say("Batch {0} is damaged, but the file keeps {1} of its bytes.",
					"batch ที่ {0} เสีย แต่ file ยังเก็บ batch นี้ไว้ {1} byte", i+1, min(size, b.End)-b.Pos),
				c.Say("The file should have {0:byte}, and has {1}.",
					"file ควรเหลือ {0} byte แต่เหลือ {1} byte", b.Pos, size), b)
		case !b.IsDamaged && size < b.End:
			c.report(Damage,
				c.Say("Batch {0} was intact, but the program has cut it off.",
					"batch ที่ {0} ยังสมบูรณ์ แต่โปรแกรมตัดทิ้ง", i+1),
				c.Say("To keep it, the file needs {0:byte}, and has only {1}.",
					"file ต้องยาว {0} byte จึงจะเก็บ batch นี้ได้ครบ แต่เหลือแค่ {1} byte", b.End, size), b)
		}
		if b.IsDamaged {
			return
		}
	}
}
