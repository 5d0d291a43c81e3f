package main

import (
	"bytes"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"kaenlog/scripts/bench/measure"
)

func TestPartsAreChosenInTheirOrder(t *testing.T) {
	got, err := choose("memory,one")
	if err != nil || len(got) != 2 || got[0].name != "one" || got[1].name != "memory" {
		t.Errorf("%+v, %v", got, err)
	}
	if all, err := choose(""); err != nil || len(all) != len(parts) {
		t.Errorf("%d of %d parts, %v", len(all), len(parts), err)
	}
	if _, err := choose("one,nothing"); err == nil || !strings.Contains(err.Error(), "nothing") {
		t.Errorf("%v, want one that names what is not there", err)
	}
}

func TestWrongWordsAreSaid(t *testing.T) {
	for _, args := range [][]string{{"-nope"}, {"more"}, {"-rounds", "0"},
		{"-long-rounds", "0"}, {"-only", "nothing"}} {
		var out, bad bytes.Buffer
		err := run(t.Context(), args, &out, &bad)
		if !errors.Is(err, errUsage) || out.Len() > 0 || bad.Len() == 0 {
			t.Errorf("%q: %v, stdout %q, stderr %q", args, err, &out, &bad)
		}
	}
	var bad bytes.Buffer
	if err := run(t.Context(), []string{"--help"}, &bytes.Buffer{}, &bad); !errors.Is(err,
		flag.ErrHelp) || !strings.Contains(bad.String(), "-rounds") {
		t.Errorf("%v, %q", err, &bad)
	}
}

func TestTimesAreToldInThreeDigits(t *testing.T) {
	for d, want := range map[time.Duration]string{
		12: "12ns", 1234: "1.23µs", 123456: "123µs", 1234567: "1.23ms", 123456789: "123ms",
	} {
		if got := rounded(d); got != want {
			t.Errorf("%d ns are %q, want %q", d, got, want)
		}
	}
}

func TestOnlyAFullRunReplacesTheResultsByDefault(t *testing.T) {
	for args, want := range map[string]string{
		"": "", "-quick": "-", "-only one": "-", "-only one -out one.md": "one.md",
	} {
		if o, err := parseFlags(strings.Fields(args), io.Discard); err != nil || o.out != want {
			t.Errorf("%q: out is %q, %v; want %q", args, o.out, err, want)
		}
	}
}

func TestARowHasTheRatioOfTheReleaseBesideOurs(t *testing.T) {
	costs := measure.Figure{{20}, {10}, {40}}
	rows := compareFigure("w", []string{thisTree, release, kafkaFsync}, costs, nanoseconds).rows()
	got := measure.Table(rows, release)
	want := "| w | 20ns | " + release + " | 10ns | **0.50** | – | at least 0.95 | **missed** |\n" +
		"| w | 20ns | " + kafkaFsync + " | 40ns | **2.00** | 4.00 | – | no target |\n"
	if !strings.HasSuffix(got, want) {
		t.Errorf("got\n%swant at the end\n%s", got, want)
	}
	rows = compareFigure("w", []string{thisTree, kafkaFsync}, costs[:2], nanoseconds).rows()
	if len(rows) != 1 || rows[0].Released != 0 {
		t.Errorf("without the release: %+v", rows)
	}
}

func TestRowsArePrintedIfTheyCannotBeSaved(t *testing.T) {
	dir := t.TempDir()
	var out bytes.Buffer
	err := run(t.Context(), []string{"-quick", "-only", "visit,open", "-dir", dir,
		"-out", filepath.Join(dir, "missing", "results.md")}, &out, io.Discard)
	if !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%v, want an error for the missing directory", err)
	}
	for _, want := range []string{"not meaningful", "| franz-go (kgo)", "| bytes read to"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}
