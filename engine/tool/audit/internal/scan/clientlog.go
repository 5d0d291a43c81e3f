package scan

import (
	"cmp"
	"strings"
)

// What a client's log has besides Java's list of settings, for which see readLog.

var (
	clientLogHeading = Pattern(`(Producer|Consumer)Config values:|\]: Client configuration:`)
	logMessage       = Pattern(`^\S.{0,120}\b(TRACE|DEBUG|INFO|WARN|ERROR)\b|^(INFO|WARN)\b|\[thrd:`)

	librdkafkaName    = Pattern(`[\w.-]*#(producer|consumer)-\d+`)
	librdkafkaStart   = Pattern(`\[thrd:\w+\]: librdkafka v.* initialized`)
	librdkafkaHeading = Pattern(`\[thrd:\w+\]: (Client|Topic \S+) configuration`)
	librdkafkaSetting = Pattern(`\[thrd:\w+\]: +([\w.]+) = ([^"']*)`) // a logger may quote the line
)

// librdkafkaLog is what the earlier lines of a file have said about its clients.
type librdkafkaLog struct {
	blocks   map[string]int  // by the client's name
	starting string          // the client that is listing its settings
	isListed map[string]bool // by NAME=VALUE
}

func newLibrdkafkaLog() librdkafkaLog {
	return librdkafkaLog{blocks: map[string]int{}, isListed: map[string]bool{}}
}

// readLibrdkafkaLog reads a line that debug=conf writes. These list the settings that differ from
// their defaults. The lines of several clients may be mixed, and the loggers of some bindings name
// the client only when it starts.
//
// Source: rd_kafka_anyconf_dump_dbg in rdkafka_conf.c.
func (s *scanner) readLibrdkafkaLog(lines []string, number int) int {
	line, log := lines[0], &s.librdkafka
	if !s.hasClientLog || !strings.Contains(line, "[thrd:") {
		return 0
	}
	client := cmp.Or(librdkafkaName().FindString(line), log.starting)
	heading := librdkafkaHeading().FindStringSubmatch(line)
	setting := librdkafkaSetting().FindStringSubmatch(line)
	switch {
	case librdkafkaStart().MatchString(line):
		log.starting = client
	case heading != nil && heading[1] == "Client" && client != "":
		log.blocks[client] = s.newBlock(Block{}, number)
		// The client must count even if all its settings are defaults.
		marker := map[Side]string{Producer: "value.serializer", Consumer: "value.deserializer"}
		s.addOfLibrdkafka(client, marker[librdkafkaSide(client)], "", number)
	case heading != nil: // a topic's list comes later, and may be that of any client
		log.starting = ""
	case setting != nil:
		s.addOfLibrdkafka(client, setting[1], strings.TrimSpace(setting[2]), number)
	default:
		return 0
	}
	return 1
}

func librdkafkaSide(client string) Side {
	return Side(librdkafkaName().FindStringSubmatch(client)[1])
}

// addOfLibrdkafka leaves a setting unread if the log does not show its client's start, unless it
// only repeats one that was read.
func (s *scanner) addOfLibrdkafka(client, key, value string, number int) {
	log, pair := &s.librdkafka, key+"="+value
	if log.blocks[client] == 0 {
		if !log.isListed[pair] {
			s.addFragment(pair, number)
		}
		return
	}
	log.isListed[pair] = true
	outer := s.block
	s.block = log.blocks[client]
	s.add(Entry{Key: key, Value: value, Form: Logged, Side: librdkafkaSide(client),
		IsOfLibrdkafka: true}, number)
	s.block = outer
}

// skipLogMessage keeps the other lines of a log from being taken for code. They name settings and
// classes, but the log has listed the values in effect. A line that may be part of such a list, in
// a form that no reader knows, stays unread.
func (s *scanner) skipLogMessage(lines []string, number int) int {
	if !s.hasClientLog || !logMessage().MatchString(lines[0]) {
		return 0
	}
	if strings.Contains(lines[0], " = ") {
		s.addFragment(lines[0], number)
	}
	return 1
}
