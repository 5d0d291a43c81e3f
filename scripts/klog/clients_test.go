//go:build linux || darwin

package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// These tests need kcat, kafka-python, kafkajs and @platformatic/kafka, so the runner's full tier
// turns them on.
func needClients(t *testing.T) {
	if os.Getenv("KLOG_TEST_CLIENTS") == "" {
		t.Skip("run: go run ./scripts/ci -all -only tools,npm,clients")
	}
}

// allClients reports whether to add the slow tests, as make test-groups and make test-transactions
// do: Java, the Go clients' groups and 20 kills.
func allClients() bool { return os.Getenv("KLOG_TEST_CLIENTS") == "all" }

func python() string { return cmp.Or(os.Getenv("KAFKA_PYTHON"), "python3") }

// shell runs commands that are written for the default address against b.
func (b *liveBroker) shell(t *testing.T, script string) (stdout, stderr string, err error) {
	t.Helper()
	modules, _ := filepath.Abs("../../site/node_modules")
	script = strings.NewReplacer("127.0.0.1:9092", b.addr,
		"python3 ", python()+" ").Replace(script)
	cmd := exec.CommandContext(within(t), "sh", "-ec", script)
	var out, errs strings.Builder
	cmd.Dir, cmd.Stdout, cmd.Stderr = cmp.Or(b.cmd.Dir, t.TempDir()), &out, &errs
	cmd.Env = append(os.Environ(), "NODE_PATH="+modules, "VALUE="+compressible)
	err = cmd.Run()
	return out.String(), errs.String(), err
}

const (
	kcat = `echo "$VALUE" | kcat -b 127.0.0.1:9092 -t t -P OPTION
kcat -b 127.0.0.1:9092 -t t -C -e`
	kafkaPython = `python3 -c '
import kafka, os
producer = kafka.KafkaProducer(bootstrap_servers="127.0.0.1:9092", OPTION)
producer.send("t", os.environ["VALUE"].encode()).get()
consumer = kafka.KafkaConsumer("t", bootstrap_servers="127.0.0.1:9092",
    auto_offset_reset="earliest")
print(next(consumer).value.decode())'`
	kafkajs = `node -e '
const producer = new (require("kafkajs").Kafka)({ brokers: ["127.0.0.1:9092"] }).producer();
producer.connect()
  .then(() => producer.send({ topic: "t", messages: [{ value: process.env.VALUE }], OPTION }))
  .then(() => producer.disconnect())' >&2
kcat -b 127.0.0.1:9092 -t t -C -e`
	// It is an ES module, and import does not search NODE_PATH.
	platformatic = `cd "$NODE_PATH/.."
node --input-type=module -e '
import { Producer } from "@platformatic/kafka";
const producer = new Producer({ clientId: "c", bootstrapBrokers: ["127.0.0.1:9092"],
  autocreateTopics: true, OPTION });
await producer.send({ messages: [{ topic: "t", value: Buffer.from(process.env.VALUE) }] });
await producer.close()' >&2
kcat -b 127.0.0.1:9092 -t t -C -e`
)

func TestClientsProduceAndConsumeWithEachCodec(t *testing.T) {
	needClients(t)
	type run struct{ script, option, codec string }
	runs := map[string]run{"kcat": {kcat, "", "none"}, "kafka-python": {kafkaPython, "", "none"},
		"kafkajs": {kafkajs, "", "none"}, "kafkajs gzip": {kafkajs, "compression: 1", "gzip"},
		"platformatic":            {platformatic, "", "none"},
		"platformatic idempotent": {platformatic, "idempotent: true", "none"}}
	for _, codec := range []string{"gzip", "snappy", "lz4", "zstd"} {
		runs["kcat "+codec] = run{kcat, "-z " + codec, codec}
		runs["kafka-python "+codec] = run{kafkaPython, `compression_type="` + codec + `"`, codec}
		runs["platformatic "+codec] = run{platformatic, `compression: "` + codec + `"`, codec}
	}
	for name, r := range runs {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			b := serveBroker(t, "--dir", dir)
			out, errs, err := b.shell(t, strings.Replace(r.script, "OPTION", r.option, 1))
			if log := b.stop(t); err != nil || out != compressible+"\n" || strings.Contains(log, "klog:") {
				t.Fatalf("%v: %s%s%s", err, out, errs, log)
			}
			wantCodec(t, dir, "t", r.codec)
			wantVerified(t, dir)
		})
	}
}

var (
	codeBlock  = regexp.MustCompile("(?s)```(\\w*)\n(.*?)```\n")
	ellipsis   = regexp.MustCompile(` ?… ?`)
	producerID = regexp.MustCompile(`\d{16}`)
)

// A block that starts with "klog serve" starts a broker, and the command blocks after it use
// that one. Each text block must be part of what they or the broker print; "…" matches anything.
func TestClientsPrintWhatTheChaptersAndTheManualShow(t *testing.T) {
	needClients(t)
	for _, heading := range []string{"## Watch a retry", "## Faults"} {
		t.Run(heading, func(t *testing.T) {
			t.Parallel()
			followSection(t, manualSection(t, "serve.md", heading))
		})
	}
	for _, page := range []string{
		"site/content/en/03-produce.md", "site/content/th/03-produce.md",
		"site/content/en/07-idem.md", "site/content/th/07-idem.md"} {
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile("../../" + page)
			first := regexp.MustCompile("```\\w*\nklog serve").FindIndex(text)
			if first == nil {
				t.Fatal("it does not start klog serve", err)
			}
			section, _, _ := strings.Cut(string(text[first[0]:]), "\n## ")
			followSection(t, section)
		})
	}
}

func followSection(t *testing.T, section string) {
	var b *liveBroker
	var printed string
	var shown []string
	dir := t.TempDir()
	check := func() {
		printed = producerID.ReplaceAllString(printed+b.stop(t), "ID")
		for _, block := range shown {
			block = strings.ReplaceAll(producerID.ReplaceAllString(block, "ID"), "127.0.0.1:9092", b.addr)
			pattern := ellipsis.ReplaceAllString(regexp.QuoteMeta(block), ".*")
			if !regexp.MustCompile(pattern).MatchString(printed) {
				t.Errorf("the page shows\n%sbut the output is\n%s", block, printed)
			}
		}
	}
	for _, block := range codeBlock.FindAllStringSubmatch(section, -1) {
		switch body := block[2]; {
		case strings.HasPrefix(body, "klog serve"):
			if b != nil {
				check()
			}
			cmd := exec.CommandContext(t.Context(), "klog",
				append(strings.Fields(body)[1:], "--addr", "127.0.0.1:0")...)
			cmd.Dir = dir
			b, printed, shown = startBroker(t, cmd), "", nil
		case block[1] != "text":
			out, errs, err := b.shell(t, body)
			if printed += out; err != nil {
				t.Fatalf("%s%v: %s", body, err, errs)
			}
		default:
			shown = append(shown, body)
		}
	}
	if check(); len(shown) == 0 {
		t.Error("the section shows no output")
	}
}
