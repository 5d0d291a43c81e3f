package cli

import (
	"errors"
	"io/fs"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/tool/internal/cliargs"
)

var filterFlags = []demo.Flag{
	{Name: "from-offset", JSON: "fromOffset", Kind: demo.KindInt, Max: math.MaxInt64,
		Help: "select offsets greater than or equal to N"},
	{Name: "to-offset", JSON: "toOffset", Kind: demo.KindInt, Max: math.MaxInt64,
		Help: "select offsets less than or equal to N"},
	{Name: "producer", JSON: "producer", Kind: demo.KindInt, Min: -1, Max: math.MaxInt64,
		Help: "select one producer id; -1 for batches without one"},
	{Name: "key", JSON: "key", Kind: demo.KindText,
		Help: "select records with exactly this key, as text or 0xHEX"},
}

// tools are the commands that work on files. Unlike demos, they have no JavaScript function.
var tools = []demo.Spec{
	{Name: "dump", Commands: []string{"dump"},
		Summary: "list the batches and records in Kafka log files",
		Flags: append([]demo.Flag{{Name: "records", JSON: "records", Kind: demo.KindBool,
			Help: "also list the records; --key implies it"}}, filterFlags...)},
	{Name: "verify", Commands: []string{"verify"},
		Summary: "check Kafka log files for corruption", Flags: filterFlags},
	{Name: "recover", Commands: []string{"recover"},
		Summary: "truncate a torn segment, or salvage a damaged partition",
		Flags: []demo.Flag{
			{Name: "dry-run", JSON: "dryRun", Kind: demo.KindBool,
				Help: "report what would happen, and change nothing"},
			{Name: "force", JSON: "force", Kind: demo.KindBool,
				Help: "accept losing intact batches, or changing a transaction's outcome"},
			{Name: "salvage", JSON: "salvage", Kind: demo.KindPath,
				Help: "copy all intact batches to this new directory instead of truncating"},
			{Name: "accept-loss", JSON: "acceptLoss", Kind: demo.KindBool,
				Help: "give each missing partition of a klog serve directory an empty log"}}},
}

const checkNote = `PATH is a file, a partition directory, a broker's data directory, or - for
standard input. The exit status is 1 if a fault (corrupt or inconsistent data) is found.
The offset filters skip segments outside their range, but every fault in a file that is
read is reported. Records are decoded if their batch decompresses to at most 16 MiB.
`

// toolNotes end the tools' help, in their order.
var toolNotes = []string{checkNote, checkNote,
	`PATH is a segment file, or a partition directory to recover its last segment.
A damaged tail is moved to NAME.cut. If intact batches follow the damage, or the file does
not look like a log, only --force cuts it. Damaged indexes are rebuilt; for a directory,
that includes those of older segments. recover refuses a partition that a broker is using.
With --accept-loss, PATH is a data directory of klog serve.
`}

func takesManyPaths(spec demo.Spec) bool { return spec.Name == "dump" || spec.Name == "verify" }

func isTool(spec demo.Spec) bool { return spec.Function == "" }

// commands returns the demos, play and the tools.
func commands() []demo.Spec {
	return slices.Concat(demo.Specs(), []demo.Spec{playSpec}, tools)
}

const pathAllowed = "the path of a file or a directory"

func runTool(spec demo.Spec, w cliargs.Args, env Env) Result {
	if what := usageFault(spec, w); what != "" {
		return wrong(spec.Name+": "+what, usageLine(spec))
	}
	out := &report{w: env.Stdout, json: w.JSON, batches: spec.Name == "dump", filter: newFilter(w)}
	out.records = out.batches && (w.On("records") || out.filter.keys != nil)
	out.begin(spec.Name, w.Paths)
	if spec.Name == "recover" {
		return out.result(spec.Name, env.recover(w, out))
	}
	var failures []string
	for _, typed := range w.Paths {
		if out.Stop() {
			break
		}
		if failure := env.check(typed, out); failure != "" {
			failures = append(failures, failure)
		}
	}
	return out.result(spec.Name, strings.Join(failures, "; "))
}

// usageFault returns what is wrong with a tool's arguments, or "".
func usageFault(spec demo.Spec, w cliargs.Args) string {
	_, err := spec.Read(w.Given)
	if bad, ok := errors.AsType[*demo.FlagError](err); ok {
		return flagMessage("--"+bad.Field, bad)
	}
	if len(w.Paths) == 0 {
		return "missing PATH: give " + pathAllowed
	}
	for i, typed := range w.Paths {
		if what := PathFault("PATH", typed); what != "" {
			return what
		} else if typed == "-" && slices.Contains(w.Paths[:i], typed) {
			return "standard input can be read only once"
		}
	}
	if f := newFilter(w); f.from > f.to {
		return "--from-offset is greater than --to-offset"
	}
	if dir, ok := w.Value("salvage"); ok && w.On("accept-loss") {
		return "--salvage is for a partition and --accept-loss for a data directory: use one of them"
	} else if ok {
		return PathFault("--salvage", dir)
	}
	return ""
}

// target resolves a path. The result is usable for describe even with an error.
func (env Env) target(typed string) (t *inspect.Target, err error) {
	t = &inspect.Target{Label: trimSlashes(typed), Progress: env.Progress, Guard: env.Guard,
		Decoder: env.Decoder}
	if t.FS, t.Name, err = env.Place(typed); err == nil && !fs.ValidPath(t.Name) {
		err = fs.ErrInvalid
	}
	return t, err
}

// describe returns an error's text with the path as the user typed it, or "" for nil.
func describe(t *inspect.Target, err error) string {
	if err == nil {
		return ""
	}
	text, mentioned := retold(t.Label, t.Name, err)
	if !mentioned && !strings.Contains(text, t.Label) {
		return cutPath(t.Label) + ": " + text
	}
	return text
}

// PathFault says what is wrong with a path that was given by this name, which may lead nowhere
// yet; "" for nothing.
func PathFault(name, typed string) string {
	switch {
	case typed == "":
		return option.Invalid(name, typed, pathAllowed)
	case !utf8.ValidString(typed) || strings.IndexByte(typed, 0) >= 0:
		return option.Invalid(name, typed, "a UTF-8 path without NUL bytes")
	}
	return ""
}
