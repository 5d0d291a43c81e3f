package run

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// scriptWriter makes a random script line by line, with an eye on the session, so that most lines
// can run.
type scriptWriter struct {
	*rand.Rand
	left, values int
	queued       []string
}

func (w *scriptWriter) one(of ...string) string { return of[w.IntN(len(of))] }

func (w *scriptWriter) sometimes(of ...string) string {
	if w.IntN(3) > 0 {
		return ""
	}
	return " " + w.one(of...)
}

func (w *scriptWriter) config() string {
	return "config replicas=" + w.one("1", "2", "3") + w.sometimes("fsync=off") +
		w.sometimes("partitions=2", "partitions=3") +
		w.sometimes("segment.bytes=200", "segment.bytes=400") + w.sometimes("snapshots=off") +
		w.sometimes("fencing=off") + w.sometimes("truncation=high-watermark") +
		w.sometimes("min.insync.replicas=2") + w.sometimes("replica.fetch.max.bytes=1") +
		w.sometimes("producer.id.expiration.ms=20000") + w.sometimes("delete.retention.ms=1000") +
		w.sometimes("cleanup.policy=compact,delete") +
		w.sometimes("retention.ms=20000", "retention.bytes=200")
}

func (w *scriptWriter) send() string {
	line := "send"
	for range 1 + w.IntN(3) {
		w.values++
		line += fmt.Sprintf(" %sv%d", w.one("a=", "b=", "c=", "a=", "b=", "c=", ""), w.values)
	}
	if w.IntN(8) == 0 {
		line = "delete " + w.one("a", "b")
	}
	return line + w.sometimes("--acks all", "--acks all", "--acks 0", "--acks 1") + w.fault()
}

func (w *scriptWriter) fault() string {
	if w.IntN(2) == 0 {
		return ""
	}
	return w.sometimes("--drop ack", "--drop request", "--crash-after "+w.one("receive", "assign",
		"page-cache", "sync", "publish", "answer")+w.sometimes("--keep 30", "--keep 100"))
}

func (w *scriptWriter) next(s *Session) (line string) {
	if w.left--; len(w.queued) > 0 {
		line, w.queued = w.queued[0], w.queued[1:]
		return line
	} else if w.left < 0 {
		return ""
	}
	nodes := s.cluster.Nodes()
	n := nodes[w.IntN(len(nodes))]
	partitions := s.cluster.Metadata().Partitions()
	r := n.Replica(partitions[w.IntN(len(partitions))])
	at := fmt.Sprint(" --topic ", r.Partition.Topic.Name, " --partition ", r.Partition.Index)
	if !n.Up() && w.IntN(3) > 0 {
		var size int
		s.cluster.Unmetered(func() { size = int(r.Active().Size) + 1 })
		return w.one("restart "+n.Name, "restart "+n.Name+w.sometimes("--no-truncate"),
			fmt.Sprintf("tear %d --on %s%s", w.IntN(min(size, 120)), n.Name, at),
			fmt.Sprintf("flip %d --on %s%s", []int{w.IntN(size), 7, 15}[w.IntN(3)], n.Name, at))
	}
	some, offset := w.one("", at), fmt.Sprint(w.IntN(6))
	lines := w.one(w.send(), w.send(), w.send(), w.send()+at, w.send()+at, "resend"+w.fault(),
		"resend "+w.one("1", "2", "3"), "producer "+w.one("p", "q")+w.one("", " --idempotent"),
		"send a=x --seq "+offset+w.sometimes("--epoch 1"),
		"replicate"+some, "replicate"+some, "replicate "+n.Name+some,
		"crash "+n.Name+w.sometimes("--keep 40", "--keep 90"), "restart "+n.Name,
		"elect "+n.Name+some+w.sometimes("--unclean"), w.one("isolate "+n.Name, "heal", "heal"),
		"fsync "+n.Name+some, "roll "+n.Name+at, "retain "+n.Name+some,
		"roll "+n.Name+at+";compact "+n.Name+some+w.sometimes("--crash-after "+
			w.one("cleaned", "swap", "deleted", "done")),
		"wait "+w.one("1s", "10s", "31s"), "lookup "+offset+at,
		"fetch "+offset+at+w.sometimes("--min-bytes 300 --max-wait 20s", "--max-bytes 1"),
		w.one("topic bills"+w.sometimes("cleanup.policy=compact", "partitions=2"),
			"topic orders partitions=2", "consumer k --topic bills"),
		"consumer "+w.one("k", "m"), "poll"+w.sometimes("1", "2")+some,
		w.one("poll;process", "process 1"), "commit")
	w.queued = strings.Split(lines, ";")
	return w.next(s)
}

func TestTheStoriesOfRandomScriptsAddUpToTheFiles(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const groups = 4
	scripts := uint64(1000)
	if !testtier.Includes(testtier.Full) {
		scripts = 32
	}
	for first := range uint64(groups) {
		t.Run(fmt.Sprint(first), func(t *testing.T) {
			t.Parallel()
			for seed := first; seed < scripts; seed += groups {
				w := &scriptWriter{Rand: rand.New(rand.NewPCG(seed, 0)), left: 45}
				w.queued = []string{w.config(), w.send()}
				checkStory(t, w.next)
			}
		})
	}
}
