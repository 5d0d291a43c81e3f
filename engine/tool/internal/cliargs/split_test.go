package cliargs

import (
	"slices"
	"testing"

	"kaenlog/engine/demo"
)

func TestAFlagWithALongDashIsNoFile(t *testing.T) {
	flags := []demo.Flag{{Name: "strict", Kind: demo.KindBool}, {Name: "set", Kind: demo.KindText}}
	files, rest := Split(flags, []string{"–strict", "—set=a=1", "––help", "—notes.txt", "strict"})
	if !slices.Equal(files, []string{"—notes.txt", "strict"}) || len(rest) != 3 {
		t.Errorf("the files are %q, and the flags %q", files, rest)
	}
}
