package story

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/storytest"
)

func startedTimeline(maxBytes int64) *timeline {
	line := &timeline{limit: &sizeLimit{maxBytes: maxBytes}}
	line.addSetup(0).changes.Add(jsonenc.Object{})
	return line
}

func endAndParse(t *testing.T, line *timeline, part Part) storytest.Story {
	line.endPart(part, line.numberEntries())
	return storytest.Parse(t, jsonenc.Append(nil, line.json()))
}

func TestAStepLeavesOutIdleEntriesAndMarksTheLastHeaviest(t *testing.T) {
	line := startedTimeline(1 << 20)
	line.add("append", nil)
	line.add("crash", nil).idle = func() bool { return true }
	line.add("append", nil)
	line.add("fsync", nil)
	var got []string
	for _, e := range endAndParse(t, line, Part{}).Steps[0] {
		got = append(got, fmt.Sprintf("%d %s %t", e.ID, e.Kind, e.Key))
	}
	if !slices.Equal(got, []string{"1 append false", "2 append true", "3 fsync false"}) {
		t.Errorf("got %q", got)
	}
}

func TestPartsJoinIntoOneStep(t *testing.T) {
	line := startedTimeline(1 << 20)
	endAndParse(t, line, Part{IsOpen: true})
	line.add("crash", nil)
	endAndParse(t, line, Part{Continues: true, IsOpen: true})
	line.add("clock", nil)
	steps := endAndParse(t, line, Part{Continues: true}).Steps
	if len(steps) != 1 || len(steps[0]) != 2 || steps[0][0].Key {
		t.Errorf("got %+v", steps)
	}
	if !bytes.HasPrefix(line.lastPart(), []byte(`{"id":2,`)) {
		t.Errorf("the last part is %s", line.lastPart())
	}
}

func TestAStepOverTheLimitIsLeftOutWhole(t *testing.T) {
	line := startedTimeline(500)
	line.add("append", nil)
	endAndParse(t, line, Part{})
	line.add("append", nil)
	line.add("append", nil)
	got := endAndParse(t, line, Part{})
	if got.Complete || len(got.Steps) != 1 || len(line.ended) != 1 {
		t.Errorf("got %+v", got)
	}
}

func TestAMessageCausesWhatItsReceiverDoesUntilCausesAreCleared(t *testing.T) {
	line := startedTimeline(1 << 20)
	request := line.add("produce", nil)
	request.to = &actor{}
	line.receive(request)
	during := line.add("append", request.to)
	line.clearCauses()
	after := line.add("fsync", request.to)
	if during.cause != request || after.cause != nil {
		t.Errorf("the causes are %v and %v", during.cause, after.cause)
	}
}
