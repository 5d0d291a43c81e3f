package scan

import (
	"cmp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

var (
	yamlStart = Pattern(`^\s*(- |["']?[\w.\-/\[\]<%]+["']?(:\s|\s*:\s*$))`)
	// notYAML matches a block of Python, a field of an object, and a continued property.
	notYAML    = Pattern(`^\s*(try|else|except|finally):|^[^#\[{]*[,;\\]\s*(#.*|//.*)?$`)
	assignment = Pattern(`^\s*[\w.-]+\s*=`)

	// Helm's and Maven's templates are not valid YAML until they are filled in.
	directive   = Pattern(`^\s*\{[{%].*[%}]\}\s*$`)
	controlFlow = Pattern(`^\s*\{\{-?\s*(if|else|range|with)\b[^}]*\}\}\s*$`)
	afterKey    = Pattern(`\w["']?(: |=)`)
	template    = Pattern(`\{\{.*?\}\}|@[\w.-]+@`)

	errorLine    = Pattern(`^yaml: line (\d+)`)
	startsBroker = Pattern(`kafka-server-start|redpanda`) // all that is kept of a command
	embeddedFile = Pattern(`(?i)(properties|ya?ml|config|command|entrypoint|args)$`)
)

func startsYAML(line string) bool {
	return yamlStart().MatchString(line) && !notYAML().MatchString(line) &&
		!description().MatchString(line)
}

// yamlLength returns the number of lines in the document that starts at the first.
func yamlLength(lines []string) int {
	indent, seen := indentOf(lines[0]), map[string]bool{}
	for i, line := range lines {
		key, _, _ := strings.Cut(strings.TrimSpace(line), ":")
		switch {
		case line == "#---":
			return i
		case isBlankOrComment(line), directive().MatchString(line), indentOf(line) > indent:
		case key == "}", key == "]":
		case indentOf(line) < indent, !startsYAML(line), seen[key]: // another file has been pasted
			return i
		case key[0] != '-':
			seen[key] = true
		}
	}
	return len(lines)
}

func (s *scanner) readYAML(lines []string, number int) int {
	if !startsYAML(lines[0]) {
		return 0
	}
	if len(lines) > 1 && strings.HasSuffix(lines[0], ":") && assignment().MatchString(lines[1]) {
		s.addFragment(lines[0], number)
		return 1 // a heading over properties, such as "Producer:"
	}
	n := yamlLength(lines)
	var text strings.Builder
	wasConditional := s.isConditional
	defer func() { s.isConditional = wasConditional }()
	for i, line := range lines[:n] {
		s.addTemplates(line, number+i)
		if directive().MatchString(line) {
			s.isConditional = s.isConditional || strings.Contains(line, "else")
		} else if strings.TrimSpace(line) != "" {
			text.WriteString(template().ReplaceAllLiteralString(line, unknownValue))
		}
		text.WriteByte('\n')
	}
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(text.String()), &root); err != nil {
		for i, line := range lines[:n] {
			if !isBlankOrComment(line) {
				s.addFragment(line, number+i)
			}
		}
		if match := errorLine().FindStringSubmatch(err.Error()); match != nil { // the rest may quote it
			line, _ := strconv.Atoi(match[1])
			number += min(line, n) - 1
		}
		s.Unreadable = append(s.Unreadable, Position{s.file, number})
		return n
	}
	isNested := strings.Contains(text.String(), "\n ") // else these may be properties with colons
	if isNested {
		s.nextDocument()
		defer s.nextDocument()
	}
	isCompose := strings.Contains(text.String(), "services:")
	flattener{scanner: s, linesBefore: number - 1, isCompose: isCompose}.walk(&root, "", "")
	return n
}

// addTemplates keeps the expressions of a line that may write a setting's name: those with a
// string, and those that stand in the place of a key.
func (s *scanner) addTemplates(line string, number int) {
	if isBlankOrComment(line) || controlFlow().MatchString(line) {
		return
	}
	for _, at := range template().FindAllStringIndex(line, -1) {
		expression := line[at[0]:at[1]]
		isValue := afterKey().MatchString(line[:min(at[0], MaxKeyLength)])
		if !isValue || strings.ContainsAny(expression, `"'`) {
			s.addFragment(expression, number)
		}
	}
}

// flattener turns a document's scalars into entries.
type flattener struct {
	*scanner
	linesBefore int
	isCompose   bool // so an "x-" key counts only where a service refers to it
	isItem      bool // the node is in a list
}

// enter counts a node, and reports whether it is within the limits. leave must follow in any case.
func (f flattener) enter(size int) bool {
	f.nodes, f.bytes, f.depth = f.nodes+1, f.bytes+size, f.depth+1
	if f.nodes > MaxNodes || f.bytes > MaxExpandedBytes || f.depth > MaxDepth {
		f.err = ErrExpands
	}
	return f.err == nil
}

func (f flattener) leave() { f.depth-- }

// walk visits a node, whose path ends in key.
func (f flattener) walk(n *yaml.Node, path, key string) {
	defer f.leave()
	if !f.enter(len(path) + len(n.Value)) {
		return
	}
	if path == "services."+key {
		f.service = key
		defer func() { f.service = "" }()
	}
	if len(n.Content) == 0 && (n.Kind == yaml.MappingNode || n.Kind == yaml.SequenceNode) {
		f.add(Entry{Key: path, Form: YAML, IsComputed: true}, f.linesBefore+n.Line)
	}
	switch n.Kind {
	case yaml.AliasNode:
		f.walk(n.Alias, path, key)
	case yaml.ScalarNode:
		f.scalar(n, path, key)
	case yaml.MappingNode:
		if f.containerVariable(n) {
			return
		}
		if path != "" || f.isItem {
			defer f.enterBlock(f.linesBefore + n.Line)()
		}
		f.isItem = false
		f.merge(n, path, map[string]bool{})
	default:
		f.isItem = n.Kind == yaml.SequenceNode
		for _, item := range n.Content {
			f.walk(item, path, key)
		}
	}
}

// merge visits a mapping's keys that are not yet taken, and then those that it inherits by "<<".
func (f flattener) merge(n *yaml.Node, path string, taken map[string]bool) {
	defer f.leave()
	if !f.enter(len(n.Content)) {
		return
	}
	var inherited []*yaml.Node
	switch n.Kind {
	case yaml.AliasNode:
		inherited = append(inherited, n.Alias)
	case yaml.SequenceNode:
		inherited = n.Content
	case yaml.MappingNode:
		var own []string
		for i := 0; i < len(n.Content) && f.err == nil; i += 2 {
			if key := keyText(n.Content[i]); key == "<<" {
				inherited = append(inherited, n.Content[i+1])
			} else if !taken[key] && !(f.isCompose && path == "" && strings.HasPrefix(key, "x-")) {
				own = append(own, key)
				f.walk(n.Content[i+1], strings.TrimPrefix(path+"."+key, "."), key)
			}
		}
		for _, key := range own {
			taken[key] = true
		}
	}
	for _, parent := range inherited {
		f.merge(parent, path, taken)
	}
}

// keyText also takes Spring's [a.b] without quotes, which is a sequence.
func keyText(n *yaml.Node) string {
	var parts []string
	for _, part := range n.Content {
		parts = append(parts, keyText(part))
	}
	return cmp.Or(strings.Join(parts, " "), n.Value, n.Anchor)
}

// containerVariable reads an item of a Kubernetes container's env, if the mapping is one.
func (f flattener) containerVariable(n *yaml.Node) bool {
	if len(n.Content) != 4 {
		return false
	}
	key, name, value := n.Content[0], n.Content[1], n.Content[3]
	if key.Value != "name" {
		key, name, value = n.Content[2], value, name
	}
	if key.Value != "name" || !variableName().MatchString(name.Value) {
		return false
	}
	f.bytes += len(name.Value) + len(value.Value)
	f.addVariable(name.Value, value.Value, value.Kind != yaml.ScalarNode, f.linesBefore+value.Line)
	return true
}

func (f flattener) scalar(n *yaml.Node, path, key string) {
	line, text := f.linesBefore+n.Line, strings.TrimSpace(n.Value)
	if n.Tag == "!!int" {
		text = strings.ReplaceAll(text, "_", "")
	}
	if !strings.HasPrefix(n.Tag, "!!") { // a function, such as CloudFormation's !Ref
		text = unknownValue + " " + text
	}
	name, value, isPair := strings.Cut(text, "=")
	isBlock := n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0
	switch {
	case variableName().MatchString(key) && !strings.HasPrefix(path, "spring."):
		f.addVariable(key, text, n.Tag == "!!null" || f.isItem, line)
	case (key == "environment" || key == "") && variableName().MatchString(name):
		f.addVariable(name, unquote(value), !isPair, line)
	case embeddedFile().MatchString(key) && !strings.Contains(path, "jaas"):
		f.add(Entry{Key: path, Value: startsBroker().FindString(text), Form: YAML}, line)
		if isBlock {
			line++
		}
		outer := f.document
		f.nodes += len(text) / bytesPerNode
		f.scan(n.Value, line)
		f.document = outer
	default:
		f.add(Entry{Key: path, Value: text, Form: YAML, IsItem: f.isItem}, line)
	}
}

// bytesPerNode is how much of an embedded file takes as long to read as a node.
const bytesPerNode = 8
