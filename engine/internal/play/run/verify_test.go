package run_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
	"kaenlog/scripts/check/testtier"
)

// verify exports a script with the command line, and returns what klog verify says of the files.
func verify(t interface{ Fatal(...any) }, script string) cli.Result {
	fsys, err := vfs.NewMemory()
	if err != nil {
		t.Fatal(err)
	}
	f, err := fsys.Create("a.klog")
	if err == nil {
		_, err = f.Append([]byte(script))
	}
	if err != nil || f.Close() != nil {
		t.Fatal(err)
	}
	env := cli.Env{Place: cli.InTree(fsys)}
	if r := cli.Run([]string{"play", "a.klog", "--export", "out"}, env); r.Exit != 0 {
		t.Fatal(r.Stderr)
	}
	return cli.Run([]string{"verify", "out"}, env)
}

func TestVerifyPassesAnExportUnlessItIsDamaged(t *testing.T) {
	testtier.Require(t, testtier.CI)
	big := "send " + strings.Repeat("x", 5000) + "\n" + strings.Repeat("resend\n", 40)
	scripts := []string{"", "send a\ncrash", "config fsync=off\nsend a", big + "roll\n" + big,
		big + "roll\n" + big + "crash", big + "restart\n" + big + "crash\nrestart",
		big + "restart\ncrash\ntear 9000\nrestart",
		"producer p --transactional\ntxn begin\nsend tea\ntxn abort\nroll\ntxn begin\nsend rice",
		"config partitions=2 replicas=2\ntopic t\nsend a --topic t\nsend b --partition 1\ncrash B"}
	files, err := filepath.Glob("../../../../site/content/scenarios/*.klog")
	if len(files) < 12 {
		t.Fatalf("found %d examples (%v)", len(files), err)
	}
	for _, file := range files {
		script, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		scripts = append(scripts, string(script))
	}
	for _, script := range scripts {
		if r := verify(t, script); r.Exit != 0 {
			t.Errorf("%.80q: %s%s", script, r.Stdout, r.Stderr)
		}
	}
	for _, script := range []string{"send a\ncrash\ntear 1", "send a\ncrash\nflip 67"} {
		if r := verify(t, script); r.Exit != 1 {
			t.Errorf("%q: verify finds no damage: %s", script, r.Stdout)
		}
	}
}
