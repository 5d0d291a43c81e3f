package scan

import (
	"cmp"
	"strconv"
	"strings"
)

var (
	logHeading = Pattern(`(\w+Config) values:\s*$`)
	logLine    = Pattern(`(?:^|[\s|])([a-z][a-z0-9.]*) =(?: (.*))?$`)

	classSides = map[string]Side{"ProducerConfig": Producer, "ConsumerConfig": Consumer,
		"KafkaConfig": Broker, "TopicConfig": Topic, "AdminClientConfig": Other, "StreamsConfig": Other}
)

// readLog reads the settings that a Java client or a broker logs, behind any prefix.
func (s *scanner) readLog(lines []string, number int) int {
	if strings.Contains(lines[0], `Config values: \n`) { // in a JSON string
		entries, fragments := len(s.Entries), len(s.Fragments)
		inner := strings.Split(strings.ReplaceAll(lines[0], `\t`, "\t"), `\n`)
		read := s.readLog(inner, number)
		s.addFragment(strings.Join(inner[read:], " "), number)
		for i := entries; i < len(s.Entries); i++ {
			s.Entries[i].Line = number
		}
		for i := fragments; i < len(s.Fragments); i++ {
			s.Fragments[i].Line = number
		}
		return 1
	}
	heading := logHeading().FindStringSubmatch(lines[0])
	if heading == nil {
		return 0
	}
	defer s.enterBlock(number)()
	side, read := cmp.Or(classSides[heading[1]], Other), 1
	for i := 1; i < len(lines) && !logHeading().MatchString(lines[i]); i++ {
		match := logLine().FindStringSubmatch(lines[i])
		// After a gap, such as a line of another process, only an indented setting belongs to it.
		if match != nil && (i == read || strings.Contains(lines[i], "\t"+match[1])) {
			s.add(Entry{Key: match[1], Value: strings.TrimSpace(match[2]), Form: Logged, Side: side},
				number+i)
			for gap := read; gap < i; gap++ {
				s.addFragment(lines[gap], number+gap)
			}
			read = i + 1
		} else if i-read == maxLogGap {
			break
		}
	}
	return read
}

const maxLogGap = 3

var (
	description = Pattern(`^\s*(Topic|PartitionCount|ReplicationFactor|Configs):|` +
		`^\s*(Dynamic c|All c|Default c|C)onfigs for |^\s*[\w.]+=.* sensitive=(true|false)`)
	describedTopic    = Pattern(`(?:Topic:\s*|onfigs for topic '?)([\w.-]+)`)
	describedFactor   = Pattern(`ReplicationFactor:\s*(\d+)\s*($|[A-Z]\w+:)`)
	describedReplicas = Pattern(`Partition:.*?\sReplicas:\s*([\d,]+)`)
	describedField    = Pattern(`Topic:\s*\S+|Partition:.*?\sReplicas:\s*[\d,]+|ing Replicas:`)
	describedPair     = Pattern(`(?:^|[\s,:])([a-z][a-z0-9.]*)=(delete,compact|[^\s,]*)`)
)

// readDescription reads a line that kafka-topics or kafka-configs prints.
func (s *scanner) readDescription(lines []string, number int) int {
	if !description().MatchString(lines[0]) || strings.HasSuffix(lines[0], ",") {
		return 0
	}
	line, _, _ := strings.Cut(lines[0], " sensitive=") // the synonyms after it are overridden
	last := s.topic
	if match := describedTopic().FindStringSubmatch(line); match != nil {
		s.topic = match[1]
	} else if strings.Contains(line, "onfigs for ") {
		s.topic = ""
	}
	if match := describedFactor().FindStringSubmatch(line); match != nil {
		s.addOfTopic("replication.factor", match[1], number)
		line = strings.Replace(line, match[0], match[2], 1)
	} else if match := describedReplicas().FindStringSubmatch(line); match != nil && s.topic != last {
		s.addOfTopic("replication.factor", strconv.Itoa(strings.Count(match[1], ",")+1), number)
	}
	s.addFragment(describedField().ReplaceAllString(s.takePairs(line, number), ""), number)
	return 1
}

// takePairs adds each NAME=VALUE, and returns the rest of the text.
func (s *scanner) takePairs(text string, number int) string {
	for _, match := range describedPair().FindAllStringSubmatch(text, -1) {
		s.addOfTopic(match[1], match[2], number)
	}
	return describedPair().ReplaceAllString(text, "")
}

func (s *scanner) addOfTopic(key, value string, number int) {
	e := Entry{Key: key, Value: value, Form: Tool, Side: Topic, Topic: s.topic}
	if s.topic == "" && key != "replication.factor" {
		e.Side = Broker
	}
	s.add(e, number)
}
