package step_test

import (
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/engine/internal/play/run"
)

func TestGroups(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/groups.txtar")
	if err != nil || len(archive.Files) == 0 {
		t.Fatalf("found no scripts: %v", err)
	}
	for _, file := range archive.Files {
		t.Run(file.Name, func(t *testing.T) {
			shown := string(file.Data) + "show groups\nshow offsets\nshow consumers"
			english := run.Play([]byte(shown), run.Options{})
			for _, err := range english.Errors {
				t.Errorf("line %d: %s\n%s", err.Line, err.Message, english.Text())
			}
			thai := run.Play(file.Data, run.Options{Thai: true, Story: true})
			for _, err := range thai.Errors {
				t.Errorf("in Thai, line %d: %s", err.Line, err.Message)
			}
		})
	}
}
