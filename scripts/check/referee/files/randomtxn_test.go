package files

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// txnGenerator writes a random script of interleaved transactions. Like generator, it does not know
// what its steps do, and avoids the differences after which the files cannot agree again.
type txnGenerator struct {
	generator
	writers          [3]txnProducer
	coordinatorEpoch int
	lastMarker       string
	hasMarkers       bool
	expires          bool // producers do, so their state is not rebuilt from an old snapshot
	handsOver        bool // Kafka gets our directory; in the other scripts, we get Kafka's
}

type txnProducer struct {
	version, epoch, sequence int
	open                     bool
	unsure                   bool // the log may have lost its batches, or forgotten it
}

func randomTransactions(seed uint64, steps int) string {
	g := &txnGenerator{Rand: rand.New(rand.NewPCG(seed, 1))}
	g.settings()
	for i := range g.writers {
		g.writers[i].version = pick(&g.generator, 1, 2)
	}
	if g.handsOver = seed%4 == 3; g.handsOver {
		for len(g.lines) <= steps*2/3 {
			g.step()
		}
		g.anchor()
		g.add("handover")
		g.add("consume")
	}
	for len(g.lines) <= steps {
		g.step()
	}
	return strings.Join(g.lines, "")
}

// settings leaves the indexes room: a script that overflows one ends early.
func (g *txnGenerator) settings() {
	r := &g.generator
	policy, lag := pick(r, "delete", "compact", "compact", "compact,delete"), pick(r, 0, 0, 0, 150)
	buffer, idleMs := pick(r, 24000, 24000, 24000, 96), pick(r, 400, 1_000_000, 1_000_000)
	g.expires = idleMs == 400
	g.compacts, g.deletes = policy != "delete", policy != "compact"
	g.mayForce, g.skewMs = lag == 0 && buffer > 96, pick(r, 0, 0, 50, 600)
	g.add(fmt.Sprintf("cleanup.policy=%s segment.bytes=%d segment.ms=%d index.interval.bytes=%d "+
		"retention.ms=%d retention.bytes=%d delete.retention.ms=%d min.compaction.lag.ms=%d "+
		"%s=%d %s=%d", policy, pick(r, 250, 400, 1000, 5000), pick(r, 300, 1_000_000),
		pick(r, 1, 100, 250, 4096), pick(r, -1, 300, 1000), pick(r, -1, -1, 900), pick(r, 0, 100, 500),
		lag, expirationMs, idleMs, mapBytes, buffer))
}

func (g *txnGenerator) step() {
	switch n, id := g.IntN(100), g.IntN(len(g.writers)); {
	case n < 42:
		g.transact(id)
	case n < 46:
		g.misbehave(id)
	case n < 50:
		g.add("send -", g.batch())
	case n < 58:
		g.wait()
	case n < 64:
		g.add("roll")
	case n < 76 && g.compacts:
		g.compact()
	case n < 79 && g.deletes:
		g.retained = true
		g.add("retain")
	case n < 80:
		g.deleteRecords()
	case n < 82:
		g.add("expire")
	case n < 84:
		g.replicate()
	case n < 93:
		g.add("fetch", g.IntN(g.records+2), pick(&g.generator, 1, 200, 400, 10000))
	case n < 95:
		g.add("consume")
	default:
		g.restart()
	}
}

func (g *txnGenerator) wait() {
	ms := pick(&g.generator, 1, 100, 150, 400, 500)
	g.nowMs += ms
	g.add("wait", ms)
}

func (g *txnGenerator) compact() {
	if g.mayForce && g.oneIn(2) {
		g.add("compact force")
	} else {
		g.add("compact")
	}
}

// deleteRecords ends compaction if a marker may lie below the log start, so it is rare then.
func (g *txnGenerator) deleteRecords() {
	if g.compacts && g.hasMarkers && !g.oneIn(6) {
		return
	}
	g.compacts = g.compacts && !g.hasMarkers
	g.retained, g.mayForce = true, false // Kafka cannot be forced below the log start
	g.add("delete", g.IntN(g.records+1))
}

// batch returns the records of a send.
func (g *txnGenerator) batch() string {
	var records []string
	for range pick(&g.generator, 1, 1, 1, 2, 3) {
		records = append(records, fmt.Sprintf("%c:%s@%d", 'a'+g.IntN(5),
			pick(&g.generator, "-", "0", "5", "5", "30"), g.nowMs+g.IntN(g.skewMs+1)-g.skewMs*3/4))
	}
	g.records += len(records)
	return strings.Join(records, " ")
}

// transact plays a producer's next move. Ending a transaction that is not open leaves a marker
// without records, as for a partition that was added but not written.
func (g *txnGenerator) transact(id int) {
	switch p := &g.writers[id]; {
	case p.unsure && !g.oneIn(4), g.oneIn(20): // a new instance fences it
		g.end(id, "abort", true)
		p.epoch, p.unsure = p.epoch+g.IntN(2), false
	case p.open && g.oneIn(2), g.oneIn(12):
		g.end(id, pick(&g.generator, "commit", "abort"), p.version == 2)
	default:
		records := g.batch()
		line := fmt.Sprintf("txn %d %d/%d/%d %s", p.version, id, p.epoch, p.sequence, records)
		p.sequence, p.open = p.sequence+len(strings.Fields(records)), true
		g.retries = append(g.retries, line)
		g.add(line)
	}
}

func (g *txnGenerator) end(id int, decision string, newEpoch bool) {
	p := &g.writers[id]
	if p.open = false; newEpoch {
		p.epoch, p.sequence = p.epoch+1, 0
	}
	if g.oneIn(8) {
		g.coordinatorEpoch++
	}
	g.lastMarker = fmt.Sprintf("%s %d/%d/%d", decision, id, p.epoch, g.coordinatorEpoch)
	g.records, g.hasMarkers = g.records+1, true
	g.add(g.lastMarker)
}

// misbehave sends what is repeated, late or wrong.
func (g *txnGenerator) misbehave(id int) {
	switch p, n := &g.writers[id], g.IntN(7); {
	case n < 2 && len(g.retries) > 0:
		g.add(g.retries[max(0, len(g.retries)-1-g.IntN(4))])
	case n < 4 && g.lastMarker != "":
		g.add(g.lastMarker)
	case n < 5:
		g.hasMarkers = true
		g.add(fmt.Sprintf("abort %d/%d/%d", id, max(0, p.epoch-g.IntN(2)),
			max(0, g.coordinatorEpoch-g.IntN(3))))
	case n < 6:
		p.unsure = true
		g.add(fmt.Sprintf("send %d/%d/%d", id, p.epoch, p.sequence), g.batch())
	default:
		p.unsure = true
		g.add(fmt.Sprintf("txn %d %d/%d/%d", p.version, id, p.epoch, p.sequence+2), g.batch())
	}
}

// anchor leaves a snapshot above the log start. Without one, Kafka forgets the producers whose
// batches were deleted, and we do not.
func (g *txnGenerator) anchor() {
	if g.retained {
		g.retained = false
		g.add("send -", g.batch())
		g.add("roll")
	}
}

func (g *txnGenerator) loseBatches() {
	for i := range g.writers {
		g.writers[i].unsure = true
	}
}

// replicate lets the high watermark lag for a few steps, after which the rest may be truncated.
func (g *txnGenerator) replicate() {
	g.anchor()
	g.add("hold")
	for range 2 + g.IntN(6) {
		switch g.IntN(8) {
		case 0, 1:
			g.add("advance")
		case 2:
			g.add(pick(&g.generator, "roll", "consume"))
		default:
			g.transact(g.IntN(len(g.writers)))
		}
	}
	if !g.expires && !g.oneIn(3) {
		g.loseBatches()
		g.add("drop", 1+g.IntN(4))
	}
	g.add("release")
}

func (g *txnGenerator) restart() {
	g.anchor()
	switch n := g.IntN(8); {
	case n == 0 && !g.expires:
		g.loseBatches()
		g.add("tear", 1+g.IntN(200))
	case n == 1 && !g.expires:
		g.loseBatches()
		g.add("flip", g.IntN(8), g.IntN(200))
	case n == 2 && !g.expires:
		g.add("kill")
	case n < 6 && !g.handsOver:
		g.add("takeover")
		g.add("consume")
	default:
		g.add("restart")
	}
}
