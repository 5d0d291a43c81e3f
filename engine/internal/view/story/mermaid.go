package story

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// namingKinds are the kinds whose labels name their partitions already.
var namingKinds = []string{"sync-group", "take", "revoke", "add-partitions"}

// Mermaid returns the story as a Mermaid sequence diagram: an arrow for each message, and a note
// for each other entry.
func (s *Story) Mermaid() string {
	var b strings.Builder
	b.WriteString("sequenceDiagram\n")
	ids := map[*actor]string{}
	for _, role := range roles {
		for _, a := range s.actors.all {
			if a.role == role {
				ids[a] = "p" + strconv.Itoa(len(ids)+1) // a name could be one of Mermaid's keywords
				b.WriteString("  participant " + ids[a] + " as " + escapeMermaid(a.name) + "\n")
			}
		}
	}
	noteOverAll := "Note over p1,p" + strconv.Itoa(len(ids))
	line := func(head, text string) { b.WriteString("  " + head + ": " + escapeMermaid(text) + "\n") }
	previousKind := ""
	for _, e := range s.timeline.ended {
		if e.kind == "traffic" && previousKind == "traffic" {
			continue
		}
		previousKind = e.kind
		label := s.diagramLabel(e)
		switch {
		case e.fate == delayed: // its arrow is drawn when it arrives
			line("Note right of "+ids[e.from], s.words.say("{0} is held up", "{0} ค้างอยู่", label))
		case e.from == nil:
			line(noteOverAll, label)
		case e.to == nil:
			line("Note over "+ids[e.from], label)
		default:
			line(ids[e.from]+e.arrow()+ids[e.to], label)
		}
	}
	if !s.Complete() && len(ids) > 0 {
		line(noteOverAll, s.words.say("too long: the rest is left out", "ยาวเกินไป จึงตัดส่วนที่เหลือออก"))
	}
	return b.String()
}

func (s *Story) diagramLabel(e *entry) string {
	label := e.label
	if e.kind == "traffic" {
		label = s.words.say("routine traffic", "งานปกติ")
	}
	isPartitioned := len(s.cluster.partitions.byName) > 1
	if isPartitioned && len(e.partitions) > 0 && !slices.Contains(namingKinds, e.kind) {
		label += " · " + strings.Join(partitionIDs(e.partitions), ", ")
	}
	return s.mode.timePrefix(e.timeMs) + label
}

// arrow is solid for a request and dotted for a response. It ends in a cross if it is dropped.
func (e *entry) arrow() string {
	line := "-"
	head := ">>"
	if e.request != nil {
		line = "--"
	}
	if e.fate == dropped {
		head = "x"
	}
	return line + head
}

// escapeMermaid writes every character that Mermaid or HTML could act on as an entity code.
func escapeMermaid(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.Is(unicode.Mn, r) ||
			strings.ContainsRune(" ,.=-_+…?·", r) {
			b.WriteRune(r)
		} else {
			b.WriteString("#" + strconv.Itoa(int(r)) + ";")
		}
	}
	return b.String()
}
