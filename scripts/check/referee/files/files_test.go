package files

import (
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
)

const (
	recordedSeeds = 36
	liveSeeds     = 300
	stepsPerSeed  = 60

	recordedTransactionSeeds = 16
	liveTransactionSeeds     = 32
	stepsPerTransactionSeed  = 90
)

func TestMain(m *testing.M) { suite.Main(m) }

// driver is started on first use, and ends with this process.
var driver = sync.OnceValues(realkafka.StartLogDriver)

func TestCases(t *testing.T) {
	for _, c := range must(txtar.ParseFile("testdata/cases.txtar")).Files {
		t.Run(c.Name, func(t *testing.T) { compare(t, "cases/"+c.Name, string(c.Data), true) })
	}
}

func TestRecordedSeeds(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for seed := range uint64(recordedSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			compare(t, fmt.Sprintf("seeds/%02d", seed), randomScript(seed, stepsPerSeed), true)
		})
	}
}

func TestMoreSeeds(t *testing.T) {
	if !referee.Live() {
		t.Skip("needs Kafka: make test-kafka")
	}
	for seed := uint64(recordedSeeds); seed < recordedSeeds+liveSeeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			compare(t, fmt.Sprint("seeds/", seed), randomScript(seed, stepsPerSeed), false)
		})
	}
}

func TestTransactionSeeds(t *testing.T) {
	seeds := uint64(recordedTransactionSeeds)
	if referee.Live() {
		seeds += liveTransactionSeeds
	} else if !testtier.Includes(testtier.Full) {
		seeds /= 4
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			compare(t, fmt.Sprintf("transactions/%02d", seed),
				randomTransactions(seed, stepsPerTransactionSeed), seed < recordedTransactionSeeds)
		})
	}
}

// compare plays a script on both logs, and prints it if they differ.
func compare(t *testing.T, name, script string, recorded bool) {
	t.Parallel()
	s, steps := parse(script)
	defer func() {
		if failure := recover(); failure != nil {
			t.Errorf("%v\n%s", failure, debug.Stack())
		}
		if t.Failed() {
			t.Log("the script:\n" + numbered(script))
		}
	}()
	ask := func() recording.Facts {
		dir := newDirectory(t)
		p := &player{log: newKafkaLog(must(driver()), dir, s), dir: dir,
			expirationMs: s.int(expirationMs)}
		if slices.ContainsFunc(steps, func(words []string) bool { return words[0] == "handover" }) {
			p.log, p.heir = &ourLog{dir: dir, settings: s}, p.log
		}
		return p.play(steps)
	}
	var kafka recording.Facts
	if recorded {
		kafka = referee.Answers(t, name, fmt.Sprint(s, steps), ask)
	} else {
		kafka = ask()
	}
	dir := newDirectory(t)
	ours := &player{log: &ourLog{dir: dir, settings: s}, dir: dir, kafka: kafka,
		expirationMs: s.int(expirationMs)}
	suite.Compare(t, name, kafka, ours.play(steps))
}

func newDirectory(t *testing.T) *directory {
	return &directory{path: filepath.Join(t.TempDir(), "orders-0")}
}

// numbered returns a script with the step numbers that the facts have.
func numbered(script string) (text string) {
	step := 0
	for line := range strings.Lines(script) {
		if line[0] != '#' && line != "\n" {
			text += fmt.Sprintf("%3d %s", step, line)
			step++
		}
	}
	return text
}
