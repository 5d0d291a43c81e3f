package build

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/tool/cli"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/pack/toolchain"
)

// unpackedSource returns a new folder with the contents of klog's source zip.
func unpackedSource(t *testing.T) string {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	tools, err := toolchain.New(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	data, err := sourceZip(tools)
	if err != nil {
		t.Fatal(err)
	}
	files, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, sourceFolder)
}

func runIn(t *testing.T, dir string, env []string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", args, err, output)
	}
	return string(output)
}

func TestTheSourceZipHasNoTestsAndNoSite(t *testing.T) {
	files := os.DirFS(unpackedSource(t))
	if _, err := fs.Stat(files, "scripts/klog/main.go"); err != nil {
		t.Error(err)
	}
	err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		for _, unwanted := range []string{"_test.go", "testdata", "site/"} {
			if strings.Contains(name, unwanted) {
				t.Errorf("the zip has %s", name)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// publicPackages lists the packages that a user's program can import.
func publicPackages(t *testing.T) []string {
	t.Helper()
	libraries := runIn(t, "../../..", toolchain.WasmEnv, "go", "list", "-f",
		`{{if ne .Name "main"}}{{.ImportPath}}{{end}}`, "./engine/...", "./wasm/...",
		"./scripts/kafkatest")
	isInternal := func(pkg string) bool { return strings.Contains(pkg, "/internal/") }
	return slices.DeleteFunc(strings.Fields(libraries), isInternal)
}

func TestTheSourceZipHasEachFileThatTheCompilerReads(t *testing.T) {
	testtier.Require(t, testtier.CI)
	dir := unpackedSource(t)
	list := slices.Concat([]string{"go", "list", "-deps", "-f",
		"{{.ImportPath}} {{.GoFiles}} {{.SFiles}} {{.EmbedFiles}}"}, publicPackages(t))
	requireSameFiles := func(env, list []string) {
		inZip := strings.Split(runIn(t, dir, env, list...), "\n")
		for want := range strings.SplitSeq(runIn(t, "../../..", env, list...), "\n") {
			if !slices.Contains(inZip, want) {
				t.Errorf("with %s, the zip lacks a file of %s", env, want)
			}
		}
	}
	requireSameFiles(toolchain.WasmEnv, list)
	for _, p := range platforms {
		requireSameFiles(toolchain.TargetEnv(p.goos, p.goarch), append(list, klogProgram))
	}
}

// With -trimpath, Go's build cache serves a folder that it has not seen before. That flag has its
// own entries in the cache, which only the full tier's other checks share.
func TestTheSourceZipCompilesKlogAndThePublicPackages(t *testing.T) {
	testtier.Require(t, testtier.Full)
	dir := unpackedSource(t)
	// go build -o would skip the packages that are not programs.
	install := append([]string{"go", "install", "-trimpath", klogProgram}, publicPackages(t)...)
	runIn(t, dir, []string{"GOBIN=" + filepath.Join(dir, "bin"), "CGO_ENABLED=0"}, install...)
	if got := runIn(t, dir, nil, "bin/klog", "version"); got != "klog "+cli.Version+"\n" {
		t.Errorf("klog version printed %q", got)
	}
}
