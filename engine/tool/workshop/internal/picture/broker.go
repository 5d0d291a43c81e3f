package picture

import (
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/world"
)

// This file has the cards of the levels in which the program is the broker.

func (p Painter) batchCell(b world.Batch) cell {
	return cell{
		subject: b,
		above:   p.Say("producer {0}", "producer {0}", b.Producer),
		value:   p.Say("seq {0}", "seq {0}", b.Sequence),
		tint:    b.Producer - 1,
	}
}

func (p Painter) producersCard(s *world.Snapshot) jsonenc.Object {
	var cells []cell
	for _, b := range p.Setup.Batches {
		c := p.batchCell(b)
		c.caption = p.Say("{0:record}", "{0} record", b.Count)
		c.word = p.Say("no ack", "รอ ack")
		i := slices.IndexFunc(s.Acks, func(ack world.StoredBatch) bool { return ack.Batch == b })
		if i >= 0 {
			c.word = p.Say("acked at {0}", "ack ที่ {0}", s.Acks[i].Offset)
			c.isDone = true
		}
		cells = append(cells, c)
	}
	return p.card("producers", before, p.Say("producers", "producer"), row{cells: cells})
}

func (p Painter) logCard(s *world.Snapshot) jsonenc.Object {
	var cells []cell
	for _, b := range s.Log {
		c := p.batchCell(b.Batch)
		c.caption = p.Say("offset {0}", "offset {0}", b.Offset)
		c.look, c.word = "synced", p.Say("on disk", "บน disk")
		if b.Offset >= s.SyncedEnd {
			c.look, c.word = "cached", "page cache"
		}
		cells = append(cells, c)
	}
	cells = markRepeats(cells, p.Say("duplicate", "ซ้ำ"))
	for _, b := range s.Lost {
		c := p.batchCell(b.Batch)
		c.look, c.word = "lost", p.Say("lost", "หาย")
		cells = append(cells, c)
	}
	return p.card("log", below, "log", row{cells: cells})
}
