package main

import "errors"

// clientsDir holds the drivers of the Go clients, a module of its own.
const clientsDir = "scripts/check/clients"

// groupChecks are `make test-groups`.
var groupChecks = []step{
	{"tools", "check Java, and install kcat, kafka-python and pip", (*session).installGroupTools},
	{"npm", "install the development tools of site/", (*session).installNpm},
	{"clients", "seven clients' group consumers, three with both protocols", (*session).groupClients},
	{"kills", "groups of both protocols read 100,000 records through 20 kills", (*session).groupKills},
}

// transactionChecks are `make test-transactions`.
var transactionChecks = []step{
	{"tools", "check Java, and install the Python clients", (*session).installTransactionTools},
	{"clients", "the transactional producers of three clients", (*session).transactionClients},
	{"streams", "Kafka Streams counts words through 20 kills", (*session).streamsKills},
}

func (s *session) installTransactionTools() error {
	return errors.Join(s.checkJava(), s.mustInstall(kafkaPython))
}

func (s *session) transactionClients() error {
	return s.withClients("all", "-v", "-run=^TestClientsRunTransactions")
}

func (s *session) streamsKills() error {
	return s.inFullTier().withClients("all", "-v", "-run=^TestStreams")
}

// clientsPip is pip in the Python that has the system's clients, which may not be the default one.
var clientsPip = need{"pip", (*session).hasClientsPip, []string{"python3-pip"},
	"install pip for the Python that has kafka-python"}

func (s *session) hasClientsPip() bool {
	python := s.python()
	if python == "" {
		return false
	}
	_, err := s.ask(program(python, "-c", "import pip"))
	return err == nil
}

// installGroupTools fails if one is missing: the run would pass without the clients.
func (s *session) installGroupTools() error {
	return errors.Join(s.checkVersions(node, npm), s.checkJava(),
		s.mustInstall(kcat, kafkaPython, clientsPip))
}

func (s *session) needClients() error {
	return errors.Join(s.require(kcat), s.require(kafkaPython), s.needNpm())
}

func (s *session) clientTests() error {
	if err := s.needClients(); err != nil {
		return err
	}
	return s.withClients("1", "-run=^TestClients")
}

// producerTests needs none of the system's clients: the test installs its own releases with pip.
func (s *session) producerTests() error {
	err := errors.Join(s.needPython(), s.needNpm())
	if err != nil {
		return err
	}
	test := program("go", "test", "./scripts/klog", "-vet=off", "-count=1",
		"-run=^TestAuditReadsWhatProducersSend$")
	test.env = []string{"KLOG_TEST_CLIENTS=1", "KAFKA_PYTHON=python3"}
	return s.show(test)
}

func (s *session) groupClients() error {
	if err := s.needClients(); err != nil {
		return err
	}
	return s.withClients("all", "-v", "-run=^TestClients.*Group")
}

func (s *session) groupKills() error { return s.withClients("all", "-v", "-run=^TestGroup.*Kill") }

// javaClients runs Streams with one kill of each side.
func (s *session) javaClients() error {
	return s.withClients("all", "-run=^TestClientsConsumeInAGroup$/^java$|"+
		"^TestClientsRunTransactions$/^java-version-2$|^TestStreams")
}

// withClients runs tests of scripts/klog. They mostly wait for the clients' heartbeats and commit
// intervals, so more run at once than there are cores.
func (s *session) withClients(which string, flags ...string) error {
	return s.show(command{env: []string{"KLOG_TEST_CLIENTS=" + which, "KAFKA_PYTHON=" + s.python()},
		args: append([]string{"go", "test", "./scripts/klog", "-vet=off", "-count=1", "-parallel=4"},
			flags...)})
}
