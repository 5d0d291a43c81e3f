package excerpt

import (
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/site/source"
)

const (
	begin = "//lesson:begin a\n"
	end   = "//lesson:end a\n"
)

func find(code string) (map[string]Excerpt, error) {
	var errs source.Errors
	all := Find(fstest.MapFS{
		"engine/a.go":           {Data: []byte(code)},
		"wasm/b_test.go":        {Data: []byte("\n//lesson:begin b\nvar B int\n//lesson:end b\n")},
		"scripts/c.txt":         {Data: []byte("//lesson:begin c\n")},
		"scripts/testdata/d.go": {Data: []byte("//lesson:begin d\n")},
	}, &errs)
	return all, errs.Err()
}

func TestExcerptsComeFromGoCommentsAndAreDedented(t *testing.T) {
	thai := "// " + strings.Repeat("ก", goFormat.maxColumns-3)
	all, err := find(begin + "\n\t\tif x {\n\t\t\ty() // a\tb\n\n\t\t}\n\t\t" + thai + "\n\n" + end +
		`var s = "//lesson:begin in-a-string"`)
	want := "if x {\n    y() // a    b\n\n}\n" + thai + "\n"
	if err != nil || len(all) != 2 || all["a"].Code != want ||
		all["b"].String() != "wasm/b_test.go:2" {
		t.Errorf("got %v, %v", all, err)
	}
}

func TestBadMarkersAreReported(t *testing.T) {
	for code, want := range map[string]string{
		begin + "x\n":                                `a.go:1: excerpt "a" has no end marker`,
		"x\n" + end:                                  `a.go:2: excerpt "a" has no begin marker`,
		begin + "x\n//lesson:end z\n":                `a.go:3: excerpt "z" has no begin marker`,
		begin + "//lesson:begin z\n" + end:           `a.go:2: excerpt "z" begins inside "a"`,
		strings.Repeat(begin+"x\n"+end, 2):           `a.go:4: excerpt "a" is already defined`,
		"//lesson:stop a\n":                          "a.go:1: want //lesson:begin NAME",
		"//lesson:end\n":                             "a.go:1: want //lesson:begin NAME",
		begin + "x " + end:                           "a.go:2: want //lesson:begin NAME",
		begin + "\n" + end:                           "a.go:1: empty excerpt",
		begin + strings.Repeat("x", 73) + "\n" + end: "a.go:2: excerpt line has 73 columns",
	} {
		if _, err := find(code); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", code, err, want)
		}
	}
}
