package demos

import "testing"

func TestEveryWayToStartKlogNamesTheSameCommand(t *testing.T) {
	const want = `klog dedup-demo --resend="true"`
	for _, line := range []string{
		"idem-demo --resend",
		"klog idem-demo --resend",
		"  ./klog   'idem-demo' \"--resend\" ",
		"go run ./scripts/klog dedup-demo --resend",
		"kaen-log idem-demo --resend",
		"npx kaen-log idem-demo --resend",
		"npx --no-install kaen-log@1.1.0 idem-demo --resend",
		"npx -y -p ./kaen-log.tgz kaen-log idem-demo --resend",
		"klog idem-demo \\\n  --resend",
	} {
		command, err := ParseLine(line)
		if err != nil {
			t.Errorf("%q: %v", line, err)
		} else if command.String() != want {
			t.Errorf("%q is %s, want %s", line, command, want)
		}
	}
}

func TestALineThatNeedsAShellOrAnotherProgramIsRefused(t *testing.T) {
	for _, line := range []string{
		"", "klog", "npx", "npx other idem-demo", "kafka idem-demo", "klog klog idem-demo",
		"klog idem-demo | head", "klog idem-demo|head", "klog idem-demo > out.txt",
		"klog idem-demo 2>&1", "klog idem-demo && klog recovery-demo", "klog idem-demo; ls",
		"klog produce-demo --dir data>out.txt", "klog idem-demo 'open",
	} {
		if command, err := ParseLine(line); err == nil {
			t.Errorf("%q was read as %s", line, command)
		}
	}
}
