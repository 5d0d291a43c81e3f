package release

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"kaenlog/scripts/internal/tree"
	"kaenlog/scripts/site/pack/interrupt"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/pack/toolchain"
)

// Repro builds two copies of the sources in different folders and compares the results byte for
// byte. The second build has an empty cache, so that it cannot reuse the first one's modules.
func Repro(ctx context.Context, root string, stdout io.Writer) error {
	return repro(ctx, root, false, stdout)
}

// ReproCached is Repro with one build cache for both. It checks the generator, but takes it on
// trust that compiling and compressing the same input gives the same module.
func ReproCached(ctx context.Context, root string, stdout io.Writer) error {
	return repro(ctx, root, true, stdout)
}

func repro(ctx context.Context, root string, cached bool, stdout io.Writer) error {
	temp, err := os.MkdirTemp("", "kaenlog-repro-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	first := filepath.Join(temp, "a")
	second := filepath.Join(temp, "another", "with-a-longer-name")
	for _, dir := range []string{first, second} {
		if err := interrupt.Cause(ctx, tree.Copy(root, dir)); err != nil {
			return err
		}
	}
	// The first generator has the repository's path in it and the second has none. Both can come
	// from the build cache, unlike one that has the path of a copy.
	plain, trimmed := filepath.Join(temp, "site-1"), filepath.Join(temp, "site-2")
	if err := compileGenerator(ctx, root, plain); err != nil {
		return err
	}
	err = compileGenerator(ctx, second, trimmed, "GOFLAGS=-trimpath", "CGO_ENABLED=0")
	if err != nil {
		return err
	}
	if err := buildCopy(ctx, first, plain, nil); err != nil {
		return err
	}
	env := []string{"TZ=Asia/Bangkok", "LANG=th_TH.UTF-8"}
	if !cached {
		env = append(env, "GOCACHE="+filepath.Join(temp, "cache"))
	}
	if err := buildCopy(ctx, second, trimmed, env); err != nil {
		return err
	}
	n, err := compareFolders(filepath.Join(first, "dist"), filepath.Join(second, "dist"))
	if err != nil {
		return err
	}
	fmt.Fprintf(stdout, "reproducible: builds in two directories produced %d identical files\n", n)
	return nil
}

// compileGenerator compiles the generator of the sources in dir to the file tool, with env.
func compileGenerator(ctx context.Context, dir, tool string, env ...string) error {
	compiler, err := toolchain.New(ctx, dir)
	if err == nil {
		_, err = compiler.Run(env, "build", "-buildvcs=false", "-o", tool, "./scripts/site")
	}
	if err != nil {
		return fmt.Errorf("in %s: %w", dir, err)
	}
	return nil
}

// buildCopy runs the generator tool in dir, with env.
func buildCopy(ctx context.Context, dir, tool string, env []string) error {
	cmd := interrupt.Command(ctx, dir, tool, "dist")
	cmd.Env = append(os.Environ(), env...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build of the copy in %s: %w\n%s", dir, err, out)
	}
	return nil
}

// compareFolders compares two folders file by file and gives how many files each has.
//
// Errors: the first file that only one has, or that differs, with the position.
func compareFolders(a, b string) (int, error) {
	filesA, err := output.List(a)
	if err != nil {
		return 0, err
	}
	filesB, err := output.List(b)
	if err != nil {
		return 0, err
	}
	if !slices.Equal(filesA, filesB) {
		return 0, fmt.Errorf("the two builds have different file lists:\n%q\n%q", filesA, filesB)
	}
	if len(filesA) == 0 {
		return 0, fmt.Errorf("no files in %s", a)
	}
	for _, name := range filesA {
		dataA, err := os.ReadFile(filepath.Join(a, name))
		if err != nil {
			return 0, err
		}
		dataB, err := os.ReadFile(filepath.Join(b, name))
		if err != nil {
			return 0, err
		}
		if !bytes.Equal(dataA, dataB) {
			return 0, fmt.Errorf("two builds differ: %s (%d and %d bytes) at byte %d", name,
				len(dataA), len(dataB), firstDifference(dataA, dataB))
		}
	}
	return len(filesA), nil
}

func firstDifference(a, b []byte) int {
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			return i
		}
	}
	return min(len(a), len(b))
}
