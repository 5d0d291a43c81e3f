package audit

import (
	"io"
	"regexp"
	"strings"
	"testing"
)

func auditText(text string, flags ...string) string {
	open := func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }
	r := Command(open).Run(append(flags, "--faults", "1", "-"))
	return string(r.Stdout) + r.Stderr
}

func TestAReportHasOnlyTheSettingsOfTheConsumersProtocol(t *testing.T) {
	const input = "group.protocol=consumer\ngroup.remote.assignor=range\n" +
		"group.consumer.session.timeout.ms=50000\n"
	out := auditText(input)
	for pattern, want := range map[string]bool{
		`config mode=kafka .*group.consumer.session.timeout.ms=50000`:            true,
		`consumer kitchen .*group.protocol=consumer group.remote.assignor=range`: true,

		`\+ auto.offset.reset=earliest`:             true,
		`\s(session.timeout|heartbeat.interval).ms`: false,
		`not modelled`: false,
	} {
		if regexp.MustCompile(pattern).MatchString(out) != want {
			t.Errorf("whether %s matches must be %t:\n%s", pattern, want, out)
		}
	}
	out = auditText("group.id=g")
	if strings.Contains(out, "group.consumer.") || strings.Contains(out, "group.remote.") {
		t.Errorf("a classic consumer's report has the other protocol's settings:\n%s", out)
	}
}

func TestTheJSONHasTheSessionTimeoutInEffect(t *testing.T) {
	out := auditText("group.protocol=consumer\ngroup.consumer.session.timeout.ms=50000",
		"--format", "json")
	if !strings.Contains(out, `"session.timeout.ms":{"value":"50000","source":"implied"`) {
		t.Error(out)
	}
}
