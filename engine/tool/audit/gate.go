package audit

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/engine/tool/cli"
)

// exit returns the exit status, and the lines for standard error. They name each problem once.
// Whatever is undecided fails a gate, which is --fail-on or --strict.
func (r *report) exit(isStrict bool) (status int, stderr string) {
	switch {
	case r.Refused != "":
		return cli.ExitFailed, complaint("the client would refuse these settings")
	case !r.Recognised:
		return cli.ExitFailed, complaint("no setting was recognised")
	}
	var found, careful, undecided, asWritten []string
	for _, p := range search.Problems {
		o, isAsked := r.outcome(p), slices.Contains(r.asked, p)
		switch fails := isAsked && o.Found; {
		case !isAsked && (r.asked != nil || !r.isShown(p)):
		case o.Group == judge.Undecided:
			undecided = append(undecided, string(p))
		case o.Group == judge.AsWritten:
			asWritten = append(asWritten, string(p))
		case fails && o.Group == judge.Careful && !o.HasNoRemedy:
			careful = append(careful, string(p))
		case fails:
			found = append(found, string(p))
		}
	}
	add := func(before string, items []string, after string) {
		if items == nil {
			return
		}
		if isStrict || r.asked != nil {
			status = cli.ExitFailed
		} else {
			after += " (--strict makes this an error)"
		}
		stderr += complaint(before + strings.Join(items, ", ") + after)
	}
	add("found ", found, "")
	add("found ", careful, " (careful settings fail this --fail-on too)")
	add("cannot tell: ", undecided, "")
	add("cannot tell from source code: ", asWritten, "")
	add("no values in ", r.filesWith(settings.EmptyFile), "")
	if client := r.missingClient(); client != "" {
		add("no "+client+" was found, and no setting in ", r.filesWith(settings.NoSetting),
			": pass the "+client+"'s settings, or leave that file out")
	}
	return status, stderr
}

// missingClient names the client that the answer needs and the input lacks, if a file without any
// setting may have been meant to have it. Otherwise it returns "".
func (r *report) missingClient() string {
	if !r.HasCaveat(settings.NoSetting) {
		return ""
	}
	if !r.Has(scan.Producer) && !r.Has(scan.Consumer) {
		return "client"
	}
	for _, p := range r.asked {
		side := scan.Producer
		if p.IsOfConsumer() {
			side = scan.Consumer
		}
		if !r.Has(side) {
			return string(side)
		}
	}
	return ""
}

func (r *report) filesWith(kind settings.CaveatKind) (names []string) {
	for _, c := range r.Caveats {
		if c.Kind == kind {
			names = append(names, c.File)
		}
	}
	return names
}
