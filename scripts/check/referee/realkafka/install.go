// Package realkafka runs Apache Kafka for the tests and benchmarks that compare kaen-log with it:
// a one-node broker, a cluster, or any class with Kafka's jars on its class path.
//
// It needs JDK 25 and Maven 3.10 or later on the PATH. On first use it downloads the jars that
// pom.xml lists and compiles java/, both into the user's cache directory. The release is
// recording.LiveVersion.
package realkafka

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"kaenlog/scripts/check/referee/recording"
)

//go:embed pom.xml java
var sources embed.FS

// Java returns a command that runs mainClass, one of Kafka's or of java/. Its JVM is tuned to
// start quickly, so it is no use for measurements.
func Java(mainClass string, args ...string) (*exec.Cmd, error) {
	return java(quickStart, mainClass, args...)
}

var quickStart = []string{"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g"}

func java(jvmFlags []string, mainClass string, args ...string) (*exec.Cmd, error) {
	path, err := classPath()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command("java", jvmFlags...)
	cmd.Args = append(append(cmd.Args, "-cp", path, mainClass), args...)
	return cmd, nil
}

// Install downloads and compiles what is missing. Java and Start call it when they need to.
func Install() error {
	_, err := classPath()
	return err
}

var classPath = sync.OnceValues(func() (string, error) {
	if err := recording.CheckLiveVersion(); err != nil {
		return "", err
	}
	version := recording.LiveVersion()
	jars, err := cached("jars", []string{"pom.xml"}, func(dir string, _ []string) error {
		return run(dir, "mvn", "--batch-mode", "--quiet", "enforcer:enforce",
			"dependency:copy-dependencies", "-Dkafka.version="+version, "-DoutputDirectory="+dir)
	})
	if err != nil {
		return "", fmt.Errorf("downloading Kafka %s: %w", version, err)
	}
	jars = filepath.Join(jars, "*")
	drivers, _ := fs.Glob(sources, "java/*") // the pattern is valid
	classes, err := cached("classes", append(drivers, "pom.xml"), func(dir string, in []string) error {
		// Kafka's jars name annotations and other jars that they do not need to run.
		javac := []string{"-Xlint:all,-path,-classfile", "-Werror", "-proc:none", "--release", "25",
			"-cp", jars, "-d", "."}
		for _, name := range in {
			if strings.HasSuffix(name, ".java") {
				javac = append(javac, name)
			}
		}
		return run(dir, "javac", javac...)
	})
	if err != nil {
		return "", fmt.Errorf("compiling the Kafka drivers: %w", err)
	}
	// The jars come first, because a class-data archive covers only a prefix without directories.
	return jars + string(os.PathListSeparator) + classes, nil
})

// classArchive returns the JVM flag for an archive of the classes that a node loads, already parsed
// and verified. It starts a broker once to list them. An archive fits only the JDK that made it.
var classArchive = sync.OnceValues(func() (string, error) {
	path, err := classPath()
	if err != nil {
		return "", err
	}
	jdk, err := exec.Command("java", "--version").Output()
	if err != nil {
		return "", err
	}
	kind := fmt.Sprintf("archive-%.4x", sha256.Sum256(jdk))
	dir, err := cached(kind, []string{"pom.xml"}, func(dir string, _ []string) error {
		node, list := filepath.Join(dir, "node"), filepath.Join(dir, "classes.txt")
		defer os.RemoveAll(node)
		b, err := Start(Options{Dir: node, jvmFlags: []string{"-XX:DumpLoadedClassList=" + list}})
		if err != nil {
			return err
		}
		if err := b.Stop(); err != nil {
			return err
		}
		return run(dir, "java", "-Xshare:dump", "-Xmx1g", "-XX:SharedClassListFile="+list,
			"-XX:SharedArchiveFile=node.jsa", "-cp", filepath.SplitList(path)[0])
	})
	return "-XX:SharedArchiveFile=" + filepath.Join(dir, "node.jsa"), err
})

// cached returns a cache directory that is named after the contents of the embedded inputs. If it
// is missing, build fills a temporary one that holds copies of them, whose names it is given.
func cached(kind string, inputs []string, build func(dir string, names []string) error) (
	string, error) {
	root, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	root = filepath.Join(root, "kaen-log")
	if err := os.MkdirAll(root, 0o755); err != nil {
		return "", err
	}
	temp, err := os.MkdirTemp(root, "partial-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(temp)
	sum := sha256.New()
	var names []string
	for _, input := range inputs {
		data, err := readSource(input)
		if err != nil {
			return "", err
		}
		sum.Write(data)
		names = append(names, filepath.Base(input))
		if err := os.WriteFile(filepath.Join(temp, filepath.Base(input)), data, 0o644); err != nil {
			return "", err
		}
	}
	name := fmt.Sprintf("kafka-%s-%s-%x", recording.LiveVersion(), kind, sum.Sum(nil)[:6])
	dir := filepath.Join(root, name)
	if exists(dir) {
		return dir, nil
	}
	if err := build(temp, names); err != nil {
		return "", err
	}
	// Another process may have won the race, with the same result.
	if err := os.Rename(temp, dir); err != nil && !exists(dir) {
		return "", err
	}
	return dir, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func run(dir, program string, args ...string) error {
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", program, err, out)
	}
	return nil
}
