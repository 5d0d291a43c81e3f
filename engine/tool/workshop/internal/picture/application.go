package picture

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/world"
)

// This file has the cards of the levels in which the program is an application.

// customerTints gives each customer the stage's tint that is nearest to that colour. Red is for
// damage, so that customer has none.
var customerTints = map[string]int{
	"gold": 0, "blue": 1, "green": 2, "red": -1, "teal": 2, "pink": 3,
}

func orderCell(o world.Order) cell {
	return cell{subject: o, value: "#" + strconv.Itoa(o.ID), tint: customerTints[o.Customer]}
}

func orderCells(orders []world.Order) (cells []cell) {
	for _, o := range orders {
		cells = append(cells, orderCell(o))
	}
	return cells
}

func (p Painter) missingWord() string { return p.Say("missing", "ขาด") }

// withMissing adds a cell for each order that the verdict misses in a place.
func (p Painter) withMissing(cells []cell, place string) []cell {
	for _, subject := range p.Marked {
		if missing, ok := subject.(world.Missing); ok && missing.Place == place {
			c := orderCell(missing.Order)
			c.subject, c.look, c.word = missing, "lost", p.missingWord()
			cells = append(cells, c)
		}
	}
	return cells
}

func (p Painter) recordCell(r world.Record) cell {
	c := orderCell(r.Order)
	c.caption = strconv.FormatInt(r.Offset, 10)
	if p.ShowsCustomers {
		c.above = p.Say("{0} {1}", "{0} {1}", r.Order.Customer, r.Order.Price)
	}
	return c
}

func (p Painter) brokerCard(s *world.Snapshot) jsonenc.Object {
	var rows []row
	for _, topic := range s.Topics {
		r := p.topicRow(topic)
		if topic.Name == world.OrdersTopic && p.Setup.Has("consumer") {
			r.flag = p.Say("no commit yet", "ยังไม่มี commit")
			if s.Committed >= 0 {
				r.flag = p.Say("committed {0}", "committed {0}", s.Committed)
				r.flagAt = int(min(s.Committed, maxCells))
			}
		}
		rows = append(rows, r)
	}
	place := after
	if p.Setup.Has("consumer") {
		place = before
	}
	return p.card("broker", place, "Kafka", rows...)
}

// topicRow has a cell for each offset. Only a transaction's marker leaves a gap between records.
func (p Painter) topicRow(topic world.Topic) row {
	var cells []cell
	for _, record := range topic.Records {
		for int64(len(cells)) < record.Offset {
			cells = append(cells, cell{caption: strconv.Itoa(len(cells)), value: "marker", isMarker: true})
		}
		cells = append(cells, p.recordCell(record))
	}
	// A repeat among the level's own records is no fault of the program.
	markRepeats(cells[len(cells)-len(topic.Sent):], p.Say("again", "ซ้ำ"))
	return row{label: "topic " + topic.Name, cells: p.withMissing(cells, topic.Name)}
}

func (p Painter) kitchenCard(s *world.Snapshot) jsonenc.Object {
	cooked := row{
		label: p.Say("cooked", "ทำเสร็จแล้ว"),
		cells: p.withMissing(markRepeats(orderCells(s.Cooked), p.Say("again", "ซ้ำ")), world.Cooked),
	}
	if !p.Setup.Has("cooks") {
		return p.card("kitchen", after, p.Say("kitchen", "ครัว"), cooked)
	}
	cooking := row{label: p.Say("cooking", "กำลังทำ")}
	for _, record := range s.Cooking {
		cooking.cells = append(cooking.cells, orderCell(record.Order))
	}
	return p.card("kitchen", after, p.Say("cooks", "พ่อครัว"), cooking, cooked)
}

func (p Painter) bankCard(s *world.Snapshot) jsonenc.Object {
	var cells []cell
	for _, charge := range s.Charges {
		c := orderCell(charge.Order)
		c.word = charge.Key
		if isShort := len(charge.Key) <= 2; isShort && charge.Key != "" { // a cell has little room
			c.word = "key " + charge.Key
		}
		cells = append(cells, c)
	}
	charged := row{
		label: p.Say("charged", "ตัดเงินแล้ว"),
		cells: p.withMissing(markRepeats(cells, p.Say("again", "ซ้ำ")), world.Charged),
	}
	return p.card("bank", after, p.Say("bank", "ธนาคาร"), charged)
}

func (p Painter) shopCard(s *world.Snapshot) jsonenc.Object {
	waiting := orderCells(p.Setup.Orders[len(s.Received):])
	confirmed := p.withMissing(orderCells(s.Confirmed), world.Confirmed)
	return p.card("shop", before, p.Say("shop", "ร้าน"),
		row{label: p.Say("new orders", "order ใหม่"), cells: waiting},
		row{label: p.Say("confirmed", "ยืนยันแล้ว"), cells: confirmed})
}

func (p Painter) databaseCard(s *world.Snapshot) jsonenc.Object {
	var tables jsonenc.List
	for _, table := range p.withMissingRows(s.Tables) {
		var entries jsonenc.List
		for _, r := range table.Rows {
			entries = append(entries, p.entryOf(r))
		}
		if table.More > 0 {
			entries = append(entries, jsonenc.Object{"key", p.Say("{0} more", "อีก {0} แถว", table.More)})
		}
		label := p.Say("table {0}", "ตาราง {0}", table.Name)
		tables = append(tables, jsonenc.Object{"label", label, "entries", entries})
	}
	note := ""
	if s.InTransaction {
		note = p.Say("in a transaction", "อยู่ใน transaction")
	}
	return jsonenc.Object{"id", "database", "place", after,
		"title", p.Say("database", "ฐานข้อมูล"), "note", note, "rows", tables}
}

// withMissingRows adds each row that the verdict misses, and its table if that is missing too.
func (p Painter) withMissingRows(tables []world.TableSnapshot) []world.TableSnapshot {
	for _, subject := range p.Marked {
		missing, ok := subject.(world.MissingRow)
		if !ok {
			continue
		}
		tables = slices.Clone(tables)
		i := slices.IndexFunc(tables, func(t world.TableSnapshot) bool { return t.Name == missing.Table })
		if i < 0 {
			i = len(tables)
			tables = append(tables, world.TableSnapshot{Name: missing.Table})
		}
		row := world.TableRow{Key: missing.Key, Value: p.missingWord()}
		tables[i].Rows = append(slices.Clip(tables[i].Rows), row)
	}
	return tables
}

func (p Painter) entryOf(r world.TableRow) jsonenc.Object {
	isMarked := slices.ContainsFunc(p.Marked, func(subject any) bool {
		switch subject := subject.(type) {
		case world.Order:
			return r.Key == strconv.Itoa(subject.ID)
		case string: // a customer
			return r.Key == strconv.Quote(subject)
		}
		return subject == world.RowKey(r.Key)
	})
	return withoutEmpty(jsonenc.Object{"key", r.Key, "value", r.Value,
		"isPending", r.IsPending, "isDeleted", r.IsDeleted, "isMarked", isMarked})
}
