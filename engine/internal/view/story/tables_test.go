package story

import (
	"strings"
	"testing"
)

func wantChanges(t *testing.T, e *entry, want ...string) {
	t.Helper()
	if string(e.changes) != strings.Join(want, ",") {
		t.Errorf("got %s, want %s", e.changes, want)
	}
}

func TestShowWritesOnlyWhatHasChanged(t *testing.T) {
	rows := newTables(&sizeLimit{maxBytes: 1000})
	e := &entry{}
	r := row{"t", "1"}
	rows.show(e, r, "lag", 1, "isr", []string{"A"})
	rows.show(e, r, "lag", 1, "isr", []string{"A"})
	rows.show(e, r, "lag", 2, "isr", []string{"A"})
	rows.hide(e, r)
	rows.hide(e, r)
	wantChanges(t, e,
		`{"table":"t","id":"1","set":{"lag":1,"isr":["A"]}}`,
		`{"table":"t","id":"1","set":{"lag":2}}`,
		`{"table":"t","id":"1","set":null}`)
}

func TestChangesStopAtTheLimit(t *testing.T) {
	rows := newTables(&sizeLimit{maxBytes: 10})
	e := &entry{}
	rows.set(e, row{"t", "1"}, "a", 1)
	rows.set(e, row{"t", "2"}, "a", 1)
	wantChanges(t, e, `{"table":"t","id":"1","set":{"a":1}}`)
}

func TestADraftMergesTheChangesOfARow(t *testing.T) {
	rows := newTables(&sizeLimit{maxBytes: 1000})
	d := newDraft()
	rows.set(d.entry, row{"t", "1"}, "a", 1)
	rows.set(d.entry, row{"t", "2"}, "a", 1)
	rows.set(d.entry, row{"t", "3"}, "a", 1)
	rows.set(d.entry, row{"t", "1"}, "a", 2, "b", 3)
	rows.remove(d.entry, row{"t", "3"})
	rows.set(d.entry, row{"t", "3"}, "b", 4)
	e := &entry{}
	for _, c := range d.merge(len(d.changes)) {
		rows.write(e, *c)
	}
	wantChanges(t, e,
		`{"table":"t","id":"1","set":{"a":2,"b":3}}`,
		`{"table":"t","id":"2","set":{"a":1}}`,
		`{"table":"t","id":"3","set":null}`,
		`{"table":"t","id":"3","set":{"b":4}}`)
}

func TestAMovedChangeSurvivesTheReuseOfItsDraft(t *testing.T) {
	rows := newTables(&sizeLimit{maxBytes: 1000})
	first := newDraft().entry
	second := newDraft().entry
	rows.set(first, row{"t", "1"}, "a", 1)
	rows.move(second, first)
	rows.set(first, row{"t", "1"}, "b", 2)
	e := &entry{}
	rows.move(e, second)
	wantChanges(t, e, `{"table":"t","id":"1","set":{"a":1}}`)
}
