package frameedit

import (
	"slices"
	"testing"
)

func set(pos int64, data string) Edit    { return Edit{Kind: Set, Pos: pos, Data: []byte(data)} }
func insert(pos int64, data string) Edit { return Edit{Kind: Insert, Pos: pos, Data: []byte(data)} }
func remove(pos, last int64) Edit        { return Edit{Kind: Remove, Pos: pos, Last: last} }

func TestPositionsAreThoseOfTheOriginal(t *testing.T) {
	for _, c := range []struct {
		edits   []Edit
		want    string
		origins []int // of each byte, and of the end
	}{
		{nil, "abcd", []int{0, 1, 2, 3, 4}},
		{[]Edit{insert(1, "XY"), set(2, "Z")}, "aXYbZd", []int{0, 1, 1, 1, 2, 3, 4}},
		{[]Edit{remove(0, 1), set(2, "ZZ")}, "ZZ", []int{2, 3, 4}},
		{[]Edit{insert(4, "X"), insert(4, "Y")}, "abcdXY", []int{0, 1, 2, 3, 4, 4, 4}},
		{[]Edit{set(0, "XX"), set(1, "Y")}, "XYcd", []int{0, 1, 2, 3, 4}},
		{[]Edit{remove(0, 2), remove(1, 1), set(1, "X"), insert(2, "Y")}, "Yd", []int{2, 3, 4}},
		{[]Edit{remove(0, 3)}, "", []int{4}},
	} {
		frame := []byte("abcd")
		got := Apply(frame, c.edits)
		var origins []int
		for pos := range len(got.Bytes) + 1 {
			origins = append(origins, got.Origin(pos))
		}
		if string(got.Bytes) != c.want || !slices.Equal(origins, c.origins) || string(frame) != "abcd" {
			t.Errorf("%v: got %q from %v, and the frame is %q", c.edits, got.Bytes, origins, frame)
		}
	}
}

func TestAnEditMustStayInTheFrame(t *testing.T) {
	for _, c := range []struct{ last, beyond Edit }{
		{set(2, "XX"), set(3, "XX")},
		{set(3, "X"), set(1<<63-1, "XX")},
		{insert(4, "XX"), insert(5, "X")},
		{remove(0, 3), remove(0, 4)},
	} {
		if !c.last.Fits(4) || c.beyond.Fits(4) {
			t.Errorf("in four bytes, only the first of %v and %v fits", c.last, c.beyond)
		}
	}
}
