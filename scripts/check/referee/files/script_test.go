package files

import (
	"bytes"
	"maps"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/realkafka"
)

// startMs is the clock when a script begins.
const startMs = 1_700_000_000_000

// settings are topic settings by Kafka's names, two of the broker's, and one of ours.
type settings map[string]string

const (
	expirationMs   = "producer.id.expiration.ms"
	mapBytes       = "log.cleaner.dedupe.buffer.size"
	restartAsKafka = "restart.as.kafka" // false in scenarios and demos
)

var defaults = settings{
	"segment.bytes": "1000000", "segment.ms": "1000000000", "segment.index.bytes": "1200",
	"index.interval.bytes": "4096", "cleanup.policy": "delete", "retention.ms": "-1",
	"retention.bytes": "-1", "delete.retention.ms": "1000000", "min.compaction.lag.ms": "0",
	"min.cleanable.dirty.ratio": "0.001", expirationMs: "1000000", mapBytes: "24000",
	restartAsKafka: "true",
}

func (s settings) int(name string) int64 { return number(s[name]) }

func (s settings) policy(name string) bool { return strings.Contains(s["cleanup.policy"], name) }

// parse returns a script's settings, and the words of each step. Scripts are part of the tests, so
// a malformed one panics.
func parse(script string) (settings, [][]string) {
	var lines [][]string
	for line := range strings.Lines(script) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			lines = append(lines, words)
		}
	}
	s := maps.Clone(defaults)
	for _, word := range lines[0] {
		name, value, _ := strings.Cut(word, "=")
		if s[name] == "" {
			panic("unknown setting " + name)
		}
		s[name] = value
	}
	return s, lines[1:]
}

func number(word string) int64 {
	return must(strconv.ParseInt(word, 10, 64))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func hasTransactions(steps [][]string) bool {
	return slices.ContainsFunc(steps, func(words []string) bool {
		return words[0] == "txn" || words[0] == "commit" || words[0] == "abort"
	})
}

func parseMarker(op, word string) realkafka.Marker {
	parts := strings.Split(word, "/")
	return realkafka.Marker{ProducerID: number(parts[0]), ProducerEpoch: int16(number(parts[1])),
		CoordinatorEpoch: int32(number(parts[2])), Commit: op == "commit"}
}

// encode builds the batch of a send step.
func encode(producer string, words []string) []byte {
	p := batch.NoProducer
	if parts := strings.Split(producer, "/"); producer != "-" {
		p = batch.Producer{ID: number(parts[0]), Epoch: int16(number(parts[1])),
			BaseSequence: int32(number(parts[2]))}
	}
	var records []batch.NewRecord
	for _, word := range words {
		key, rest, _ := strings.Cut(word, ":")
		size, time, _ := strings.Cut(rest, "@")
		r := batch.NewRecord{Timestamp: -1}
		if key != "-" {
			r.Key = []byte(key)
		}
		if size != "-" {
			r.Value = bytes.Repeat([]byte("v"), int(number(size)))
		}
		if time != "-" {
			r.Timestamp = startMs + number(time)
		}
		records = append(records, r)
	}
	return must(batch.Append(nil, p, records))
}
