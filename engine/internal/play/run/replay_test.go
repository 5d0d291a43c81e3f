package run

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/story"
	"kaenlog/scripts/check/testtier"
)

// The replay begins after the run has ended, so it also fails if an event changes later.
func TestEventsAloneTellTheSameStory(t *testing.T) {
	testtier.Require(t, testtier.CI)
	files, _ := filepath.Glob("../../../../site/content/scenarios/*.klog")
	if len(files) == 0 {
		t.Fatal("no scenarios")
	}
	for _, file := range files {
		script, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s := New(Options{Story: true})
		commands, _ := s.Parser.Script(script)
		steps := make([][]event.Event, len(commands))
		s.AddObserver(func(e event.Event) {
			steps[len(s.commands)-1] = append(steps[len(s.commands)-1], e)
		})
		for _, c := range commands {
			s.Run(c)
		}

		m, again, begun := model.New(), story.New(s.words, MaxBytes), false
		for _, events := range steps {
			for _, e := range events {
				if !isPlain(reflect.ValueOf(e)) {
					t.Fatalf("%s: %T holds a reference", file, e.What)
				}
				again.Before(e)
				m.Apply(e, again.LogObserver())
				again.After(e)
				if _, isPaused := e.What.(event.Paused); isPaused && !begun {
					again.Begin(m)
					begun = true
				}
			}
			again.EndStep()
		}
		if !bytes.Equal(jsonenc.Append(nil, again.JSON()), jsonenc.Append(nil, s.story.JSON())) {
			t.Errorf("%s: the replay tells another story", file)
		}
	}
}

func isPlain(v reflect.Value) bool {
	plain := true
	switch v.Kind() {
	case reflect.Pointer, reflect.Map, reflect.Func, reflect.Chan:
		return v.IsNil()
	case reflect.Interface:
		return isPlain(v.Elem())
	case reflect.Struct:
		for _, field := range v.Fields() {
			plain = plain && isPlain(field)
		}
	case reflect.Slice:
		for i := range v.Len() {
			plain = plain && isPlain(v.Index(i))
		}
	}
	return plain
}
