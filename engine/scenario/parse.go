package scenario

import (
	"strings"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/text/option"
)

// maxSyntaxErrors is how many bad lines of one script are reported.
const maxSyntaxErrors = 10

// command is one parsed line.
type command struct {
	*spec
	line, column int
	echo         []string // its words in canonical form, which the transcript repeats
	values       []value
	batch        []batch.NewRecord
}

// get returns the last value of a parameter. Its param is nil if the command has none.
func (c *command) get(name string) value {
	for i := len(c.values) - 1; i >= 0; i-- {
		if c.values[i].name == name {
			return c.values[i]
		}
	}
	return value{}
}

func (c *command) has(name string) bool { return c.get(name).param != nil }

// number returns a parameter's number, or preset if the command has none.
func (c *command) number(name string, preset int64) int64 {
	if c.has(name) {
		return c.get(name).n
	}
	return preset
}

// broker returns the broker that the command names. Its param is nil if there is none.
func (c *command) broker() value {
	if c.has(onOption.name) {
		return c.get(onOption.name)
	}
	return c.get(brokerArg.name)
}

// parser turns lines into commands.
type parser struct {
	language
	line     int
	commands int
	started  bool // a command other than config has been read
}

func (p *parser) fail(column int, m message, args ...any) *Error {
	return &Error{Line: p.line, Column: column, Code: CodeSyntax, Message: p.say(m, args...)}
}

func limit(e *Error) *Error {
	e.Code = CodeLimit
	return e
}

// script parses a whole script. It returns either commands or errors.
func (p *parser) script(data []byte) (commands []*command, errs []*Error) {
	p.line = 1
	if len(data) > MaxScriptBytes {
		return nil, []*Error{limit(p.fail(1, errScriptSize, sizeText(MaxScriptBytes)))}
	}
	text, ok := decode(data)
	if !ok {
		return nil, []*Error{p.fail(1, errUTF16)}
	}
	p.line = 0
	for line := range strings.SplitSeq(text, "\n") {
		p.line++
		c, err := p.command(line)
		if c != nil {
			commands = append(commands, c)
		}
		if err == nil {
			continue
		}
		errs = append(errs, err)
		badEncoding, _ := badEncodingAt(line)
		if len(errs) == maxSyntaxErrors || err.Code == CodeLimit || badEncoding > 0 {
			break
		}
	}
	if errs != nil {
		return nil, errs
	}
	return commands, nil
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

// command parses one line. It returns nil for a blank line or a comment.
func (p *parser) command(line string) (*command, *Error) {
	line = strings.TrimLeft(line, "\ufeff")
	if column, r := badEncodingAt(line); column > 0 && r == 0 {
		return nil, p.fail(column, errZeroByte)
	} else if column > 0 {
		return nil, p.fail(column, errEncoding)
	}
	words, err := p.lex(line)
	if len(words) > 0 && words[0].is(">") { // pasted from a transcript
		words = words[1:]
	}
	if len(words) == 0 {
		return nil, err
	}
	c := &command{spec: findSpec(words[0].text()), line: p.line, column: words[0].column()}
	switch {
	case p.commands == MaxCommands:
		return nil, limit(p.fail(c.column, errCommands, "10,000"))
	case c.spec == nil:
		return nil, p.unknown(words[0], errCommand, commandNames())
	}
	c.echo = []string{c.name}
	if err := p.arguments(c, words[1:]); err != nil {
		return nil, err
	}
	if c.check != nil {
		if err := c.check(p, c); err != nil {
			return nil, err
		}
	}
	p.commands++
	p.started = p.started || c.name != "config"
	return c, nil
}

func (p *parser) arguments(c *command, words []word) (err *Error) {
	given := 0
	for len(words) > 0 && err == nil {
		w := words[0]
		words = words[1:]
		if name, ok := optionName(w, c.options); ok {
			words, err = p.option(c, name, w, words)
			continue
		}
		switch {
		case len(w) == 2 && w[0].separator == '=' && w[:1].is("") && w[1:].is(""):
			err = p.fail(w.column(), errLoneEquals)
		case c.records:
			c.addRecord(w)
		case c.settings != nil:
			words, err = p.setting(c, w, words)
		case given < len(c.args):
			err = p.add(c, &c.args[given], w, "")
		default:
			err = p.fail(w.column(), errExtra, option.Quote(w.text()), c.synopsis())
		}
		given++
	}
	if needed := c.needs(given); err == nil && needed != "" {
		return p.fail(c.column, errMissing, needed, c.synopsis())
	}
	return err
}

// needs returns the name of the argument that is missing after the given number, or "".
func (s *spec) needs(given int) string {
	switch {
	case given == 0 && s.records:
		return "RECORD"
	case given == 0 && s.settings != nil:
		return "NAME=VALUE"
	case given < len(s.args) && !s.args[given].optional:
		return s.args[given].name
	}
	return ""
}

// optionName returns the option that a word names, as "--name". One long dash counts as "--" only
// before something like an option's name, so that a value may begin with it.
func optionName(w word, options []param) (string, bool) {
	first, _ := utf8.DecodeRuneInString(w[0].text)
	if w[0].quoted || !option.IsDash(first) {
		return "", false
	}
	name := option.Fold(w[0].text)
	if strings.HasPrefix(name, "--") {
		return name, true
	}
	return "-" + name, first != '-' && len(name) > 3 && option.Near(name, names(options)) != nil
}

// option reads an option and its value, and returns the words after them.
func (p *parser) option(c *command, name string, w word, rest []word) ([]word, *Error) {
	before, given := w.cut('=')
	param := findParam(c.options, name)
	switch {
	case param == nil || len(before) > 1:
		return nil, p.unknownOption(c, before)
	case param.kind == kindSwitch && given != nil:
		return nil, p.fail(given.column(), errSwitch, name)
	case param.kind == kindSwitch:
		c.values = append(c.values, value{param: param, column: w.column(), n: 1})
		c.echo = append(c.echo, name)
		return rest, nil
	case given == nil && len(rest) > 0:
		if _, isOption := optionName(rest[0], c.options); !isOption {
			given, rest = rest[0], rest[1:]
		}
	}
	if given == nil {
		return nil, p.fail(w.column(), errNoValue, name, param.usage(p.language))
	}
	return rest, p.add(c, param, given, name+" ")
}

// setting reads NAME=VALUE, and returns the words after it.
func (p *parser) setting(c *command, w word, rest []word) ([]word, *Error) {
	name, given := w.cut('=')
	param := findParam(c.settings, option.Fold(name.text()))
	afterList := len(c.values) > 0 && c.values[len(c.values)-1].isList()
	switch {
	case param == nil && given == nil && afterList:
		return nil, p.fail(w.column(), errListSpace)
	case param == nil:
		return nil, p.unknown(name, errSetting, names(c.settings))
	case given == nil:
		return nil, p.fail(w.column(), errNoEquals, param.name)
	}
	for len(rest) > 0 && endsWithComma(given) { // "a, b" is one list
		given = append(given[:len(given)-1], rest[0]...)
		rest = rest[1:]
	}
	return rest, p.add(c, param, given, param.name+"=")
}

func endsWithComma(w word) bool {
	n := len(w)
	return n > 1 && w[n-2].separator == ',' && w[n-1:].is("")
}

// add reads a value into the command. The echo shows it after prefix.
func (p *parser) add(c *command, param *param, w word, prefix string) *Error {
	v, ok := param.read(w)
	if _, _, isBroker := option.Choice(w.text(), brokerNames); !ok && isBroker &&
		param.name == "OFFSET" && findParam(c.options, onOption.name) != nil {
		return p.fail(w.column(), errNeedsOn, w.text())
	}
	if !ok {
		return p.fail(w.column(), errInvalid, param.name, option.Quote(w.text()),
			param.usage(p.language))
	}
	c.values, c.echo = append(c.values, v), append(c.echo, prefix+v.text)
	return nil
}

func (c *command) addRecord(w word) {
	r := batch.NewRecord{Value: w.data()}
	if key, value := w.cut('='); value != nil {
		r = batch.NewRecord{Key: key.data(), Value: value.data()}
	}
	c.batch, c.echo = append(c.batch, r), append(c.echo, recordText(r.Key, r.Value))
}

func recordText(key, value []byte) string {
	if key == nil {
		return quote(value)
	}
	return quote(key) + "=" + quote(value)
}

// unknown reports a name that does not exist, with the likely one or else all of them.
func (p *parser) unknown(w word, m message, known []string) *Error {
	err := p.fail(w.column(), m, option.Quote(w.text()))
	for _, pair := range synonyms {
		if pair[0] == option.Fold(w.text()) && (m == errCommand || strings.Contains(pair[0], ".")) {
			err.Message += p.say(didYouMean, pair[1])
			return err
		}
	}
	if near := option.Near(w.text(), known); near != nil {
		err.Message += p.say(didYouMean, p.or(strings.Join(near, "|")))
	} else if known != nil {
		err.Message += p.say(useOneOf, p.or(strings.Join(known, "|")))
	}
	return err
}

func (p *parser) unknownOption(c *command, w word) *Error {
	if option.Fold(w.text()) == onOption.name && findParam(c.args, brokerArg.name) != nil {
		return p.fail(w.column(), errNoOn, c.name)
	}
	for i := range specs {
		if findParam(specs[i].options, option.Fold(w.text())) != nil {
			return p.fail(w.column(), errOtherOption, option.Fold(w.text()), c.name, specs[i].synopsis())
		}
	}
	err := p.unknown(w, errOption, names(c.options))
	if c.records {
		err.Message += p.say(quoteIfValue)
	} else if c.options == nil {
		err.Message += p.say(useOneOf, c.synopsis())
	}
	return err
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

func commandNames() (all []string) {
	for i := range specs {
		all = append(all, specs[i].name)
	}
	return all
}

func names(params []param) (all []string) {
	for i := range params {
		all = append(all, params[i].name)
	}
	return all
}
