package scan

import (
	"strconv"
	"strings"
)

var (
	propertyStart = Pattern(`^\s*([%\w][\w.\-\[\]\\]*)(\s*[=:]|\s+(\S+\s*$|.*\\$))`)
	// likeCode matches a call, a literal object, or a line that is plainly part of a statement.
	likeCode = Pattern(`^[^$#]*(\w\(|[\s=][{(\[])|^\s*(\w+\[|import |require |package )|` +
		`^\s*\w+(\b[^.]*[,:]|\s.*;)\s*(#.*|//.*)?$|` +
		`^\s*\w+(\s*(:=|=>|=\s*[\w.]+ \| )|\.[A-Z]\w*\s*=|[\w.]*\.(Producer|Consumer|Net)\.)`)
	// bareURL matches a line whose "//" starts no comment, such as listeners=PLAINTEXT://:9092.
	bareURL  = Pattern(`^\s*\w+\s*=\s*\w+://`)
	property = Pattern(`^((?:[^\s=:\\]|\\.)*)\s*[=:]?(.*)`)
	escape   = Pattern(`\\(u[0-9a-fA-F]{4}|.)`)

	variableName = Pattern(`^[A-Z][A-Z0-9]*(_[A-Z0-9_]*)?$`)
	variableLine = Pattern(
		`^\s*(?:export\s+|ENV\s+|set\s+|\$env:)?([A-Z][A-Z0-9_]*)\s*=\s*` +
			`("[^"]*"|'[^']*'|\$[^#]*?|[^\s({\[]*[^\s({\[,]|)(?:\s+#.*|\s*\\?)$`)
)

// readProperty reads one logical line in the format of java.util.Properties.
func (s *scanner) readProperty(lines []string, number int) int {
	if !propertyStart().MatchString(lines[0]) {
		return 0
	}
	n := logicalLength(lines)
	if n == 1 && likeCode().MatchString(lines[0]) && !bareURL().MatchString(lines[0]) {
		return 0
	}
	var logical strings.Builder
	for _, line := range lines[:n] {
		logical.WriteString(strings.TrimSuffix(strings.TrimLeft(line, " \t\f"), `\`))
	}
	match := property().FindStringSubmatch(logical.String())
	if match[1] == "bootstrap.servers" {
		if s.hasServers && (s.file == "" || s.file == Stdin) { // another client's file was pasted
			s.nextDocument()
		}
		s.hasServers = true
	}
	s.add(Entry{Key: unescape(match[1]), Value: strings.TrimSpace(unescape(match[2]))}, number)
	return n
}

func unescape(text string) string {
	return escape().ReplaceAllStringFunc(text, func(sequence string) string {
		r, _, _, err := strconv.UnquoteChar(sequence, 0)
		if err != nil || !strings.Contains("tnrfu", sequence[1:2]) {
			return sequence[1:]
		}
		return string(r)
	})
}

// logicalLength counts the first line and those that backslashes join to it.
func logicalLength(lines []string) int {
	for i, line := range lines {
		if (len(line)-len(strings.TrimRight(line, `\`)))%2 == 0 {
			return i + 1
		}
	}
	return len(lines)
}

func (s *scanner) readVariable(lines []string, number int) int {
	match := variableLine().FindStringSubmatch(lines[0])
	if match == nil {
		return 0
	}
	s.addVariable(match[1], unquote(match[2]), false, number)
	return 1
}

// addVariable also reads the settings that a variable's value holds.
func (s *scanner) addVariable(name, value string, isComputed bool, line int) {
	if name == "SPRING_APPLICATION_JSON" && strings.HasPrefix(value, "{") &&
		s.readYAML([]string{"<<: " + strings.ReplaceAll(value, "\n", " ")}, line) > 0 {
		return
	}
	value = s.takeSystemProperties(value, line)
	s.add(Entry{Key: name, Value: value, Form: Variable, IsComputed: isComputed}, line)
	if name == "KAFKA_CREATE_TOPICS" {
		for topic := range strings.SplitSeq(value, ",") {
			if parts := strings.Split(strings.TrimSpace(topic), ":"); len(parts) > 2 {
				s.topic = parts[0]
				s.addOfTopic("replication.factor", parts[2], line)
			}
		}
	}
}

var systemProperty = Pattern(`-[D-](spring\.[\w.-]+)=([^\s"']*)`)

// takeSystemProperties adds Spring's as variables, since they too outrank its files. It returns the
// rest of the text.
func (s *scanner) takeSystemProperties(text string, line int) string {
	for _, match := range systemProperty().FindAllStringSubmatch(text, -1) {
		s.add(Entry{Key: match[1], Value: match[2], Form: Variable}, line)
	}
	return systemProperty().ReplaceAllString(text, "")
}

func unquote(text string) string { return strings.Trim(text, "\"'`") }
