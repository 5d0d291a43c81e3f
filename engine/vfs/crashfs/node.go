package crashfs

import (
	"slices"
	"time"

	"github.com/hack-pad/hackpadfs"
)

// maxFileSize bounds a file, so that a size out of a damaged header can't take all memory.
const maxFileSize = 1<<31 - 1

// node is a file or a directory, whatever names it has.
type node struct {
	dir     bool
	renamed bool               // so a crash may leave it with two names
	mode    hackpadfs.FileMode // permission bits
	time    time.Time
	entry   *entry // of the last listing, reused while it is right

	data     content    // a file's bytes in the page cache
	diskData content    // its bytes on the disk, before ops
	names    *directory // a directory's names in the page cache
	diskName *directory // its names on the disk, before ops

	ops []*op // changes after that, in order; the first is not certain
}

// certainty says what is known of a change's way to the disk.
type certainty uint8

const (
	pending certainty = iota // may have arrived; the next sync makes it arrive
	adrift                   // may have arrived; no sync will change that any more
	certain                  // has arrived, behind one that may not have
)

// op is one change of one node.
type op struct {
	seq   int
	kind  Kind
	state certainty
	path  string // what the caller named
	to    string // the new path of a rename

	name  string // the names in the directory that it changes
	other string // the new name of a Rename
	node  *node  // what the name gets; nil for those that take it away

	extent      // of a Write; a Truncate has the new size as its pos
	grows  bool // the write made the file longer
}

func newDir(mode hackpadfs.FileMode, at time.Time) *node {
	return &node{dir: true, mode: mode & hackpadfs.ModePerm, time: at,
		names: &directory{}, diskName: &directory{}}
}

func newFile(mode hackpadfs.FileMode, at time.Time) *node {
	return &node{mode: mode & hackpadfs.ModePerm, time: at}
}

// change makes the change in the page cache and puts it on the list.
func (n *node) change(o *op) {
	if n.dir {
		o.applyNames(n.names)
	} else {
		o.grows = o.kind == Write && o.end() > n.data.size
		o.apply(&n.data, o.outcomes()-1)
	}
	n.ops = append(n.ops, o)
}

// sync makes everything certain that is not adrift, and folds into the disk's side what no
// uncertain change precedes.
func (n *node) sync() {
	if !n.dir && !slices.ContainsFunc(n.ops, func(o *op) bool { return o.state == adrift }) {
		n.diskData, n.ops = n.data.share(), nil
		return
	}
	for _, o := range n.ops {
		if o.state == pending {
			o.state = certain
		}
	}
	i := 0
	for ; i < len(n.ops) && n.ops[i].state == certain; i++ {
		if o := n.ops[i]; n.dir {
			o.applyNames(n.diskName)
		} else {
			o.apply(&n.diskData, o.outcomes()-1)
		}
	}
	n.ops = slices.Delete(n.ops, 0, i)
}

// syncFailed sets adrift what the sync should have written.
func (n *node) syncFailed() {
	for _, o := range n.ops {
		if o.state == pending {
			o.state = adrift
		}
	}
}

// applyNames makes the change in a directory's names.
func (o *op) applyNames(names *directory) {
	switch o.kind {
	case Create, Mkdir, RenameIn:
		names.set(o.name, o.node)
	case Remove, RenameOut:
		names.set(o.name, nil)
	case Rename:
		names.set(o.name, nil)
		names.set(o.other, o.node)
	}
}

// outcomes tells in how many ways the change can come out of a crash, the first being lost
// and the last whole.
func (o *op) outcomes() int {
	if o.kind != Write {
		return 2
	}
	if o.grows {
		return 3 * len(o.data)
	}
	return 2 * len(o.data)
}

// landed gives which of the write's bytes arrive in an outcome, and whether the length does
// beside them. For n bytes the outcomes are: 0 lost; 1 to n-1 the first bytes; for one that
// makes the file longer, n more with the length and 0 to n-1 first bytes; n-1 with the last
// bytes; whole.
func (o *op) landed(outcome int) (from, to int, length bool) {
	n := len(o.data)
	if outcome < n {
		return 0, outcome, false
	}
	outcome -= n
	if o.grows {
		if outcome < n {
			return 0, outcome, true
		}
		outcome -= n
	}
	return n - 1 - outcome, n, false
}

// apply makes the change in a file's bytes, as far as the outcome lets it.
func (o *op) apply(c *content, outcome int) {
	if outcome == Lost {
		return
	}
	if o.kind == Truncate {
		c.resize(o.pos)
		return
	}
	from, to, length := o.landed(outcome)
	if from < to {
		c.write(o.part(from, to))
	}
	if length {
		c.resize(max(c.size, o.end()))
	}
}
