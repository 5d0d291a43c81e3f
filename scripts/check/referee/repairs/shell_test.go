package repairs

import (
	"bytes"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/engine/batch/codec"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

// shell runs the manual's commands in the directory above the data root, "data".
type shell interface {
	run(command string) (stdout, stderr string, exit int)
	partition(name string) files
}

// realShell is sh, with the klog program on its path.
type realShell struct {
	t        *testing.T
	dir, bin string
}

func buildKlog(t *testing.T) (bin string) {
	bin = t.TempDir()
	out, err := exec.Command("go", "build", "-o", bin, "../../../klog").CombinedOutput()
	if err != nil {
		t.Fatalf("building klog: %v\n%s", err, out)
	}
	return bin
}

func (s realShell) run(command string) (string, string, int) {
	var stdout, stderr bytes.Buffer
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir, cmd.Stdout, cmd.Stderr = s.dir, &stdout, &stderr
	cmd.Env = append(os.Environ(), "PATH="+s.bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	if err := cmd.Run(); cmd.ProcessState == nil {
		s.t.Fatal(err)
	}
	return stdout.String(), stderr.String(), cmd.ProcessState.ExitCode()
}

func (s realShell) partition(name string) files {
	return readFiles(s.t, filepath.Join(s.dir, "data", name))
}

// memoryShell runs klog's command line in this process and in memory, which spares make test a
// build and thousands of syncs. It knows the manual's uses of mv, cp and rm.
type memoryShell struct {
	t       *testing.T
	fsys    vfs.FS
	decoder *codec.Decoder
}

func newMemoryShell(t *testing.T, root files) memoryShell {
	s := memoryShell{t, vfstest.Empty(t), &codec.Decoder{}}
	for name, content := range root {
		s.write("data/"+name, content)
	}
	return s
}

func (s memoryShell) write(name string, content []byte) {
	must(s.t, s.fsys.MkdirAll(path.Dir(name)))
	s.fsys.Remove(name) // if it exists
	f, err := s.fsys.Create(name)
	must(s.t, err)
	_, err = f.Append(content)
	must(s.t, err)
	must(s.t, f.Close())
}

func (s memoryShell) read(name string) []byte {
	content, err := vfs.ReadFile(s.fsys, name)
	must(s.t, err)
	return content
}

func (s memoryShell) move(from, to string) {
	if entries, err := s.fsys.ReadDir(from); err != nil {
		s.write(to, s.read(from))
	} else {
		for _, e := range entries {
			s.move(path.Join(from, e.Name), path.Join(to, e.Name))
		}
	}
	must(s.t, s.fsys.Remove(from))
}

func (s memoryShell) run(command string) (string, string, int) {
	words := strings.Fields(command)
	target := words[len(words)-1]
	if target == "." || strings.HasSuffix(target, "/") {
		target = path.Join(target, path.Base(words[1]))
	}
	switch words[0] {
	case "klog":
		r := cli.Run(words[1:], cli.Env{Place: cli.InTree(s.fsys), Decoder: s.decoder})
		return string(r.Stdout), r.Stderr, r.Exit
	case "mv":
		s.move(words[1], target)
	case "cp":
		s.write(target, s.read(words[1]))
	case "rm":
		s.fsys.Remove(target) // -f
	default:
		s.t.Fatalf("unknown command: %s", command)
	}
	return "", "", 0
}

func (s memoryShell) partition(name string) files {
	entries, err := s.fsys.ReadDir("data/" + name)
	must(s.t, err)
	found := files{}
	for _, e := range entries {
		found[e.Name] = s.read(path.Join("data", name, e.Name))
	}
	return found
}
