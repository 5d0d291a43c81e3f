package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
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
			o.mergedInto[source.Variable] = append(o.mergedInto[source.Variable], id)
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
	entries      []scan.Entry // in the order of the text
	isPartial    bool         // it also takes in settings that are not shown
	hidesSeveral bool         // it takes them from more than one place
	isOverridden map[int]bool // by first fragment, the entries that come before such settings
}

// order is the fragments of the includes through which a setting reaches an object, and then its
// own. A setting overrides those with a lower order.
type order []int

func (o order) then(fragment int) order {
	if len(o) == scan.MaxDepth {
		return o
	}
	return append(slices.Clip(o), fragment)
}

// contentsOf visits a block and all that it is built from.
func (o *objects) contentsOf(start int, isOwn func(int) bool) contents {
	type visit struct {
		block int
		via   order
	}
	found := contents{isOverridden: map[int]bool{}}
	var lastHidden order
	orders, seen := map[int]order{}, map[int]bool{0: true}
	for pending := []visit{{start, nil}}; len(pending) > 0; pending = pending[1:] {
		id, via := pending[0].block, pending[0].via
		if seen[id] || !isOwn(id) {
			continue
		}
		seen[id] = true
		b := o.blocks[id]
		o.budget -= 1 + len(o.entries[id]) + len(o.children[id]) + len(b.Uses) + len(b.Includes)
		if o.budget < 0 {
			return contents{isPartial: true, isOverridden: map[int]bool{}}
		}
		isOption := id != start && strings.HasPrefix(b.Head, "kgo.") // kgo.SeedBrokers(list...)
		for _, source := range b.Includes {
			at := via.then(source.Fragment)
			pending = append(pending, visit{source.Variable, at})
			if isOption || !o.isHidden(source) {
				continue
			}
			object := o.objectOf(id)
			isItself := source.Variable == object // as in a = a | b
			addsToLoaded := !isItself && o.blocks[object].IsVariable && o.isLoaded(object)
			found.hidesSeveral = found.hidesSeveral || found.isPartial || addsToLoaded
			found.isPartial = true
			if !isItself && slices.Compare(at, lastHidden) > 0 {
				lastHidden = at
			}
		}
		for _, e := range o.entries[id] {
			found.entries = append(found.entries, e)
			orders[e.FirstFragment] = via.then(e.FirstFragment)
		}
		for _, next := range slices.Concat(o.children[id], b.Uses) {
			pending = append(pending, visit{next, via})
		}
	}
	for fragment, at := range orders {
		found.isOverridden[fragment] = slices.Compare(at, lastHidden) <= 0
	}
	slices.SortStableFunc(found.entries,
		func(a, b scan.Entry) int { return a.FirstFragment - b.FirstFragment })
	return found
}

// looseContentsOf is for an object that reaches no constructor. The client may get the object
// itself, or one that it is merged into.
func (o *objects) looseContentsOf(object int) contents {
	isAny := func(int) bool { return true }
	found := o.contentsOf(object, isAny)
	for _, merge := range o.mergedInto[object] {
		merged := o.contentsOf(o.objectOf(merge), isAny)
		found.isPartial = found.isPartial || merged.isPartial
		for fragment, isOverridden := range merged.isOverridden {
			found.isOverridden[fragment] = found.isOverridden[fragment] || isOverridden
		}
	}
	return found
}

// isHidden is also true for variable 0, which has no line.
func (o *objects) isHidden(source scan.Include) bool { return o.isLoaded(source.Variable) }

// isLoaded reports whether a variable starts with settings that the code does not show.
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
