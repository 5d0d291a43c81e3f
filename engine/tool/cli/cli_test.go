package cli

import (
	"errors"
	"path"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/demo/golden"
	"kaenlog/engine/tool/internal/cliargs"
	"kaenlog/engine/vfs"
)

// inMemory returns an Env with an empty file system, and that file system.
func inMemory(t *testing.T) (Env, vfs.FS) {
	t.Helper()
	fsys, err := vfs.NewMemory()
	if err != nil {
		t.Fatal(err)
	}
	return Env{Place: InTree(fsys)}, fsys
}

func TestADemosTextIsPrintedWholeUnderEitherName(t *testing.T) {
	for _, name := range []string{"dedup-demo", "idem-demo"} {
		r := Run([]string{name, "--resend"}, Env{})
		if string(r.Stdout) != golden.Text("07-idem") || r.Exit != 0 || r.Stderr != "" {
			t.Fatalf("%s: got %+v", name, r)
		}
		if r.Run == nil || r.Run.Demo != "dedup" {
			t.Fatalf("%s ran %v", name, r.Run)
		}
	}
}

func TestJSONIsOneLineAndEndsWithALineEnding(t *testing.T) {
	r := Run([]string{"recovery-demo", "--format", "json"}, Env{})
	if want := string(AppendRun(nil, r.Run)) + "\n"; string(r.Stdout) != want || r.Exit != 0 {
		t.Fatalf("got %q, want %q", r.Stdout, want)
	}
}

func TestAFailedDemoPrintsOneLineOnStderrAndNothingElse(t *testing.T) {
	env := Env{Place: func(string) (vfs.FS, string, error) {
		return nil, "", errors.New("the disk\nwas not\tfound\u2028at all")
	}}
	for _, format := range []string{"text", "json"} {
		r := Run([]string{"produce-demo", "--dir", "d", "--format", format}, env)
		want := "klog: produce-demo: --dir d: the disk was not found at all\n"
		if r.Exit != 1 || len(r.Stdout) != 0 || r.Stderr != want || r.Run != nil {
			t.Errorf("%s: got %+v, want stderr %q", format, r, want)
		}
	}
}

func TestADirectoryStaysWithinTheTreeAndIsShownAsTyped(t *testing.T) {
	for _, c := range []struct{ dir, name string }{
		{"data/orders-0", "data/orders-0"},
		{"/data//orders-0/", "data/orders-0"},
		{"./a/../b", "b"},
		{"../../etc", "etc"},
		{".", "."},
		{"/", "."},
		{"-x", "-x"},
		{"ข้อมูล", "ข้อมูล"},
	} {
		env, fsys := inMemory(t)
		r := Run([]string{"produce-demo", "--dir=" + c.dir}, env)
		if _, err := fsys.Stat(path.Join(c.name, segmentName)); r.Exit != 0 || err != nil {
			t.Errorf("--dir %q did not go to %q: %v (%s)", c.dir, c.name, err, r.Stderr)
			continue
		}
		if got := r.Run.Flags[len(r.Run.Flags)-1].V; got != c.dir {
			t.Errorf("--dir %q is shown as %q", c.dir, got)
		}
	}
}

func TestAFileSystemThatCantBeReachedIsAFailure(t *testing.T) {
	for _, place := range []func(string) (vfs.FS, string, error){
		func(string) (vfs.FS, string, error) { return nil, "", errors.New("gone") },
		func(string) (vfs.FS, string, error) { return nil, "../up", nil },
	} {
		r := Run([]string{"produce-demo", "--dir", "d"}, Env{Place: place})
		const want = "klog: produce-demo: --dir d: "
		if r.Exit != 1 || !strings.HasPrefix(r.Stderr, want) || r.Run != nil {
			t.Errorf("got %+v", r)
		}
	}
}

func TestHelpGoesToStdout(t *testing.T) {
	for _, line := range []string{
		"help", "--help", "-h", "-help", "help help", "--help --help",
		"help produce-demo", "--help produce-demo", "produce-demo --help", "produce-demo -h",
		"produce-demo --acks 1 -help", "produce-demo --bogus --help", "produce-demo word --help",
		"help dedup-demo", "dedup-demo --help", "help version",
	} {
		r := Run(strings.Fields(line), Env{})
		if r.Exit != 0 || r.Stderr != "" || r.Run != nil || !strings.HasPrefix(string(r.Stdout), "klog") {
			t.Errorf("klog %s: got %+v", line, r)
		}
	}
}

func TestHelpShowsEveryFlagWithItsBoundsAndDefault(t *testing.T) {
	all := string(Run([]string{"help"}, Env{}).Stdout)
	for _, spec := range demo.Specs() {
		for _, c := range spec.Commands {
			if !strings.Contains(all, c) {
				t.Errorf("klog help does not name %s", c)
			}
			text := string(Run([]string{"help", c}, Env{}).Stdout)
			for _, f := range spec.Flags {
				want := []string{"--" + f.Name + cliargs.Placeholder(f), f.Help}
				if f.Kind == demo.KindInt || f.Kind == demo.KindRange {
					want = append(want, f.Allowed()+", default "+f.Default)
				}
				for _, w := range want {
					if !strings.Contains(text, w) {
						t.Errorf("help of %s lacks %q", c, w)
					}
				}
			}
			if !strings.Contains(text, cliargs.GoldenCommand(spec)) {
				t.Errorf("help of %s has no example", c)
			}
		}
	}
}

func TestTheExampleInHelpPrintsTheGoldenOutput(t *testing.T) {
	for _, spec := range demo.Specs() {
		words := strings.Fields(cliargs.GoldenCommand(spec))
		if r := Run(words[1:], Env{}); string(r.Stdout) != golden.Text(spec.GoldenName) {
			t.Errorf("%v: %+v", words, r)
		}
	}
}

func TestVersion(t *testing.T) {
	for _, w := range []string{"version", "--version"} {
		if r := Run([]string{w}, Env{}); r.Exit != 0 || string(r.Stdout) != "klog "+Version+"\n" {
			t.Errorf("%s: %+v", w, r)
		}
	}
}
