//go:build linux || darwin

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	acksSetting        = "acks"
	idempotenceSetting = "enable.idempotence"
)

func TestAuditReadsWhatProducersSend(t *testing.T) {
	if os.Getenv("KLOG_TEST_CLIENTS") == "" {
		t.Skip("run: go run ./scripts/ci -all -only tools,npm,producers")
	}
	for _, template := range producerTemplates {
		t.Run(template.file, func(t *testing.T) {
			commands := template.install(t)
			for name, c := range template.cases {
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					template.check(t, c, commands)
				})
			}
		})
	}
}

// install returns, for each release of the client, the command that runs a source file with it.
func (p producerTemplate) install(t *testing.T) (commands [][]string) {
	switch filepath.Ext(p.file) {
	case ".go":
		return [][]string{{"go", "-C", "../check/clients", "run"}}
	case ".js":
		return [][]string{{"env", "NODE_PATH=../../site/node_modules", "node"}}
	}
	for _, release := range p.releases {
		dir := t.TempDir()
		err := pipInstall(dir, release)
		if err != nil {
			t.Fatal(err)
		}
		commands = append(commands, []string{"env", "PYTHONPATH=" + dir, python()})
	}
	return commands
}

// check runs a case with each command, and compares the outcomes with the audit of its source.
func (p producerTemplate) check(t *testing.T, c producerCase, commands [][]string) {
	source := p.write(t, c)
	sent := map[string][]string{} // each setting's value in each release
	for _, command := range commands {
		b := serveBehindProxy(t, 5*time.Minute)
		b.createTopics(1, "orders")
		producer := b.startProgram(p.client, slices.Concat(command, []string{source, b.proxy.addr}))
		if c.refusal != "" {
			producer.wantFailure(c.refusal)
			continue
		}
		b.awaitProduce(producer)
		b.must(producer.finish())
		for name, value := range b.producerSettings() {
			sent[name] = append(sent[name], value)
		}
	}
	t.Log("on the wire:", sent)

	report := auditFile(t, source)
	if report.Client != p.client {
		t.Errorf("the audit's client is %q, want %q", report.Client, p.client)
	}
	if (report.Refused == "") != (c.refusal == "") {
		t.Fatalf("the audit's refusal is %q, but the client's is %q", report.Refused, c.refusal)
	}
	for name, values := range sent {
		read := report.Settings[name]
		differs := slices.Min(values) != slices.Max(values)
		switch {
		case differs != slices.Contains(c.unknown, name):
			t.Errorf("%s is %v on the wire, but the case has %v as unknown", name, values, c.unknown)
		case differs != (read.Source == "unknown"):
			t.Errorf("%s is %v on the wire, but the audit's source is %q", name, values, read.Source)
		case !differs && read.Value != values[0]:
			t.Errorf("%s is %s on the wire, but the audit reads %+v", name, values[0], read)
		}
	}
}

// write returns the path of the filled-in program, whose file name does not reveal the client.
func (p producerTemplate) write(t *testing.T, c producerCase) string {
	template, err := os.ReadFile("../check/clients/producers/" + p.file + ".tmpl")
	if err != nil {
		t.Fatal(err)
	}
	text := strings.NewReplacer("OPTIONS", c.options, "LATER", c.later).Replace(string(template))
	path := filepath.Join(t.TempDir(), "main"+filepath.Ext(p.file))
	err = os.WriteFile(path, []byte(text), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// finish closes a program's input, and waits for it to end.
func (d *driver) finish() error {
	d.stdin.Close()
	<-d.exited
	return d.err
}

// wantFailure checks why a program ended, so that a syntax error does not pass for a refusal.
func (d *driver) wantFailure(pattern string) {
	err := d.finish()
	if err == nil || !regexp.MustCompile(pattern).MatchString(d.stderr.text.String()) {
		d.g.t.Fatalf("%s must fail with %q", d.client, pattern)
	}
}

// awaitProduce waits for a Produce request. With acks=0, it can arrive after the program has ended.
func (b proxiedBroker) awaitProduce(producer *driver) {
	b.await(func() error {
		select {
		case <-producer.exited:
			b.must(producer.err)
		default:
		}
		if b.proxy.count(kmsg.Produce) == 0 {
			return errors.New("no Produce request has arrived")
		}
		return nil
	})
}

// producerSettings returns the settings that the last Produce request shows.
func (b proxiedBroker) producerSettings() map[string]string {
	b.proxy.mu.Lock()
	defer b.proxy.mu.Unlock()
	request, err := decodeProduce(b.proxy.lastProduce)
	b.must(err)
	var batch kmsg.RecordBatch
	b.must(batch.ReadFrom(request.Topics[0].Partitions[0].Records))
	if batch.Magic != 2 {
		b.t.Fatalf("a batch with magic %d has no producer id", batch.Magic)
	}
	acks := fmt.Sprint(request.Acks)
	if request.Acks == -1 {
		acks = "all"
	}
	return map[string]string{acksSetting: acks, idempotenceSetting: fmt.Sprint(batch.ProducerID >= 0)}
}

func decodeProduce(frame []byte) (*kmsg.ProduceRequest, error) {
	reader := kbin.Reader{Src: frame}
	reader.Int32() // size
	reader.Int16() // API key
	request := &kmsg.ProduceRequest{Version: reader.Int16()}
	reader.Int32()          // correlation id
	reader.NullableString() // client id
	if request.IsFlexible() {
		kmsg.SkipTags(&reader)
	}
	return request, request.ReadFrom(reader.Src)
}

type auditReport struct {
	Client, Refused string
	Settings        map[string]struct{ Value, Source string }
}

func auditFile(t *testing.T, path string, flags ...string) (report auditReport) {
	cmd := exec.CommandContext(within(t), "klog", "audit", path, "--faults", "0", "--format", "json")
	cmd.Args = append(cmd.Args, flags...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, exitErr := cmd.Output()
	err := json.Unmarshal(out, &report)
	if err != nil {
		t.Fatalf("reading the report of klog audit: %v\n%s%s", err, out, &stderr)
	}
	if (exitErr != nil) != (report.Refused != "") {
		t.Errorf("klog audit ended with %v, and its refusal is %q\n%s", exitErr, report.Refused, &stderr)
	}
	return report
}
