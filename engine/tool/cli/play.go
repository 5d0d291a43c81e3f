package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/internal/cliargs"
	"kaenlog/engine/vfs"
)

// PlayLang returns the option that selects the language of a scenario's transcript.
func PlayLang() demo.Flag {
	return demo.Flag{Name: "lang", JSON: "lang", Kind: demo.KindChoice, Choices: "en|th",
		Default: "en", Help: "language of the transcript"}
}

// PlayFlags returns the options of a scenario that every host has: see PlayOptions.
func PlayFlags() []demo.Flag {
	return []demo.Flag{PlayLang(), demo.StoryFlag(), {Name: "goal", JSON: "goal", Kind: demo.KindText,
		Help: "commands to run after the script; the JSON reports whether they pass"}}
}

// PlayOptions returns the options that the values of PlayFlags stand for. The story and the goal
// are part of the JSON, so they count only with json.
func PlayOptions(v demo.Values, json bool) scenario.Options {
	o := scenario.Options{Thai: v["lang"] == "th", JSON: json}
	if json {
		o.Story, o.Goal = v.Bool("story"), v["goal"]
	}
	return o
}

var playSpec = demo.Spec{Name: "play", Commands: []string{"play"},
	Summary: "run a scenario script on a simulated cluster",
	Flags: append(PlayFlags(),
		demo.Flag{Name: "check", JSON: "check", Kind: demo.KindPath, Use: "the path of a file",
			Help: "compare the output with this file, and show the first difference"},
		demo.Flag{Name: "export", JSON: "export", Kind: demo.KindPath,
			Help: "write the resulting Kafka files to this new or empty directory"})}

const playNote = `FILE is a scenario script, or - for standard input.
Without FILE, klog prompts for commands. The exit status is 1 if an expect or --check
fails or a command cannot run. It is 2 for a syntax error, and then nothing runs.

script commands, one per line:

`

// PlayErrors returns a scenario's errors as lines of the form FILE:LINE:COLUMN: MESSAGE.
func PlayErrors(file string, s *scenario.Session) string {
	var b strings.Builder
	for _, e := range s.Errors() {
		b.WriteString(OneLine(file+":"+e.Error()) + "\n")
	}
	return b.String()
}

// playNotes does the same for its notes of both kinds.
func playNotes(file string, s *scenario.Session) string {
	notes := slices.Clone(s.Notes())
	for _, n := range s.KafkaNotes() {
		n.Message += " [" + n.ID + "]"
		notes = append(notes, n.Note)
	}
	var b strings.Builder
	for _, n := range notes {
		line := fmt.Sprintf("%s:%d:%d: note: %s", file, n.Line, n.Column, n.Message)
		b.WriteString(OneLine(line) + "\n")
	}
	return b.String()
}

func (env Env) play(w cliargs.Args) Result {
	v, err := playSpec.Read(w.Given)
	if bad, ok := errors.AsType[*demo.FlagError](err); ok {
		return wrong("play: "+flagMessage("--"+bad.Field, bad), usageLine(playSpec))
	}
	file, interactive := "-", len(w.Paths) == 0 && env.Prompt != nil
	if len(w.Paths) > 0 {
		file = w.Paths[0]
	}
	switch {
	case interactive && (w.Format != "text" || v["check"] != ""),
		len(w.Paths) == 0 && env.OpenScript == nil:
		return wrong("play: missing FILE", usageLine(playSpec))
	case !w.JSON && (v.Bool("story") || v["goal"] != ""):
		return wrong("play: --story and --goal need --format json", usageLine(playSpec))
	case file == "-" && v["check"] == "-":
		return wrong("play: standard input can be read only once", usageLine(playSpec))
	case PathFault("FILE", file) != "":
		return wrong("play: "+PathFault("FILE", file), usageLine(playSpec))
	}
	var r Result
	if err := env.playInto(&r, file, interactive, w.Format, v); err != nil {
		r.Exit, r.Stderr = ExitFailed, r.Stderr+"klog: play: "+OneLine(err.Error())+"\n"
	}
	return r
}

func (env Env) playInto(r *Result, file string, interactive bool, format string,
	v demo.Values) error {
	export, err := env.exporter(v["export"]) // first, so that a session is not played in vain
	if err != nil {
		return err
	}
	o := PlayOptions(v, format == "json")
	o.Story = o.Story || format == "mermaid"
	o.Monitor = env.Monitor
	if interactive {
		s := scenario.NewSession(o)
		return errors.Join(env.Prompt(s), export(s))
	}
	script, err := env.readFile(file, scenario.MaxScriptBytes+1)
	if err != nil {
		return err
	}
	if file == "-" {
		file = "<stdin>"
	}
	s := scenario.Play(script, o)
	r.Exit, r.Stderr = s.Exit(), playNotes(file, s)+PlayErrors(file, s)
	switch {
	case format == "json":
		r.Stdout = append(s.JSON(), '\n')
	case format == "mermaid" && r.Exit != ExitWrong:
		diagram, complete := s.Mermaid()
		if r.Stdout = []byte(diagram); !complete {
			err = errors.New("the diagram is too long, so the later commands are omitted")
		}
	default:
		r.Stdout = []byte(s.Text())
	}
	if r.Exit == ExitWrong {
		return nil
	}
	return errors.Join(err, export(s), env.compare(r.Stdout, v["check"]))
}

// readFile reads at most limit bytes of a file.
func (env Env) readFile(typed string, limit int64) ([]byte, error) {
	if env.OpenScript != nil {
		f, err := env.OpenScript(typed)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		return io.ReadAll(io.LimitReader(f, limit))
	}
	fsys, name, err := env.Place(typed)
	if err != nil {
		return nil, err
	}
	data, err := vfs.ReadFile(fsys, name)
	return data[:min(int64(len(data)), limit)], err
}

// compare returns the first difference between the output and a golden file, if one is named.
func (env Env) compare(got []byte, golden string) error {
	if golden == "" {
		return nil
	}
	const longestLine = 1 << 16 // enough to show a line that the output lacks
	want, err := env.readFile(golden, int64(len(got))+longestLine)
	if err != nil || bytes.Equal(got, want) {
		return err
	}
	at := 0
	for at < len(got) && at < len(want) && got[at] == want[at] {
		at++
	}
	start := bytes.LastIndexByte(got[:at], '\n') + 1
	what := fmt.Sprintf("%s:%d: the output differs: expected %s, got %s", golden,
		bytes.Count(got[:at], []byte("\n"))+1, excerpt(want, start, at), excerpt(got, start, at))
	if at < len(want) && (want[at] == '\r' || at == 0 && want[at] >= 0xef) {
		what += " (save the file as UTF-8 with LF line endings and no byte order mark)"
	}
	return errors.New(what)
}

// excerpt quotes the line that begins at start, or its part around at if it is long.
func excerpt(text []byte, start, at int) string {
	const around = 100
	if start == len(text) {
		return "end of file"
	}
	line, end := text[max(start, at-around):min(len(text), at+around)], ""
	if before, _, found := bytes.Cut(line, []byte("\n")); found {
		line = before
	} else if at == len(text) {
		end = " without a final newline"
	}
	return strconv.Quote(string(line)) + end
}

// exporter checks that dir is new or empty, and returns a function that writes a session's files
// there. It does nothing if dir is "".
func (env Env) exporter(dir string) (func(*scenario.Session) error, error) {
	if dir == "" {
		return func(*scenario.Session) error { return nil }, nil
	}
	t, err := env.target(dir)
	failure := func(err error) error {
		if err == nil {
			return nil
		}
		return errors.New("--export " + describe(t, err))
	}
	if err == nil {
		err = requireEmpty(t.FS, t.Name)
	}
	return func(s *scenario.Session) error { return failure(export(s, t.FS, t.Name)) }, failure(err)
}

func requireEmpty(fsys vfs.FS, dir string) error {
	entries, err := fsys.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case len(entries) > 0:
		return errors.New("directory is not empty: use a new or empty directory")
	}
	return err
}

// export writes all of a session's files, or none. It overwrites nothing.
func export(s *scenario.Session, fsys vfs.FS, dir string) (err error) {
	files, err := s.Files()
	if err == nil {
		err = errors.Join(requireEmpty(fsys, dir), vfs.MkdirAllSync(fsys, dir))
	}
	var created []string
	folders := []string{dir} // and one for each partition, if there are several
	for i := 0; i < len(files) && err == nil; i++ {
		var f vfs.File
		name := path.Join(dir, files[i].Name)
		if folder := path.Dir(name); path.Dir(files[i].Name) != "." && !slices.Contains(folders, folder) {
			folders, created = append(folders, folder), append(created, folder)
			if err = vfs.MkdirAllSync(fsys, folder); err != nil {
				break
			}
		}
		if f, err = fsys.Create(name); err == nil {
			created = append(created, name)
			_, err = f.Append(files[i].Data)
			err = errors.Join(err, f.Sync(), f.Close())
		}
	}
	for i := 0; i < len(folders) && err == nil; i++ {
		err = fsys.SyncDir(folders[i])
	}
	if err == nil {
		return nil
	}
	for _, name := range slices.Backward(created) {
		_ = fsys.Remove(name) // the first error is the one to report
	}
	return err
}
