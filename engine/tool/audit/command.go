// Package audit is klog audit, which reads Kafka settings and searches for failures that they
// allow. It is apart from package cli so that a lesson's engine links no reader of settings.
package audit

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/internal/cliargs"
)

const (
	summary = "search for failures that your Kafka settings allow"
	usage   = "usage: klog audit FILE... [--client NAME] [--assume NAME=VALUE] [--set NAME=VALUE]\n" +
		"                  [--faults N] [--fail-on ID,...] [--strict] [--remedies] [--lang en|th]\n" +
		"                  [--format text|json]\n"
	problemIDs = "lost, duplicated, reordered, skipped, repeated, unavailable or failed"
)

const defaultFaults = 2

const help = "klog audit: " + summary + "\n\n" + usage + `
flags:
  --client NAME        your client library, such as java or librdkafka; detected by default
  --assume NAME=VALUE  give a missing value, or confirm an uncertain one; may be repeated
  --set NAME=VALUE     override a setting, or choose a topic or a profile; may be repeated
  --faults N           the most faults in one simulated run, from 0 to 3, default 2
  --fail-on ID,...     exit 1 on ` + problemIDs + `
  --strict             without --fail-on, exit 1 if any problem is undecided, or a file is empty
  --remedies           add the recommended changes to the JSON; a text report always has them
  --lang en|th         language of the report, default en
  --format text|json   format of the report, default text
  --help               show this help

FILE has properties, YAML, environment variables, a client's log, the output of Kafka's tools,
or code; - is standard input. The exit status is also 1 if the client would refuse to start, or
if no setting is recognised.

--fail-on also fails if its problem is undecided, if a file is empty, or if a file has no setting
and the others have no client. Source code can fail the audit but cannot pass it, so in CI check
settings files, or a client's log of its settings.
  klog audit FILE... --fail-on lost
Answer its questions with --assume. Unlike --set, that never hides a value in your files.
`

var flags = []demo.Flag{
	{Name: "client", Kind: demo.KindChoice, Choices: strings.Join(settings.Clients(), "|")},
	{Name: "assume", Kind: demo.KindText, Use: "NAME=VALUE"},
	{Name: "set", Kind: demo.KindText, Use: "NAME=VALUE"},
	{Name: "faults", Kind: demo.KindInt, Default: strconv.Itoa(defaultFaults), Max: search.MaxFaults},
	{Name: "fail-on", Kind: demo.KindText, Use: problemIDs},
	{Name: "strict", Kind: demo.KindBool},
	{Name: "remedies", Kind: demo.KindBool},
	{Name: "format", Kind: demo.KindChoice, Default: "text", Choices: "text|json"},
	cli.PlayLang(),
}

// Command returns klog audit for cli.Env.Others. open opens a FILE, which may be "-".
func Command(open func(path string) (io.ReadCloser, error)) cli.Other {
	return cli.Other{Name: "audit", Summary: summary, Run: func(args []string) cli.Result {
		paths, rest := cliargs.Split(flags, args)
		given, wantsHelp, err := cli.ParseFlags(flags, rest)
		if wantsHelp {
			return cli.Result{Stdout: []byte(help)}
		}
		r, invalid := newRequest(paths, given)
		if err := cmp.Or(err, invalid); err != nil {
			return wrong(err.Error())
		}
		result, err := r.run(open)
		if mistake, ok := errors.AsType[settings.UsageError](err); ok {
			return wrong("--set: " + string(mistake))
		} else if err != nil {
			return cli.Result{Exit: cli.ExitFailed, Stderr: complaint(err.Error())}
		}
		return r.print(result)
	}}
}

func complaint(what string) string { return "klog: audit: " + cli.OneLine(what) + "\n" }

func wrong(what string) cli.Result {
	return cli.Result{Exit: cli.ExitWrong, Stderr: complaint(what) + usage}
}

type request struct {
	paths   []string
	flags   demo.Values
	options settings.Options
	failOn  []search.Problem
}

func newRequest(paths []string, given []demo.Set) (request, error) {
	v, err := demo.Spec{Flags: flags}.Read(given)
	r := request{paths: paths, flags: v, options: settings.Options{
		Set: map[string]string{}, Assume: map[string]string{},
		Client: settings.Client(v["client"]), Language: narration.Language{Thai: v["lang"] == "th"}}}
	pairs := map[string]map[string]string{"set": r.options.Set, "assume": r.options.Assume}
	for _, g := range given {
		switch g.Name {
		case "set", "assume":
			name, value, ok := strings.Cut(g.Text, "=")
			if !ok {
				return r, errors.New("--" + g.Name + " takes NAME=VALUE")
			}
			pairs[g.Name][strings.TrimSpace(name)] = strings.TrimSpace(value)
		case "fail-on":
			for id := range strings.SplitSeq(g.Text, ",") {
				p := search.Problem(strings.TrimSpace(id))
				if !slices.Contains(search.Problems, p) {
					return r, errors.New("--fail-on takes a list of " + problemIDs)
				}
				r.failOn = append(r.failOn, p)
			}
		}
	}
	if err == nil && len(paths)+len(r.options.Set) == 0 {
		err = errors.New("missing FILE")
	}
	if _, invalid := settings.ParseAssumptions(r.options.Assume, r.options.Language); invalid != nil {
		return r, errors.New("--assume: " + invalid.Error())
	}
	return r, err
}

func (r request) run(open func(string) (io.ReadCloser, error)) (*report, error) {
	files, err := readFiles(r.paths, open)
	if err != nil {
		return nil, err
	}
	s, err := settings.Read(files, r.options)
	if err != nil {
		return nil, err
	}
	result := &report{Settings: s, asked: r.failOn, faults: int(r.flags.Int("faults")), isFinal: true}
	if !result.canSearch() {
		return result, nil
	}
	problems := result.shownProblems()
	if r.wantsJSON() {
		problems = ranked
	}
	j := judge.Judge{Settings: s, Searcher: search.NewSearcher(runtime.GOMAXPROCS(0), search.Parallel)}
	result.outcomes = j.Assess(problems, result.faults)
	if !r.wantsJSON() || r.flags.Bool("remedies") {
		result.remedy = j.Remedy(result.outcomes, result.faults)
	}
	return result, j.Err
}

func (r request) wantsJSON() bool { return r.flags["format"] == "json" }

func (r request) print(result *report) (out cli.Result) {
	out.Exit, out.Stderr = result.exit(r.flags.Bool("strict"))
	if r.wantsJSON() {
		out.Stdout = append(jsonenc.Append(nil, result.json()), '\n')
	} else {
		out.Stdout = []byte(result.text())
	}
	return out
}

// readFiles reads at most one byte more than the limit.
func readFiles(paths []string, open func(string) (io.ReadCloser, error)) ([]scan.File, error) {
	var files []scan.File
	room := scan.MaxBytes + 1
	for _, path := range paths {
		f, err := open(path)
		if err != nil {
			return nil, err
		}
		data, err := io.ReadAll(io.LimitReader(f, int64(room)))
		if err != nil && isDirectory(f) {
			err = fmt.Errorf("%s is a directory: pass its settings files instead, such as %s/*.properties",
				path, strings.TrimRight(path, `/\`))
		}
		if err := errors.Join(err, f.Close()); err != nil {
			return nil, err
		}
		if path == "-" {
			path = scan.Stdin
		}
		files, room = append(files, scan.File{Name: path, Data: data}), room-len(data)
	}
	return files, nil
}

func isDirectory(r io.Reader) bool {
	f, ok := r.(fs.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.IsDir()
}
