package evidence

import (
	"encoding/json"
	"reflect"
	"testing"
	"time"
)

const startMs = 1_700_000_000_000

// at returns an event that sets some fields of a row, some seconds after the start.
func at(second int64, table, id string, set row) event {
	return event{startMs + 1000*second, []change{{rowKey{table, id}, set}}}
}

// read returns the evidence of a story whose alert fires after 10 s.
func read(t *testing.T, events ...event) *Evidence {
	t.Helper()
	answer, err := json.Marshal(row{
		"incident": row{"alertMs": startMs + 10_000},
		"story":    row{"steps": [][]event{events}},
	})
	if err != nil {
		t.Fatal(err)
	}
	e, err := AtAlert(answer, 10*time.Second)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestAChartEndsAtTheAlert(t *testing.T) {
	e := read(t,
		at(0, "metrics", "p0", row{"chart": "partition-lag", "value": 2}),
		at(0, "metrics", "flat", row{"chart": "failed", "value": 0}),
		at(1, "metrics", "rate", row{"chart": "processed", "value": 10}),
		at(2, "metrics", "rate", row{"value": 0}),
		at(4, "metrics", "p1", row{"chart": "partition-lag", "value": 4}),
		at(10, "metrics", "p1", row{"value": 8}),
		at(11, "metrics", "p1", row{"value": 99}))
	for _, want := range []Chart{
		{
			Name:   "partition-lag",
			Peak:   8,
			Main:   "M0,100 3,100 4,50 9,50 10,0",
			Others: []string{"M0,75 10,75"},
		},
		{Name: "failed", Peak: 0, Main: "M0,100 10,100"},
		{
			Name: "processed",
			Unit: "/s",
			Peak: 10,
			Main: "M0,100 1,0 2,50 3,67 4,75 5,80 6,83 7,100 10,100",
		},
	} {
		want.Width, want.Height = 10, 100
		got, err := e.Chart(want.Name)
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, %v; want %+v", got, err, want)
		}
	}
}

func TestGroupsShowsOnlyWhatTheToolCouldRead(t *testing.T) {
	e := read(t,
		at(1, "groupStates", "a", row{"group": "a", "available": true, "state": "Empty", "members": 0}),
		at(1, "groupStates", "b", row{"group": "b", "available": false, "notice": "It timed out."}),
		at(1, "groupOffsets", "a0", row{"group": "a", "topic": "tea", "partition": 0, "lag": 1}),
		at(1, "groupOffsets", "a1", row{"group": "a", "topic": "tea", "partition": 1}),
		at(2, "groupOffsets", "a0", row{"lag": 7}),
		at(2, "groupOffsets", "a1", nil))
	want := `GROUP  COORDINATOR (ID)  STATE  #MEMBERS
a      -                 Empty  0

TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CLIENT-ID
tea    0          -               -               7    -

It timed out.
`
	if got := e.Groups(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestALogHasTheTimeOfDay(t *testing.T) {
	e := read(t,
		at(0, "actors", "broker:A", row{"name": "A"}),
		at(0, "actors", "producer:till", row{"name": "till"}),
		at(3, "logLines", "1", row{
			"actor":  "producer:till",
			"timeMs": startMs + 3000,
			"level":  "WARN",
			"error":  "TimeoutException",
			"text":   "No answer.",

			"application": true,
		}))
	got := e.Logs(time.Time{}.Add(19 * time.Hour))
	want := []Log{{"till", []Line{{"19:00:03 WARN ", "TimeoutException: No answer.", true}}}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
