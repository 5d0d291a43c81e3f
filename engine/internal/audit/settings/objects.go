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
	isConstructor map[int]bool
	budget        int // of blocks and entries that may still be visited
}

// visitsPerBlock bounds the work for code in which many clients share large objects. What is then
// left unvisited counts as not shown.
const visitsPerBlock = 8

func newObjects(blocks []scan.Block, entries []scan.Entry) *objects {
	o := &objects{blocks: blocks, entries: map[int][]scan.Entry{}, children: map[int][]int{},
		isConstructor: map[int]bool{}, budget: visitsPerBlock * (len(blocks) + len(entries))}
	for _, e := range entries {
		o.entries[e.Block] = append(o.entries[e.Block], e)
	}
	for id, b := range blocks {
		if b.Owner != 0 {
			o.children[b.Owner] = append(o.children[b.Owner], id)
		}
	}
	return o
}

var mergeCall = scan.Pattern(`\.(update|merge)\($`)

// objectOf returns the variable or the literal that a block is part of.
func (o *objects) objectOf(id int) int {
	for range scan.MaxDepth {
		b := o.blocks[id]
		isNestedLiteral := strings.HasSuffix(b.Head, "{") && !o.blocks[b.Owner].IsVariable &&
			!mergeCall().MatchString(o.blocks[b.Owner].Head)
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

// contents returns the entries in a block and in all that it is built from, in the order of the
// text. It also returns the last fragment at which it takes in settings that are not shown, or -1.
func (o *objects) contents(start int, isOwn func(int) bool) (all []scan.Entry, hiddenAt int) {
	hiddenAt = -1
	seen := map[int]bool{}
	for pending := []int{start}; len(pending) > 0; pending = pending[1:] {
		id := pending[0]
		if seen[id] || !isOwn(id) {
			continue
		}
		seen[id] = true
		b := o.blocks[id]
		o.budget -= 1 + len(o.entries[id]) + len(o.children[id]) + len(b.Uses)
		if o.budget < 0 {
			return nil, 0
		}
		isOption := id != start && strings.HasPrefix(b.Head, "kgo.") // kgo.SeedBrokers(list...)
		if !isOption && slices.ContainsFunc(b.Includes, o.isLoaded) {
			hiddenAt = max(hiddenAt, b.IncludedAt)
		}
		all = append(all, o.entries[id]...)
		pending = append(pending, o.children[id]...)
		pending = append(pending, b.Uses...)
	}
	slices.SortStableFunc(all, func(a, b scan.Entry) int { return a.FirstFragment - b.FirstFragment })
	return all, hiddenAt
}

// isLoaded reports whether a variable starts with settings that the code does not show.
func (o *objects) isLoaded(variable int) bool {
	children := o.children[variable]
	return o.blocks[variable].Line == 0 || len(children) == 0 ||
		!emptyObject().MatchString(o.blocks[children[0]].Head)
}

// isOfLoaded reports whether an entry adds to a variable that was loaded in the same file.
func (o *objects) isOfLoaded(e scan.Entry) bool {
	id := o.objectOf(e.Block)
	b := o.blocks[id]
	return b.IsVariable && b.Line > 0 && b.Line < e.Line && o.isLoaded(id)
}
