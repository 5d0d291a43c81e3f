// Package picture says what the page draws of a history: a card for the program and one for each
// service, with their cells and words. The page chooses only sizes and places.
// site/ui/workshop/types.d.ts has the JSON's types.
package picture

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/world"
)

// Painter describes the moments of one history.
type Painter struct {
	narration.Language
	Setup *world.Setup
	File  *world.File

	ShowsCustomers bool // a record's cell has its customer and its price

	// Marked are the subjects of a problem. Each gets a ring, and what is missing is drawn too.
	Marked []any
}

func (p Painter) isMarked(subject any) bool { return slices.Contains(p.Marked, subject) }

// Where a card stands, seen from the program's.
const (
	before = "before"
	after  = "after"
	below  = "below"
)

// Cards returns the same cards, in the same order, for each snapshot of a history.
func (p Painter) Cards(s *world.Snapshot) []jsonenc.Object {
	cards := []jsonenc.Object{p.programCard(s)}
	for _, service := range []struct {
		isUsed bool
		card   func(*world.Snapshot) jsonenc.Object
	}{
		{p.Setup.Has("network"), p.producersCard},
		{p.Setup.Has("log"), p.logCard},
		{p.Setup.Has("file"), p.fileCard},
		{p.Setup.Has("shop"), p.shopCard},
		{p.Setup.Has("db"), p.databaseCard},
		{p.Setup.Has("consumer") || p.Setup.Has("producer"), p.brokerCard},
		{p.Setup.Has("kitchen") || p.Setup.Has("cooks"), p.kitchenCard},
		{p.Setup.Has("bank"), p.bankCard},
	} {
		if service.isUsed {
			cards = append(cards, service.card(s))
		}
	}
	return cards
}

// cardOfObject has the id of the card that each of a program's objects stands for.
var cardOfObject = map[string]string{
	"network": "producers", "log": "log", "file": "file", "shop": "shop", "db": "database",
	"consumer": "broker", "producer": "broker", "kitchen": "kitchen", "cooks": "kitchen",
	"bank": "bank",
}

// inboundMethods bring something to the program. The others take something to a service.
var inboundMethods = map[string]bool{
	"receive": true, "batches": true, "read": true, "poll": true, "wait": true, "get": true,
	"values": true,
}

// Message returns what passes between the program and a service in an event, or nil for nothing.
func Message(e world.Event) any {
	object, method, _ := strings.Cut(e.Call, ".")
	card := cardOfObject[object]
	hasTimedOut := (method == "send" || method == "charge") && e.Result == "False"
	isDropped := hasTimedOut
	switch e.Fault {
	case world.Crash, world.PowerCut, world.Freeze:
		return nil // the call is not made
	case world.LostRequest, world.LostAck, world.Timeout, world.Outage, world.LongOutage:
		isDropped = true
	}
	if card == "" {
		return nil
	}
	return jsonenc.Object{"card", card, "isInbound", inboundMethods[method], "isDropped", isDropped}
}

var conditionTexts = map[world.Condition]narration.Message{
	world.Running:    {"running", "กำลังรัน"},
	world.Crashed:    {"crashed", "crash"},
	world.PoweredOff: {"power cut", "ไฟดับ"},
	world.Frozen:     {"frozen", "ค้าง"},
	world.Exited:     {"exited", "exit แล้ว"},
	world.Idle:       {"idle", "ว่าง"},
	world.Ended:      {"finished", "จบแล้ว"},
	world.Errored:    {"error", "error"},
}

func (p Painter) programCard(s *world.Snapshot) jsonenc.Object {
	copies := jsonenc.List{p.copyOf(s.First, p.Say("your program", "โปรแกรมของคุณ"))}
	if s.Second.Condition != "" {
		copies = append(copies, p.copyOf(s.Second, p.Say("second copy", "ตัวที่สอง")))
	}
	return jsonenc.Object{"id", "program", "hasConsumer", p.Setup.Has("consumer"), "copies", copies}
}

func (p Painter) copyOf(c world.Copy, title string) jsonenc.Object {
	position := ""
	if c.Position >= 0 {
		position = p.Say("position {0}", "position {0}", c.Position)
	}
	return jsonenc.Object{
		"title", title,
		"condition", string(c.Condition),
		"status", p.Format(conditionTexts[c.Condition]),
		"position", position,
	}
}
