package world

// maxStateLines bounds State, since a program can make any number of tables and batches.
const maxStateLines = 16

// State describes what the level's services hold at the end of the run, in a line for each part.
func (r *Run) State() (lines []string) {
	add := func(en, th string, args ...any) { lines = append(lines, r.Describe(en, th, args...)) }
	has := r.Setup.Has

	if has("log") && len(r.Log.Batches) == 0 {
		add("the log is empty", "log ว่าง")
	}
	for _, b := range r.Log.Batches {
		add("log, offset {0}: {1}", "log ที่ offset {0}: {1}", b.Offset, b.Batch)
	}
	if has("file") {
		add("file: {0:byte}", "file: {0} byte", r.File.Size)
		for i, b := range r.File.Batches {
			condition := r.Say("intact", "สมบูรณ์")
			if b.IsDamaged {
				condition = r.Say("damaged", "เสียหาย")
			}
			add("batch {0} was written to bytes {1} to {2}, and was {3} when the program started",
				"batch ที่ {0} เขียนไว้ที่ byte {1} ถึง {2} และอยู่ในสภาพ{3}ตอนโปรแกรมเริ่ม",
				i+1, b.Pos, b.End-1, condition)
		}
	}
	for _, topic := range r.Kafka.Topics {
		add(`topic "{0}": {1}`, `topic "{0}": {1}`, topic.Name, List[Record](topic.Records))
	}
	if has("consumer") && r.Kafka.Committed < 0 {
		add("committed offset: none", "committed offset: ยังไม่มี")
	} else if has("consumer") {
		add("committed offset: {0}", "committed offset: {0}", r.Kafka.Committed)
	}
	if has("kitchen") || has("cooks") {
		add("cooked: {0}", "ทำอาหารแล้ว: {0}", List[Order](r.Kitchen.Cooked))
	}
	if has("bank") {
		add("charged: {0}", "ตัดเงินแล้ว: {0}", List[Order](r.Bank.Charged))
	}
	if has("shop") {
		add("confirmed: {0}", "ยืนยันแล้ว: {0}", List[Order](r.Shop.Confirmed))
	}
	for _, name := range r.DB.tableNames() {
		add(`table "{0}": {1}`, `ตาราง "{0}": {1}`, name, r.DB.current(name))
	}
	if len(lines) > maxStateLines {
		return append(lines[:maxStateLines], "…")
	}
	return lines
}
