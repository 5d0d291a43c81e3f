package demo_test

import (
	"fmt"
	"path"
	"reflect"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/engine/vfs"
)

func runInMemory(t *testing.T, name, flags string) (*demo.Run, vfs.FS) {
	t.Helper()
	spec, _ := demo.SpecOf(name)
	var given []demo.Set
	for flag := range strings.FieldsSeq(flags) {
		name, text, _ := strings.Cut(flag, "=")
		given = append(given, demo.Set{Name: name, Text: text})
	}
	o, err := spec.Parse(given)
	if err != nil {
		t.Fatal(err)
	}
	fsys, err := vfs.NewMemory()
	if err != nil {
		t.Fatal(err)
	}
	run, err := demo.DoAlone(spec, fsys, o)
	if err != nil {
		t.Fatal(err)
	}
	return run, fsys
}

func TestTheStoryOfEachDemoAddsUpToItsFiles(t *testing.T) {
	for _, c := range []struct {
		demo, flags string
		dirs        map[string]string // by the last section that writes to them
	}{
		{"produce", "truncate-tail=true", map[string]string{"torn-tail": "data"}},
		{"produce", "acks=0 batches=5", map[string]string{"acks": "data"}},
		{"produce", "acks=2", map[string]string{"acks": "data"}},
		{"dedup", "resend=true", map[string]string{"limits": "data/idem-256"}},
		{"dedup", "seq=0..0 pid=9007199254740993", map[string]string{"limits": "data/idem-256"}},
		{"recovery", "", map[string]string{"torn-tail": "data/produce", "restart": "data/idem"}},
	} {
		run, fsys := runInMemory(t, c.demo, c.flags+" story=true")
		english, _ := runInMemory(t, c.demo, c.flags+" story=true lang=en")
		told := storytest.Parse(t, run.Story)
		err := told.Replay(func(step int, state storytest.State) error {
			dir := c.dirs[run.Sections[step].ID]
			if delete(c.dirs, run.Sections[step].ID); dir == "" {
				return nil
			}
			entries, _ := fsys.ReadDir(dir)
			files := map[string][]byte{}
			for _, e := range entries {
				files[e.Name], _ = vfs.ReadFile(fsys, path.Join(dir, e.Name))
			}
			return state.CheckFiles("A/orders-0", files)
		})
		if err == nil {
			err = storytest.CheckTranslation(storytest.Parse(t, english.Story), told)
		}
		if err != nil || len(told.Steps) != len(run.Sections) || len(c.dirs) > 0 {
			t.Errorf("%s %s: %d steps, unchecked %v: %v", c.demo, c.flags, len(told.Steps), c.dirs, err)
		}
		plain, _ := runInMemory(t, c.demo, c.flags)
		if run.Story = nil; !reflect.DeepEqual(run, plain) {
			t.Errorf("%s %s: the story changes the run", c.demo, c.flags)
		}
	}
}

func TestEachSectionHasItsOwnEvents(t *testing.T) {
	run, _ := runInMemory(t, "dedup", "resend=true story=true")
	got := map[string]string{}
	for i, events := range storytest.Parse(t, run.Story).Steps {
		for _, e := range events {
			got[run.Sections[i].ID] += fmt.Sprintf("%s/%s%v ", e.Kind, e.Fate, e.Records)
		}
	}
	for section, want := range map[string]string{
		"semantics": "", "transactions": "",
		"resend": "produce/delivered[r8 r9 r10] duplicate/[r8 r9 r10] produce/delivered[r8 r9 r10] ",
		"gap":    "produce/delivered[r11] refuse/[r11] produce/error[r11] ",
	} {
		if got[section] != want {
			t.Errorf("%s has the events %q, want %q", section, got[section], want)
		}
	}
	if !strings.HasSuffix(got["window"], "produce/dropped[r8 r9 r10] ") {
		t.Errorf("the last ack of the section window is not dropped: %s", got["window"])
	}
}
