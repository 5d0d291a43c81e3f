// Package partitioner compares where a scenario sends keyed records with the choice of the Java
// producer's BuiltInPartitioner.
package partitioner

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

const (
	groupCount    = 100
	keysPerGroup  = 100
	maxPartitions = 12 // a scenario's limit
)

// group is the keys of one send. The recording has a line for it, with a hex digit for each key.
type group struct {
	name       string
	partitions int
	keys       []string
}

// groups returns each kind of key for each number of partitions. A key's length grows with its
// place in the group, so every group has each length of the hash's tail, and an empty key.
func groups() []group {
	random := rand.NewPCG(1, 2)
	text := func(length int, first, last rune) (runes []rune) {
		for range length {
			runes = append(runes, first+rune(random.Uint64()%uint64(last-first+1)))
		}
		return runes
	}
	binary := func(length int, first, last rune) string {
		var b []byte
		for _, r := range text(length, first, last) {
			b = append(b, byte(r))
		}
		return string(b)
	}
	kinds := []struct {
		name string
		key  func(n int) string
	}{
		{"ASCII", func(n int) string { return binary(n, ' ', '~') }},
		{"digits", func(n int) string { return binary((n+9)/10, '0', '9') }},
		{"Thai", func(n int) string { return string(text(n, 'ก', 'ฮ')) }},
		{"any bytes", func(n int) string { return binary(n, 0, 0xff) }},
		{"high bytes", func(n int) string { return binary(n, 0x80, 0xff) }},
		{"long", func(n int) string { return binary(n*n*n/200+n, 'a', 'z') }},
	}
	all := make([]group, groupCount)
	for i := range all {
		kind, g := kinds[i%len(kinds)], &all[i]
		g.partitions = 2 + i%(maxPartitions-1)
		g.name = fmt.Sprintf("%d: %s, %d partitions", i, kind.name, g.partitions)
		for n := range keysPerGroup {
			g.keys = append(g.keys, kind.key(n))
		}
	}
	return all
}

func TestKeysGoWhereTheJavaProducerSendsThem(t *testing.T) {
	all := groups()
	var input strings.Builder
	for _, g := range all {
		for _, key := range g.keys {
			fmt.Fprintf(&input, "%d %x\n", g.partitions, key)
		}
	}
	java := referee.Answers(t, "keys", input.String(), func() recording.Facts {
		return askJava(t, all, input.String())
	})
	for _, g := range all {
		digits, _ := java.Get(g.name)
		if len(digits) != len(g.keys) {
			t.Fatalf("group %s: %d answers for %d keys", g.name, len(digits), len(g.keys))
		}
		var records, partitions []string
		for i, key := range g.keys {
			records = append(records, strconv.Quote(key)+"=v")
			partitions = append(partitions, strconv.Itoa(strings.IndexByte(hexDigits, digits[i])))
		}
		script := fmt.Appendf(nil, "config partitions=%d\nsend %s\nexpect partition=%s\n",
			g.partitions, strings.Join(records, " "), strings.Join(partitions, ","))
		for _, err := range scenario.Play(script, scenario.Options{}).Errors() {
			t.Errorf("group %s: %v", g.name, err)
		}
	}
}

const hexDigits = "0123456789abcdef"

func askJava(t *testing.T, all []group, input string) (facts recording.Facts) {
	cmd, err := realkafka.Java("Partitioner")
	if err != nil {
		t.Fatal(err)
	}
	var stderr strings.Builder
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("Partitioner: %v\n%s", err, &stderr)
	}
	answers := strings.NewReader(string(out))
	for _, g := range all {
		digits := make([]byte, len(g.keys))
		for i := range digits {
			var partition int
			if _, err := fmt.Fscan(answers, &partition); err != nil {
				t.Fatalf("reading Partitioner's output: %v", err)
			}
			digits[i] = hexDigits[partition]
		}
		facts.Add(g.name, string(digits))
	}
	return facts
}
