package audit

import (
	"slices"
	"strings"

	"kaenlog/engine/cli"
	"kaenlog/engine/internal/audit/judge"
	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
)

// exit returns the exit status, and the lines for standard error. They name each problem once.
func (r *report) exit(isStrict bool) (status int, stderr string) {
	switch {
	case r.Refused != "":
		return cli.ExitFailed, complaint("the client would refuse these settings")
	case !r.Recognised:
		return cli.ExitFailed, complaint("no setting was recognised")
	}
	var found, careful, byDefault, undecided []string
	for _, p := range search.Problems {
		o, isAsked := r.outcome(p), slices.Contains(r.asked, p)
		switch fails := isAsked && o.Found; {
		case fails && o.Group == judge.Undecided:
			byDefault = append(byDefault, string(p))
		case fails && o.Group == judge.Careful && !o.HasNoRemedy:
			careful = append(careful, string(p))
		case fails:
			found = append(found, string(p))
		case o.Group == judge.Undecided && (isAsked || r.asked == nil && r.isShown(p)):
			undecided = append(undecided, string(p))
		}
	}
	add := func(fails bool, before string, items []string, after string) {
		if items == nil {
			return
		}
		if fails {
			status = cli.ExitFailed
		} else {
			after += " (--strict makes this an error)"
		}
		stderr += complaint(before + strings.Join(items, ", ") + after)
	}
	add(true, "found ", found, "")
	add(true, "found ", careful, " (careful settings fail this --fail-on too)")
	add(true, "cannot tell: ", byDefault, " (an error, because it happens with the values we guessed)")
	add(isStrict, "cannot tell: ", undecided, "")
	add(isStrict, "no values in ", r.emptyFiles(), "")
	return status, stderr
}

func (r *report) emptyFiles() (names []string) {
	for _, c := range r.Caveats {
		if c.Kind == settings.EmptyFile {
			names = append(names, c.File)
		}
	}
	return names
}
