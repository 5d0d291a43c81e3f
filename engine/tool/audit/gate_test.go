package audit

import (
	"io"
	"strconv"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

const (
	gate        = "--fail-on lost "
	assumeTopic = "--assume replication.factor=3 --assume min.insync.replicas=2 "

	carefulTopic = "replication.factor=3\nmin.insync.replicas=2\n"
	oneReplica   = "kind: KafkaTopic\nspec:\n  replicas: 1"
	newSarama    = "c := sarama.NewConfig()\nc.Producer.Return.Successes = true\n"
)

// gateCase is an audit with one fault. Its text has files between lines of "==", named 1, 2 and so
// on. want is in the report's first screen, or in standard error.
type gateCase struct {
	text, flags string
	exit        int
	want        string
}

func (c gateCase) check(t *testing.T) (output string) {
	t.Helper()
	args, texts := strings.Fields("--faults 1 "+c.flags), map[string]string{}
	for i, text := range strings.Split(c.text, "\n==\n") {
		name := strconv.Itoa(i + 1)
		args, texts[name] = append(args, name), text
	}
	r := Command(func(name string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(texts[name])), nil
	}).Run(args)
	lines := strings.Split(string(r.Stdout), "\n")
	screen := strings.Join(lines[:min(len(lines), 24)], "\n") + "\n" + r.Stderr
	output = string(r.Stdout) + r.Stderr
	if r.Exit != c.exit || !strings.Contains(screen, c.want) || strings.Contains(output, "SECRET") {
		t.Errorf("%+v: exit %d\n%s", c, r.Exit, screen)
	}
	return output
}

func checkGates(t *testing.T, cases []gateCase) {
	t.Helper()
	for _, c := range cases {
		c.check(t)
	}
}

func TestOnlyAnOverrideHidesATopicWithOneReplica(t *testing.T) {
	checkGates(t, []gateCase{
		{oneReplica, gate + assumeTopic, 1, "found lost"},
		{oneReplica, gate + assumeTopic + "--set replication.factor=3", 0,
			"1:3: Your override replication.factor=3 hides the riskier value 1"},
	})
}

func TestAnAssumptionFillsInGapsAndHidesNoRisk(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const (
		all      = gate + assumeTopic + "--assume acks=all "
		broker   = "services:\n  a:\n    image: apache/kafka\n"
		pool     = "kind: KafkaNodePool\nspec:\n  roles: [broker]\n  replicas: "
		profiles = "spring.kafka.producer.acks=all\n#---\n" +
			"spring.config.activate.on-profile=fast\nspring.kafka.producer.acks=0"
	)
	checkGates(t, []gateCase{
		{"linger.ms=1", all, 0, "no way to lose a record."},
		{"acks=${SECRET}", all, 0, "we used your assumption acks=all"},
		{"kafka.producer.acks=all", all, 0, "we used your assumption"},
		{"linger.ms=1", all + "--assume acks=1", 1, "found lost"},
		{"acks=all", all + "--assume acks=1", 0, "no way"},
		{"acks=1", all, 1, "does not replace the riskier value 1"},
		{"acks=SECRET", all, 1, "would refuse"},
		{"SECRET", all, 1, "no setting was recognised"},
		{newSarama, all, 1, "found lost"},
		{newSarama, all + "--set acks=all", 0, "hides the riskier value 1"},
		{broker, all, 1, "found lost"},
		{broker + "  b:\n    image: apache/kafka", all + "--fail-on unavailable", 1, "found unavailable"},
		{"p.put(\"acks\", \"all\");\nif (x) p.put(\"acks\", \"0\");", all, 1, "This line has 0"},
		{"A_REPLICATION_FACTOR=$X\nB_REPLICATION_FACTOR=1\nacks=all", all, 1, "This line has 1"},
		{`kafka.producer.acks="0"`, all, 1, "does not replace the riskier value 0"},
		{pool + "1", all, 1, "found lost"},
		{pool + "1\n---\n" + strings.Replace(pool, "broker", "controller", 1) + "3",
			all, 1, "found lost"},
		{pool + "1\n==\n" + pool + "2", all, 0, "These brokers do not set min.insync.replicas"},
		{"resource \"kafka_topic\" \"a\" {\n  name = \"a\"\n  replication_factor = var.prod ? 3 : 1\n}",
			all, 1, "This line has 1"},
		{`p.put("acks", isFast ? "0" : "all");`, all, 1, "This line has 0"},
		{profiles, all, 1, "This line has 0"},
		{profiles, all + "--set profile=default", 0, "no way"},
		{"auto.offset.reset=earliest",
			all + "--fail-on skipped --assume consumer.commits=before-work", 1, "found skipped"},
	})
}

func TestAFailedExportFailsTheGate(t *testing.T) {
	const beside = carefulTopic + "\n==\n"
	checkGates(t, []gateCase{
		{beside, gate, 1, "We cannot tell, because a file has no values."},
		{beside + "# a heading\n", gate, 1, "no values in 2"},
		{beside + "Error while executing topic command : Timed out", gate, 1, "no values in 2"},
		{beside, "", 0, "no values in 2 (--strict"},
		{beside, "--strict", 1, "no values in 2"},
		{beside + "terraform {\n  backend \"s3\" {}\n}", gate, 0, "We found no setting"},
	})
}

func TestAFileWithoutASettingFailsTheGateThatLacksItsClient(t *testing.T) {
	const (
		beside     = carefulTopic + "\n==\n"
		port       = "server.port=80"
		noClient   = "no client was found, and no setting in 2"
		deployment = "kind: Deployment\nspec:\n  replicas: 3"
		consumer   = "\n==\ngroup.id=cooks\nauto.offset.reset=earliest"
	)
	checkGates(t, []gateCase{
		{beside + port, gate, 1, noClient},
		{beside + port, "--faults 0", 0, "We cannot tell, because we found no client"},
		{beside + port, "--faults 0 --strict", 1, noClient},
		{beside + `{"port": 80}`, gate + "--faults 0", 1, noClient},
		{beside + deployment, gate + "--faults 0", 1, noClient},
		{beside + "server:\n  port: [80\n  host: a", gate + "--faults 0", 1, noClient},
		{beside + port + consumer, gate + "--faults 0", 1, "no producer was found"},

		{beside + port + consumer, "--faults 0 --fail-on skipped", 0, "2:1: We found no setting"},
		{beside + port + "\n==\nacks=all", gate + "--faults 0", 0, "2:1: We found no setting"},
		{beside + port, gate + "--faults 0 --assume acks=all", 0, "2:1: We found no setting"},
		{beside + "log.dirs=/data", gate + "--faults 0", 0, "No client was checked"},
	})
}

func TestCarefulSettingsPassTheRecommendedGates(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const careful = carefulTopic + "acks=all\nauto.offset.reset=earliest"
	checkGates(t, []gateCase{
		{careful, "--faults 2 --strict --fail-on lost,skipped,failed", 0, ""},
		{careful, "--strict --fail-on duplicated,reordered,unavailable", 0, ""},
		{careful, "--faults 2 --fail-on duplicated,reordered", 1, "careful settings fail this"},
	})
}

func TestAnUndecidedProblemIsNotAlsoFound(t *testing.T) {
	testtier.Require(t, testtier.CI)
	out := gateCase{"acks=all", "--faults 2 --fail-on lost", 1, "cannot tell: lost"}.check(t)
	if strings.Contains(out, "found lost") || strings.Contains(out, "(lost): yes") {
		t.Error(out)
	}
}

func TestRetriesThatMayEndBeforeAnElectionAreNotCleared(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const (
		flags     = assumeTopic + "--fail-on failed"
		asWritten = "cannot tell from source code: failed"
		sarama    = newSarama + "c.Producer.RequiredAcks = -1\nc.Producer.Retry.Max = "
	)
	checkGates(t, []gateCase{
		{sarama + "8", flags, 1, "1:4: Sarama may run out of retries (8)"},
		{sarama + "8\nc.Producer.Retry.Backoff = 2 * time.Second", flags, 1, asWritten},
		{sarama + "100", flags, 1, asWritten},
		{"w := &kafka.Writer{RequiredAcks: -1}", flags, 1, "cannot tell: failed"},
		{"w := &kafka.Writer{RequiredAcks: -1, MaxAttempts: 20}", flags, 1, asWritten},
		{"retries=8", flags, 0, ""},
	})
}

func TestARemedySparesAClientThatDoesNotNeedIt(t *testing.T) {
	out := gateCase{"retries=0\n==\nretries=50", assumeTopic, 0, "- retries=0"}.check(t)
	if strings.Contains(out, "- retries=50") {
		t.Error(out)
	}
}

func TestAnUntestedRiskChangesTheHeadlineAlsoInALink(t *testing.T) {
	for line, isRisky := range map[string]bool{
		"retention.ms=1000": true, "retention.ms=-1": false, "retention.bytes=1000": true,
		"log.retention.hours=1": true, "log.retention.hours=72": false,
		"offsets.retention.minutes=60": true, "offsets.retention.minutes=10080": false,
		"KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1":       true,
		"offsets.topic.replication.factor=3":             false,
		"Topic: __consumer_offsets ReplicationFactor: 1": true,
	} {
		s, err := readPaste([]byte(carefulTopic+line), nil)
		if err != nil {
			t.Fatal(err)
		}
		link, _ := s.Link()
		for _, text := range []string{carefulTopic + line, strings.Join(link, "\n")} {
			out := gateCase{text, gate + "--faults 0", 0, ""}.check(t)
			if strings.Contains(out, "data? Possibly") != isRisky {
				t.Errorf("%q gives %s", text, out)
			}
		}
	}
}

func TestAWarningAboutManyLinesIsPrintedOnce(t *testing.T) {
	text := "linger.ms=1\n" + strings.Repeat("use(acks)\n", 15)
	out := gateCase{text, "--faults 0", 0, "1:2, 1:3, 1:4 and 12 more: This line names"}.check(t)
	if strings.Count(out, "This line names") != 1 {
		t.Error(out)
	}
}

func TestAQuestionQuotesItsLineWithoutSecrets(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for line, quote := range map[string]string{
		"acks=${KAFKA_ACKS}":                         "acks=${KAFKA_ACKS}",
		"acks=${SECRET}":                             "acks=${…",
		"p.put(ACKS_CONFIG, cfg.getAcks());":         "…ACKS_CONFIG, cfg.getAcks());",
		"url=b?password=kafka&acks=1&password=kafka": "…acks=1&…",
	} {
		gateCase{line + "\nlinger.ms=1", assumeTopic, 0,
			"--assume acks=VALUE\n    1:1: " + quote + "\n"}.check(t)
	}
}
