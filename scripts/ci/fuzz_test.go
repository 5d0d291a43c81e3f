package main

import (
	"slices"
	"testing"
)

func TestEachListedFuzzTargetRunsInItsOwnPackage(t *testing.T) {
	const list = "?   \tkaenlog/a\t[no test files]\n" +
		"FuzzOne\nFuzzTwo\nok  \tkaenlog/b\t0.004s\n" +
		"ok  \tkaenlog/c\t(cached)\n" +
		"FuzzThree\nok  \tkaenlog/d\t0.002s"
	var got []string
	for _, one := range fuzzSteps(list, "1s") {
		got = append(got, one.what+" "+one.name)
	}
	want := []string{"kaenlog/b FuzzOne", "kaenlog/b FuzzTwo", "kaenlog/d FuzzThree"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
