package syntax

import (
	"cmp"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
)

// The names of clients, groups and topics. Any text can be one, so a line that lacks its name would
// take a mistyped option or a setting for it. Such a name therefore needs quotes.

var (
	errNoName   = message{"a name is missing: use {0}", "ยังไม่มีชื่อ ให้ใช้ {0}"}
	quoteIfName = message{" (if the name is {0}, quote it)", " (ถ้าชื่อคือ {0} ให้ใส่เครื่องหมายคำพูด)"}
)

// canonicalName returns the name of a client or a group as a run knows and prints it.
func canonicalName(text string) string { return literal.Name(literal.Quote([]byte(text))) }

func (p *param) isTopic() bool { return p.hint == topicOption.hint }

// readName leaves a valid topic's name without quotes, because it also names the topic's folders.
func (p *param) readName(text string) (string, bool) {
	isValid := text != "" && len(text) <= 255
	if p.isTopic() {
		return literal.Quote([]byte(text)), isValid
	}
	return canonicalName(text), isValid
}

// Word returns the value as a script spells it.
func (v Value) Word() string {
	if v.kind == kindName {
		return literal.Name(v.Text)
	}
	return v.Text
}

// checkNames refuses a parameter's name, or one of its list, that lacks the quotes which it needs.
func (p *Parser) checkNames(c *Command, param *param, w word) *Error {
	switch {
	case param.kind == kindNames:
		for w != nil {
			var item word
			item, w = w.cut(',')
			if looksLikeOption(item) {
				return p.notAName(param, item, param.usage(p.language))
			}
		}
	case param.kind != kindName || !looksLikeOption(w):
	case strings.HasPrefix(param.name, "--"):
		return p.notAName(param, w, param.optionUsage())
	default:
		return p.notAName(param, w, meantLine(c.in(p.mode), w))
	}
	return nil
}

// meantLine returns a command with its arguments, and with the setting or the option that a word
// most likely stands for. The whole synopsis would not fit under the stage on a phone.
func meantLine(s *spec, w word) string {
	words := append([]string{s.name}, names(s.args)...)
	typed := strings.TrimLeft(option.Fold(w[0].text), "-")
	_, value := w.cut('=')
	if setting := findParam(s.settings, typed); setting != nil {
		words = append(words, setting.name+"="+cmp.Or(setting.echo(value), "VALUE"))
	} else if near := option.Near(typed, names(s.options)); len(near) == 1 {
		meant := findParam(s.options, near[0])
		if text := meant.echo(value); text != "" {
			words = append(words, meant.name, text)
		} else {
			words = append(words, meant.optionUsage())
		}
	}
	return strings.Join(words, " ")
}

// echo returns a value as a script spells it, or "" if the parameter does not take it.
func (p *param) echo(value word) string {
	if value == nil {
		return ""
	}
	if v, ok := p.read(value); ok {
		return v.Word()
	}
	return ""
}

// optionUsage returns an option with what stands for its value, such as "--group G".
func (p *param) optionUsage() string {
	return strings.TrimSpace(p.name + " " + cmp.Or(p.placeholder, p.hint))
}

// looksLikeOption reports whether a word begins with a dash or has "=", outside quotes.
func looksLikeOption(w word) bool {
	_, afterEquals := w.cut('=')
	return afterEquals != nil || strings.HasPrefix(option.Fold(w[0].source), "-")
}

func (p *Parser) notAName(param *param, w word, usage string) *Error {
	err := p.fail(w.column(), errNoName, usage)
	if !param.isTopic() || meta.CheckName(literal.Quote(w.data())) == nil {
		err.Message += p.say(quoteIfName, option.Quote(w.text()))
	}
	return err
}
