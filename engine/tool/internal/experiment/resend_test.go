package experiment

import (
	"reflect"
	"testing"

	"kaenlog/engine/tool/internal/experiment/resend"
)

// resendShape is what the JSON of a story is read into.
type resendShape struct {
	Idempotent   bool
	SegmentBytes int64
	Steps        []struct {
		Move                  string
		Batch                 int
		FirstSeq, LastSeq     int32
		SentBytes, HeardBytes int64
		SentSum, HeardSum     uint32
		Served                bool
		Code                  int16
		Base                  int64
		Verdict               string
		Expected, Got         int32
		Before, Window        []string
		Evicted               string
		LogEnd                int64
		Segments              int
	}
	Batches []resend.Batch
}

func resendWith(t *testing.T, options ...string) resendShape {
	t.Helper()
	var s resendShape
	runInto(t, &s, "resend", options...)
	return s
}

func TestAStoryIsToldAsTheEngineFoundIt(t *testing.T) {
	const moves = "send,lose-ack,again:2,send,send,send,send,again:1,lose-request,send,restart"
	for _, idempotent := range []string{"true", "false"} {
		story, err := resend.Run(resend.Setup{Idempotent: idempotent == "true", SegmentBytes: 256,
			Moves: moves})
		if err != nil {
			t.Fatal(err)
		}
		got := resendWith(t, "idempotent="+idempotent, "segmentBytes=256", "moves="+moves)
		if got.Idempotent != story.Idempotent || got.SegmentBytes != 256 ||
			!reflect.DeepEqual(got.Batches, story.Batches) || len(got.Steps) != len(story.Steps) {
			t.Fatalf("%+v, want %+v", got, *story)
		}
		for i, step := range got.Steps {
			if step.Move != story.Steps[i].Kind.String() {
				t.Errorf("move %d is %s", i+1, step.Move)
			}
			back := resend.Step{Kind: story.Steps[i].Kind, Batch: step.Batch,
				FirstSeq: step.FirstSeq, LastSeq: step.LastSeq, Sent: story.Steps[i].Sent,
				Heard: story.Steps[i].Heard, Served: step.Served, Code: step.Code, Base: step.Base,
				Verdict: step.Verdict, Expected: step.Expected, Got: step.Got, Before: step.Before,
				Window: step.Window, Evicted: step.Evicted, LogEnd: step.LogEnd,
				Segments: step.Segments}
			back.Sent.Bytes, back.Sent.Sum = step.SentBytes, step.SentSum
			back.Heard.Bytes, back.Heard.Sum = step.HeardBytes, step.HeardSum
			if !reflect.DeepEqual(back, story.Steps[i]) {
				t.Errorf("%+v, want %+v", back, story.Steps[i])
			}
		}
	}
}

func TestAStoryWithoutOptionsIsEmptyAndIdempotent(t *testing.T) {
	got := resendWith(t)
	if !got.Idempotent || got.SegmentBytes != 0 || got.Steps == nil || len(got.Steps) != 0 ||
		got.Batches == nil || len(got.Batches) != 0 {
		t.Errorf("%+v", got)
	}
	last := resendWith(t, "segmentBytes=256", "segmentBytes=0", "moves=send")
	if last.SegmentBytes != 0 || len(last.Steps) != 1 {
		t.Errorf("given twice: %+v", last)
	}
}
