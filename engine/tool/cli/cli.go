// Package cli is klog's command line: words in; standard output, standard error and an
// exit status out. It knows no operating system: the native binary and the programs in a
// web page both hand it their file system and print what it gives back.
//
// A demo's flags, their bounds and their help all come from the table in engine/demo, so a
// new one needs nothing here. The commands that look at files are in tools.go and play.go.
package cli

import (
	"io"
	"path"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/tool/internal/cliargs"
	"kaenlog/engine/vfs"
)

// Version is klog's own version, in "klog version" and in JavaScript.
const Version = "3.0.0"

// The exit statuses.
const (
	ExitDone   = 0
	ExitFailed = 1 // one line on standard error says what
	ExitWrong  = 2 // wrong words: what was wrong, and the usage line
)

// Env is what a command line runs in.
type Env struct {
	// Place gives the file system in which the path of a --dir, or the PATH of dump, verify
	// and recover, lies, and its name there.
	Place func(dir string) (fsys vfs.FS, name string, err error)

	// Stdout takes what dump, verify and recover tell while they look, so that a report on a
	// large file needs no memory for it; nil: it is gathered in Result.Stdout.
	Stdout io.Writer

	// Progress and Guard are inspect.Target's, for dump, verify and recover; each may be nil.
	Progress func(inspect.Progress)
	Guard    func(work func(interrupted func() bool) error) error

	// Others are commands that only this host has.
	Others []Other

	// Decoder decompresses records; see inspect.Target.
	Decoder inspect.Decoder

	// OpenStream, if set, is offered each PATH of dump and verify before Place. It returns the
	// bytes of what a vfs.FS cannot open, such as "-" or a pipe, and nil for any other path.
	OpenStream func(path string) (data *io.SectionReader, done func(), err error)

	// OpenScript, if set, opens a file that play reads, or standard input for "-". By default the
	// file is found through Place.
	OpenScript func(path string) (io.ReadCloser, error)

	// Prompt, if set, runs play interactively when it has no FILE.
	Prompt func(*scenario.Session) error

	// Monitor, if set, is told how far play is.
	Monitor scenario.Monitor
}

// Other is a command of a host's own. Run is given the words behind its name, and --help alone
// where somebody asks for its help.
type Other struct {
	Name, Summary string
	Run           func(args []string) Result
}

// Result is what a command line gave.
type Result struct {
	Exit   int
	Stdout []byte
	Stderr string
	Run    *demo.Run // of a demo that succeeded; else nil
}

// InTree gives an Env's Place for one file system that the paths of --dir are rooted in,
// as if its root were also the working directory: no number of ".." leads out of it.
func InTree(fsys vfs.FS) func(dir string) (vfs.FS, string, error) {
	return func(dir string) (vfs.FS, string, error) {
		name := strings.TrimPrefix(path.Clean("/"+dir), "/")
		if name == "" {
			name = "."
		}
		return fsys, name, nil
	}
}

// Run does what a command line says; args come without the word "klog".
//
// A demo's output is printed whole or not at all: nothing is on Stdout unless it succeeded.
// dump, verify and recover tell there what they found, faults too; a fault is exit status 1.
func Run(args []string, env Env) Result {
	if len(args) == 0 {
		return wrong("missing command", usage)
	}
	word, rest := args[0], args[1:]
	switch word {
	case "help", "--help", "-help", "-h":
		return help(rest, env.Others)
	case "version", "--version", "-version":
		return version(rest)
	}
	if other, ok := otherOf(word, env.Others); ok {
		return other.Run(rest)
	}
	if spec, ok := specOf(word); ok {
		return runCommand(spec, word, rest, env)
	}
	if len(word) > 1 && word[0] == '-' {
		return wrong("missing command before "+Quote(word)+": put flags after the command", usage)
	}
	return unknownCommand(word, env.Others)
}

func otherOf(word string, others []Other) (Other, bool) {
	for _, o := range others {
		if o.Name == word {
			return o, true
		}
	}
	return Other{}, false
}

func version(rest []string) Result {
	if len(rest) == 1 && (rest[0] == "--help" || rest[0] == "-h") {
		return help([]string{"version"}, nil)
	} else if len(rest) > 0 {
		return wrong("version: unexpected argument "+Quote(rest[0]), "usage: klog version")
	}
	return Result{Stdout: []byte("klog " + Version + "\n")}
}

func unknownCommand(word string, others []Other) Result {
	words := commandWords()
	for _, o := range others {
		words = append(words, o.Name)
	}
	return wrong("unknown command "+Quote(word)+DidYouMean(word, words), usage)
}

func runCommand(spec demo.Spec, command string, args []string, env Env) Result {
	words, err := cliargs.Read(syntaxOf(spec), args)
	if err == nil && words.Help {
		return Result{Stdout: []byte(commandHelp(spec))}
	}
	if err != nil {
		return wrong(command+": "+err.Error(), usageLine(spec))
	}
	if spec.Name == playSpec.Name {
		return env.play(words)
	}
	if isTool(spec) {
		return runTool(spec, words, env)
	}
	return env.runDemo(spec, command, words)
}

// Wrong is the answer to a command line that can't be taken apart into words.
func Wrong(what string) Result { return wrong(what, usage) }

// wrong is the answer to wrong words.
func wrong(what, usage string) Result {
	return Result{Exit: ExitWrong, Stderr: "klog: " + what + "\n" + usage + "\n"}
}
