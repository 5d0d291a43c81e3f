package search

import (
	"strings"

	"kaenlog/engine/internal/text/narration"
)

// sentences has one for each kind of fault. {0} is who it hits, and {1} says when.
var sentences = map[kind]narration.Message{
	dropResponse:  {"A response to the producer is dropped.", "response ที่ตอบ producer หายระหว่างทาง"},
	dropRequest:   {"A request of the producer is dropped.", "request ของ producer หายระหว่างทาง"},
	refuseRequest: {"A batch gets a retriable error.", "batch หนึ่งได้ error ที่ retry ได้"},
	cutPower:      {"The {0} loses power.", "{0} ไฟดับ"},
	killBroker:    {"The {0} is killed.", "{0} ถูก kill"},
	stopBroker:    {"The {0} shuts down.", "{0} ถูกสั่งปิด"},
	cutOff:        {"The {0} is cut off from the cluster.", "{0} ถูกตัดขาดจาก cluster"},
	isolate:       {"The {0} cannot reach the other brokers.", "{0} ติดต่อ broker ตัวอื่นไม่ได้"},
	killConsumer:  {"The consumer dies{1}, and starts again.", "consumer ตาย{1} แล้วเริ่มใหม่"},
	pauseConsumer: {"The consumer freezes{1}, until its group drops it.",
		"consumer ค้าง{1} จนหลุดจาก group"},
}

// tell lists a history's faults as a trial has played them.
func (h history) tell(t *trial) string {
	l, targets := t.Language, t.targets
	var all []string
	for _, f := range h.faults {
		who, when := "", ""
		if f.kind.isOfBroker() {
			if who = "leader " + targets[0]; f.hitsFollower {
				who = "follower " + targets[0]
			}
			targets = targets[1:]
		}
		if f.interrupts && f.kind.isOfConsumer() {
			when = l.Say(" in the middle of its work", "กลางคัน")
		}
		all = append(all, l.Format(sentences[f.kind], who, when))
	}
	return strings.Join(all, l.Say(" ", " จากนั้น "))
}
