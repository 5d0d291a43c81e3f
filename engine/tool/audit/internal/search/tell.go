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

func tellOutage(l narration.Language, stopped, brokers int) string {
	return l.Say("With {0} of {1:replica} left, no write is acknowledged.",
		"เมื่อเหลือ replica {0} จาก {1} ตัว จะไม่มีการเขียนที่ได้ ack อีก", brokers-stopped, brokers)
}

// tell lists a history's faults, with the brokers that they have hit in a trial.
func (h history) tell(l narration.Language, targets []string) string {
	var all []string
	for _, f := range h.faults {
		who, when := "", ""
		if f.kind.isOfBroker() {
			who = "leader " + targets[0]
			if f.hitsFollower {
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
