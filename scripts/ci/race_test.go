package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestTheRaceDetectorGetsTheTestsThatStartGoroutines(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"a.go": `package a
			func (s *server) start() { go s.accept() }
			func serve() { new(server).start(); serve() }`,
		"a_test.go": `package a
			func TestStatement() { t.Run("", func() { go work() }) }
			func TestWaitGroup() { all.Go(work) }
			func TestThroughTheProduct() { helper() }
			func TestSequential() { work() }
			func helper() { serve() }`,
		"b_test.go": `package a_test
			func TestItsOwnStart() { start() }
			func start() {}`,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := testsWithGoroutines(dir)
	want := []string{"TestStatement", "TestThroughTheProduct", "TestWaitGroup"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}
