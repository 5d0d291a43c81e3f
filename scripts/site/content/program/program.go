// Package program reads the example programs that lessons show under "In your code".
//
// Each folder of Dir has one program in every language of languages.json, or else the commands of
// klog and of Kafka's tools. site/docs/lessons.md describes the files.
package program

import (
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"

	"kaenlog/scripts/site/content/excerpt"
	"kaenlog/scripts/site/content/source"
)

// Dir is the folder of all programs, from the repository's root.
const Dir = "site/content/programs"

// Program is one example in all its variants.
type Program struct {
	source.Pos
	Serve    string // the command that starts its broker; "" if the variants are shell commands
	Variants []Variant
}

// plainBroker matches a command that asks nothing of klog serve that Kafka cannot do, such as to
// inject a fault. It captures the number of partitions.
var plainBroker = regexp.MustCompile(`^klog serve(?: --partitions (\d+))?$`)

// KafkaPartitions returns how many partitions the program's topic needs on a real Kafka, or 0 if
// the program runs only on klog.
func (p Program) KafkaPartitions() int {
	match := plainBroker.FindStringSubmatch(p.Serve)
	if match == nil {
		return 0
	}
	count, _ := strconv.Atoi(cmp.Or(match[1], "1")) // it has only digits
	return count
}

// RunsOnKafka reports whether a real Kafka can stand in for klog serve.
func (p Program) RunsOnKafka() bool { return p.KafkaPartitions() > 0 }

// Variant is a program in one language, or the commands of one tool. It is a tab on the page.
type Variant struct {
	excerpt.Listing
	ID, Name string // "java" and "Java"
	File     string // without its folder
	Client   string // the Kafka client that File uses; "" for shell commands
	Driver   string // the command that installs its database driver; "" if it needs none
	Run      string // the command that runs File; "" for shell commands
	Output   string // what it prints; may be "" for shell commands
}

// tools are the variants of a program that consists of shell commands.
var tools = []Variant{
	{ID: "klog", Name: "klog", File: "klog.sh"},
	{ID: "kafka", Name: "Kafka", File: "kafka.sh"},
}

// Load returns the programs by name, and their languages. A site may have no programs.
func Load(repo fs.FS, errs *source.Errors) (map[string]Program, []Language) {
	if !exists(repo, Dir) {
		return nil, nil
	}
	entries, err := fs.ReadDir(repo, Dir)
	if err != nil {
		errs.Add(source.Start(Dir), "%v", err)
	}
	languages := loadLanguages(repo, errs)
	programs := map[string]Program{}
	for _, entry := range entries {
		// Linters leave their caches in hidden folders.
		if entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") {
			f := folder{repo, path.Join(Dir, entry.Name()), errs}
			programs[entry.Name()] = f.program(languages)
		}
	}
	return programs, languages
}

func exists(repo fs.FS, name string) bool {
	_, err := fs.Stat(repo, name)
	return err == nil
}

// folder reads the files of one directory, and reports those that are missing.
type folder struct {
	repo fs.FS
	dir  string
	errs *source.Errors
}

func (f folder) has(name string) bool { return exists(f.repo, path.Join(f.dir, name)) }

func (f folder) read(name string) string {
	file := path.Join(f.dir, name)
	data, err := fs.ReadFile(f.repo, file)
	if err != nil {
		f.errs.Add(source.Start(file), "%v", err)
	}
	return string(data)
}

func (f folder) program(languages []Language) Program {
	p := Program{Pos: source.Start(f.dir)}
	if f.has(tools[0].File) {
		for _, tool := range tools {
			p.Variants = append(p.Variants, f.withFiles(tool))
		}
		return p
	}
	p.Serve = strings.TrimSpace(f.read("serve.txt"))
	for _, language := range languages {
		file := language.fileOf(path.Base(f.dir))
		v := f.withFiles(Variant{
			ID:     language.ID,
			Name:   language.Name,
			File:   file,
			Client: language.Client,
			Run:    strings.ReplaceAll(language.Run, "FILE", file),
		})
		if name := "driver." + v.ID + ".txt"; f.has(name) {
			v.Driver = strings.TrimSpace(f.read(name))
		}
		if v.Output == "" {
			f.errs.Add(p.Pos, "want what %s prints in output.txt or output.%s.txt", file, v.ID)
		}
		p.Variants = append(p.Variants, v)
	}
	return p
}

// withFiles returns a variant with its listing and its output.
func (f folder) withFiles(v Variant) Variant {
	v.Listing = excerpt.NewListing(path.Join(f.dir, v.File), f.read(v.File), f.errs)
	for _, name := range []string{"output." + v.ID + ".txt", "output.txt"} {
		if f.has(name) {
			v.Output = f.read(name)
			break
		}
	}
	return v
}
