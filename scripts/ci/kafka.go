package main

import (
	"fmt"
	"slices"
	"strings"

	"kaenlog/scripts/testtier"
)

// kafkaChecks are `make test-kafka`.
var kafkaChecks = []step{
	{"java", "install a JDK and Maven if they are missing", (*session).installJava},
	{"start", "download Kafka, compile its drivers and start it", (*session).kafkaStarts},
	{"suites", "wire, files, repairs, lessons and tools against Kafka", (*session).kafkaSuites},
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
	{"java", "install a JDK and Maven if they are missing", (*session).installJava},
	{"start", "download Kafka, compile its drivers and start it", (*session).kafkaStarts},
	{"suites", "lessons against Kafka", (*session).kafkaLessons},
}

// clusterChecks are `make test-cluster`.
var clusterChecks = []step{
	{"java", "install a JDK and Maven if they are missing", (*session).installJava},
	{"start", "download Kafka, start a cluster and test its faults", (*session).clusterStarts},
	{"lessons", "the course's scenarios with replicas against a cluster", (*session).clusterLessons},
	{"scenarios", "Kafka-mode scenarios and incidents on a cluster", (*session).clusterScenarios},
}

// oldestJava is the oldest release that a Kafka 4 broker runs on.
const oldestJava = 17

var (
	jdk = need{"a JDK", (*session).hasJDK, []string{"default-jdk-headless"},
		fmt.Sprintf("put java and javac %d or later on the PATH", oldestJava)}
	maven = need{"Maven", onPath("mvn"), []string{"maven"}, "put mvn on the PATH"}
)

func (s *session) hasJDK() bool {
	for _, tool := range []string{"java", "javac"} {
		var name string
		var release int
		version, _ := s.ask(program(tool, "--version")) // Java 8 does not know this option
		if _, err := fmt.Sscanf(version, "%s %d", &name, &release); err != nil || release < oldestJava {
			return false
		}
	}
	return true
}

// installJava fails if it cannot install them: with everything skipped, the tier would still pass.
func (s *session) installJava() error { return s.mustInstall(jdk, maven) }

func (s *session) mustInstall(needs ...need) error {
	if missing := s.installPackages(needs...); len(missing) > 0 {
		return fmt.Errorf("%s is missing: %s", missing[0].what, missing[0].by)
	}
	return nil
}

const (
	referee      = "kaenlog/scripts/referee"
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
