package story

import (
	"slices"
)

// look is the weight and the label of a kind of news. In a label, {0} is the records.
type look struct {
	kind   string
	weight int
	en, th string
}

func lookOf(kind string) look {
	i := slices.IndexFunc(looks, func(l look) bool { return l.kind == kind })
	if i < 0 {
		panic("story: looks.go has no row for the kind " + kind)
	}
	return looks[i]
}

var looks = []look{
	{"start", action, "start", "เริ่ม"},
	{"stop", action, "stop", "ปิด"},
	{"shutdown", outcome, "shutting down", "กำลังปิด"},
	{"kill", fault, "killed", "ถูก kill"},
	{"crash", fault, "power off", "ไฟดับ"},
	{"wipe", fault, "empty disk", "disk เปล่า"},
	{"isolate", fault, "isolated", "ขาดการติดต่อ"},
	{"heal", action, "reconnected", "ต่อกลับ"},
	{"controller-down", fault, "no controller", "controller ดับ"},
	{"controller-up", action, "controller up", "controller มา"},
	{"register", detail, "registers", "ลงทะเบียน"},
	{"fence-broker", fault, "fenced", "ถูก fence"},
	{"unfence-broker", action, "unfenced", "ปลด fence"},
	{"elect", surprise, "elected", "เป็น leader"},
	{"offline", surprise, "no leader", "ไม่มี leader"},
	{"isr", fault, "ISR", "ISR"},
	{"elr", outcome, "ELR", "ELR"},
	{"min-isr", fault, "min ISR", "min ISR"},
	{"zombie", surprise, "zombie", "zombie"},
	{"resign", outcome, "steps down", "ลงจาก leader"},
	{"append", action, "+ {0}", "+ {0}"},
	{"high-watermark", routine, "HW", "HW"},
	{"duplicate", surprise, "seen before", "เคยรับแล้ว"},
	{"written-twice", harm, "{0} again", "{0} ซ้ำ"},
	{"truncate", surprise, "truncate", "ตัด log"},
	{"refuse", fault, "refused", "ปฏิเสธ"},
	{"missing", harm, "at risk", "เสี่ยงหาย"},
	{"lost", harm, "lost {0}", "{0} หาย"},
	{"fault-rule", action, "fault rule", "กฎ fault"},
	{"fault", fault, "fault", "fault"},
	{"disconnect", detail, "no connection", "ต่อไม่ติด"},
	{"timeout", fault, "timeout", "หมดเวลา"},
	{"metadata", detail, "new leader", "leader ใหม่"},
	{"produce", detail, "{0}", "{0}"},
	{"setting", outcome, "setting", "ค่าเปลี่ยน"},
	{"load", outcome, "load", "load"},
	{"send", action, "send {0}", "ส่ง {0}"},
	{"block", fault, "buffer full", "buffer เต็ม"},
	{"retry", fault, "will retry", "จะ retry"},
	{"epoch", outcome, "new epoch", "epoch ใหม่"},
	{"ack", outcome, "done {0}", "{0} สำเร็จ"},
	{"fail", surprise, "exception", "exception"},
	{"batch", detail, "batch", "batch"},
	{"reordered", harm, "out of order", "ลำดับสลับ"},
	{"buffer", routine, "+ {0}", "+ {0}"},
	{"resend", routine, "retry", "retry"},
	{"stored-anyway", surprise, "in the log", "อยู่ใน log"},
	{"rate", action, "new rate", "ปรับความเร็ว"},
	{"seek", detail, "position", "position"},
	{"reset", surprise, "reset", "reset"},
	{"process", outcome, "process {0}", "ทำ {0}"},
	{"repeat", harm, "redo {0}", "ทำซ้ำ {0}"},
	{"skip", harm, "skips {0}", "ข้าม {0}"},
	{"freeze", outcome, "frozen", "ค้าง"},
	{"thaw", action, "thawed", "หายค้าง"},
	{"poll-timeout", surprise, "no poll", "ไม่ได้ poll"},
	{"evict", surprise, "drops one", "ตัด member"},
	{"group", detail, "rebalance", "rebalance"},
	{"take", action, "take", "รับงาน"},
	{"revoke", detail, "give up", "คืนงาน"},
	{"slow", fault, "slow", "ช้า"},
	{"topic-setting", outcome, "setting", "ค่าเปลี่ยน"},
	{"coordinator", surprise, "coordinator", "coordinator"},
	{"offsets-isr", detail, "offsets ISR", "ISR ของ offset"},
	{"load-groups", detail, "loads groups", "โหลด group"},
	{"find-coordinator", action, "coordinator?", "หา coordinator"},
	{"poison", surprise, "stuck on {0}", "ติดที่ {0}"},
	{"dead-letter", surprise, "dead letter", "dead letter"},
	{"reset-offsets", outcome, "reset offsets", "reset offset"},
	{"expire-offsets", surprise, "offsets expire", "offset หมดอายุ"},
}
