package kafkaapi

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"strings"

	kafkaerr "github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/kerr"
)

// rule is a parsed fault rule.
type rule struct {
	api                  kmsg.Key
	topic, group, client string // "" matches any request

	action  action
	delayMs int64     // for delay
	code    kerr.Code // for answerError

	after int64 // matching requests that pass first
	every int64 // of those that follow; 1 is each
	times int64 // the most that it acts on; 0 is no limit
}

// isDue reports whether the rule acts on the nth request that matches it, counted from 1.
func (r *rule) isDue(n int64) bool {
	n -= r.after
	return n > 0 && n%r.every == 0 && (r.times == 0 || n/r.every <= r.times)
}

type action int

const (
	dropRequest action = iota + 1
	dropResponse
	delay
	answerError
)

const (
	useAction = "drop-request, drop-response, delay=TIME or error=NAME"
	useWhen   = "once, times=N, every=N, after=N or always"
)

// ruleParts are the words that may follow the API. A rule has at most one of each kind.
var ruleParts = map[string]struct{ kind, example string }{
	"topic":         {"topic", "topic=orders"},
	"group":         {"group", "group=billing"},
	"client":        {"client", "client=till"},
	"drop-request":  {"action", "drop-request"},
	"drop-response": {"action", "drop-response"},
	"delay":         {"action", "delay=2s"},
	"error":         {"action", "error=NOT_LEADER_OR_FOLLOWER"},
	"once":          {"frequency", "once"},
	"every":         {"frequency", "every=3"},
	"always":        {"frequency", "always"},
	"times":         {"times", "times=3"},
	"after":         {"after", "after=10"},
}

// parseRule reads API[,topic=NAME][,group=ID][,client=ID],ACTION[,WHEN], with the parts after the
// API in any order.
func parseRule(text string) (rule, error) {
	r := rule{every: 1}
	if err := r.read(strings.Split(text, ",")); err != nil {
		return rule{}, fmt.Errorf("invalid fault rule %s: %w", option.Quote(text), err)
	}
	return r, nil
}

func (r *rule) read(parts []string) (err error) {
	if r.api, err = parseAPI(parts[0]); err != nil {
		return err
	}
	given := map[string]string{} // by kind
	for _, part := range parts[1:] {
		word, value, hasValue := strings.Cut(part, "=")
		word = option.Fold(word)
		p, known := ruleParts[word]
		switch {
		case !known:
			return fmt.Errorf("unknown part %s: use topic=NAME, group=ID, client=ID, an action (%s) "+
				"and a frequency (%s)", option.Quote(part), useAction, useWhen)
		case hasValue && p.example == word:
			return fmt.Errorf("%s takes no value: write %[1]s alone, and every=N for a count", word)
		case !hasValue && p.example != word:
			return fmt.Errorf("%s needs a value, as in %s", word, p.example)
		case given[p.kind] != "":
			return fmt.Errorf("a rule can have only one %s: write separate rules for %s and %s",
				p.kind, option.Quote(given[p.kind]), option.Quote(part))
		}
		given[p.kind] = part
		if err := r.set(word, strings.TrimSpace(value)); err != nil {
			return err
		}
	}
	if when := given["frequency"]; given["times"] != "" && when != "" && !strings.Contains(when, "=") {
		return fmt.Errorf("%s contradicts %s: leave one out", option.Quote(given["times"]),
			option.Quote(when))
	}
	if r.action == 0 {
		return errors.New("it has no action: add a comma and " + useAction)
	}
	return nil
}

func (r *rule) set(word, value string) (err error) {
	switch word {
	case "topic":
		if !namesTopics(r.api) {
			return fmt.Errorf("%s requests name no topic: leave out topic=", apiName(r.api))
		}
		if r.topic = value; !kafkafmt.IsTopicName(value) {
			return errors.New(option.Invalid(word, value,
				"up to 249 letters, digits, dots, underscores and hyphens, or leave it out for any topic"))
		}
	case "group":
		if !namesGroups(r.api) {
			return fmt.Errorf("%s requests name no group: leave out group=", apiName(r.api))
		}
		if r.group = value; value == "" {
			return errors.New(option.Invalid(word, value, "a group id, or leave it out for any group"))
		}
	case "client":
		if r.client = value; value == "" {
			return errors.New(option.Invalid(word, value, "a client.id, or leave it out for any client"))
		}
	case "drop-request":
		r.action = dropRequest
	case "drop-response":
		r.action = dropResponse
	case "delay":
		v, ok := option.Spec{Kind: option.KindDuration, Min: 1, Max: maxDelayMs}.Read(value)
		if r.action, r.delayMs = delay, v.N; !ok {
			return errors.New(option.Invalid(word, value, "a time from 1ms to 1d, such as 500ms or 2s"))
		}
	case "error":
		r.action = answerError
		r.code, err = parseCode(value)
	case "once":
		r.times = 1
	case "times":
		r.times, err = parseCount(word, value, 1)
	case "every":
		r.every, err = parseCount(word, value, 1)
	case "after":
		r.after, err = parseCount(word, value, 0)
	}
	return err
}

func parseCount(word, value string, least int64) (int64, error) {
	v, ok := option.Spec{Kind: option.KindInt, Min: least, Max: option.NoLimit}.Read(value)
	if !ok {
		use := fmt.Sprintf("a whole number, %d or more", least)
		return 0, errors.New(option.Invalid(word, value, use))
	}
	return v.N, nil
}

const maxDelayMs = 24 * 60 * 60 * 1000

// apiName returns Kafka's spelling, which has Id where kmsg has ID.
func apiName(key kmsg.Key) string { return strings.Replace(key.Name(), "ID", "Id", 1) }

// parseAPI finds an announced API by its name in any case, with or without underscores.
func parseAPI(text string) (kmsg.Key, error) {
	var names []string
	for _, a := range advertised() {
		key := kmsg.Key(a.ApiKey)
		if strings.EqualFold(strings.ReplaceAll(strings.TrimSpace(text), "_", ""), key.Name()) {
			return key, nil
		}
		names = append(names, apiName(key))
	}
	return 0, fmt.Errorf("unknown API %s: start the rule with %s", option.Quote(text),
		option.Or(strings.Join(names, "|"), "or"))
}

// codeName returns Kafka's name of an error code, or CODE_N if it has none. kerr lists only the
// codes that the engine uses, but franz-go has an outdated name for one of those.
func codeName(code kerr.Code) string {
	name := code.String()
	if e := kafkaerr.TypedErrorForCode(int16(code)); strings.HasPrefix(name, "CODE_") &&
		e.Code == int16(code) {
		return e.Message
	}
	return name
}

// parseCode reads an error's name in any case, or a number, which need not be one that Kafka has.
func parseCode(text string) (kerr.Code, error) {
	if n, ok := option.Int(option.Fold(text)); ok && n != 0 && n >= -1 && n <= math.MaxInt16 {
		return kerr.Code(n), nil
	}
	if text == "0" || strings.EqualFold(text, kerr.None.String()) {
		return 0, fmt.Errorf("error=%s means success: name an error, or leave the rule out", text)
	}
	var names []string
	for code := kerr.UnknownServerError; ; code++ {
		if code == kerr.None {
			continue
		}
		e := kafkaerr.TypedErrorForCode(int16(code))
		if e.Code != int16(code) { // Kafka's codes have no gaps
			break
		}
		if strings.EqualFold(text, codeName(code)) || strings.EqualFold(text, e.Message) {
			return code, nil
		}
		names = append(names, codeName(code))
	}
	if near := option.Near(text, names); len(near) > 0 && len(near) <= 5 {
		return 0, fmt.Errorf("unknown error %s: did you mean %s?", option.Quote(text),
			option.Or(strings.Join(near, "|"), "or"))
	}
	return 0, errors.New(option.Invalid("error", text, "a Kafka error name, such as "+
		"NOT_LEADER_OR_FOLLOWER, or its code: -1, or 1 to 32767"))
}

// namesTopics reports whether an API's requests name topics.
func namesTopics(key kmsg.Key) bool {
	request := reflect.TypeOf(key.Request()).Elem()
	_, topics := request.FieldByName("Topics")
	_, resources := request.FieldByName("Resources")
	return (topics || resources || key == kmsg.WriteTxnMarkers) &&
		key != kmsg.ConsumerGroupHeartbeat // which is refused whole
}

// namesGroups reports whether an API's requests name groups.
func namesGroups(key kmsg.Key) bool {
	request := reflect.TypeOf(key.Request()).Elem()
	_, one := request.FieldByName("Group")
	_, several := request.FieldByName("Groups")
	return one || several || key == kmsg.FindCoordinator
}
