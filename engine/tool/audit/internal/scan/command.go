package scan

import (
	"strings"
)

var (
	command = Pattern(
		`\b(kafka-(topics|configs|console-\w+)|docker run)\b|^\W*java -|^\s*-[D-]spring\.`)
	commandEnd   = Pattern(`&&|\|\||;`)
	commandTopic = Pattern(`(?:--topic|topics\s+--entity-name)[\s=]+["']?([\w.${}-]+)`)
	commandFlag  = Pattern(`\s--?(replication-factor|(?:add-|delete-)?config|e|env|env-file|` +
		`producer\.config|request-required-acks|` +
		`(?:producer|consumer)-property)[\s=]+(\S+)(\s+(?:[\w?*+/]|-\s))?`)
)

// readCommand reads the arguments of Kafka's tools, of docker run and of java.
func (s *scanner) readCommand(lines []string, number int) int {
	if !command().MatchString(lines[0]) || strings.HasPrefix(strings.TrimSpace(lines[0]), "//") {
		return 0
	}
	n := logicalLength(lines)
	for _, text := range commandEnd().Split(strings.Join(lines[:n], "\n"), -1) {
		leave := s.enterBlock(number)
		s.topic = ""
		if match := commandTopic().FindStringSubmatch(strings.ReplaceAll(text, `\`, "")); match != nil {
			s.topic = match[1]
		}
		for i, line := range strings.Split(text, "\n") {
			line = s.takeSystemProperties(line, number+i)
			s.addFragment(commandFlag().ReplaceAllString(" "+line, "$3"), number+i)
			for _, match := range commandFlag().FindAllStringSubmatch(" "+line, -1) {
				if match[1] == "replication-factor" && match[3] != "" && !strings.Contains(line, " 2>") {
					match[2] = unknownValue // more than a number follows
				}
				s.addFlag(match[1], unquote(match[2]), number+i)
			}
		}
		leave()
		number += strings.Count(text, "\n")
	}
	return n
}

func (s *scanner) addFlag(flag, argument string, line int) {
	switch key, value, _ := strings.Cut(argument, "="); flag {
	case "replication-factor":
		s.addOfTopic("replication.factor", argument, line)
	case "config", "add-config":
		s.addFragment(s.takePairs(argument, line), line)
	case "delete-config":
		for name := range strings.SplitSeq(argument, ",") {
			s.addOfTopic(name, unknownValue, line)
		}
	case "e", "env":
		s.addVariable(key, unquote(value), false, line)
	case "env-file":
		s.add(Entry{Key: "env_file", Value: argument, Form: Tool}, line)
	case "producer.config": // a file that we cannot open
		s.add(Entry{Key: "acks", IsComputed: true, Form: Tool, Side: Producer}, line)
	case "request-required-acks":
		s.add(Entry{Key: "acks", Value: argument, Form: Tool, Side: Producer}, line)
	default:
		side := Side(strings.TrimSuffix(flag, "-property"))
		s.add(Entry{Key: key, Value: unquote(value), Form: Tool, Side: side}, line)
	}
}
