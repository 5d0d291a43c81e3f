package compat

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/testtier"
)

// auditFiles have settings whose verdicts follow from how Kafka behaves, and not from the search.
var auditFiles = map[string]string{
	"risky.properties":   "acks=1\nreplication.factor=3\nauto.offset.reset=latest\n",
	"twice.properties":   "acks=0\nacks=1\n",
	"refused.properties": "acks=1\nenable.idempotence=true\n",
	"topics.txt": `
Topic: orders  PartitionCount: 1  ReplicationFactor: 3  Configs: min.insync.replicas=2
Topic: bills  PartitionCount: 1  ReplicationFactor: 1  Configs: min.insync.replicas=1
`,
	"unknown.properties":  "acks=${ACKS}\nreplication.factor=3\nmin.insync.replicas=2\n",
	"careful.properties":  "acks=all\nreplication.factor=3\nmin.insync.replicas=2\n",
	"protocol.properties": "group.id=cooks\ngroup.protocol=consumer\nauto.offset.reset=earliest\n",
	"prose.txt":           "There is no setting here.\n",
}

// auditClients are the values of --client other than java, spring and librdkafka.
var auditClients = []string{"spring-cloud-stream", "smallrye", "connect", "sarama", "kafka-go",
	"franz-go", "kafkajs", "kafka-python", "aiokafka"}

// The record has the audit's exit statuses, defaults, and JSON names and types; cli.txt has its
// flags. Its counts, scripts and wording may improve, and so may which problems it finds.
func TestAuditIsCompatible_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	dir := t.TempDir()
	for name, text := range auditFiles {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	var f facts
	help, _ := k.run(t, "", "audit --help")
	for _, flag := range []string{"--faults", "--lang", "--format"} {
		f.add("help: %s defaults to %s", flag, matches(`  `+flag+` .* default (\w+)`, help))
	}
	for _, args := range []string{
		"risky.properties --faults 1 --remedies --format json",
		"risky.properties --faults 1 --fail-on lost",
		"risky.properties --faults 0 --fail-on lost,duplicated,reordered",
		"risky.properties --faults 0 --lang th --format text",
		"--set replication.factor=1 --faults 1 --fail-on skipped,repeated,unavailable",
		"- --faults 0 --client java --format json",
		"- --faults 0 --client spring --format json",
		"- --faults 0 --client librdkafka --format json",
		"twice.properties topics.txt --set topic=orders --set linger.ms=1 --faults 0 --format json",
		"refused.properties --format json", "prose.txt", "missing", "--help", "--faults 0",
		"- --faults 4", "- --client other", "- --fail-on other", "- --set acks", "- --lang xx",
		"- --format xml", "- --no-such-flag",
		"unknown.properties --faults 1 --fail-on lost",
		"unknown.properties --faults 1 --fail-on lost --strict --format json",
		"unknown.properties --faults 1 --fail-on lost --strict --set acks=all",
		"unknown.properties --faults 1 --strict",
		"careful.properties --faults 1 --fail-on lost --strict",
		"careful.properties --faults 1 --fail-on lost --strict --set acks=1",
		"risky.properties --faults 1 --fail-on lost --strict --set acks=all " +
			"--set min.insync.replicas=2",
		"- --faults 1 --fail-on lost", "- --faults 1 --fail-on lost --strict",
		"careful.properties --faults 0 --fail-on failed",
		"protocol.properties --faults 0 --format json",
	} {
		out, status := k.pipe(t, []byte("acks=all\n"), dir, "audit "+args)
		f.add("klog audit %s: exit status %d", args, status)
		if strings.HasSuffix(args, "--format json") {
			f = append(f, auditFields(t, out)...)
		}
	}
	for _, client := range auditClients {
		args := "--set acks=all --faults 0 --client " + client
		_, status := k.run(t, dir, "audit "+args)
		f.add("klog audit %s: exit status %d", args, status)
	}
	requireReleased(t, "audit.txt", f)
}

var problemID = regexp.MustCompile(`\.problems\.\w+`)

// auditFields lists the fields of a report, and the names by which a program looks things up.
// All problems share their fields, because each has only some unless it is found.
func auditFields(t *testing.T, report []byte) (f facts) {
	for _, field := range withoutNulls(jsonFields(t, "audit", report)) {
		f = append(f, problemID.ReplaceAllString(field, ".problems.ID"))
	}
	var parsed struct {
		Client   string
		Problems map[string]struct{ Group string }
		Settings map[string]struct{ Source string }
	}
	check(t, json.Unmarshal(report, &parsed))
	f.add("client %s", parsed.Client)
	for id, problem := range parsed.Problems {
		f.add("problem %s", id)
		if problem.Group != "" {
			f.add("group %s", problem.Group)
		}
	}
	for _, setting := range parsed.Settings {
		f.add("source %s", setting.Source)
	}
	return f
}
