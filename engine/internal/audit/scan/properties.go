package scan

import (
	"strings"

	"github.com/magiconair/properties"
)

var (
	propertyStart = Pattern(`^\s*([%\w][\w.\-\[\]\\]*)(\s*[=:]|\s+(\S+\s*$|.*\\$))`)
	// likeCode matches a call, a literal object, or a line that is plainly part of a statement.
	likeCode = Pattern(`^[^$#]*(\w\(|[\s=][{(\[])|^\s*(\w+\[|import |require )|` +
		`^\s*\w+(\b[^.]*[,:]|\s.*;)\s*(#.*|//.*)?$`)

	variableName = Pattern(`^[A-Z][A-Z0-9]*(_[A-Z0-9_]*)?$`)
	variableLine = Pattern(
		`^\s*(?:export\s+|ENV\s+|set\s+|\$env:)?([A-Z][A-Z0-9_]*)\s*=\s*` +
			`("[^"]*"|'[^']*'|\$[^#]*?|[^\s({\[,]*)(?:\s+#.*|\s*\\?)$`)
)

// readProperty gives the library one logical line at a time, since it reports no line numbers.
func (s *scanner) readProperty(lines []string, number int) int {
	if !propertyStart().MatchString(lines[0]) {
		return 0
	}
	n := logicalLength(lines)
	if n == 1 && likeCode().MatchString(lines[0]) {
		return 0
	}
	loader := properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}
	parsed, err := loader.LoadBytes([]byte(strings.Join(lines[:n], "\n") + "\n"))
	if err != nil {
		s.add(Entry{Key: propertyStart().FindStringSubmatch(lines[0])[1], IsComputed: true}, number)
		return n
	}
	for _, key := range parsed.Keys() {
		s.add(Entry{Key: key, Value: strings.TrimSpace(parsed.GetString(key, ""))}, number)
	}
	return n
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
	s.add(Entry{Key: name, Value: value, Form: Variable, IsComputed: isComputed}, line)
	s.addSystemProperties(value, line)
	switch name {
	case "SPRING_APPLICATION_JSON":
		s.readYAML([]string{"<<: " + strings.ReplaceAll(value, "\n", " ")}, line)
	case "KAFKA_CREATE_TOPICS":
		for topic := range strings.SplitSeq(value, ",") {
			if parts := strings.Split(strings.TrimSpace(topic), ":"); len(parts) > 2 {
				s.topic = parts[0]
				s.addOfTopic("replication.factor", parts[2], line)
			}
		}
	}
}

var systemProperty = Pattern(`-[D-](spring\.[\w.-]+)=([^\s"']*)`)

// addSystemProperties adds Spring's as variables, since they too outrank its files.
func (s *scanner) addSystemProperties(text string, line int) {
	for _, match := range systemProperty().FindAllStringSubmatch(text, -1) {
		s.add(Entry{Key: match[1], Value: match[2], Form: Variable}, line)
	}
}

func unquote(text string) string { return strings.Trim(text, "\"'`") }
