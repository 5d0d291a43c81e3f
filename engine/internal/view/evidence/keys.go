package evidence

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
)

// This file has a producer's line about its keys, which it writes only if there is something new.

const (
	maxListedKeys = 24 // in one line; once it has listed as many, a new key is no news
	minKeySample  = 10 // fewer records do not show whether a key dominates
)

// keyRoute is a key, and a partition to which it has gone.
type keyRoute struct{ key, partition string }

// listedKeys is what a producer has logged about its keys.
type listedKeys struct {
	partitions int // how many it knew of then; with more, any key may move
	routes     map[keyRoute]bool
	dominant   keyRoute // zero for none
}

var (
	keysByPartition = message{"Keys by partition: {0}.", "key ของแต่ละ partition: {0}"}
	unlistedKeys    = message{"Not listed: {0:key}.", "ไม่แสดงอีก {0} key"}
	dominantKey     = message{
		"{1} of the last {2} keyed records had the key {0}.",
		"{1} จาก {2} record ล่าสุดที่มี key ใช้ key {0}"}
)

func (p *producerLog) countKey(r *model.Record) {
	if r.Key == nil {
		return
	}
	if p.traffic.keys == nil {
		p.traffic.keys = map[keyRoute]int{}
	}
	p.traffic.keys[keyRoute{string(r.Key), r.Partition.Name}]++
	p.traffic.keyed++
	p.traffic.partitions = 0
	for _, leaders := range p.leaders {
		p.traffic.partitions += len(leaders)
	}
	p.markDue()
}

func (p *producerLog) writeKeys(t sendTraffic) {
	if p.listed.routes == nil || p.listed.partitions != t.partitions {
		p.listed = listedKeys{partitions: t.partitions, routes: map[keyRoute]bool{}}
	}
	routes := slices.SortedFunc(maps.Keys(t.keys), func(a, b keyRoute) int {
		return cmp.Or(t.keys[b]-t.keys[a], compareNames(a.key, b.key), compareRoutes(a, b))
	})
	routes = routes[:min(len(routes), maxListedKeys)]
	hasNews := p.listed.add(routes)

	var dominant keyRoute
	if t.keyed >= minKeySample {
		const dominantPercent = 60 // one of two equal keys stays below that
		if 100*t.keys[routes[0]] >= dominantPercent*t.keyed {
			dominant = routes[0]
		}
		hasNews = hasNews || dominant != p.listed.dominant
		p.listed.dominant = dominant
	}
	if !hasNews {
		return
	}

	parts := []string{p.say(keysByPartition, routesText(routes))}
	if len(routes) < len(t.keys) {
		parts = append(parts, p.say(unlistedKeys, len(t.keys)-len(routes)))
	}
	if dominant != (keyRoute{}) {
		key := literal.QuoteShort([]byte(dominant.key))
		parts = append(parts, p.say(dominantKey, key, t.keys[dominant], t.keyed))
	}
	p.writeSummary(parts)
}

// add remembers routes while it has room, and reports whether any of those was new.
func (l *listedKeys) add(routes []keyRoute) bool {
	before := len(l.routes)
	for _, route := range routes {
		if len(l.routes) < maxListedKeys {
			l.routes[route] = true
		}
	}
	return len(l.routes) > before
}

func compareRoutes(a, b keyRoute) int {
	return cmp.Or(compareNames(a.partition, b.partition), compareNames(a.key, b.key))
}

// routesText sorts the routes, and returns a text such as "orders-0: k1 k3; orders-1: k2".
func routesText(routes []keyRoute) string {
	slices.SortFunc(routes, compareRoutes)
	var partitions []string
	for i, route := range routes {
		if i == 0 || route.partition != routes[i-1].partition {
			partitions = append(partitions, route.partition+":")
		}
		partitions[len(partitions)-1] += " " + literal.QuoteShort([]byte(route.key))
	}
	return strings.Join(partitions, "; ")
}
