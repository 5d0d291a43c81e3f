package compat

import (
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// The recorded programs are the course's solutions, which are right for any data. A program that
// relies on a task's own values may fail once the judge tries more.
func TestWorkshopSolutionsStillHold(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	for _, path := range recorded(t, "workshop/*.star") {
		level := strings.TrimSuffix(filepath.Base(path), ".star")
		if out, status := k.run(t, "", "workshop "+level+" "+path); status != 0 {
			t.Errorf("%s: exit status %d, output:\n%s", path, status, out)
		}
	}
}
