// Package settings works out the producers, topics and consumers in scanned text, their settings,
// and where each value comes from.
//
// A value that was not understood is never taken for a default: see unread.go. One that was read
// may still not be the one in effect: see certainty.go. A text may hold secrets, so nothing leaves
// this package but valid values of known settings, and the names of topics, channels and profiles.
//
// If two files, or code and a file, give a setting different values, both are tried. Within one
// properties file, the last value counts. A topic's own value overrides the broker's default, and
// no topic gets more replicas than the input shows brokers. A topic's setting has no effect in a
// client's code, or in a file that has bootstrap.servers or a serializer.
package settings

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/audit/internal/scan"
)

type (
	language = narration.Language
	message  = narration.Message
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
	Unknown  Source = "unknown" // the text does not tell, so a likely value stands in
)

// Value is that of a setting.
type Value struct {
	Text   string
	Source Source
	scan.Position
	Possible PossibleValue // if it is unknown

	written       string      // the name that the text has for it, if that is no secret
	line          plainLine   // if the value can be replaced in it
	isAssumption  bool        // the user's, which unlike an override gives way to the input
	container     containerID // in whose environment it is set, if any
	isProvisional bool        // the environment may replace it
	isOfTopic     bool        // a topic's own, and not the brokers' default
	isManual      bool        // it is the order of a manual commit, which needs no warning
	isInEnvFile   bool        // it is unknown, because an unread file of variables may have it
	isLogged      bool        // so a default is no sign that somebody has set it
	isCustom      bool        // it is certainly set, but to a name that only the brokers may know
	refusal       string      // why the client would not start with what the text has
	note          string      // a warning that an override makes void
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
	Set      map[string]string // choices, and values that override those of every part
	Assume   map[string]string // values for the parts that do not show their own
	Measures []string          // the settings of some Measures to apply
	Language language

	// DropsStaleChoices asks again for a topic or a profile that an edit has taken out of the text.
	DropsStaleChoices bool
}

// Settings are those in effect.
type Settings struct {
	Parts      []*Part // at least one for each of Sides, in that order
	Warnings   []Warning
	Caveats    []Caveat
	Choices    []Choice
	Refused    string // why a client would not start, or ""
	Recognised bool   // at least one setting, client or broker
	Language   language

	untested values // the least of each of untestedRisks, for a link
	lines    scan.Lines
}

// Sides are those that a Part can have. A topic's part has the brokers' settings too.
var Sides = []scan.Side{scan.Producer, scan.Topic, scan.Consumer}

// MaxCombinations bounds the pairs of a client and a topic, each of which takes a search.
const MaxCombinations = 200

// UsageError is a mistake in Options.
type UsageError string

func (e UsageError) Error() string { return string(e) }

// Read returns the settings of some files.
//
// Errors: a UsageError; MaxCombinations or a limit of package scan; a YAML file that is invalid.
func Read(files []scan.File, o Options) (*Settings, error) {
	l := o.Language
	overrides, err := parseValues(o.Set, l)
	if err != nil {
		return nil, err
	}
	assumed, err := ParseAssumptions(o.Assume, l)
	if err != nil {
		return nil, err
	}
	text, err := scan.Read(files)
	if err != nil {
		return nil, errors.New(describeScanError(err, l))
	}
	s, err := interpret(text, o)
	if err != nil {
		return nil, err
	}
	s.override(overrides)
	s.assume(assumed)
	for i, p := range s.Parts {
		p = p.Apply(o.Measures)
		if slices.Contains(o.Measures, Commits) && p.IsOpen(Commits) { // the measure says when
			p = p.With(values{Commits: AfterWork})
		}
		s.Parts[i] = p
	}
	// A measure replaces the value that a caveat is about.
	s.Caveats = slices.DeleteFunc(s.Caveats,
		func(c Caveat) bool { return slices.Contains(o.Measures, c.Setting) })
	s.mergeEqualParts()
	topics := len(s.Of(scan.Topic))
	if topics*(len(s.Parts)-topics) > MaxCombinations {
		return nil, errors.New(l.Say(
			"the input has over {0} combinations of different clients and topics: check fewer at a time",
			"มีคู่ของ client กับ topic ที่ตั้งค่าต่างกันเกิน {0} คู่ ให้แบ่งตรวจทีละส่วน", MaxCombinations))
	}
	s.summarise()
	return s, nil
}

func describeScanError(err error, l narration.Language) string {
	if zero, ok := errors.AsType[scan.ZeroByteError](err); ok {
		return l.Say("{0} has a zero byte, so its encoding may be UTF-16: save it as UTF-8",
			"{0} มี byte ศูนย์ encoding จึงอาจเป็น UTF-16 ให้บันทึกใหม่เป็น UTF-8",
			cmp.Or(zero.File, l.Say("the input", "ข้อมูลนี้")))
	}
	if errors.Is(err, scan.ErrTooLarge) {
		return l.Say("the input is larger than {0} MiB", "ข้อมูลใหญ่เกิน {0} MiB", scan.MaxBytes>>20)
	}
	return l.Say("the YAML expands past {0} nodes, {1} MiB or {2} levels",
		"YAML นี้ขยายแล้วเกิน {0} node, {1} MiB หรือ {2} ชั้น",
		scan.MaxNodes, scan.MaxExpandedBytes>>20, scan.MaxDepth)
}

func parseValues(values map[string]string, l language) (map[string]string, error) {
	parsed := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(values)) {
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
		if parsed[k.Name], ok = k.parse(values[name]); !ok {
			return nil, UsageError(l.Say("{0} takes {1}", "{0} ต้องเป็น {1}", k.Name, k.usage(l)))
		}
	}
	return parsed, nil
}

// Of returns the parts of one side.
func (s *Settings) Of(side scan.Side) (parts []*Part) {
	for _, p := range s.Parts {
		if p.Side == side {
			parts = append(parts, p)
		}
	}
	return parts
}

// Has reports whether the input says anything about a side.
func (s *Settings) Has(side scan.Side) bool { return !s.Of(side)[0].IsAbsent }

func (s *Settings) mergeEqualParts() {
	var distinct []*Part
	byValues := map[string]*Part{}
	for _, p := range s.Parts {
		key := p.fingerprint()
		if byValues[key] == nil {
			byValues[key] = p
			distinct = append(distinct, p)
		}
		byValues[key].Equal = append(byValues[key].Equal, p)
	}
	s.Parts = distinct
}

// summarise collects the warnings and the first refusal of all parts.
func (s *Settings) summarise() {
	if s.Recognised && s.Has(scan.Topic) && !slices.ContainsFunc(clientSides, s.Has) {
		s.addCaveat(Remark, "", scan.Position{},
			"No client was checked: the input has only brokers or topics.",
			"ยังไม่ได้ตรวจ client เพราะข้อมูลมีแค่ broker หรือ topic")
	}
	s.sortCaveats()
	for _, first := range s.Parts {
		for _, p := range first.Equal {
			s.Refused = cmp.Or(s.Refused, p.refused)
			for _, w := range p.warnings {
				s.addWarning(w)
			}
		}
	}
	hasMinimum := slices.ContainsFunc(s.Of(scan.Topic),
		func(p *Part) bool { return p.Number(MinISR) > 1 })
	for _, p := range s.Of(scan.Producer) {
		if v := p.Values[Acks]; hasMinimum && v.Text != "all" && v.Source != Unknown {
			s.addWarning(Warning{Setting: MinISR, Message: s.Language.Say(
				"With acks={0}, an ack does not wait for min.insync.replicas.",
				"เมื่อใช้ acks={0} การ ack จะไม่รอให้ครบ min.insync.replicas", v.Text)})
		}
	}
}

// maxWarnings is followed by one that says so.
const maxWarnings = 50

func (s *Settings) addWarning(w Warning) {
	switch {
	case len(s.Warnings) > maxWarnings, slices.Contains(s.Warnings, w):
		return
	case len(s.Warnings) == maxWarnings:
		w = Warning{Message: s.Language.Say("Further warnings are left out.",
			"ยังมีคำเตือนอื่นอีกที่ไม่ได้แสดง")}
	}
	s.Warnings = append(s.Warnings, w)
}

// Where names a position.
func Where(at scan.Position, l language) string {
	if at.File == "" {
		return l.Say("line {0}", "บรรทัด {0}", at.Line)
	}
	return at.File + ":" + itoa(int64(at.Line))
}
