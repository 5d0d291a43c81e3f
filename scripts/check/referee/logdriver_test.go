package referee

import (
	"errors"
	"path/filepath"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/realkafka"
)

func TestEachLogOfTheDriverHasItsOwnClock(t *testing.T) {
	if !Live() {
		t.Skip("needs Kafka: make test-kafka")
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	d, err := realkafka.StartLogDriver()
	must(err)
	defer func() { must(d.Close()) }()
	untimed, err := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Timestamp: -1}})
	must(err)
	var logs [2]*realkafka.Log
	for i := range logs {
		logs[i], err = d.Open(filepath.Join(t.TempDir(), "t-0"),
			realkafka.LogOptions{NowMs: 5000, Settings: map[string]string{"retention.ms": "100"}})
		must(err)
		_, err = logs[i].Append(untimed, 0)
		must(errors.Join(err, logs[i].SetHighWatermark(realkafka.LogEnd)))
	}
	must(errors.Join(logs[0].SetTime(5100), logs[1].SetTime(5101)))
	for want, log := range logs { // a segment without timestamps ages from its modification time
		if deleted, err := log.Retain(); err != nil || deleted != want {
			t.Errorf("log %d: retention deleted %d segments, %v; want %d", want, deleted, err, want)
		}
	}
	if read, err := logs[0].Read(0, 1, false); err != nil || len(read) != len(untimed) {
		t.Errorf("read %d bytes, %v; want %d", len(read), err, len(untimed))
	}
	_, err = logs[1].Read(0, 1, false)
	if refusal, ok := errors.AsType[*realkafka.Refusal](err); !ok || refusal.Code != 1 {
		t.Errorf("reading below the log start: %v, want OFFSET_OUT_OF_RANGE", err)
	}
}
