package settings

import (
	"cmp"
	"maps"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// A link has properties that give the same parts when they are read. With at most one part for each
// side, and one client that takes Kafka's names, they are plain: acks=1. Otherwise each is under
// its part's side, number and client: producer1.sarama.acks=1.

var linkKey = scan.Pattern(`^(producer|topic|consumer)(\d+)\.([a-z-]+)\.(.*)`)

// codeMarker says that a part was read from source code, so that its link does not pass either.
const codeMarker = "in.source.code"

// Link returns those properties, and the client to read them with. They have nothing else of the
// text, not even a topic's name.
func (s *Settings) Link() (lines []string, client Client) {
	client = s.Parts[0].Client()
	isPlain := len(s.Parts) == len(Sides) && s.Of(scan.Consumer)[0].Client() == client &&
		!slices.ContainsFunc(s.Parts, func(p *Part) bool { return p.isInCode })
	if !slices.Contains([]Client{Java, Spring, Librdkafka}, client) {
		client, isPlain = Java, false
	}
	firstTopic := s.Of(scan.Topic)[0]
	for i, p := range s.Parts {
		prefix := ""
		if !isPlain {
			owner := string(p.Client())
			if p.Side == scan.Topic {
				owner = "config"
			}
			prefix = string(p.Side) + itoa(int64(i+1)) + "." + owner + "."
		}
		if !p.IsAbsent {
			lines = append(lines, p.properties(prefix)...)
		}
		if p == firstTopic {
			lines = append(lines, s.untestedProperties(p, prefix)...)
		}
	}
	return lines, client
}

// untestedProperties keeps the caveats in a link, except those that would add a topic to it.
func (s *Settings) untestedProperties(topic *Part, prefix string) (lines []string) {
	for _, name := range slices.Sorted(maps.Keys(s.untested)) {
		if !topic.IsAbsent || !isOfCluster(name) {
			lines = append(lines, prefix+name+"="+s.untested[name])
		}
	}
	return lines
}

func (p *Part) properties(prefix string) (lines []string) {
	table := findLibrary(p.Client())
	for _, k := range p.Keys() {
		name, v := prefix+k.Name, p.Values[k.Name]
		if prefix == "" && (isShared(name) || name == Retries) { // alone, these may be somebody else's
			name = "producer." + name
		}
		if k.Name == Acks && p.discardsErrors() { // which hides the value that a remedy must see
			v = p.With(values{Async: "false"}).Values[Acks]
		}
		isOtherDefault := v.Source == Default && v.Text != table.defaultOf(k)
		isImpliedByText := v.Source == Implied && (v.Line > 0 || p.given[k.Name].Source == Implied)
		switch {
		case v.Source == Unknown:
			lines = append(lines, name+"=${unknown}")
		case v.isProvisional:
			lines = append(lines, name+"=${unknown:"+v.Text+"}")
		case p.isSet(k.Name), v.Source == FromFile && k.Name != Idempotence, isOtherDefault,
			isImpliedByText:
			lines = append(lines, name+"="+v.Text)
		}
	}
	if p.isTransactional {
		lines = append(lines, prefix+transactionalID+"=hidden")
	}
	if p.isInCode {
		lines = append(lines, prefix+codeMarker+"=true")
	}
	if lines == nil { // it only has to show that the part is there
		markers := map[scan.Side]string{scan.Producer: producerMarker + "=hidden",
			scan.Consumer: "group.id=hidden", scan.Topic: Replicas + "=-1"}
		if prefix == "" && p.Side == scan.Producer {
			prefix = "producer." // a bare serializer would make this a client's file
		}
		lines = append(lines, prefix+markers[p.Side])
	}
	return lines
}

// readLink reads a property that is under its part's side, number and client.
func (r *reading) readLink(c candidate) bool {
	match := linkKey().FindStringSubmatch(c.name)
	if match == nil {
		return false
	}
	side, lib := scan.Side(match[1]), findLibrary(Client(match[3]))
	c.name, c.written = match[4], ""
	switch {
	case c.name == codeMarker && (lib != nil || side == scan.Topic):
		r.draft(cmp.Or(lib, java), side, "link "+match[2], c.Entry).isInCode = true
	case side == scan.Topic && match[3] == "config" && isOfCluster(c.name):
		r.takeOfTopic(r.draft(java, side, "link "+match[2], c.Entry), c)
	case lib != nil && sideOf(c.name) == side:
		r.take(r.draft(lib, side, "link "+match[2], c.Entry), c)
	default:
		return false
	}
	return true
}
