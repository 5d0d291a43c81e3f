package main

import (
	"fmt"
	"slices"
	"strings"

	"kaenlog/scripts/check/testtier"
)

// kafkaChecks are `make test-kafka`.
var kafkaChecks = []step{
	{"java", "check the versions of the JDK and Maven", (*session).checkJava},
	{"start", "download Kafka, compile its drivers and start it", (*session).kafkaStarts},
	{"suites", "wire, frames, files, repairs, lessons and tools on Kafka", (*session).kafkaSuites},
	{"consumer", "Java's consumer, transactions and Streams against klog serve",
		(*session).javaClients},
	{"programs", "lint the lessons' Java programs, and run them against klog serve",
		(*session).javaPrograms},
	{"on-kafka", "the lessons' programs that need no fault, against Kafka",
		(*session).programsOnKafka},
}

// newerKafkaChecks are `make test-kafka` on the newer release. The other suites compare the
// reference's bytes, API versions and tool output.
var newerKafkaChecks = []step{
	{"java", "check the versions of the JDK and Maven", (*session).checkJava},
	{"start", "download Kafka, compile its drivers and start it", (*session).kafkaStarts},
	{"suites", "lessons against Kafka", (*session).kafkaLessons},
}

// clusterChecks are `make test-cluster`.
var clusterChecks = []step{
	{"java", "check the versions of the JDK and Maven", (*session).checkJava},
	{"start", "download Kafka, start a cluster and test its faults", (*session).clusterStarts},
	{"lessons", "the course's scenarios with replicas against a cluster", (*session).clusterLessons},
	{"scenarios", "Kafka-mode scenarios and incidents on a cluster", (*session).clusterScenarios},
}

func (s *session) mustInstall(needs ...need) error {
	if missing := s.installPackages(needs...); len(missing) > 0 {
		return fmt.Errorf("%s is missing: %s", missing[0].what, missing[0].by)
	}
	return nil
}

const (
	referee      = "kaenlog/scripts/check/referee"
	clusterSuite = referee + "/cluster"
	clusterTests = "OnACluster$" // those of other packages that need a cluster
)

// kafkaStarts runs alone, so that only one process downloads the jars.
func (s *session) kafkaStarts() error { return s.withKafka("-skip="+clusterTests, referee) }

func (s *session) kafkaSuites() error {
	list, err := s.ask(program("go", "list", referee+"/..."))
	if err != nil {
		return err
	}
	return s.withKafka("-skip="+clusterTests, slices.DeleteFunc(strings.Fields(list),
		func(p string) bool { return p == referee || p == clusterSuite })...)
}

func (s *session) kafkaLessons() error {
	return s.withKafka("-skip="+clusterTests, referee+"/lessons")
}

func (s *session) clusterStarts() error { return s.withKafka("-run="+clusterTests, referee) }

func (s *session) clusterLessons() error {
	return s.withKafka("-run="+clusterTests, referee+"/lessons")
}

func (s *session) clusterScenarios() error { return s.withKafka("-timeout=90m", clusterSuite) }

func (s *session) withKafka(flag string, packages ...string) error {
	return s.show(command{env: []string{"REAL_KAFKA=1", testtier.Full.Env()},
		args: append([]string{"go", "test", "-vet=off", "-count=1", flag}, packages...)})
}
