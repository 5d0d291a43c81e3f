package kafkanote

// message is the wording of a note. README.md lists the ids.
type message struct{ id, en, th string }

var (
	noFailover = message{"no-failover",
		"Kafka would replace {0} about 9 s after it went down, with an up-to-date replica such as " +
			"{1}. Here nobody takes over until you elect a leader.",
		"ถ้าเป็น Kafka หลัง {0} ดับราว 9 วินาที replica ที่ข้อมูลครบอย่าง {1} จะขึ้นเป็น leader แทน " +
			"แต่ที่นี่ต้องสั่ง elect เอง"}
	restartedLeader = message{"restarted-leader",
		"{0} still leads after its restart. Kafka would have elected an up-to-date replica such as " +
			"{1}, and {0} would return as a follower.",
		"{0} restart แล้วยังเป็น leader ต่อ ถ้าเป็น Kafka จะเลือก replica ที่ข้อมูลครบอย่าง {1} มาแทน " +
			"และ {0} จะกลับมาเป็น follower"}
	restartedLeaderLoss = message{"restarted-leader-loss",
		"{0} has lost committed records, yet still leads, so followers erase them when they fetch. " +
			"Kafka would have elected a replica such as {1}, and kept them.",
		"{0} เสีย record ที่ commit แล้วแต่ยังเป็น leader พอ follower มา fetch จึงลบตามไปด้วย " +
			"ถ้าเป็น Kafka จะเลือก replica อย่าง {1} มาแทน และ record จะไม่หาย"}
	restartedFollower = message{"restarted-follower",
		"{0} lacks committed records after its restart, yet counts as in sync. Kafka takes a " +
			"follower that stops out of the ISR until it has caught up.",
		"{0} restart มาโดยขาด record ที่ commit แล้ว แต่ยังนับว่าอยู่ใน ISR ถ้าเป็น Kafka " +
			"จะเอา follower ที่ดับออกจาก ISR จนกว่าจะตามทัน"}
	deadFollower = message{"dead-follower",
		"Kafka would drop {0} from the ISR about 9 s after it went down, and acknowledge acks=all " +
			"once the rest have the record. Here {0} stays until replica.lag.time.max.ms passes.",
		"ถ้าเป็น Kafka จะเอา {0} ออกจาก ISR หลังดับราว 9 วินาที แล้ว acks=all จะรอแค่ตัวที่เหลือ " +
			"แต่ที่นี่ต้องรอ {0} จนครบ replica.lag.time.max.ms"}
	deadFollowerMinISR = message{"dead-follower-min-isr",
		"Kafka would drop {0} from the ISR about 9 s after it went down, and from then on refuse " +
			"acks=all with NOT_ENOUGH_REPLICAS. Here {0} stays until replica.lag.time.max.ms passes.",
		"ถ้าเป็น Kafka จะเอา {0} ออกจาก ISR หลังดับราว 9 วินาที จากนั้น acks=all ที่ส่งมาใหม่จะได้ " +
			"NOT_ENOUGH_REPLICAS แต่ที่นี่ต้องรอ {0} จนครบ replica.lag.time.max.ms"}
	electionNotNeeded = message{"election-not-needed",
		"The leader {0} was still running. While its controller hears from the leader, Kafka " +
			"refuses an unclean election with ELECTION_NOT_NEEDED (84).",
		"leader เดิมคือ {0} ยังทำงานอยู่ ตราบใดที่ controller ยังติดต่อ leader ได้ Kafka จะปฏิเสธ " +
			"unclean election ด้วย ELECTION_NOT_NEEDED (84)"}
	eligibleLeader = message{"eligible-leader",
		"{0} has every committed record, because commits stopped when it left the ISR. Kafka keeps " +
			"it as an eligible leader replica (ELR), and can elect it cleanly once the ISR is empty.",
		"{0} มี record ที่ commit แล้วครบ เพราะไม่มี commit เพิ่มตั้งแต่หลุดจาก ISR ถ้าเป็น Kafka " +
			"จะนับเป็น eligible leader replica (ELR) ซึ่งเลือกได้แบบ clean เมื่อ ISR ว่าง"}
)
