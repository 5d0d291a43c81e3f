package files

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// generator writes a random script. It does not know what the steps will do, so a producer's
// sequence may well be wrong after a loss, and Kafka says what the answer is.
//
// It avoids the differences after which the files cannot agree again; cases.txtar shows those.
type generator struct {
	*rand.Rand
	lines []string

	compacts, deletes, mayForce, untimed bool
	skewMs                               int // how far timestamps stray from the clock

	nowMs, records int
	held, retained bool
	firstID        int
	producers      [3]struct{ epoch, sequence int }
	retries        []string
}

func pick[T any](g *generator, choices ...T) T { return choices[g.IntN(len(choices))] }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) add(words ...any) { g.lines = append(g.lines, fmt.Sprintln(words...)) }

func randomScript(seed uint64, steps int) string {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0))}
	g.settings()
	for len(g.lines) <= steps {
		g.step()
	}
	return strings.Join(g.lines, "")
}

func (g *generator) settings() {
	policy := pick(g, "delete", "compact", "compact,delete", "compact,delete")
	lag, buffer := pick(g, 0, 0, 150), pick(g, 24000, 24000, 96)
	ratio, segmentMs := pick(g, 0.001, 0.001, 0.5), pick(g, 300, 1_000_000)
	g.compacts, g.deletes = policy != "delete", policy != "compact"
	g.mayForce = lag == 0 && buffer > 96 && ratio < 0.5 // see realkafka.Log.Compact
	g.untimed = segmentMs > 300 && g.oneIn(3)
	g.skewMs = pick(g, 0, 50, 600)
	g.add(fmt.Sprintf("cleanup.policy=%s segment.bytes=%d segment.ms=%d segment.index.bytes=%d "+
		"index.interval.bytes=%d retention.ms=%d retention.bytes=%d delete.retention.ms=%d "+
		"min.compaction.lag.ms=%d min.cleanable.dirty.ratio=%v %s=%d %s=%d",
		policy, pick(g, 200, 400, 1000, 5000), segmentMs, pick(g, 36, 60, 1200, 1200),
		pick(g, 1, 100, 250, 4096), pick(g, -1, 300, 1000), pick(g, -1, -1, 0, 500),
		pick(g, 0, 100, 500), lag, ratio, expirationMs, pick(g, 400, 1_000_000), mapBytes, buffer))
}

func (g *generator) step() {
	switch n := g.IntN(100); {
	case n < 42:
		g.send()
	case n < 47 && len(g.retries) > 0 && !g.held:
		g.add(g.retries[max(0, len(g.retries)-1-g.IntN(7))])
	case n < 57:
		ms := pick(g, 1, 50, 100, 150, 300, 400)
		g.nowMs += ms
		g.add("wait", ms)
	case n < 62:
		g.add("roll")
	case n < 72 && g.compacts:
		if g.mayForce && g.oneIn(3) {
			g.add("compact force")
		} else {
			g.add("compact")
		}
	case n < 78:
		g.retained = g.deletes
		g.add("retain")
	case n < 80:
		g.add("expire")
	case n < 85:
		g.watermark()
	case n < 89:
		g.add("read", g.IntN(g.records+2))
	case n < 92:
		g.add("search", g.IntN(g.nowMs+100)-50)
	default:
		g.restart()
	}
}

func (g *generator) send() {
	var records []string
	for range pick(g, 1, 1, 1, 2, 4) {
		size := pick(g, "-", "0", "5", "5", "30", "30", "70")
		time := fmt.Sprint(g.nowMs + g.IntN(g.skewMs+1) - g.skewMs*3/4)
		if g.untimed && !g.oneIn(4) {
			time = "-"
		}
		records = append(records, fmt.Sprintf("%c:%s@%s", 'a'+g.IntN(5), size, time))
	}
	g.records += len(records)
	if g.held || g.oneIn(2) { // no producer's last batch lies above the high watermark
		if g.oneIn(15) {
			records[0] = "-" + records[0][1:]
		}
		g.add("send -", strings.Join(records, " "))
		return
	}
	id := g.IntN(len(g.producers))
	p := &g.producers[id]
	if g.oneIn(8) {
		p.epoch, p.sequence = p.epoch+1, 0
	}
	line := fmt.Sprintf("send %d/%d/%d %s", g.firstID+id, p.epoch, p.sequence,
		strings.Join(records, " "))
	p.sequence += len(records)
	g.retries = append(g.retries, line)
	g.add(line)
}

func (g *generator) watermark() {
	switch {
	case !g.held:
		g.held = true
		g.add("hold")
	case g.oneIn(2):
		g.add("advance")
	default:
		g.held = false
		g.add("release")
	}
}

func (g *generator) restart() {
	if g.held = false; g.retained { // Kafka may forget these producers, and we do not
		g.firstID += len(g.producers)
		g.retained, g.retries = false, nil
	}
	switch g.IntN(6) {
	case 0:
		g.add("kill")
	case 1:
		g.add("tear", 1+g.IntN(150))
	case 2:
		g.add("flip", g.IntN(8), g.IntN(200))
	default:
		g.add("restart")
	}
}
