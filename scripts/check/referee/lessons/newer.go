package lessons

import (
	"io/fs"
	"strings"

	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/site/content/preset"
)

// Outcome says how a script that the reference release has confirmed went on the newer one.
type Outcome string

// The outcomes.
const (
	NotRun  Outcome = ""
	Same    Outcome = "same"    // every expectation held
	Differs Outcome = "differs" // an expectation had another value
)

// And returns the outcome of two scripts that make one story.
func (o Outcome) And(other Outcome) Outcome {
	if o == Same || other == Differs {
		return other
	}
	return o
}

// newerOutcome looks only at the expectations, as Confirmed does.
func newerOutcome(repo fs.FS, name, script string) (Outcome, error) {
	suiteDir := lessonSuite
	if preset.InKafkaMode(script) {
		suiteDir = clusterSuite
		name = "course/" + name
	}
	reruns, err := recording.ReadReruns(repo, suiteDir+recording.RerunsFile)
	if err != nil {
		return NotRun, err
	}
	changes, hasRun := reruns.Get(name, script)
	if !hasRun {
		return NotRun, nil
	}
	for _, c := range changes {
		_, command, _ := strings.Cut(c.Key, " ") // a key starts with the script's line
		if strings.HasPrefix(command, "expect ") {
			return Differs, nil
		}
	}
	return Same, nil
}
