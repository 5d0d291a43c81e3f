package control

import (
	"slices"
	"testing"

	"kaenlog/engine/internal/syntax"
)

func TestSwitchesAreReadFromTheParsedScript(t *testing.T) {
	for _, c := range []struct {
		script, name string
		want         bool
	}{
		{"config replicas=3", "replicas", true},
		{"config replicas=๓", "replicas", true},
		{"CONFIG default.replication.factor=3", "replicas", true},
		{"config replicas=2", "replicas", false},
		{"config replicas=3\nconfig replicas=1", "replicas", false},
		{"config fsync=on # replicas=3", "replicas", false},
		{"config replicas=3\nsned tea", "replicas", true},
		{"", "fsync-setting", true},
		{"config fsync=No", "fsync-setting", false},
		{"config segment.bytes=1073741824", "small-segments", false},
		{"config truncation=high-watermark", "epochs", false},
		{"producer till —idempotent", "idempotent", true},
		{`send "--idempotent"`, "idempotent", false},
	} {
		if got := slices.Contains(SwitchesOn(syntax.Lines(c.script)), c.name); got != c.want {
			t.Errorf("%s in %q: got %v", c.name, c.script, got)
		}
	}
}

func TestSwitchesEditOnlyTheirOwnWords(t *testing.T) {
	for _, c := range []struct {
		script, name string
		isOn         bool
		want         string
	}{
		{"# a\n\nsend tea", "fsync-setting", false, "# a\n\nconfig fsync=off\nsend tea\n"},
		{"config fsync=off # slow\nsend tea\n", "fsync-setting", true, "send tea\n"},
		{"config  fsync=off fencing=on # b\n", "fsync-setting", true, "config fencing=on # b\n"},
		{"config replicas=๒ fsync=off\n", "replicas", true, "config fsync=off\nconfig replicas=3\n"},
		{"config fsync=off log.segment.bytes=\"300\"\n", "small-segments", false, "config fsync=off\n"},
		{"send tea\n", "idempotent", true, "producer app --idempotent\nsend tea\n"},
		{"producer app --idempotent\nsend tea\n", "idempotent", false, "send tea\n"},
		{"producer \"ร้าน 1\" --acks 1\n", "idempotent", true,
			"producer \"ร้าน 1\" --idempotent --acks 1\n"},
		{"send a\nproducer p\n", "idempotent", true, "producer app --idempotent\nsend a\nproducer p\n"},
		{"producer p --idempotent\nsend \"a --idempotent\"\n", "idempotent", false,
			"producer p\nsend \"a --idempotent\"\n"},
		{"config fencing=yes", "fencing", true, "config fencing=yes"},
	} {
		if got, _ := SetSwitch(c.script, c.name, c.isOn); got != c.want {
			t.Errorf("%s=%v in %q: got %q, want %q", c.name, c.isOn, c.script, got, c.want)
		}
	}
}

func TestRecordsAreTheLastSendLine(t *testing.T) {
	const script = "send a\n  SEND b --acks 1\nfetch 0\n"
	if got := Records(syntax.Lines(script)); got != "b --acks 1" {
		t.Errorf("got %q", got)
	}
	for _, text := range []string{"", " ", "k=v  $& ", `"open`} {
		if got := SetRecords(script, text); got != "send a\nsend "+text+"\nfetch 0\n" {
			t.Errorf("%q: got %q", text, got)
		}
		if got := Records(syntax.Lines(SetRecords("", text))); got != text {
			t.Errorf("%q: read back %q", text, got)
		}
	}
}

func TestBranchDropsLaterLinesAndExpectations(t *testing.T) {
	const script = "# a\nsend a\nexpect log=a\n\nsend b\n# c\nsend c\n"
	for steps, want := range []string{"", "# a\nsend a\n", "# a\nsend a\n",
		"# a\nsend a\n\nsend b\n"} {
		if got := Branch(script, steps); got != want {
			t.Errorf("%d steps: got %q, want %q", steps, got, want)
		}
	}
}

func TestDropLastLine(t *testing.T) {
	for script, want := range map[string]string{"a\nb\n\n ": "a\n", "a\n  b": "a\n",
		"a\n": "", "": ""} {
		if got := DropLastLine(script); got != want {
			t.Errorf("%q: got %q, want %q", script, got, want)
		}
	}
}
