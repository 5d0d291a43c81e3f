package syntax

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
)

// MaxErrors is how many bad lines of one script are reported.
const MaxErrors = 10

// Parser turns lines into commands.
type Parser struct {
	language
	line     int
	commands int
	started  bool   // a command other than config has been read
	hasDemo  bool   // that command was demo
	hasGroup bool   // a command has named a group
	letters  string // the consumers whose name is one letter, as a broker's is

	mode     Mode
	modeLine int     // the last line that sets the mode, if foreseeMode has seen it
	configs  []Value // the last value of each setting

	introduced  []introduced // in Kafka mode
	hasProducer bool         // one of those is a producer
}

// NewParser returns a parser at the start of a script, whose messages are in the given language.
func NewParser(words narration.Language) *Parser {
	return &Parser{language: language{words}, mode: stepMode}
}

func (p *Parser) fail(column int, m message, args ...any) *Error {
	return &Error{Line: p.line, Column: column, Message: p.say(m, args...)}
}

func limit(e *Error) *Error {
	e.Limit = true
	return e
}

// Script parses a whole script in UTF-8. It returns either commands or errors.
func (p *Parser) Script(data []byte) (commands []*Command, errs []*Error) {
	p.line = 1
	if len(data) > MaxScriptBytes {
		return nil, []*Error{limit(p.fail(1, errScriptSize, SizeText(MaxScriptBytes)))}
	}
	text := normalizeLineEndings(string(data))
	p.line, p.modeLine = 0, 0
	p.foreseeMode(text)
	for line := range strings.SplitSeq(text, "\n") {
		c, err := p.Line(line)
		if c != nil {
			commands = append(commands, c)
		}
		if err == nil {
			continue
		}
		errs = append(errs, err)
		badEncoding, _ := badEncodingAt(line)
		if len(errs) == MaxErrors || err.Limit || badEncoding > 0 {
			break
		}
	}
	if errs != nil {
		return nil, p.condense(errs, len(commands))
	}
	return commands, nil
}

func normalizeLineEndings(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}

// badEncodingAt finds the first invalid or zero byte of a line. Its column is 0 if there is none.
func badEncodingAt(line string) (column int, found rune) {
	for column := 1; line != ""; column++ {
		r, size := utf8.DecodeRuneInString(line)
		if r == 0 || r == utf8.RuneError && size == 1 {
			return column, r
		}
		line = line[size:]
	}
	return 0, 0
}

// Line parses the next line. It returns nil for a blank line or a comment.
func (p *Parser) Line(line string) (*Command, *Error) {
	p.line++
	line = strings.TrimLeft(line, "\ufeff")
	if column, r := badEncodingAt(line); column > 0 && r == 0 {
		return nil, p.fail(column, errZeroByte)
	} else if column > 0 {
		return nil, p.fail(column, errEncoding)
	}
	l := p.newLexer(line)
	words, err := l.words()
	if len(words) == 0 {
		return nil, err
	}
	c := &Command{spec: findSpec(words[0].text()), Line: p.line, Column: words[0].column()}
	switch {
	case p.commands == MaxCommands:
		return nil, limit(p.fail(c.Column, errCommands, "10,000"))
	case c.spec == nil:
		return nil, p.unknown(nil, words[0], errCommand, p.mode.commandNames())
	case !p.mode.has(c.mode):
		return nil, p.otherMode(c.Column, c.name, c.name)
	}
	c.Echo = append(make([]string, 0, len(words)), c.name)
	c.singleQuoted = findSingleQuoted(line, words)
	if err := p.arguments(c, words[1:], l); err != nil {
		return nil, c.singleQuoted.blame(p, err)
	}
	if err := p.checkMode(c, c.Values); err != nil && c.name != "config" { // which may set the mode
		return nil, err
	}
	if c.check != nil {
		if err := c.check(p, c); err != nil {
			return nil, c.singleQuoted.blame(p, err)
		}
	}
	if p.mode == kafkaMode {
		p.introduce(c)
	}
	p.commands++
	p.started = p.started || c.name != "config"
	return c, nil
}

// arguments reads the words after a command's name, and the JSON at which l may have stopped.
func (p *Parser) arguments(c *Command, words []word, l *lexer) (err *Error) {
	given := 0
	if c.records { // a line can have half a million, and growing would copy them many times
		c.Batch = slices.Grow(c.Batch, len(words))
		c.recordWords = words[:0] // overwrites only the words that have been read
	}
	var w word
	var name string
	isOption := false
	for len(words) > 0 && err == nil {
		w = words[0]
		words = words[1:]
		if name, isOption = optionName(w, c.options, c.records || given < len(c.args)); isOption {
			words, err = p.option(c, name, w, words)
			continue
		}
		switch {
		case len(w) == 2 && w[0].separator == '=' && w[:1].is("") && w[1:].is(""):
			err = p.fail(w.column(), errLoneEquals)
		case c.records:
			c.addRecord(w)
		case given < len(c.args):
			if err := p.checkNames(c, &c.args[given], w); err != nil {
				return err // advice on the option's spelling would still leave the name out
			}
			err = p.add(c, &c.args[given], w, "")
		case c.settings != nil:
			words, err = p.setting(c, w, words)
		case c.name == "fault":
			err = p.fail(w.column(), errExtra, option.Quote(w.text()), p.say(useRule))
		default:
			err = p.fail(w.column(), errExtra, option.Quote(w.text()), p.synopsis(c))
		}
		given++
	}
	switch {
	case err != nil:
		return p.advise(c, w, isOption, err)
	case l.atJSON && given > 0:
		return p.fail(c.recordWords[0].column(), errJSONAlone)
	case l.atJSON:
		return l.jsonRecord(c)
	case given == 1 && slices.Contains(c.wordsFor(1), c.Get("GROUP").Text): // as in reset earliest
		return p.fail(c.Column, errMissing, "GROUP", p.synopsis(c))
	case c.needs(given) != "":
		return p.fail(c.Column, errMissing, c.needs(given), p.synopsis(c))
	}
	return nil
}

// needs returns the name of the argument that is missing after the given number, or "".
func (s *spec) needs(given int) string {
	switch {
	case given == 0 && s.records:
		return "RECORD"
	case given == 0 && s.settings != nil && s.args == nil:
		return "NAME=VALUE"
	case given < len(s.args) && !s.args[given].optional:
		return s.args[given].name
	}
	return ""
}

// optionName returns the option that a word names, as "--name". One long dash counts as "--" only
// before something like an option's name, so that a value may begin with it. canBeValue says
// that the word would otherwise be an argument or an option's value.
func optionName(w word, options []param, canBeValue bool) (string, bool) {
	first, _ := utf8.DecodeRuneInString(w[0].text)
	if w[0].quoted || !option.IsDash(first) {
		return "", false
	}
	name := option.Fold(w[0].text)
	if strings.HasPrefix(name, "--") {
		return name, true
	}
	known := slices.DeleteFunc(names(options), func(known string) bool {
		return canBeValue && slices.Contains(twoDashOptions, known)
	})
	if !slices.Contains(known, "-"+name) {
		known = slices.DeleteFunc(known, func(s string) bool { return slices.Contains(exactOptions, s) })
	}
	return "-" + name, first != '-' && len(name) > 3 && option.Near(name, known) != nil
}

// A saved script may have a record such as —top or —delay, and must still run. So exactOptions
// follow a long dash only if spelled in full, and twoDashOptions only where no value could stand.
// Every new option belongs in the second list.
var (
	exactOptions = []string{"--topic", "--partition", "--json", "--group", "--instance",
		"--auto-commit"}
	twoDashOptions = []string{"--delay", "--transactional", "--id", "--isolation", "--to", "--sms",
		"--any-order", "--keys", "--rate", "--commit", "--blank", "--controller", "--preferred",
		"--fail-on", "--on-error", "--set", "--insert", "--remove", "--until", "--batches", "--pid",
		"--now-ms"}
)

// option reads an option and its value, and returns the words after them.
func (p *Parser) option(c *Command, name string, w word, rest []word) ([]word, *Error) {
	before, given := w.cut('=')
	param := findParam(c.options, name)
	switch {
	case param == nil || len(before) > 1:
		return nil, p.unknownOption(c, before)
	case param.kind == kindSwitch && given != nil:
		return nil, p.fail(given.column(), errSwitch, name)
	case param.kind == kindSwitch:
		c.Values = append(c.Values, Value{param: param, Column: w.column(), N: 1})
		c.Echo = append(c.Echo, name)
		return rest, nil
	case given == nil && len(rest) > 0:
		if _, isOption := optionName(rest[0], c.options, true); !isOption {
			given, rest = rest[0], rest[1:]
		}
	}
	if given == nil {
		return nil, p.fail(w.column(), errNoValue, name, param.usage(p.language))
	}
	if err := p.checkNames(c, param, given); err != nil {
		return nil, err
	}
	return rest, p.add(c, param, given, name+" ")
}

// setting reads NAME=VALUE, and returns the words after it.
func (p *Parser) setting(c *Command, w word, rest []word) ([]word, *Error) {
	name, given := w.cut('=')
	param := c.findName(name.text())
	afterList := len(c.Values) > 0 && c.Values[len(c.Values)-1].isList()
	switch {
	case (param == nil || given == nil) && c.in(p.mode).settings == nil:
		return nil, p.fail(w.column(), errExtra, option.Quote(w.text()), p.synopsis(c))
	case param == nil && given == nil && afterList:
		return nil, p.fail(w.column(), errListSpace)
	case param == nil && given == nil && c.strayValue(w) != "":
		err := p.fail(w.column(), errSetting, option.Quote(w.text()))
		err.Message += p.say(didYouMean, c.strayValue(w))
		return nil, err
	case param == nil:
		return nil, p.unknown(c, name, errSetting, names(c.in(p.mode).settings))
	case given == nil:
		return nil, p.fail(w.column(), errNoEquals, param.label())
	}
	for len(rest) > 0 && endsWithComma(given) { // "a, b" is one list
		given = append(given[:len(given)-1], rest[0]...)
		rest = rest[1:]
	}
	if c.name == "expect" && param.takesRange() {
		given, rest = joinRange(given, rest)
	}
	if err := p.checkNames(c, param, given); err != nil {
		return nil, err
	}
	return rest, p.add(c, param, given, param.label()+"=")
}

func endsWithComma(w word) bool {
	n := len(w)
	return n > 1 && w[n-2].separator == ',' && w[n-1:].is("")
}

// add reads a value into the command. The echo shows it after prefix.
func (p *Parser) add(c *Command, param *param, w word, prefix string) *Error {
	v, ok := param.read(w)
	if !ok && c.name == "expect" {
		v, ok = param.readExpected(w)
	}
	hasWords := c.words != "" && param == &c.args[len(c.args)-1]
	if hasWords {
		if _, text, isWord := option.Choice(w.text(), c.words); isWord {
			v.Text, ok = text, true
		}
	}
	if !ok && param.name == brokerArg.name && !p.mode.has(param.mode) {
		return p.fail(w.column(), errExtra, option.Quote(w.text()), p.synopsis(c))
	}
	if !ok {
		if _, _, isBroker := option.Choice(w.text(), BrokerNames); isBroker &&
			param.name == "OFFSET" && findParam(c.options, onOption.name) != nil {
			return p.fail(w.column(), errNeedsOn, literal.Quote(w.data()))
		}
		usage := param.advice(w, p.language)
		if c.name == "expect" {
			usage += param.moreUsage(p.language)
		} else if hasWords && param.name == "BROKER" {
			usage = p.or(strings.TrimSuffix(BrokerNames+"|"+c.in(p.mode).words, "|"))
		} else if hasWords {
			usage = p.or(usage + "|" + c.words)
		}
		if param.spec().IsList && p.mode == kafkaMode {
			usage += p.say(orList)
		}
		if param.name == "BROKER" && c.name == "slow" {
			usage += p.say(orSlowClient)
		} else if param.name == "BROKER" && p.mode == kafkaMode {
			usage += p.say(orOtherProcess)
		} else if param.name == "BROKER" && p.hasGroup {
			usage += p.say(orMember)
		}
		first, _ := utf8.DecodeRuneInString(w.text())
		if param.name == "N" && unicode.IsLetter(first) && findParam(c.options, "--from") != nil {
			usage += p.say(orFrom)
		}
		return p.fail(w.column(), errInvalid, param.label(), option.Quote(w.text()), usage)
	}
	p.hasGroup = p.hasGroup || param.name == "--group"
	c.Values, c.Echo = append(c.Values, v), append(c.Echo, prefix+v.Word())
	return nil
}

func (c *Command) addRecord(w word) {
	var r batch.NewRecord
	if key, value := w.cut('='); value != nil {
		r = batch.NewRecord{Key: key.data(), Value: value.data()}
	} else {
		r.Value = w.data()
	}
	c.recordWords = append(c.recordWords, w)
	c.Batch, c.Echo = append(c.Batch, r), append(c.Echo, RecordText(r.Key, r.Value))
}

// RecordText writes a record as send takes it.
func RecordText(key, value []byte) string {
	if key == nil {
		return literal.Quote(value)
	}
	return literal.Quote(key) + "=" + literal.Quote(value)
}

func findSpec(name string) *spec {
	name = option.Fold(name)
	for i := range specs {
		if specs[i].name == name {
			return &specs[i]
		}
	}
	return nil
}

func findParam(params []param, name string) *param {
	for i := range params {
		if params[i].name == name {
			return &params[i]
		}
	}
	return nil
}

// CommandNames returns the names of all commands.
func CommandNames() []string { return anyMode.commandNames() }

func names(params []param) (all []string) {
	for i := range params {
		all = append(all, params[i].name)
	}
	return all
}
