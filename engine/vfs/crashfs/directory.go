package crashfs

import (
	"slices"
	"sort"
)

// directory maps names to nodes. It keeps its last listing and the changes since, so that a change
// takes constant time and a listing sorts only what is new.
type directory struct {
	listed  []link           // sorted by name; never changed in place, so copies share it
	changed map[string]*node // nil for a listed name that was removed
}

type link struct {
	name string
	node *node
}

// search returns the index of the first link at or after name.
func search(links []link, name string) (i int, found bool) {
	i = sort.Search(len(links), func(i int) bool { return links[i].name >= name })
	return i, i < len(links) && links[i].name == name
}

// get returns the node with this name, or nil.
func (d *directory) get(name string) *node {
	if n, ok := d.changed[name]; ok {
		return n
	}
	if i, found := search(d.listed, name); found {
		return d.listed[i].node
	}
	return nil
}

// set gives name to n, or removes it if n is nil.
func (d *directory) set(name string, n *node) {
	if n == nil {
		if _, found := search(d.listed, name); !found {
			delete(d.changed, name)
			return
		}
	}
	if d.changed == nil {
		d.changed = map[string]*node{}
	}
	d.changed[name] = n
}

// links returns the entries, sorted by name. The caller must not change them.
func (d *directory) links() []link {
	if len(d.changed) == 0 {
		return d.listed
	}
	names := make([]string, 0, len(d.changed))
	for name := range d.changed {
		names = append(names, name)
	}
	slices.Sort(names)
	old, merged := d.listed, make([]link, 0, len(d.listed)+len(names))
	for _, name := range names {
		i, found := search(old, name)
		if merged, old = append(merged, old[:i]...), old[i:]; found {
			old = old[1:]
		}
		if n := d.changed[name]; n != nil {
			merged = append(merged, link{name, n})
		}
	}
	d.listed, d.changed = append(merged, old...), nil
	return d.listed
}

// share returns a copy that can be changed independently.
func (d *directory) share() *directory { return &directory{listed: d.links()} }
