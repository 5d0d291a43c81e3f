package world

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/narration"
)

// Data is what a program works on: orders or batches.
type Data struct {
	Orders     []Order // in the topic OrdersTopic or, if the level has one, at the shop
	GapAfter   int     // if positive, an offset without a record follows this many orders
	Uncookable []Order

	Batches         []Batch // that the producers send in this order, or that the file has
	IsLastCompacted bool    // the file's last batch has lost its records, and is only a header
}

// order returns the order that has an id.
func (d *Data) order(id int) Order {
	return d.Orders[slices.IndexFunc(d.Orders, func(o Order) bool { return o.ID == id })]
}

// DescribeData lists the level's data, in one or two sentences.
func (s *Setup) DescribeData(l narration.Language) string {
	switch {
	case s.Orders != nil:
		return s.describeOrders(l)
	case s.IsLastCompacted:
		return l.Say("The file has {0:batch}. Compaction has left only the last one's header.",
			"file มี {0} batch โดย batch สุดท้ายผ่าน compaction จนเหลือแค่ header", len(s.Batches))
	}
	var batches []string
	for _, b := range s.Batches {
		batches = append(batches,
			l.Say("({0}, {1}, {2})", "({0}, {1}, {2})", b.Producer, b.Sequence, b.Count))
	}
	return l.Say("The batches, as (producer, sequence, count), are {0}.",
		"batch ในรูป (producer, sequence, count) คือ {0}", strings.Join(batches, ", "))
}

func (d *Data) describeOrders(l narration.Language) string {
	var orders []string
	for _, o := range d.Orders {
		orders = append(orders, l.Say("{0} ({1}, {2})", "{0} ({1}, {2})", o.ID, o.Customer, o.Price))
	}
	text := l.Say("The orders, with customer and price, are {0}.",
		"order พร้อมชื่อลูกค้าและราคา คือ {0}", strings.Join(orders, ", "))
	if d.GapAfter > 0 {
		text += l.Say(" Offset {0} has no record.", " และ offset {0} ไม่มี record", d.GapAfter)
	}
	if d.Uncookable != nil {
		text += l.Say(" These cannot be cooked: {0}.", " โดยครัวทำ {0} ไม่ได้",
			List[Order](d.Uncookable).String())
	}
	return text
}
