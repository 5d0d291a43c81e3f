package audit

import (
	"errors"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
)

// report is the result of an audit. It has no verdicts if there was nothing to search with.
type report struct {
	*settings.Settings
	warnings []settings.Warning
	*job
}

// newReport returns one whose job has yet to run.
func newReport(s *settings.Settings, maxFaults int) *report {
	r := &report{s, s.Warnings, &job{main: &task{isDone: true}}}
	if r.obstacle() == "" {
		all := search.New(s, maxFaults, search.Problems...)
		r.warnings, r.job = slices.Concat(s.Warnings, all.Warnings), newJob(s, all)
	}
	return r
}

// obstacle says why there is no search, or returns "".
func (r *report) obstacle() string {
	switch {
	case r.Refused != "":
		return r.Language.Say("The client would not start: {0}.", "client จะ start ไม่ขึ้น เพราะ {0}",
			r.Refused)
	case !r.Recognised:
		return r.Language.Say("No setting was recognised. To check the defaults, use --set acks=all.",
			"ไม่พบ setting ที่รู้จัก ถ้าจะตรวจค่า default ให้ใช้ --set acks=all")
	}
	return ""
}

func (r *report) failure(failOn []search.Problem) error {
	var found []string
	for _, v := range r.verdicts {
		if v.Finding != nil && slices.Contains(failOn, v.Problem) {
			found = append(found, string(v.Problem))
		}
	}
	switch {
	case r.Refused != "":
		return errors.New("the client would refuse these settings")
	case !r.Recognised:
		return errors.New("no setting was recognised")
	case found != nil:
		return errors.New("found " + strings.Join(found, ", "))
	}
	return nil
}
