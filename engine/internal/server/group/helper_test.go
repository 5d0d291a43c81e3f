package group

import (
	"errors"
	"fmt"
	"slices"
	"testing"
)

const (
	sessionMs   = 10_000
	rebalanceMs = 60_000
)

// fixture is a coordinator with a clock and a log. Its members are named by their client ids.
type fixture struct {
	*testing.T
	c        *Coordinator
	settings Settings
	nowMs    int64
	log      []Record
	events   []Event
	ids      map[string]string // the latest member id of each name
	static   map[string]bool
	made     int
	topics   fakeTopics
}

func newFixture(t *testing.T, s Settings) *fixture {
	f := &fixture{T: t, settings: s, nowMs: 1000, ids: map[string]string{}, static: map[string]bool{},
		topics: fakeTopics{}}
	f.restart()
	return f
}

func (f *fixture) restart() {
	f.c = New(Config{Settings: f.settings, Exists: func(p Partition) bool { return p.Topic != "gone" },
		Topics: f.topics, MatchTopics: f.topics.match,
		NewMemberID: func(prefix string) string { f.made++; return fmt.Sprint(prefix, "-", f.made) }})
	for _, r := range f.log {
		f.c.Replay(r.Key, r.Value, func(string) bool { return true }, f.nowMs)
	}
}

// drain carries out the output, and checks the count of bytes against a recount.
func (f *fixture) drain() {
	out := f.c.Take()
	f.log, f.events = append(f.log, out.Records...), append(f.events, out.Events...)
	for _, r := range out.Replies {
		r.Deliver(nil)
	}
	total := 0
	for _, g := range f.c.groups {
		total += g.memberBytes()
		for _, o := range g.offsets {
			total += o.bytes()
		}
		for _, pending := range g.uncommitted {
			for _, o := range pending {
				total += o.bytes()
			}
		}
	}
	if int64(total) != f.c.bytes {
		f.Fatalf("%d bytes are counted, but %d are held", f.c.bytes, total)
	}
}

// wait advances the clock as a driver does: from one deadline to the next.
func (f *fixture) wait(ms int64) {
	for until := f.nowMs + ms; ; {
		next, _ := f.c.NextDeadline()
		if next > until {
			f.nowMs = until
			return
		}
		f.nowMs = max(f.nowMs, next)
		f.c.Poll(f.nowMs)
		f.drain()
	}
}

func (f *fixture) identity(name string) Identity {
	id := Identity{Group: "g", MemberID: f.ids[name]}
	if f.static[name] {
		id.InstanceID = name
	}
	return id
}

var errWaits = errors.New("no reply yet")

// send sends a join. Its Result has errWaits until it is answered.
func (f *fixture) send(name string, edit func(*Join)) *Join {
	j := &Join{Identity: f.identity(name), ClientID: name, ProtocolType: "consumer",
		Protocols: []Protocol{{"range", []byte(name)}}, SessionTimeoutMs: sessionMs,
		RebalanceTimeoutMs: rebalanceMs, Result: JoinResult{Err: errWaits}}
	answered := false
	j.Done = func() {
		if answered {
			f.Errorf("%s's join is answered twice", name)
		}
		if answered = true; j.Result.Err == nil || j.Result.Err == ErrIDRequired {
			f.ids[name] = j.Result.MemberID
		}
	}
	if edit != nil {
		edit(j)
	}
	f.c.Join(j, f.nowMs)
	f.drain()
	return j
}

func (f *fixture) join(name string) *Join { return f.send(name, nil) }

// sync sends a sync that assigns each member its own id.
func (f *fixture) sync(name string) *Sync {
	d := f.describe()
	s := &Sync{Identity: f.identity(name), Generation: d.Generation, Done: func() {},
		Assignments: map[string][]byte{}, Result: SyncResult{Err: errWaits}}
	for _, m := range d.Members {
		s.Assignments[m.ID] = []byte(m.ID)
	}
	f.c.Sync(s, f.nowMs)
	f.drain()
	return s
}

// stable makes the members join together, and sync.
func (f *fixture) stable(names ...string) {
	for _, name := range names {
		f.join(name)
	}
	f.wait(0)
	for _, name := range names {
		f.sync(name)
	}
}

func (f *fixture) heartbeat(name string) error {
	defer f.drain()
	return f.c.Heartbeat(f.identity(name), f.describe().Generation, f.nowMs)
}

func (f *fixture) leave(name string) error {
	defer f.drain()
	leavers := []Leaver{{MemberID: f.ids[name]}}
	return errors.Join(f.c.Leave("g", leavers, f.nowMs), leavers[0].Err)
}

func (f *fixture) commit(id Identity, generation int32, o Offset) error {
	defer f.drain()
	req := &Commit{Identity: id, Generation: generation, Offsets: []Offset{o}}
	f.c.Commit(req, f.nowMs)
	return req.Offsets[0].Err
}

func at(offset int64) Offset {
	return Offset{Topic: "orders", Offset: offset}
}

func (f *fixture) committed(groupID string) int64 {
	return f.c.Committed(groupID, []Partition{{Topic: "orders"}}, f.nowMs)[0].Offset
}

func (f *fixture) describe() Description {
	d, _ := f.c.Describe("g", f.nowMs)
	return d
}

func (f *fixture) wantGroup(state State, generation int32, names ...string) {
	f.Helper()
	d := f.describe()
	var got []string
	for _, m := range d.Members {
		got = append(got, m.ClientID)
	}
	if d.State != state || d.Generation != generation || !slices.Equal(got, names) {
		f.Fatalf("the group is %s in generation %d with %v, want %s in %d with %v", d.State,
			d.Generation, got, state, generation, names)
	}
}

func (f *fixture) want(got, want error) {
	f.Helper()
	if !errors.Is(got, want) {
		f.Fatalf("got %v, want %v", got, want)
	}
}

func (f *fixture) wantRemoval(name string, cause Cause) {
	f.Helper()
	if !slices.ContainsFunc(f.events, func(e Event) bool {
		return e.Kind == MemberRemoved && e.Member == f.ids[name] && e.Cause == cause
	}) {
		f.Fatalf("no event removes %s with cause %d", name, cause)
	}
}
