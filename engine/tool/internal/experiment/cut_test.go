package experiment

import (
	"reflect"
	"testing"

	"kaenlog/engine/tool/internal/experiment/cut"
)

// cutShape is what the JSON of the experiment cut is read into.
type cutShape struct {
	At, LogEnd, Torn, FileSize, Stop    int64
	Code                                int
	Truncate, Blind, Found              bool
	CodeName, Refusal, Obstacle, Reason string
	Appended                            cut.Batch
	Read                                []cut.Batch
}

func TestACutIsToldAsTheEngineFoundIt(t *testing.T) {
	for _, truncate := range []bool{false, true} {
		a, err := cut.Append(700, truncate)
		if err != nil {
			t.Fatal(err)
		}
		word := map[bool]string{false: "truncate=false", true: "truncate=true"}[truncate]
		var got cutShape
		runInto(t, &got, "cut", "at=700", word)
		want := cutShape{At: a.Cut, LogEnd: a.LogEnd, Torn: a.Torn, FileSize: a.FileSize,
			Stop: a.Stop, Code: int(a.Code), Truncate: truncate, Blind: a.Blind, Found: a.Found,
			CodeName: a.Code.String(), Refusal: a.Reason, Obstacle: string(a.Obstacle),
			Reason: a.StopsBy, Appended: a.New, Read: a.Read}
		if !reflect.DeepEqual(got, want) || got.Found != truncate || got.Blind == truncate {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
}

func TestACutWithoutOptionsTruncatesTheWholeTornLog(t *testing.T) {
	var got, last cutShape
	runInto(t, &got, "cut")
	if got.At != 1425 || !got.Truncate || !got.Found || got.Torn != 147 {
		t.Errorf("%+v", got)
	}
	runInto(t, &last, "cut", "at=1", "at=0", "truncate=true", "truncate=false")
	if last.At != 0 || last.Truncate || !last.Found || len(last.Read) != 1 {
		t.Errorf("given twice: %+v", last)
	}
}

// everyShape is what the JSON of the experiment every-cut is read into.
type everyShape struct {
	From, To int64
	Outcomes []cut.Outcome
}

func TestEveryCutIsToldAsTheEngineFoundIt(t *testing.T) {
	for _, c := range []struct {
		options  []string
		from, to int64
	}{
		{nil, 0, 1425}, {[]string{"from=1400"}, 1400, 1425}, {[]string{"to=0"}, 0, 0},
		{[]string{"to=503", "from=9", "from=501"}, 501, 503},
	} {
		all, err := cut.Every(c.from, c.to)
		if err != nil {
			t.Fatal(err)
		}
		var got everyShape
		runInto(t, &got, "every-cut", c.options...)
		if want := (everyShape{c.from, c.to, all}); !reflect.DeepEqual(got, want) {
			t.Errorf("%v: %+v, want %+v", c.options, got, want)
		}
	}
}
