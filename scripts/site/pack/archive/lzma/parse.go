package lzma

import (
	"math"
	"slices"
)

const (
	// horizon is how many bytes are parsed with the same probabilities, at most.
	horizon = 2048
	// repriceEvery is how many bytes are parsed with the same prices of lengths, at least.
	repriceEvery = 2048
)

// step leads from one position to a later one: a packet, and where resumed is not 0, a literal and
// then a copy of so many bytes from the last distance. The packet may then be empty. Such a step is
// judged as a whole because it pays only in its last part.
type step struct {
	packet
	resumed int32
}

func (s step) appendTo(packets []packet, before history) []packet {
	if s.length > 0 {
		packets, before = append(packets, s.packet), before.after(s.packet)
	}
	if s.resumed > 0 {
		packets = append(packets, literal, packet{s.resumed, before.distances[0]})
	}
	return packets
}

func (s step) size() int { return int(s.length + s.resumed + min(s.resumed, 1)) }

// parser chooses packets, as the shortest path through the positions ahead.
type parser struct {
	*model
	matcher *matcher

	start, reach int // of this parse: its position, and how far from there any step leads

	// By distance from start: the cheapest way there, its last step, and the history after it.
	cost      [horizon + 2*maxLength + 2]price
	last      [horizon + 2*maxLength + 2]step
	histories [horizon + 1]history

	newPrices, repeatedPrices [phases][maxLength + 1]price // of lengths
	repriceAt                 int
	packets                   []packet
}

func newParser(m *model, matcher *matcher) *parser { return &parser{model: m, matcher: matcher} }

// parse returns the next packets from start on. They are valid until the next call.
func (p *parser) parse(start int, h history) []packet {
	p.isPricing = true
	defer func() { p.isPricing = false }()
	if start >= p.repriceAt {
		p.priceLengths()
		p.repriceAt = start + repriceEvery
	}
	p.start, p.reach, p.histories[0] = start, 0, h
	for i := 0; ; i++ {
		if i > 0 {
			p.histories[i] = p.historyAt(i)
			if i == p.reach || i == horizon { // at reach, all ways meet
				return p.path(i)
			}
		}
		if long := p.leave(i); long.length > 0 {
			return append(p.path(i), long)
		}
	}
}

func (p *parser) historyAt(i int) history {
	h := p.histories[i-p.last[i].size()]
	var room [3]packet
	for _, next := range p.last[i].appendTo(room[:0], h) {
		h = h.after(next)
	}
	return h
}

// path returns the packets of the cheapest way to i.
func (p *parser) path(i int) []packet {
	p.packets = p.packets[:0]
	for i > 0 {
		s, n := p.last[i], len(p.packets)
		i -= s.size()
		p.packets = s.appendTo(p.packets, p.histories[i])
		slices.Reverse(p.packets[n:])
	}
	slices.Reverse(p.packets)
	return p.packets
}

// leave offers every step from i. If a copy there is long enough, it returns that instead.
func (p *parser) leave(i int) (long packet) {
	pos, h := p.start+i, p.histories[i]
	matches := p.matcher.at(pos)
	var repeats [4]packet
	for recent, distance := range h.distances {
		repeats[recent] = packet{p.matchLength(pos, distance), distance}
		if repeats[recent].length >= p.matcher.longEnough {
			return repeats[recent]
		}
	}
	if n := len(matches); n > 0 && matches[n-1].length >= p.matcher.longEnough {
		return packet{p.matchLength(pos, matches[n-1].distance), matches[n-1].distance}
	}

	p.spent = p.cost[i]
	p.literal(pos, h)
	p.offer(i, step{packet: literal}, p.spent)
	if repeats[0].length == 0 {
		p.offerResumed(i, packet{}, p.cost[i])
	} else {
		p.spent = p.cost[i]
		p.copyKind(pos, h.state, 0, false)
		p.offer(i, step{packet: packet{1, h.distances[0]}}, p.spent)
	}
	for recent, repeat := range repeats {
		if repeat.length >= minLength && slices.Index(h.distances[:], repeat.distance) == recent {
			p.spent = p.cost[i]
			p.copyKind(pos, h.state, recent, true)
			p.offerLengths(i, minLength, repeat, p.spent, &p.repeatedPrices[pos%phases])
		}
	}
	p.offerMatches(i, matches, max(minLength, repeats[0].length+1))
	return packet{}
}

// offerMatches offers each length from shortest on, at the nearest distance that has it.
func (p *parser) offerMatches(i int, matches []packet, shortest int32) {
	pos, h := p.start+i, &p.histories[i]
	p.spent = p.cost[i]
	p.copyKind(pos, h.state, -1, true)
	base := p.spent
	for _, match := range matches {
		if match.length >= shortest && !slices.Contains(h.distances[:], match.distance) {
			p.spent = base
			p.distance(match) // a shorter copy's distance costs about the same
			p.offerLengths(i, shortest, match, p.spent, &p.newPrices[pos%phases])
		}
		shortest = max(shortest, match.length+1)
	}
}

// offerLengths offers a copy at each length from shortest to its own.
func (p *parser) offerLengths(
	i int, shortest int32, longest packet, base price, lengths *[maxLength + 1]price,
) {
	p.extend(i + int(longest.length))
	for n := shortest; n <= longest.length; n++ {
		if to, cost := i+int(n), base+lengths[n]; cost < p.cost[to] {
			p.cost[to], p.last[to] = cost, step{packet: packet{n, longest.distance}}
		}
	}
	p.offerResumed(i, longest, base+lengths[longest.length])
}

// offerResumed offers first, then a literal, and then the rest of the copy that it interrupts.
func (p *parser) offerResumed(i int, first packet, cost price) {
	pos, h := p.start+i+int(first.length), p.histories[i]
	if first.length > 0 {
		h = h.after(first)
	}
	resumed := p.matchLength(pos+1, h.distances[0])
	if resumed < minLength {
		return
	}
	p.spent = cost + p.repeatedPrices[(pos+1)%phases][resumed]
	p.literal(pos, h)
	p.copyKind(pos+1, h.after(literal).state, 0, true)
	p.offer(i, step{first, resumed}, p.spent)
}

func (p *parser) offer(i int, s step, cost price) {
	to := i + s.size()
	p.extend(to)
	if cost < p.cost[to] {
		p.cost[to], p.last[to] = cost, s
	}
}

func (p *parser) extend(to int) {
	for ; p.reach < to; p.reach++ {
		p.cost[p.reach+1] = math.MaxInt32
	}
}

// matchLength counts the bytes at pos that a copy from distance can supply.
func (p *parser) matchLength(pos int, distance int32) int32 {
	from := pos - int(distance)
	if from < 0 || pos >= len(p.data) || p.data[pos] != p.data[from] {
		return 0
	}
	return int32(commonPrefix(p.data[pos:min(pos+maxLength, len(p.data))], p.data[from:]))
}

func (p *parser) priceLengths() {
	priceOf := func(l *lengthModel, phase int, n int32) price {
		p.spent = 0
		p.length(l, phase, n)
		return p.spent
	}
	for phase := range phases {
		for n := int32(minLength); n <= maxLength; n++ {
			p.newPrices[phase][n] = priceOf(&p.newLengths, phase, n)
			p.repeatedPrices[phase][n] = priceOf(&p.repeatedLengths, phase, n)
		}
	}
}
