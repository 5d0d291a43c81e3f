// Package report says what is news in a run in Kafka mode, where most events are routine. Each
// piece of news has one sentence for each language, which the transcript, the steps and the story
// share.
package report

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// Item is a piece of news.
type Item struct {
	TimeMs     int64
	Kind       string      // see site/docs/json.md
	Actor      event.Actor // whom it is about; zero for the controller and the network
	Partitions []*model.Partition
	Records    []*model.Record

	Error string // the name of an exception, or of an error code
	Java  string // a part of what Java's client says, to search for

	// Caption takes the place of the sentence under a picture, whose reader may see no script.
	Caption string

	Recurs bool // it comes again and again for as long as its cause lasts
	Minor  bool // only a picture needs it

	words    narration.Language
	template narration.Message // {0} is the actor, {1} the partitions, {2} the records, then args
	args     []any
	followed int // the ID of its first record that is followed, if any
}

// Text returns the sentence.
func (it *Item) Text() string {
	var partitions []string
	for _, p := range it.Partitions {
		partitions = append(partitions, p.Name)
	}
	args := []any{it.Actor.Name, list(it.words, partitions), recordNames(it.words, it.Records)}
	return it.words.Format(it.template, append(args, it.args...)...)
}

// Key is the same for items that differ only in their partitions, numbers and routine records.
func (it *Item) Key() string {
	parts := []string{it.template[0], strconv.Itoa(it.followed)}
	if strings.Contains(it.template[0], "{0}") {
		parts = append(parts, it.Actor.Name)
	}
	for _, arg := range it.args {
		if text, ok := arg.(string); ok {
			parts = append(parts, text)
		}
	}
	return strings.Join(parts, "\n")
}

// Reporter follows one cluster, from the time that it is up.
//
// Concurrency: one goroutine at a time.
type Reporter struct {
	model   *model.Model
	words   narration.Language
	startMs int64

	followed map[*model.Record]bool // see maxFollowed
	awaited  int                    // how many of those have had no callback
	logs     map[*model.Log]*logState
	started  map[string]bool  // the producers' names
	leaders  map[route]string // as the clients believe

	// Of the current event.
	items      []*Item
	actor      event.Actor
	partitions []*model.Partition
}

// New returns a reporter, whose Observe must get each event after the model.
func New(m *model.Model, words narration.Language) *Reporter {
	return &Reporter{model: m, words: words, startMs: m.NowMs, followed: map[*model.Record]bool{},
		logs: map[*model.Log]*logState{}, started: map[string]bool{}, leaders: map[route]string{}}
}

// Observe returns the news of an event, if any.
func (r *Reporter) Observe(e event.Event) []*Item {
	r.items, r.actor, r.partitions = nil, event.Actor{}, nil
	b, p := r.model.Broker(e.Broker), r.model.Partition(e.Partition)
	if p != nil {
		r.partitions = p.Topic.Partitions[p.Index : p.Index+1 : p.Index+1]
	}
	if b != nil {
		if r.about(event.BrokerRole, b.Name); p != nil {
			r.observeLog(p.Replicas[b.ID], e.What)
		} else {
			r.observeBroker(b, e.What)
		}
	}
	r.observeController(p, e.What)
	r.observeNetwork(p, e.What)
	r.observeProducer(e.What)
	r.observeConsumer(p, e.What)
	r.observeCoordinator(e.What)
	r.observeOperator(b, e.What)
	return r.items
}

// about sets the actor of the items that follow.
func (r *Reporter) about(role event.Role, name string) {
	r.actor = event.Actor{Role: role, Name: name}
}

// tell adds an item. Its own arguments begin at {3}.
func (r *Reporter) tell(kind, en, th string, args ...any) *Item {
	return r.tellOf(nil, kind, en, th, args...)
}

// tellOf is tell for an item about records.
func (r *Reporter) tellOf(records []*model.Record, kind, en, th string, args ...any) *Item {
	it := &Item{TimeMs: r.model.NowMs, Kind: kind, Actor: r.actor, Partitions: r.partitions,
		Records: records, words: r.words, template: narration.Message{en, th}, args: args}
	if followed := r.followedOf(records); followed != nil {
		it.followed = followed[0].ID
	}
	r.items = append(r.items, it)
	return it
}

func (r *Reporter) say(en, th string, args ...any) string { return r.words.Say(en, th, args...) }

// Clock writes a time as the seconds since the cluster's start, with three decimals.
func (r *Reporter) Clock(timeMs int64) string { return seconds(timeMs-r.startMs) + "s" }

func seconds(ms int64) string { return itoa(ms/1000) + "." + itoa(1000 + ms%1000)[1:] }

func duration(ms int64) string {
	if ms < 1000 || ms%1000 == 0 {
		return narration.Duration(ms)
	}
	return strings.TrimRight(seconds(ms), "0") + "s"
}

// perSecond writes a rate.
func (r *Reporter) perSecond(rate int64) string {
	if rate == event.RateScale {
		return r.say("1 record a second", "วินาทีละ 1 record")
	}
	return r.say("{0} records a second", "วินาทีละ {0} record", event.RateText(rate))
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

func list(words narration.Language, all []string) string {
	last := len(all) - 1
	if last < 1 {
		return strings.Join(all, "")
	}
	return words.Say("{0} and {1}", "{0} และ {1}", strings.Join(all[:last], ", "), all[last])
}

// partitionNames lists the few partitions that match, or counts more.
func (r *Reporter) partitionNames(matches func(*model.Partition) bool) (text string, count int) {
	const maxNamed = 3
	var names []string
	for _, p := range r.model.Partitions {
		if matches(p) {
			names = append(names, p.ShortName())
		}
	}
	if len(names) > maxNamed {
		return r.say("{0} partitions", "{0} partition", len(names)), len(names)
	}
	return list(r.words, names), len(names)
}

// inflect returns the English words that agree with a count.
func inflect(count int, singular, plural string) string {
	if count == 1 {
		return singular
	}
	return plural
}

// recordNames lists a few records. It counts more, and names the oldest and the newest.
func recordNames(words narration.Language, all []*model.Record) string {
	const maxNamed = 4
	if len(all) > maxNamed {
		oldest, newest := all[0], all[0]
		for _, r := range all {
			if r.ID < oldest.ID {
				oldest = r
			} else if r.ID > newest.ID {
				newest = r
			}
		}
		return words.Say("{0} records ({1} … {2})", "{0} record ({1} … {2})", len(all),
			recordName(oldest), recordName(newest))
	}
	var names []string
	for _, r := range all {
		names = append(names, recordName(r))
	}
	return list(words, names)
}

func recordName(r *model.Record) string {
	if r.Value == nil && r.Key != nil {
		return literal.QuoteShort(r.Key) + "=null"
	}
	return literal.QuoteShort(r.Value)
}
