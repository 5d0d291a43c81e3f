package program

import (
	"testing"

	"go.starlark.net/starlark"

	"kaenlog/engine/internal/text/narration"
)

func TestEveryWayToFillASetGivesItTheOtherOrder(t *testing.T) {
	const descending = "{10, 9, 1}"
	for source, want := range map[string]string{
		"s = set([1, 9, 10])":                              descending,
		"s = set([1, 9])\ns.add(10)":                       descending,
		"s = set([1, 9])\ngetattr(s, 'add')(10)":           descending,
		"s = set([1])\ns.update([9], [10])":                descending,
		"s = set([1]).union([9, 10])":                      descending,
		"s = set(range(20)).intersection([1, 9, 10])":      descending,
		"s = set([1]).symmetric_difference([9, 10])":       descending,
		"s = set([1]) | set([9, 10])":                      descending,
		"s = set([1]) ^ set([9, 10])":                      descending,
		"s = set([1])\nt = s\nt |= set([9, 10])":           descending,
		"s = set([1])\nt = s\nt ^= set([9, 10])":           descending,
		"s = set([1, 5, 9, 10]) - set([5])":                descending,
		"s = set([1, 'a', (2, 3)])":                        "{(2, 3), 'a', 1}",
		"s = [1 | 2, {1: 0} | {2: 0}, type(set()) == set]": "[3, {1: 0, 2: 0}, True]",
	} {
		p, err := Compile([]byte(source+"\nprint(s)"), Scope{}, narration.Language{})
		if err != nil {
			t.Fatalf("%s: %v", source, err)
		}
		var printed string
		thread := &starlark.Thread{Print: func(_ *starlark.Thread, text string) { printed = text }}
		ReorderSets(thread)
		if err := p.Run(thread, nil); err != nil || printed != want {
			t.Errorf("%s: got %s (error: %v), want %s", source, printed, err, want)
		}
	}
}
