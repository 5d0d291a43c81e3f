package wire

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// group plays the requests of one consumer group, in numbered steps. After each step it notes the
// answers that have arrived, the group's state and its new records in __consumer_offsets, so a
// script need not know which requests wait.
type group struct {
	*client
	id, prefix string // the prefix of its labels
	step       int
	known      known
	waiting    []*sent
	logOffset  int64     // the next to read in __consumer_offsets
	marked     time.Time // see after

	state   string   // as last described
	members []string // their names, oldest first

	lastAnswer    kmsg.Response
	hasConsumers  bool // see newConsumerGroup
	awaitsPattern bool // its first member subscribes by a pattern, which matches a topic
}

// known is what a client learns from the answers. Its zero value leaves a request's symbols as they
// are, so that a recording's input does not depend on the answers.
type known struct {
	ids        map[string][]string // all that a member has had, by its name
	generation int32               // of the last join that succeeded
}

// sent is a request on a connection of its own.
type sent struct {
	*connection
	req    kmsg.Request
	step   int
	sender string
}

// newGroup returns a group that does not exist yet. Its name is unique in the case, or "".
func (c *client) newGroup(name string) *group {
	c.awaitCoordinator()
	g := &group{client: c, id: c.topic + "." + name, prefix: strings.TrimLeft(name+" ", " "),
		known: known{ids: map[string][]string{}}, state: "Dead",
		logOffset: c.offsetAt(offsetsTopic, 0, -1).Offset}
	c.t.Cleanup(g.hangUp)
	return g
}

func (c *client) awaitCoordinator() {
	c.await("the group coordinator", func() bool {
		found := c.exchange(&kmsg.FindCoordinatorRequest{CoordinatorKey: "any"})
		fetched := c.exchange(&kmsg.OffsetFetchRequest{Version: 2, Group: "any"})
		return found.(*kmsg.FindCoordinatorResponse).ErrorCode == 0 &&
			fetched.(*kmsg.OffsetFetchResponse).ErrorCode == 0
	})
}

// hangUp closes the connections of the requests that wait.
func (g *group) hangUp() {
	for _, s := range g.waiting {
		s.Close()
	}
	g.waiting = nil
}

func (g *group) nextLabel(words ...string) string {
	g.step++
	return strings.TrimSpace(fmt.Sprint(g.prefix, g.step, " ", strings.Join(words, " ")))
}

// ask is a step with a request that names no member.
func (g *group) ask(remark string, req kmsg.Request) {
	g.send("admin", remark, false, func(known) kmsg.Request { return req })
}

// send is a step with a request, whose client id is sender. One that is skipped still counts as
// input.
func (g *group) send(sender, remark string, skip bool, build func(known) kmsg.Request) {
	req := build(g.known)
	label := g.nextLabel(sender, kmsg.NameForKey(req.Key()), fmt.Sprint("v", req.GetVersion()), remark)
	if g.noteInput(label, encode(build(known{}), requestID)); skip {
		return
	}
	s := &sent{g.dial(), req, g.step, sender}
	_, _ = s.Write(encode(&kmsg.ApiVersionsRequest{}, probeID))
	s.receive(patience) // now the broker watches this connection
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID(sender))
	_, _ = s.Write(formatter.AppendRequest(nil, req, requestID))
	limit := patience
	// Kafka ends an empty group's rebalance by a timer, which settle does not wait for.
	if key := kmsg.Key(req.Key()); key == kmsg.SyncGroup ||
		key == kmsg.JoinGroup && len(g.members) > 0 {
		g.broker.settle(g.client)
		limit = time.Millisecond
	}
	answered := g.collect(label, s, limit)
	if !answered {
		g.facts.Add(label, outcomeField+"="+unanswered)
	}
	if g.observe(label); !answered {
		g.waiting = append(g.waiting, s)
	}
}

// collect notes the outcome of a request, if it has one within limit.
func (g *group) collect(label string, s *sent, limit time.Duration) bool {
	payload, outcome := s.receive(limit)
	// A short limit can pass before the read has begun.
	for retries := 2; outcome == unanswered && limit < patience && retries > 0; retries-- {
		payload, outcome = s.receive(limit)
	}
	switch outcome {
	case unanswered:
		return false
	case closed:
		g.facts.Add(label, outcomeField+"="+closed)
	default:
		g.asked = append(g.asked, apiVersion{s.req.Key(), s.req.GetVersion()})
		g.lastAnswer = g.normalise(g.decode(s.req, payload))
		g.describe(label, g.lastAnswer)
	}
	s.Close()
	return true
}

// observe notes what a step has caused.
func (g *group) observe(label string) {
	if _, isKafka := g.broker.(kafkaBroker); isKafka && g.awaitsPattern {
		g.await("the pattern's topics", func() bool { return g.describedConsumers().Epoch > 1 })
	}
	g.broker.settle(g.client)
	if state, ok := g.consumerState(); ok {
		g.facts.Add(label+": Then", state)
		g.noteRecords(label)
		return
	}
	response := g.normalise(g.exchange(&kmsg.DescribeGroupsRequest{Groups: []string{g.id}}))
	described := response.(*kmsg.DescribeGroupsResponse).Groups[0]
	var ids, names []string
	for _, m := range described.Members {
		name, _, _ := strings.Cut(m.MemberID, ".")
		if ids, names = append(ids, m.MemberID), append(names, name); !slices.Contains(g.members, name) {
			g.members = append(g.members, name)
		}
	}
	g.state = described.State
	g.members = slices.DeleteFunc(g.members, func(n string) bool { return !slices.Contains(names, n) })
	g.waiting = slices.DeleteFunc(g.waiting, func(s *sent) bool {
		return g.collect(fmt.Sprintf("%s, answer to %d", label, s.step), s, time.Millisecond)
	})
	g.facts.Add(label+": Then", fmt.Sprintf("State=%s Members=%s", g.state, strings.Join(ids, ",")))
	g.noteRecords(label)
}

// look is a step without a request.
func (g *group) look(remark string) {
	label := g.nextLabel(remark)
	g.noteInput(label, nil)
	g.observe(label)
}

// mark starts the group's stopwatch.
func (g *group) mark() { g.marked = time.Now() }

// after looks at the group when that many seconds have passed since mark.
func (g *group) after(seconds int) {
	time.Sleep(time.Until(g.marked.Add(time.Duration(seconds) * time.Second)))
	g.look(fmt.Sprint("after ", seconds, " s"))
}

var memberID = regexp.MustCompile(`^(.*)-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// rename replaces a member id, which is a name and a UUID, with a symbol: b.2 is b's second id.
func (g *group) rename(id *string) {
	if match := memberID.FindStringSubmatch(*id); match != nil {
		name := match[1]
		if !slices.Contains(g.known.ids[name], *id) {
			g.known.ids[name] = append(g.known.ids[name], *id)
		}
		*id = fmt.Sprint(name, ".", slices.Index(g.known.ids[name], *id)+1)
	}
}

// resolve returns the id for a symbol: b.last is the latest id of member b, or "" if it has had
// none, and b.previous the one before. Anything else is an id already.
func (k known) resolve(symbol string) string {
	name, which, _ := strings.Cut(symbol, ".")
	ids := append([]string{"", ""}, k.ids[name]...)
	switch {
	case k.ids == nil:
	case which == "last":
		return ids[len(ids)-1]
	case which == "previous":
		return ids[len(ids)-2]
	}
	return symbol
}

// normalise renames the member ids, sorts what Kafka keeps in hash maps, and drops the groups of
// other cases.
func (g *group) normalise(response kmsg.Response) kmsg.Response {
	switch r := response.(type) {
	case *kmsg.JoinGroupResponse:
		if r.ErrorCode == 0 {
			g.known.generation = r.Generation
		}
		g.rename(&r.LeaderID)
		g.rename(&r.MemberID)
		for i := range r.Members {
			g.rename(&r.Members[i].MemberID)
		}
		sortBy(r.Members, func(m kmsg.JoinGroupResponseMember) string { return m.MemberID })
	case *kmsg.LeaveGroupResponse:
		for i := range r.Members {
			g.rename(&r.Members[i].MemberID)
		}
	case *kmsg.DescribeGroupsResponse:
		for _, d := range r.Groups {
			for i := range d.Members {
				g.rename(&d.Members[i].MemberID)
			}
			sortBy(d.Members, func(m kmsg.DescribeGroupsResponseGroupMember) string { return m.MemberID })
		}
	case *kmsg.ConsumerGroupHeartbeatResponse:
		g.sortAssignment(r.Assignment)
	case *kmsg.ConsumerGroupDescribeResponse:
		for _, d := range r.Groups {
			sortConsumers(d.Members)
		}
	case *kmsg.DeleteGroupsResponse:
		sortBy(r.Groups, func(d kmsg.DeleteGroupsResponseGroup) string { return d.Group })
	case *kmsg.ListGroupsResponse:
		r.Groups = slices.DeleteFunc(r.Groups, func(l kmsg.ListGroupsResponseGroup) bool {
			return !strings.HasPrefix(l.Group, g.topic+".")
		})
		sortBy(r.Groups, func(l kmsg.ListGroupsResponseGroup) string { return l.Group })
		if len(r.Groups) == 0 {
			r.Groups = nil
		}
	default:
		sortOffsets(response)
	}
	return response
}
