package cli

import (
	"bytes"
	"errors"
	"math"
	"slices"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/internal/cliargs"
)

var quoteSyntax = cliargs.Command{Formats: "text", MaxPaths: math.MaxInt,
	Name: "play", Commands: []string{"play"}, Flags: []demo.Flag{PlayLang()}}

var (
	errQuoteCommand = errors.New("a quote's scenario starts with klog play, and --lang if need be")
	errQuoteFile    = errors.New(`a quote reads no file: write "klog play" without one, ` +
		`and put each command in the block, after "> "`)
)

// PlayQuote plays a script for the element <klog-quote>, whose command line is args. Unlike klog
// play, it runs the commands above a syntax error, since other quotes may show those.
//
// It exists for the wasm module. The JSON, which is QuotedScenario in site/runtime/internal.d.ts,
// may change with any release.
//
// Errors: args is not "play" with at most --lang. An error in the script is in the JSON.
func PlayQuote(args []string, script []byte) (json []byte, err error) {
	lang, err := quoteLang(args)
	if err != nil {
		return nil, err
	}
	options := run.Options{Thai: lang == "th", Playground: true}
	s := run.Play(script, options)
	problems := s.Errors
	if s.Exit() == ExitWrong {
		s = run.Play(linesBefore(script, problems[0].Line), options)
		if s.Exit() != ExitWrong { // or else those lines need a setting from below
			problems = slices.Concat(s.Errors, problems)
		}
	}

	var errs, notes jsonenc.List
	for _, e := range problems {
		errs = append(errs, jsonenc.Object{"line", e.Line, "code", e.Code, "message", e.Message})
	}
	for _, n := range s.Notes {
		notes = append(notes, jsonenc.Object{"line", n.Line, "message", n.Message})
	}
	return jsonenc.Append(nil, jsonenc.Object{"command", "klog play --lang=" + lang, "lang", lang,
		"steps", s.Steps(), "errors", errs, "notes", notes, "isRejected", s.Exit() == ExitWrong}), nil
}

// quoteLang reads a quote's command line, and returns the language of its transcript.
func quoteLang(args []string) (string, error) {
	if len(args) == 0 || args[0] != quoteSyntax.Name {
		return "", errQuoteCommand
	}
	w, err := cliargs.Read(quoteSyntax, args[1:])
	switch {
	case err != nil || w.Help:
		return "", errQuoteCommand
	case len(w.Paths) > 0:
		return "", errQuoteFile
	}
	v, err := quoteSyntax.Read(w.Given)
	if bad, ok := errors.AsType[*demo.FlagError](err); ok {
		return "", errors.New("play: " + flagMessage("--"+bad.Field, bad))
	}
	return v["lang"], nil
}

// linesBefore returns the lines of a script that stand above one, which is counted from 1.
func linesBefore(script []byte, line int) []byte {
	lines := slices.Collect(bytes.Lines(script))
	return bytes.Join(lines[:min(line-1, len(lines))], nil)
}
