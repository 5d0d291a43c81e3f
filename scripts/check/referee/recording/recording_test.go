package recording

import (
	"errors"
	"path/filepath"
	"reflect"
	"testing"
)

func TestARecordingIsReadAsWrittenAndOnlyForItsInput(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new", "case.txt")
	want := Recording{"4.1.0", Facts{{"a", "1"}, {"empty", ""}, {"two lines", "x\ny"},
		{"quoted", `"x"`}, {"padded", " x "}, {"sum", "1 = 1"}, {"bytes", "\xff"}, {"Thai", "ชา"}}}
	if err := Write(file, "input", want); err != nil {
		t.Fatal(err)
	}
	if got, err := Read(file, "input"); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	if _, err := Read(file, "other input"); !errors.Is(err, ErrStale) {
		t.Errorf("for another input: %v, want ErrStale", err)
	}
}

func TestAKeyThatWouldBeMisreadIsRefused(t *testing.T) {
	for _, key := range []string{"a = b", "a =", "a\nb"} {
		if Write(filepath.Join(t.TempDir(), "x"), "", Recording{Facts: Facts{{key, "1"}}}) == nil {
			t.Errorf("key %q was written", key)
		}
	}
}
