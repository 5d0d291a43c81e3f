package npm

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/doctable"
)

func TestManualTables(t *testing.T) {
	demo, err1 := readElement("../../../../site", "element.json")
	playground, err2 := readElement("../../../../site", "playground.json")
	quote, err3 := readElement("../../../../site", "quote.json")
	if err := cmp.Or(err1, err2, err3); err != nil {
		t.Fatal(err)
	}
	for _, doc := range []elementDoc{playground, demo} {
		doctable.Check(t, "elements.md", doc.Tag, doc.Description+"\n"+reference(doc.Tag, doc, false))
	}
	doctable.Check(t, "elements.md", quote.Tag,
		quote.Description+"\n"+reference(quote.Tag, quote, false)+borrowed(quote))
	doctable.Check(t, "elements.md", "shared", reference("Shared", demo, true))
	doctable.Check(t, "elements.md", "css", itemTable(demo.CSSProperties, false).String())
}

// reference lists either an element's own items, or those that both elements share.
func reference(heading string, doc elementDoc, shared bool) (text string) {
	for _, list := range []struct {
		title string
		items []elementItem
	}{
		{"attributes", doc.Attributes}, {"slots", doc.Slots}, {"controls", doc.Controls},
		{"views", doc.Views}, {"properties", doc.Properties}, {"methods", doc.Methods},
		{"events", doc.Events}, {"states", doc.States}, {"parts", doc.Parts},
	} {
		if table := itemTable(list.items, shared); len(table) > 1 {
			text += "\n### " + heading + " " + list.title + "\n\n" + table.String()
		}
	}
	return text
}

// borrowed lists the shared items that an element has, if it does not have all of them.
func borrowed(doc elementDoc) string {
	table := doctable.Table{{"list", "shared items"}}
	for _, list := range slices.Sorted(maps.Keys(doc.Borrows)) {
		table.Add(list, "`"+strings.Join(doc.Borrows[list], "`, `")+"`")
	}
	return "\n### What " + doc.Tag + " shares with the others\n\n" + table.String()
}

func itemTable(items []elementItem, shared bool) doctable.Table {
	table := doctable.Table{{"name", "type", "default", "description"}}
	for _, i := range items {
		if i.Shared == shared {
			table.Add(cmp.Or(doctable.Code(i.Name), "(default)"), doctable.Code(i.Type),
				doctable.Code(i.Default), i.En)
		}
	}
	return table
}
