package frames

import (
	"fmt"
	"testing"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
)

func TestMain(m *testing.M) { suite.Main(m) }

func TestEditedFramesEndAsOnKafka(t *testing.T) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			testtier.Require(t, c.tier)
			f := showFrame(t, c.source)
			edits := c.edits(t, f.bytes)
			kafka := kafkaOutcomes(t, c.name, f, edits)

			var ours recording.Facts
			for _, e := range edits {
				got, noteIDs := request(t, f, e)
				ours.Add(e.name, got)
				want, _ := kafka.Get(e.name)
				checkNotes(t, referee.Diff{Case: c.name, Key: e.name, Kafka: want, Ours: got}, noteIDs)
			}
			suite.Compare(t, c.name, kafka, ours)
		})
	}
}

// kafkaOutcomes returns a fact for each edit.
func kafkaOutcomes(t *testing.T, name string, f frame, edits []edit) recording.Facts {
	input := fmt.Sprintf("%x %v %v", f.bytes, f.isDelivered, edits)
	return splitRanges(referee.Answers(t, name, input, func() (facts recording.Facts) {
		for i, got := range startKafka(t).answers(f, edits) {
			facts.Add(edits[i].name, got)
		}
		return joinRanges(facts)
	}))
}

// checkNotes fails the test if a difference has no note, or if an edit has a note that suite.Kept
// does not expect with these outcomes.
func checkNotes(t *testing.T, d referee.Diff, noteIDs []string) {
	t.Helper()
	if d.Kafka != d.Ours && len(noteIDs) == 0 {
		t.Errorf("%s: Kafka: %s; ours: %s. The command needs a note on Kafka", d.Key, d.Kafka, d.Ours)
	}
	for _, id := range noteIDs {
		if matches := suite.Kept[id]; matches == nil || !matches(d) {
			t.Errorf("%s: Kafka: %s; ours: %s. If the note %s is true here, add that to kept_test.go",
				d.Key, d.Kafka, d.Ours, id)
		}
	}
}
