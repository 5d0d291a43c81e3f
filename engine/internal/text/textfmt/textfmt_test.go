package textfmt

import "testing"

func TestSizeIsACloseLowerBoundOfATable(t *testing.T) {
	table, printed := Table{Align: "rll"}, 0
	table.Add("offset", "key", "value")
	for range 100 {
		table.Add("1", "โต๊ะ", "a")
		table.Add("2", "", "b")
		table.Add("3", "k", "")
	}
	for line := range table.Lines() {
		printed += len(line) + 1
	}
	if size := table.Size(); size > printed || size < printed*2/3 {
		t.Errorf("Size is %d for %d bytes", size, printed)
	}
}
