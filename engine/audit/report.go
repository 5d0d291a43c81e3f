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
	verdicts []*search.Verdict
	remedies map[search.Problem]*search.Remedy // of those that were sought; nil if none helps
}

func newReport(s *settings.Settings, maxFaults int, withRemedies bool) (*report, error) {
	r := &report{Settings: s, warnings: s.Warnings, remedies: map[search.Problem]*search.Remedy{}}
	if r.obstacle() != "" {
		return r, nil
	}
	all := search.New(s, maxFaults, search.Problems...)
	r.warnings, r.verdicts = slices.Concat(s.Warnings, all.Warnings), all.Verdicts
	err := all.Finish()
	for _, v := range r.verdicts {
		if err == nil && withRemedies && v.Finding != nil {
			r.remedies[v.Problem], err = firstRemedy(s, v)
		}
	}
	return r, err
}

func firstRemedy(s *settings.Settings, v *search.Verdict) (*search.Remedy, error) {
	for remedy := range search.Remedies(s, v) {
		if err := remedy.Finish(); err != nil || remedy.Helps() {
			return remedy, err
		}
	}
	return nil, nil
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
