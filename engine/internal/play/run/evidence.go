package run

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

var (
	errBrokerLogs = message{
		"{0} is a broker, and logs prints a client's log: use describe topics or show log --on {0}",
		"{0} เป็น broker แต่ logs แสดง log ของ client ให้ใช้ describe topics หรือ show log --on {0}"}
	errNoClients = message{
		"no client has a log yet: start one with producer NAME or consumer NAME",
		"ยังไม่มี client ที่มี log ให้เริ่มด้วย producer NAME หรือ consumer NAME"}
	errUnknownClient = message{
		"there is no producer or consumer named {0}: use one of {1}",
		"ไม่มี producer หรือ consumer ชื่อ {0} ให้เลือกจาก {1}"}
)

func (s *runner) describe(c *command) *Error {
	if c.Get("argument").Text == "groups" {
		s.out.DescribeGroups()
	} else {
		s.out.DescribeTopics()
	}
	return nil
}

func (s *kafkaMode) canPrintLogs(c *command, _ *model.Log) *Error {
	name := c.Get("NAME").Text
	clients := s.names("client")
	switch {
	case slices.Contains(clients, name):
		return nil
	case s.model.Broker(name) != nil:
		return s.impossible(c, errBrokerLogs, name)
	case len(clients) == 0:
		return s.impossible(c, errNoClients)
	}
	return s.impossible(c, errUnknownClient, name, syntax.Brief(strings.Join(clients, ", ")))
}

func (s *kafkaMode) printLogs(c *command) *Error {
	s.out.Logs(c.Get("NAME").Text)
	return nil
}
