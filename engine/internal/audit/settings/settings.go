// Package settings works out a producer's, a topic's and a consumer's settings from scanned text,
// and where each value comes from. A text may hold secrets, so nothing leaves this package but
// valid values of known settings, and the names of topics and profiles.
package settings

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
)

type language = narration.Language

// Client is the library whose names, defaults and refusals apply.
type Client string

// The clients.
const (
	Java       Client = "java"
	Spring     Client = "spring"
	Librdkafka Client = "librdkafka"
)

// Source is where a value comes from.
type Source string

// The sources.
const (
	FromFile Source = "file"
	FromFlag Source = "flag"
	Default  Source = "default"
	Implied  Source = "implied" // by another setting, or by the client
	Assumed  Source = "assumed"
	Unknown  Source = "unknown" // the text sets it to what cannot be read, so the default stands in
)

// Value is that of a setting.
type Value struct {
	Text   string
	Source Source
	scan.Position

	isLogged bool   // so a default is no sign that somebody has set it
	refusal  string // why the client would not start with what the text has
	note     string // a warning that an override makes void
}

// Warning is about a setting, a line, both or neither.
type Warning struct {
	Message, Setting string
	scan.Position
}

// The names under which Options.Set makes a Choice.
const (
	TopicChoice   = "topic"
	ProfileChoice = "profile"
)

// Choice is one between the topics or the Spring profiles of a text.
type Choice struct {
	Name            string
	Options, Chosen []string
}

// Options are what the user adds to the files.
type Options struct {
	Client   Client            // or "" to let the text decide
	Set      map[string]string // values and choices
	Language language

	// DropsStaleChoices asks again for a topic or a profile that an edit has taken out of the text.
	DropsStaleChoices bool
}

// Settings are those in effect.
type Settings struct {
	Client     Client
	Values     map[string]Value
	Warnings   []Warning
	Choices    []Choice
	Ignored    []scan.Position // the lines with a name and a value that had no effect
	Refused    string          // why the client would not start, or ""
	Recognised bool            // at least one setting
	Language   language

	given           map[string]Value
	ofText          []Warning
	isTransactional bool
}

// UsageError is a mistake in Options.
type UsageError string

func (e UsageError) Error() string { return string(e) }

// Read returns the settings of some files.
//
// Errors: a UsageError; a limit of package scan; a YAML file that is invalid.
func Read(files []scan.File, o Options) (*Settings, error) {
	l := o.Language
	overrides, err := parseOverrides(o)
	if err != nil {
		return nil, err
	}
	text, err := scan.Read(files)
	if errors.Is(err, scan.ErrTooLarge) {
		return nil, errors.New(l.Say("the input is larger than {0} MiB", "ข้อมูลใหญ่เกิน {0} MiB",
			scan.MaxBytes>>20))
	} else if err != nil {
		return nil, errors.New(l.Say("the YAML expands past {0} nodes, {1} MiB or {2} levels",
			"YAML นี้ขยายแล้วเกิน {0} node, {1} MiB หรือ {2} ชั้น",
			scan.MaxNodes, scan.MaxExpandedBytes>>20, scan.MaxDepth))
	}
	s, err := interpret(text, o)
	if err != nil {
		return nil, err
	}
	return s.With(overrides), nil
}

func parseOverrides(o Options) (map[string]string, error) {
	parsed, l := map[string]string{}, o.Language
	for _, name := range slices.Sorted(maps.Keys(o.Set)) {
		if name == TopicChoice || name == ProfileChoice {
			continue
		}
		k, ok := findKey(canonical(name))
		if !ok {
			var names []string
			for _, k := range Keys {
				names = append(names, k.Name)
			}
			names = append(names, TopicChoice, ProfileChoice)
			if near := option.Near(name, names); near != nil {
				names = near
			}
			return nil, UsageError(l.Say("unknown name: use {0}", "ไม่รู้จักชื่อนี้ ให้ใช้ {0}",
				option.Or(strings.Join(names, "|"), l.Say("or", "หรือ"))))
		}
		if parsed[k.Name], ok = k.parse(o.Set[name]); !ok {
			return nil, UsageError(l.Say("{0} takes {1}", "{0} ต้องเป็น {1}", k.Name, k.usage(l)))
		}
	}
	return parsed, nil
}

// With returns the settings after some changes, which must be valid values of Keys.
func (s *Settings) With(changes map[string]string) *Settings {
	next := *s
	next.given = maps.Clone(s.given)
	for name, text := range changes {
		next.given[name], next.Recognised = Value{Text: text, Source: FromFlag}, true
	}
	next.resolve()
	return &next
}

// Text returns a setting's value.
func (s *Settings) Text(name string) string { return s.Values[name].Text }

// IsOn reports whether a setting is true.
func (s *Settings) IsOn(name string) bool { return s.Text(name) == "true" }

// Number returns a setting's value, with 1 for true and -1 for acks=all.
func (s *Settings) Number(name string) int64 {
	switch s.Text(name) {
	case "all":
		return -1
	case "true":
		return 1
	}
	n, _ := strconv.ParseInt(s.Text(name), 10, 64) // 0 for false
	return n
}
