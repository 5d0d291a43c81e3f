package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
)

// roles lists the actors from left to right.
var roles = []event.Role{event.ProducerRole, event.BrokerRole, event.CoordinatorRole,
	event.ConsumerRole}

// actor is a row of the table actors, and what that actor is doing.
type actor struct {
	id, name string
	title    title
	role     event.Role
	handling *entry // the message that it has just received

	// Only a broker has logs. Requests wait at a broker or at the coordinator.
	logs     []*log
	starting *entry // the entry of its start, until it has opened its logs
	parked   []*parked

	// Only a producer has these fields.
	producerID int64
	txn        *transactor // nil unless it is a transactional producer
	asked      *entry      // its last request to the coordinator

	// Only a consumer has these fields.
	reader         reader
	readsCommitted bool
	member         *member // nil unless it is a consumer in a group
}

func (a *actor) row() row { return row{"actors", a.id} }

// ref returns the actor's id, or null.
func (a *actor) ref() any {
	if a == nil {
		return nil
	}
	return a.id
}

// ActorID returns the id of an actor's row.
func ActorID(a event.Actor) string { return string(a.Role) + ":" + a.Name }

// actorRows keeps the table actors, and finds actors by name.
type actorRows struct {
	words    wording
	timeline *timeline
	tables   *tables

	current map[event.Actor]*actor // the actors of the current cluster
	all     []*actor               // the actors of every cluster so far, oldest first
}

func newActorRows(words wording, timeline *timeline, tables *tables) *actorRows {
	return &actorRows{
		words:    words,
		timeline: timeline,
		tables:   tables,
		current:  map[event.Actor]*actor{},
	}
}

// forget prepares for another cluster, whose actors may have the same names.
func (ar *actorRows) forget() { clear(ar.current) }

// find returns an actor, or nil if it has no row.
func (ar *actorRows) find(who event.Actor) *actor { return ar.current[who] }

// ensure returns an actor. If the actor is new, the entry creates its row.
func (ar *actorRows) ensure(e *entry, who event.Actor) *actor {
	a := ar.find(who)
	if a != nil {
		return a
	}
	a = &actor{
		id:         ActorID(who),
		name:       cmp.Or(who.Name, string(who.Role)),
		role:       who.Role,
		producerID: -1,
	}
	a.title = ar.words.titleOf(a.role, a.name)
	ar.current[who] = a
	ar.all = append(ar.all, a)
	ar.tables.add(e, a.row(),
		"role", string(a.role),
		"name", a.name,
		"up", true,
		"isolated", false,
		"producerId", nil)
	return a
}

func (ar *actorRows) broker(id replica.ID) *actor {
	return ar.find(event.Actor{Role: event.BrokerRole, Name: id.String()})
}

func (ar *actorRows) producer(name string) *actor {
	return ar.find(event.Actor{Role: event.ProducerRole, Name: name})
}

func (ar *actorRows) consumer(name string) *actor {
	return ar.find(event.Actor{Role: event.ConsumerRole, Name: name})
}

func brokerIDs(set replica.Set) (ids []string) {
	for _, name := range set.Names() {
		ids = append(ids, ActorID(event.Actor{Role: event.BrokerRole, Name: name}))
	}
	return ids
}

// addCoordinatorEntry adds an entry at the coordinator, and creates its row if that is new.
func (ar *actorRows) addCoordinatorEntry(kind, label string) *entry {
	e := ar.timeline.add(kind, nil)
	e.from = ar.ensure(e, event.Actor{Role: event.CoordinatorRole})
	e.label = label
	e.cause = e.from.handling
	return e
}

// isReplaced reports whether a restart has replaced a run of a member.
func (ar *actorRows) isReplaced(run *model.Run) bool {
	m := ar.consumer(run.Name).member
	return m == nil || m.Run != run
}

// runTitle returns the title of a member's run, such as "the old consumer cook".
func (ar *actorRows) runTitle(run *model.Run) title {
	if ar.isReplaced(run) {
		return ar.words.oldTitle(ar.words.consumerTitle(run.Name))
	}
	return ar.words.consumerTitle(run.Name)
}

// runName is runTitle without the role, for a list of members.
func (ar *actorRows) runName(run *model.Run) string {
	if ar.isReplaced(run) {
		return ar.words.say("the old {0}", "{0} (ตัวเก่า)", run.Name)
	}
	return run.Name
}

func (ar *actorRows) runNames(runs []*model.Run) string {
	var names []string
	for _, run := range runs {
		names = append(names, ar.runName(run))
	}
	return ar.words.list(names)
}
