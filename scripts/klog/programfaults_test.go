//go:build linux || darwin

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The programs of two workshop levels face those levels' faults, as real processes. To show that
// the faults strike where it hurts, each program must also fail with a mistake put into it.

// levelProgram is what the tests know about one of those programs.
type levelProgram struct {
	name, database string
	histories      []programHistory
	mistakes       []programMistake
}

// programHistory is one run of a program, with its faults.
type programHistory struct {
	name string
	rule string // for klog serve's --fault, or ""

	// play returns how the run misses the level's goal, or nil.
	play func(*programRun) error
}

const withoutFault = "no fault"

// programMistake does no harm without a fault.
type programMistake struct {
	name    string
	edits   map[string][]string // by language: a text, its replacement, and so on
	history string              // in which it does harm
	damage  string              // a pattern for how it then misses the goal
}

func TestLessonProgramsSurviveFaultsInGo(t *testing.T) {
	needLessonClients(t)
	faceFaults(t, "go")
}

func TestLessonProgramsSurviveFaultsInPython(t *testing.T) {
	needLessonClients(t)
	faceFaults(t, "python")
}

func TestLessonProgramsSurviveFaultsInJava(t *testing.T) {
	needLessonJava(t)
	faceFaults(t, "java")
}

func faceFaults(t *testing.T, languageID string) {
	language := loadLessonPrograms(t, languageID)
	folder := setUpReaderFolder(t, language)
	for _, level := range []levelProgram{pointsProgram, outboxProgram} {
		p := language.byName[level.name]
		play := func(t *testing.T, h programHistory, source string) error {
			dir := linkedFolder(t, folder, p.File, source)
			r := startProgramRun(t, dir, p.Run, level.database, h.rule)
			return h.play(r)
		}
		for _, h := range level.histories {
			t.Run(level.name+"/"+h.name, func(t *testing.T) {
				t.Parallel()
				if err := play(t, h, p.Whole); err != nil {
					t.Error(err)
				}
			})
		}
		for _, m := range level.mistakes {
			t.Run(level.name+"/mistake: "+m.name, func(t *testing.T) {
				t.Parallel()
				source := edited(t, p.Whole, m.edits[languageID])
				if err := play(t, level.history(withoutFault), source); err != nil {
					t.Fatalf("it fails even without a fault: %v", err)
				}
				err := play(t, level.history(m.history), source)
				if err == nil || !regexp.MustCompile(m.damage).MatchString(err.Error()) {
					t.Errorf("in the history %q: got %v, want %s", m.history, err, m.damage)
				}
			})
		}
	}
}

func (p levelProgram) history(name string) programHistory {
	isNamed := func(h programHistory) bool { return h.name == name }
	return p.histories[slices.IndexFunc(p.histories, isNamed)]
}

// A program may be rewritten long before somebody runs the slower tests.
func TestEachMistakeFitsItsLessonProgram(t *testing.T) {
	for _, languageID := range []string{"java", "python", "go"} {
		programs := loadLessonPrograms(t, languageID).byName
		for _, level := range []levelProgram{pointsProgram, outboxProgram} {
			for _, m := range level.mistakes {
				source := programs[level.name].Whole
				if edited(t, source, m.edits[languageID]) == source {
					t.Errorf("the mistake %q changes nothing in %s", m.name, languageID)
				}
			}
		}
	}
}

func edited(t *testing.T, source string, edits []string) string {
	t.Helper()
	for edit := range slices.Chunk(edits, 2) {
		if count := strings.Count(source, edit[0]); count != 1 {
			t.Fatalf("the program has %q %d times, want once", edit[0], count)
		}
		source = strings.Replace(source, edit[0], edit[1], 1)
	}
	return source
}

// linkedFolder returns a new folder with links to all that a reader's folder has, apart from one
// file with the given source. So each run has its own database.
func linkedFolder(t *testing.T, folder, file, source string) string {
	dir := t.TempDir()
	entries, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		name := entry.Name()
		if name == file {
			err = os.WriteFile(filepath.Join(dir, name), []byte(source), 0o644)
		} else {
			err = os.Symlink(filepath.Join(folder, name), filepath.Join(dir, name))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
