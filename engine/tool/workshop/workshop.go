// Package workshop is klog workshop, in which the engine tries to break a learner's program. It is
// apart from package cli so that the chapters' engine and the HTTP API link no interpreter.
package workshop

import (
	"errors"
	"io"
	"runtime"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/internal/cliargs"
	"kaenlog/engine/tool/workshop/internal/judge"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/program"
)

const (
	summary = "write a broker's or an application's code, and let the engine break it"
	usage   = "usage: klog workshop [LEVEL [FILE]] [--lang en|th] [--format text|json]\n"
)

const help = "klog workshop: " + summary + "\n\n" + usage + `
flags:
  --lang en|th        language of the task and the verdict, default en
  --format text|json  format of the output, default text
  --help              show this help

Without LEVEL, it lists the levels. With LEVEL, it prints the starting program, with the task as
comments. With FILE, or - for standard input, it searches for faults that break that program.
  klog workshop produce > produce.star
  klog workshop produce produce.star

The exit status is 0 if the program holds, and 1 if it fails. It is 2 if there is no such verdict:
the program cannot be read or compiled, or the search has passed a limit.
`

var flags = []demo.Flag{
	cli.PlayLang(),
	{Name: "format", Kind: demo.KindChoice, Default: "text", Choices: "text|json"},
}

var exitStatus = map[judge.Verdict]int{
	judge.Holds:      cli.ExitDone,
	judge.Fails:      cli.ExitFailed,
	judge.Invalid:    cli.ExitWrong,
	judge.Unfinished: cli.ExitWrong,
}

// Watchdog runs the command with some arguments and a standard input, where it can end it. The
// command that it runs has no Watchdog. Any error becomes the verdict "unfinished".
type Watchdog func(args []string, stdin []byte) (cli.Result, error)

// The errors of a Watchdog that has ended the command.
var (
	ErrTimeLimit   = errors.New("time limit exceeded")
	ErrMemoryLimit = errors.New("memory limit exceeded")
)

// Command returns klog workshop for cli.Env.Others. open opens a FILE, which may be "-". Without a
// watchdog, a program runs in this process, and can use any amount of time and memory.
func Command(open func(path string) (io.ReadCloser, error), watchdog Watchdog) cli.Other {
	c := command{open: open, watchdog: watchdog}
	return cli.Other{Name: "workshop", Summary: summary, Run: c.run}
}

type command struct {
	open     func(path string) (io.ReadCloser, error)
	watchdog Watchdog
}

func (c command) run(args []string) cli.Result {
	positional, rest := cliargs.Split(flags, args)
	given, wantsHelp, err := cli.ParseFlags(flags, rest)
	if wantsHelp {
		return cli.Result{Stdout: []byte(help)}
	}
	if err != nil {
		return refuse(err, usage)
	}
	values, err := demo.Spec{Flags: flags}.Read(given)
	switch {
	case err != nil:
		return refuse(err, usage)
	case len(positional) > 2:
		return refuse(errors.New("unexpected argument "+cli.Quote(positional[2])), usage)
	case len(positional) == 0:
		return render(judge.Catalogue{Language: languageOf(values)}, values, cli.ExitDone)
	}
	lv, err := findLevel(positional[0])
	if err != nil {
		return refuse(err, usage)
	}
	if len(positional) == 1 {
		return render(judge.Task{Language: languageOf(values), Level: lv}, values, cli.ExitDone)
	}
	source, err := c.read(positional[1])
	if err != nil {
		return refuse(err, "")
	}
	return c.judge(lv, source, values)
}

// read reads at most one byte more than a program may have.
func (c command) read(path string) ([]byte, error) {
	file, err := c.open(path)
	if err != nil {
		return nil, err
	}
	source, err := io.ReadAll(io.LimitReader(file, program.MaxFileBytes+1))
	return source, errors.Join(err, file.Close())
}

func (c command) judge(lv *level.Level, source []byte, values demo.Values) cli.Result {
	l := languageOf(values)
	if c.watchdog == nil {
		report := judge.Judge(lv, source, judge.Options{Language: l, Workers: runtime.GOMAXPROCS(0)})
		return render(report, values, exitStatus[report.Verdict])
	}
	args := []string{lv.Name, "-", "--lang", values["lang"], "--format", values["format"]}
	result, err := c.watchdog(args, source)
	if err != nil {
		return render(judge.Stopped(lv, l, whyStopped(err, l)), values, exitStatus[judge.Unfinished])
	}
	return result
}

func whyStopped(err error, l narration.Language) string {
	switch {
	case errors.Is(err, ErrTimeLimit):
		return l.Say(
			"The search took too much time. Look for a very large number, range, list or string, or for "+
				"hundreds of calls in one run.",
			"การค้นหาใช้เวลานานเกินไป ลองดูว่ามีตัวเลข range, list หรือ string ที่ใหญ่มาก "+
				"หรือเรียกคำสั่งหลายร้อยครั้งต่อการรันหรือไม่")
	case errors.Is(err, ErrMemoryLimit):
		return l.Say("The program used too much memory. Look for a list or a string that keeps growing.",
			"โปรแกรมใช้หน่วยความจำมากเกินไป ลองดูว่ามี list หรือ string ที่โตไม่หยุดหรือไม่")
	}
	return l.Say("The judge's process failed: {0}", "process ของตัวตรวจล้มเหลว: {0}", err.Error())
}

func findLevel(name string) (*level.Level, error) {
	if lv := level.Find(option.Fold(name)); lv != nil {
		return lv, nil
	}
	var names []string
	for _, lv := range level.All() {
		names = append(names, lv.Name)
	}
	advice := cli.DidYouMean(name, names)
	if advice == "" {
		advice = ": begin with " + option.Or(strings.Join(names, "|"), "or")
	}
	return nil, errors.New("unknown level " + cli.Quote(name) + advice)
}

func languageOf(values map[string]string) narration.Language {
	return narration.Language{Thai: values["lang"] == "th"}
}

// output is a list of levels, a task or a report.
type output interface {
	Text() string
	JSON() jsonenc.Object
}

func render(out output, values demo.Values, exit int) cli.Result {
	if values["format"] == "json" {
		return cli.Result{Exit: exit, Stdout: append(jsonenc.Append(nil, out.JSON()), '\n')}
	}
	return cli.Result{Exit: exit, Stdout: []byte(out.Text())}
}

func refuse(err error, advice string) cli.Result {
	message := "klog: workshop: " + cli.OneLine(err.Error()) + "\n"
	return cli.Result{Exit: cli.ExitWrong, Stderr: message + advice}
}
