//go:build linux || darwin

package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// inShell runs a script, in which $DATA is a data directory.
func inShell(t *testing.T, data, script string) {
	t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Env = append(os.Environ(), "DATA="+data)
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", script, err, output)
	}
}

// firstCommand runs klog, which must fail, and returns the first command that it suggests.
func firstCommand(t *testing.T, args ...string) string {
	t.Helper()
	output, err := exec.CommandContext(within(t), "klog", args...).CombinedOutput()
	quoted := strings.Split(string(output), "`")
	if exit, _ := errors.AsType[*exec.ExitError](err); exit == nil || exit.ExitCode() != 1 ||
		len(quoted) < 3 {
		t.Fatalf("klog %s: %v\n%s", args, err, output)
	}
	return quoted[1]
}

// Each damage is done to a partition with the records a, b and c, each in a segment of its own.
var refusedDamages = []struct {
	name, script string
	left         []string
}{
	{"a link", `mv "$DATA/orders-0" "$DATA/../disk"; ln -s ../disk "$DATA/orders-0"`,
		[]string{"a", "b", "c"}},
	{"a link to nowhere", `rm -r "$DATA/orders-0"; ln -s ../disk "$DATA/orders-0"`, nil},
	{"no partition", `rm -r "$DATA/orders-0"`, nil},
	{"no last segment", `rm "$DATA"/orders-0/*2.log`, []string{"a", "b"}},
	{"a misnamed segment", `cd "$DATA/orders-0"; rm segment-manifest; mv *2.log ` +
		`00000000000000000009.log`, []string{"a", "b", "c"}},
	{"a damaged manifest", `echo > "$DATA/partition-manifest"`, []string{"a", "b", "c"}},
}

func TestTheCommandsOfARefusalWorkAsPrinted(t *testing.T) {
	testtier.Require(t, testtier.CI)
	typedDirs := []string{"../it's $here", "/" + strings.Repeat("long", 20)}
	if testtier.Includes(testtier.Full) {
		typedDirs = append(typedDirs, "data", ".", "./my data/", "/absolute/-data")
	}
	for _, typed := range typedDirs {
		for _, damage := range refusedDamages {
			for _, adviser := range []string{"serve --addr 127.0.0.1:0 --dir", "verify"} {
				if adviser == "verify" && damage.name == "a misnamed segment" {
					continue // the manual's procedure names the repair
				}
				t.Run(damage.name+" by "+adviser+" in "+typed, func(t *testing.T) {
					here, data := filepath.Join(t.TempDir(), "here"), typed
					if err := os.Mkdir(here, 0o777); err != nil {
						t.Fatal(err)
					}
					t.Chdir(here)
					if filepath.IsAbs(typed) {
						data = here + typed
					}
					inShell(t, data, `printf 'send a\nroll\nsend b\nroll\nsend c\n' |
						klog play - --export "$DATA/orders-0"`)
					serveBroker(t, "--dir", data).stop(t)
					inShell(t, data, damage.script)
					inShell(t, "", firstCommand(t, append(strings.Fields(adviser), data)...))
					b := serveBroker(t, "--dir", data)
					if damage.left != nil && !slices.Equal(b.consume(t, "orders"), damage.left) {
						t.Errorf("the records are not %v", damage.left)
					}
					b.stop(t)
					inShell(t, data, `klog verify "$DATA"`)
				})
			}
		}
	}
}
