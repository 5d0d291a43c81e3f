package recovery

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/demo"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// states returns the states of the batches from a position on.
func states(o Outcome, from int64) string {
	var list []string
	for _, b := range o.Batches {
		if b.Pos >= from {
			list = append(list, string(b.State))
		}
	}
	return strings.Join(list, " ")
}

func TestNamesWhatTheDamageDidToEachBatch(t *testing.T) {
	s := produceSegment(t)
	for _, c := range []struct {
		name   string
		damage damage
		kept   int64
		states string // of the batches at offsets 10, 11 and 12
	}{
		{"none", damage{}, 1415, "intact intact intact"},
		{"a value", damage{flips: []int{1104}}, 1004, "crc intact intact"},
		{"two values", damage{flips: []int{1104, 1400}}, 1004, "crc intact crc"},
		{"a higher offset", damage{flips: []int{1011}}, 1141, "moved order intact"},
		{"a lower offset", damage{flips: []int{1148}}, 1141, "intact order intact"},
		{"an offset that no index can hold", damage{flips: []int{1004}}, 1004, "order intact intact"},
		{"the last batch's offset", damage{flips: []int{1285}}, 1415, "intact intact moved"},
		{"the leader epoch", damage{flips: []int{1019}}, 1415, "epoch intact intact"},
		{"a length past the file's end", damage{flips: []int{1012}}, 1004, "length intact intact"},
		{"a length within the file", damage{flips: []int{1015}}, 1004, "length intact intact"},
		{"the magic byte", damage{flips: []int{1020}}, 1004, "magic intact intact"},
		{"a cut in a header", damage{tear: 270}, 1141, "intact torn cut"},
		{"a cut between batches", damage{tear: 274}, 1141, "intact cut cut"},
		{"a cut at 0", damage{tear: 1415}, 0, "cut cut cut"},
		{"a flip and a cut", damage{flips: []int{1104}, tear: 1}, 1004, "crc intact torn"},
		{"a flip that is cut off", damage{flips: []int{1400}, tear: 137}, 1278, "intact intact cut"},
	} {
		got := must(Recover(c.damage.apply(s)))
		if got.Kept != c.kept || states(got, 1004) != c.states || !got.IsChecked {
			t.Errorf("%s: keeps %d with %q, want %d with %q",
				c.name, got.Kept, states(got, 1004), c.kept, c.states)
		}
	}
}

func TestVerifyRejectsTheBatchWhoseOffsetWasFlipped(t *testing.T) {
	s := produceSegment(t)
	for _, b := range must(Recover(s)).Batches {
		for pos := b.Pos; pos < b.Pos+batch.PosLength; pos++ {
			got := must(Recover(damage{flips: []int{int(pos)}}.apply(s)))
			if got.Kept < got.Size && !slices.Equal(got.Rejected, []int64{b.Pos}) {
				t.Errorf("after a flip of byte %d it rejects %v, want %d", pos, got.Rejected, b.Pos)
			}
		}
	}
}

func TestReadsAFileThatTheRunLeftDamaged(t *testing.T) {
	s := produceSegment(t)
	s.Original = damage{flips: []int{1012}}.apply(s).Damaged
	if got := must(Recover(damage{}.apply(s))); got.Kept != 1004 || states(got, 1004) != "torn" {
		t.Errorf("keeps %d with %q", got.Kept, states(got, 1004))
	}
	repaired := must(Recover(damage{flips: []int{1012}}.apply(s)))
	if repaired.Kept != 1415 || states(repaired, 1004) != "intact intact intact" {
		t.Errorf("flipped back, it keeps %d with %q", repaired.Kept, states(repaired, 1004))
	}
}

func TestAnOlderSegmentKeepsItsDamageAsInTheWholePartition(t *testing.T) {
	spec, _ := demo.SpecOf("dedup")
	for name, isLast := range map[string]bool{
		"idem-256/00000000000000000002.log": false,
		"idem-256/00000000000000000007.log": true,
		"idem/" + firstLog:                  true,
	} {
		for _, d := range []damage{{flips: []int{100}}, {flips: []int{7}}, {tear: 5}} {
			s := d.apply(demoSegment(t, "dedup", name))
			got := must(Recover(s))

			fsys := must(vfs.NewMemory())
			must(demo.DoAlone(spec, fsys, must(spec.Parse(nil))))
			dir, _, _ := strings.Cut(name, "/")
			must(0, fsys.Remove("data/"+name))
			must(0, writeFile(fsys, "data/"+name, s.Damaged))
			cfg := partition.Config{NowMs: func() int64 { return 0 }, NoSnapshots: true,
				CutIntactBatches: true}
			p := must(partition.Open(fsys, "data/"+dir, cfg))
			must(p.TruncateTail())
			must(0, p.Close())

			want := must(fsys.Stat("data/" + name)).Size
			if got.Kept != want || got.IsChecked != isLast || states(got, 0) == "intact" {
				t.Errorf("%s, %+v: keeps %d with %q, checked: %t; the partition keeps %d",
					name, d, got.Kept, states(got, 0), got.IsChecked, want)
			}
		}
	}
}

func TestLeavesItsInputUnchanged(t *testing.T) {
	s := damage{flips: []int{1104}}.apply(produceSegment(t))
	before := slices.Concat(s.Original, s.Damaged)
	must(Recover(s))
	if !bytes.Equal(before, slices.Concat(s.Original, s.Damaged)) {
		t.Error("the bytes have changed")
	}
}

func TestRefusesWhatIsNotADamagedSegment(t *testing.T) {
	for want, s := range map[string]Segment{
		"not the name of a segment": {Name: "00000000000000000000.index"},
		"longer than the original":  {Name: firstLog, Damaged: []byte{0}},
	} {
		if _, err := Recover(s); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestJSONHasTheOffsetsAndTheFieldsOfTheOriginal(t *testing.T) {
	s := damage{flips: []int{1004}}.apply(produceSegment(t))
	var got struct {
		Size, Kept int
		Batches    []json.RawMessage
		Fields     json.RawMessage
	}
	must(0, json.Unmarshal(must(JSON(s, 1003, 1013)), &got))
	const batch = `{"pos":1004,"size":137,"state":"order","first":10,"last":10,` +
		`"movedTo":"72057594037927946","isRejected":true}`
	const fields = `[{"name":"headersCount","pos":1003,"size":1,"value":"0"},` +
		`{"name":"baseOffset","pos":1004,"size":8,"value":"10"},` +
		`{"name":"length","pos":1012,"size":4,"value":"125"}]`
	if got.Size != 1415 || got.Kept != 1004 || string(got.Batches[4]) != batch ||
		string(got.Fields) != fields {
		t.Errorf("got %d, %d, %s, %s", got.Size, got.Kept, got.Batches[4], got.Fields)
	}
}
