package scenario_test

import (
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// indexed has five batches of 69 bytes, and index entries for offsets 2 and 4.
const indexed = "config index.interval.bytes=100; send a; send b; send c; send d; send e; "

func TestLookupFollowsARead(t *testing.T) {
	for name, c := range map[string]struct{ script, prints string }{
		"the active index is in memory": {
			indexed + "lookup 3; expect bytes-read=191 batch-bytes=69 index-entries=2",
			"entry 1 of 2: offset 2 is at position 138"},
		"an old index is searched in its file": {indexed + "roll; lookup 4; expect bytes-read=138",
			"138 bytes: index 8 + headers 61 + batch 69"},
		"an offset is below every entry": {indexed + "lookup 1", "2 headers, from position 0 to 69"},
		"an offset is inside a batch":    {"send a b c; lookup 1", "offsets 0..2, 85 bytes"},
		"the log end has no batch":       {"send a; lookup 1", "OFFSET_OUT_OF_RANGE"},
		"retention has deleted the offset": {"config retention.ms=1; send a; roll; wait 1s; " +
			"send b; retain; lookup 0", "no batch has offset 0; log start 1, log end 2"},
		"compaction has removed the offset": {"config cleanup.policy=compact; send k=a; send k=b; " +
			"roll; compact; lookup 0", "batch     offset 1,"},
		"a follower has its own log": {"config replicas=2; send a; replicate; send b; lookup 1; " +
			"expect bytes-read=191; lookup 1 --on B", "log start 0, log end 1"},
		"the index has entries that are not in its file": {indexed + "show index",
			"entries: 2\n    offset  relative  pos\n         2         2  138\n"},
	} {
		if text := passes(t, c.script); !strings.Contains(text, c.prints) {
			t.Errorf("%s: no %q in\n%s", name, c.prints, text)
		}
	}
}

func TestLookupErrors(t *testing.T) {
	for script, want := range map[string]string{
		"send a; crash; lookup 0":                           "lookup needs a running broker",
		"crash; show index":                                 "show needs a running broker",
		"send a; lookup 0; lookup 1; expect batch-bytes=69": "there has been no lookup",
		"send " + strings.Repeat("x", 900_000) + strings.Repeat("; lookup 0", 99): "bytes sent and read",
	} {
		errs := play(script, scenario.Options{MaxBytes: 1 << 20}).Errors()
		if len(errs) != 1 || !strings.Contains(errs[0].Message, want) {
			t.Errorf("%.60s: got %v, want %q", script, errs, want)
		}
	}
}

func TestLookupJSON(t *testing.T) {
	const want = `"lookup":{"offset":3,"file":"00000000000000000000.log",` +
		`"entries":[{"offset":2,"pos":138},{"offset":4,"pos":276}],"entry":0,"scanned":[138,207],` +
		`"pos":207,"size":69,"indexBytes":16,"headerBytes":122,"batchBytes":69,"segmentBytes":345}`
	got := play(indexed+"roll; lookup 3", scenario.Options{JSON: true}).JSON()
	if !strings.Contains(string(got), want) {
		t.Errorf("no %s in\n%s", want, got)
	}
}
