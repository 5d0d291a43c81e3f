package excerpt

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/site/content/source"
)

func TestAListingJoinsItsExcerptsAndDropsTheMarkers(t *testing.T) {
	const text = `# lesson:begin a
setup()
# lesson:end a
def main():
    # lesson:begin a
    while True:
        # lesson:mark
        poll()
    # lesson:end a
`
	var errs source.Errors
	listing := NewListing("a.py", text, &errs)
	if err := errs.Err(); err != nil {
		t.Fatal(err)
	}
	want := []Line{
		{Text: "setup()"},
		{IsGap: true},
		{Text: "while True:"},
		{Text: "    poll()", IsMarked: true},
	}
	if !slices.Equal(listing.Lines, want) {
		t.Errorf("lines are %v, want %v", listing.Lines, want)
	}
	if listing.Whole != "setup()\ndef main():\n    while True:\n        poll()\n" {
		t.Errorf("the whole file is %q", listing.Whole)
	}
}

func TestBadListingsAreRefused(t *testing.T) {
	const begin, mark, end = "//lesson:begin a\n", "//lesson:mark\n", "//lesson:end a\n"
	for _, row := range []struct{ text, want string }{
		{"x\n", "A.java:1: want an excerpt with lesson:mark"},
		{begin + "x\n" + mark + end, "A.java:1: want an excerpt with lesson:mark"},
		{begin + mark + "x\n", `A.java:1: excerpt "a" has no end marker`},
		{begin + "//lesson:marc\nx\n" + end, "A.java:2: want lesson:begin NAME"},
		{begin + mark + strings.Repeat("x", 53) + "\n" + end, "A.java:3: excerpt line has 53 columns"},
	} {
		var errs source.Errors
		NewListing("A.java", row.text, &errs)
		if err := errs.Err(); err == nil || !strings.Contains(err.Error(), row.want) {
			t.Errorf("%q: got %v, want %q", row.text, err, row.want)
		}
	}
}
