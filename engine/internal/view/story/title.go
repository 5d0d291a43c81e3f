package story

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/narration"
)

// title is what a sentence calls an actor: its role and its name, such as "broker A" or "producer
// till". A name alone could be read as an ordinary word. Labels have no room for titles.
type title string

func (w wording) titleOf(role event.Role, name string) title {
	if name == string(role) {
		return title(w.say("the {0}", "{0}", name))
	}
	return title(string(role) + " " + name)
}

func (w wording) brokerTitle(name string) title { return w.titleOf(event.BrokerRole, name) }

func (w wording) consumerTitle(name string) title { return w.titleOf(event.ConsumerRole, name) }

// brokersTitle returns "broker B" or "brokers B and C".
func (w wording) brokersTitle(set replica.Set) title {
	noun := w.say(plural(set.Len(), "broker", "brokers"), "broker")
	return title(noun + " " + w.list(set.Names()))
}

// oldTitle names the run of an actor that a restart has replaced.
func (w wording) oldTitle(current title) title {
	bare := w.withoutArticle(string(current))
	return title(w.say("the old {0}", "{0} (ตัวเก่า)", bare))
}

// withoutArticle prepares a name, such as "the tombstone for k", for a template that has "the".
func (w wording) withoutArticle(name string) string {
	if w.Thai {
		return name
	}
	return strings.TrimPrefix(name, "the ")
}

// say fills in a template, as narration.Language.Say does. An argument may also be a title, which
// gets a capital letter where it opens an English sentence. A record's name never gets one.
func (w wording) say(en, th string, args ...any) string {
	args = slices.Clone(args)
	opensWithTitle := false
	for i, arg := range args {
		if t, isTitle := arg.(title); isTitle {
			args[i] = string(t)
			opensWithTitle = opensWithTitle || strings.HasPrefix(en, "{"+strconv.Itoa(i)+"}")
		}
	}
	text := w.Say(en, th, args...)
	isSentence := strings.HasSuffix(en, ".")
	if opensWithTitle && isSentence && !w.Thai {
		return strings.ToUpper(text[:1]) + text[1:]
	}
	return text
}

// sayShared fills in a sentence of package report with an entry's actor, partitions and records,
// under the names that the story has for them. more are the arguments from {3} on.
func (w wording) sayShared(e *entry, sentence narration.Message, more ...any) string {
	args := []any{e.from.title, w.partitionNames(e.partitions), w.names(e.records)}
	return w.say(sentence[0], sentence[1], append(args, more...)...)
}
