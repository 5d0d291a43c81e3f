package scan

import "strings"

// What a client's log has besides Java's list of settings, for which see readLog.

var (
	clientLogHeading = Pattern(`(Producer|Consumer)Config values:|\]: Client configuration:`)
	logMessage       = Pattern(`^\S.{0,120}\b(TRACE|DEBUG|INFO|WARN|ERROR)\b|^(INFO|WARN)\b|\[thrd:`)

	// librdkafkaDump matches a line that debug=conf writes, with the client's name and its side.
	librdkafkaDump = Pattern(`CONF\W+(.*#(producer|consumer)-\d+)\W+\[thrd:\w+\]: (.*)`)
)

// readLibrdkafkaDump reads a line of the settings that differ from their defaults. The lines of
// several clients may be mixed.
//
// Source: rd_kafka_anyconf_dump_dbg in rdkafka_conf.c.
func (s *scanner) readLibrdkafkaDump(lines []string, number int) int {
	if !s.hasClientLog {
		return 0
	}
	match := librdkafkaDump().FindStringSubmatch(lines[0])
	if match == nil {
		return 0
	}
	client, text := match[1], strings.TrimSpace(match[3])
	e := Entry{Form: Logged, Side: Side(match[2]), IsOfLibrdkafka: true}
	e.Key, e.Value, _ = strings.Cut(text, " = ")
	if text == "Client configuration:" {
		s.dumps[client] = s.newBlock(Block{}, number)
		// The client must count even if all its settings are defaults.
		e.Key = map[Side]string{Producer: "value.serializer", Consumer: "value.deserializer"}[e.Side]
	} else if e.Value == "" { // the heading of a topic's settings
		return 1
	}
	outer := s.block
	s.block = s.dumps[client]
	if s.block == 0 { // the log starts in the middle, so nothing says what the rest is
		s.addFragment(text, number)
	} else {
		s.add(e, number)
	}
	s.block = outer
	return 1
}

// skipLogMessage keeps the other lines of a log from being taken for code. They name settings and
// classes, but the log has listed the values in effect.
func (s *scanner) skipLogMessage(lines []string, _ int) int {
	if s.hasClientLog && logMessage().MatchString(lines[0]) {
		return 1
	}
	return 0
}
