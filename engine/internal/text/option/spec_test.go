package option

import (
	"math"
	"strings"
	"testing"
)

var (
	size     = Spec{Kind: KindSize, Min: -1, Max: NoLimit}
	millis   = Spec{Kind: KindTime, Min: -1, Max: NoLimit}
	hours    = Spec{Kind: KindTime, Min: -1, Max: NoLimit, Unit: Hour}
	duration = Spec{Kind: KindDuration, Max: 7 * Day}
	policy   = Spec{Kind: KindChoice, Choices: "delete|compact,delete"}
)

func TestSpecReadsUnitsExactlyAndItsOwnSpelling(t *testing.T) {
	for _, c := range []struct {
		spec        Spec
		typed, text string
		n           int64
	}{
		{size, "1MB", "1000000", 1_000_000},
		{size, "1 mib", "1048576", 1 << 20},
		{size, "๑.๕kB", "1500", 1500},
		{size, "0.0009765625KiB", "1", 1},
		{size, "2GB", "2000000000", 2e9},
		{size, "1.5GiB", "1610612736", 3 << 29},
		{size, "12B", "12", 12},
		{size, "–1", "-1", -1},
		{size, "9223372036854775.807kB", "9223372036854775807", math.MaxInt64},
		{millis, "7d", "604800000", 604_800_000},
		{millis, "1.5s", "1500", 1500},
		{millis, "1h 30m", "5400000", 5_400_000},
		{millis, "250", "250", 250},
		{hours, "168", "168", 604_800_000},
		{hours, "7d", "168", 604_800_000},
		{hours, "90M", "90m", 5_400_000},
		{hours, "1.5", "1.5", 5_400_000},
		{hours, "-1", "-1", -1},
		{duration, "0", "0ms", 0},
		{duration, "1.5 S", "1.5s", 1500},
		{duration, "7d", "7d", 604_800_000},
		{Spec{Kind: KindAcks, Min: -1, Max: 1}, "-1", "all", -1},
		{Spec{Kind: KindInt, Min: math.MinInt64}, "-5", "-5", -5},
		{Spec{Kind: KindRange, Max: 9}, "7 - 9", "7..9", 7},
		{Spec{Kind: KindRatio}, ".50", "0.5", 0},
		{Spec{Kind: KindSwitch}, "Yes", "on", 1},
		{policy, "Compact, delete,compact", "compact,delete", 1},
	} {
		v, ok := c.spec.Read(c.typed)
		if !ok || v.N != c.n || v.Text != c.text {
			t.Errorf("%q is %+v, %t; want %d, spelled %q", c.typed, v, ok, c.n, c.text)
		}
		if again, _ := c.spec.Read(v.Text); again != v {
			t.Errorf("%q is %+v, but its spelling is %+v", c.typed, v, again)
		}
	}
}

func TestSpecRefusesAndSaysWhy(t *testing.T) {
	for _, c := range []struct {
		spec          Spec
		typed, advice string
	}{
		{size, "0.1KiB|1.5|1.0001kB", "(this one is not a whole number of bytes)"},
		{size, "9223372036854775808|9223372036854775.808kB|8388608TiB|99999999999TB", "too large)"},
		{size, "|MB|1M|1k|-2|-1kB|01MB|1.MB|.5MB|1..5MB|1MB1|1e3|1s", "size such as 1MB or 1MiB"},
		{millis, "0.5|0.0001s|1s0.5ms", "(this one is not a whole number of milliseconds)"},
		{millis, "106751991168d|106751991167d1d", "too large)"},
		{millis, "|-2|-1s|1w|1h30|1MB", "from -1 up, or a duration such as 1.5s or 7d"},
		{hours, "2562047788016", "too large)"},
		{duration, "5|-1|7d1ms|99999999999999999999s", "2h or 7d, up to 7d"},
		{Spec{Kind: KindInt, Min: 1, Max: 12}, "0|13|1.0|1kB|03|+3|", "a whole number from 1 to 12"},
		{Spec{Kind: KindRatio}, "1|-0.1|NaN|half", "but not including, 1"},
		{policy, "compact|delete,|", "delete or compact,delete"},
	} {
		for typed := range strings.SplitSeq(c.typed, "|") {
			if v, ok := c.spec.Read(typed); ok {
				t.Errorf("%q is %+v, want it refused", typed, v)
			}
			advice := c.spec.Advice(typed, false)
			if !strings.HasSuffix(advice, c.advice) || advice == c.spec.Advice(typed, true) {
				t.Errorf("%q: use %s; want it to end in %q, and to be translated", typed, advice, c.advice)
			}
		}
	}
}
