package settings

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// values are valid values by the names of their settings.
type values = map[string]string

// Part is one producer, topic or consumer.
type Part struct {
	Side scan.Side
	Name string // of a topic or a channel, if it has one
	scan.Position
	Values   map[string]Value
	IsAbsent bool    // the input has none of this side, and defaults stand in
	Equal    []*Part // those of the input with these settings, which begin with this one

	library         *library
	language        language
	prefix          string // of its properties, in a framework
	given           map[string]Value
	brokers         brokerCount
	isInVariables   bool // of the environment
	isDotNet        bool
	takesProperties bool // in new lines beside its own
	isTransactional bool
	isPartial       bool // it also gets settings that the input does not show
	showsSettings   bool // of its own
	isInCode        bool
	confirmed       []string // the settings for which the user has given a value

	warnings []Warning
	refused  string
}

// Client returns the library of a producer or a consumer.
func (p *Part) Client() Client { return p.library.id }

// ClientTitle returns the library's usual name.
func (p *Part) ClientTitle() string {
	if p.Client() == OtherClient {
		return p.language.Say("unknown client", "client ที่ไม่รู้จัก")
	}
	return p.library.title
}

// IsJava reports whether the client is Java's, or runs on it.
func (p *Part) IsJava() bool { return p.library.isJava }

// Lines returns those that the part was read from, in no order. Some may be empty.
func (p *Part) Lines() []scan.Position {
	lines := []scan.Position{p.Position}
	for _, v := range p.given {
		lines = append(lines, v.Position)
	}
	return lines
}

// Text returns a setting's value.
func (p *Part) Text(name string) string { return p.Values[name].Text }

// IsOn reports whether a setting is true.
func (p *Part) IsOn(name string) bool { return p.Text(name) == "true" }

// Number returns a setting's value, with 1 for true and -1 for acks=all.
func (p *Part) Number(name string) int64 { return number(p.Text(name)) }

func number(text string) int64 {
	switch text {
	case "all":
		return -1
	case "true":
		return 1
	}
	n, _ := strconv.ParseInt(text, 10, 64) // 0 for false
	return n
}

// Keys returns the part's modelled settings, and those that only bear on them if they are given.
func (p *Part) Keys() (keys []Key) {
	for _, k := range allKeys {
		isListed := slices.Contains(Keys, k) || p.Values[k.Name].Source != Default
		isForeign := p.IsJava() && isOnlyOfLibrdkafka(k.Name)
		isOfOtherProtocol := k.Side == scan.Consumer && !k.AppliesTo(p.Text(GroupProtocol))
		if k.part() == p.Side && isListed && !isForeign && !isOfOtherProtocol {
			keys = append(keys, k)
		}
	}
	return keys
}

// With returns the part after some changes, of which it ignores those for other sides.
func (p *Part) With(changes values) *Part {
	next := p
	for name, text := range changes {
		if keyOf(name).part() != p.Side {
			continue
		}
		if next == p {
			next = p.clone()
		}
		next.given[name] = Value{Text: text, Source: FromFlag}
		next.IsAbsent = false
	}
	if next != p {
		next.resolve()
	}
	return next
}

func (p *Part) clone() *Part {
	next := *p
	next.given = maps.Clone(p.given)
	return &next
}

// fingerprint is the same for parts that differ only in their names and lines.
func (p *Part) fingerprint() string {
	words := []string{string(p.Client()), strconv.FormatBool(p.isTransactional),
		strconv.FormatBool(p.isInCode)}
	for _, k := range p.Keys() {
		words = append(words, k.Name, p.Text(k.Name), string(p.Values[k.Name].Source),
			strconv.FormatBool(p.IsProvisional(k.Name)))
	}
	return strings.Join(words, " ")
}
