package fault

import (
	"strings"
	"testing"

	"kaenlog/engine/kerr"
)

// Package kafkaapi tests the English refusals, and how rules count and outrank each other.
func TestARefusalIsAlsoInThai(t *testing.T) {
	for text, want := range map[string]string{
		"CreateTopics,drop-request":     "OffsetCommit หรือ OffsetFetch",
		"Produce":                       "ยังไม่มี action",
		"Produce,100%":                  `ไม่รู้จัก "100%"`,
		"Produce,once=1":                "ให้เขียนแค่ once",
		"Produce,delay":                 "เช่น delay=2s",
		"Produce,delay=0s":              `delay เป็น "0s" ไม่ได้ ให้ใช้เวลา`,
		"Produce,delay=1s,error=6":      `ให้แยก "delay=1s" กับ "error=6"`,
		"Produce,delay=1s,once,times=2": `"times=2" ขัดกับ "once"`,
		"Heartbeat,topic=a":             "ให้เอา topic= ออก",
		"Produce,error=NOT_LEADER":      "หมายถึง NOT_LEADER_OR_FOLLOWER",
		"Produce,error=0":               "error=0 แปลว่าสำเร็จ",
	} {
		_, why := Parse(text, Simulated)
		if why == nil || !strings.Contains(why.TH, want) || strings.Contains(why.EN+why.TH, "%!") {
			t.Errorf("%s: got %v, want %q", text, why, want)
		}
	}
}

func TestRetriableErrors(t *testing.T) {
	for code, want := range map[kerr.Code]bool{kerr.None: false, kerr.CorruptMessage: true,
		kerr.NotEnoughReplicas: true, kerr.InvalidRecord: false, 32767: false} {
		if Retriable(code) != want {
			t.Errorf("%s: want %v", code, want)
		}
	}
}
