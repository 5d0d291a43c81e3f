package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// objects tells which entries of some code belong together.
type objects struct {
	blocks        []scan.Block
	entries       map[int][]scan.Entry // by block
	children      map[int][]int        // by owner
	mergedInto    map[int][]int        // by variable, the blocks that include it
	isConstructor map[int]bool
	budget        int // of blocks and entries that may still be visited
}

// visitsPerBlock bounds the work for code in which many clients share large objects. What is then
// left unvisited counts as not shown.
const visitsPerBlock = 8

func newObjects(blocks []scan.Block, entries []scan.Entry) *objects {
	o := &objects{blocks: blocks, entries: map[int][]scan.Entry{}, children: map[int][]int{},
		mergedInto: map[int][]int{}, isConstructor: map[int]bool{},
		budget: visitsPerBlock * (len(blocks) + len(entries))}
	for _, e := range entries {
		o.entries[e.Block] = append(o.entries[e.Block], e)
	}
	for id, b := range blocks {
		if b.Owner != 0 {
			o.children[b.Owner] = append(o.children[b.Owner], id)
		}
		for _, source := range b.Includes {
			o.mergedInto[source] = append(o.mergedInto[source], id)
		}
	}
	return o
}

// objectOf returns the variable or the literal that a block is part of.
func (o *objects) objectOf(id int) int {
	for range scan.MaxDepth {
		b := o.blocks[id]
		isNestedLiteral := strings.HasSuffix(b.Head, "{") && !b.IsScope &&
			!o.blocks[b.Owner].IsVariable && !o.blocks[b.Owner].IsMerge
		if b.Owner == 0 || isNestedLiteral {
			break
		}
		id = b.Owner
	}
	return id
}

// holderOf returns the variable that gets a constructor's result, or else the constructor.
func (o *objects) holderOf(constructor int) int {
	id := o.blocks[constructor].Owner
	if strings.HasSuffix(o.blocks[id].Head, "(") { // as in NewWriter(WriterConfig{…})
		id = o.blocks[id].Owner
	}
	if o.blocks[id].IsVariable && o.blocks[id].Line >= o.blocks[constructor].Line-1 {
		return id
	}
	return constructor
}

// emptyObject matches the calls that start an object, as opposed to one that loads it.
var emptyObject = scan.Pattern(`^new |^[A-Z]\w*\(|(^dict|^make|^append|^array|Of|[._]new|\.of\w*|` +
	`sarama\.NewConfig|\.builder|\.copy)\($|[{\[]$`)

// contents is what a block is built from.
type contents struct {
	entries   []scan.Entry // in the order of the text
	isPartial bool         // it also takes in settings that are not shown
}

// contentsOf visits a block and all that it is built from.
func (o *objects) contentsOf(start int, isOwn func(int) bool) (found contents) {
	seen := map[int]bool{0: true}
	for pending := []int{start}; len(pending) > 0; pending = pending[1:] {
		id := pending[0]
		if seen[id] || !isOwn(id) {
			continue
		}
		seen[id] = true
		b := o.blocks[id]
		o.budget -= 1 + len(o.entries[id]) + len(o.children[id]) + len(b.Uses) + len(b.Includes)
		if o.budget < 0 {
			return contents{isPartial: true}
		}
		isOption := id != start && strings.HasPrefix(b.Head, "kgo.") // kgo.SeedBrokers(list...)
		if !isOption && slices.ContainsFunc(b.Includes, o.isLoaded) {
			found.isPartial = true
		}
		found.entries = append(found.entries, o.entries[id]...)
		pending = append(pending, slices.Concat(b.Includes, o.children[id], b.Uses)...)
	}
	slices.SortStableFunc(found.entries,
		func(a, b scan.Entry) int { return a.FirstFragment - b.FirstFragment })
	return found
}

// isLoosePartial is for an object that reaches no constructor. The client may get the object
// itself, or one that it is merged into.
func (o *objects) isLoosePartial(object int) bool {
	isPartial := func(block int) bool {
		return o.contentsOf(o.objectOf(block), func(int) bool { return true }).isPartial
	}
	return isPartial(object) || slices.ContainsFunc(o.mergedInto[object], isPartial)
}

// isLoaded reports whether a variable starts with settings that the code does not show.
// That is also true of variable 0, which has no line.
func (o *objects) isLoaded(variable int) bool {
	b := o.blocks[variable]
	return b.Line == 0 || !o.startsObject(b.Value)
}

// startsObject is true for a merge too, whose includes tell what it hides.
func (o *objects) startsObject(id int) bool {
	return o.blocks[id].IsMerge || emptyObject().MatchString(o.blocks[id].Head)
}

// isOfLoaded reports whether an entry adds to a variable that was loaded in the same file.
func (o *objects) isOfLoaded(e scan.Entry) bool {
	id := o.objectOf(e.Block)
	b := o.blocks[id]
	return b.IsVariable && b.Line > 0 && b.Line < e.Line && o.isLoaded(id)
}

// isInScopeOfLoaded reports whether an entry adds to a call's result, as in load().apply { … }.
func (o *objects) isInScopeOfLoaded(e scan.Entry) bool {
	b := o.blocks[e.Block]
	for range scan.MaxDepth {
		receiver := o.blocks[b.Owner]
		if b.IsScope && strings.HasSuffix(receiver.Head, "(") {
			return !o.startsObject(b.Owner)
		}
		b = receiver
	}
	return false
}
