// Package incident reads the course's on-call incidents from site/content/incidents, and has the
// engine check and replay them. site/docs/lessons.md describes the files.
package incident

import (
	"encoding/json"
	"errors"
	"strings"
)

// MaxChanges is how many changes the course allows in one replay. Without a limit, a reader could
// choose every safe-looking value and skip the diagnosis.
const MaxChanges = 2

// Incident is everything about an incident but its prose, which is in its two pages.
type Incident struct {
	Name       string // says the symptom, since it is part of the page's URL
	Script     string
	Alert      string // a duration from the script's start
	Clock      string // the time of day at the script's start, as HH:MM
	Charts     string // those that come first, separated by spaces. The first has raised the alert
	Icons      string
	Difficulty int    // from 1 to 3
	Minutes    int    // that a reader should expect to need
	Lesson     string // the page that teaches the cause
	Goals      []Goal
	Changes    []Change `json:"-"`
	Kafka      KafkaPlan
}

// Goal is one expect line, and what the reader sees of it.
type Goal struct {
	Expect string
	Label  Text
}

// Change is something that the reader can change, by taking one of its choices.
type Change struct {
	Name         string
	Label, Aside Text
	About        Text // what it does, with no hint of whether it matters
	Cost         Text // unless the choice has its own
	Choices      []Choice
}

// Choice is one value of a Change.
type Choice struct {
	Name         string
	Label, Aside Text
	Cost         Text
	Set, Run     Lines
}

// IsCurrent reports whether the choice leaves the script as it is.
func (c Choice) IsCurrent() bool { return len(c.Set)+len(c.Run) == 0 }

// Text is plain text in both languages. In JSON, a string stands for the same text in both.
type Text struct{ EN, TH string }

// In returns the text in the language "en" or "th".
func (t Text) In(lang string) string {
	if lang == "th" {
		return t.TH
	}
	return t.EN
}

// UnmarshalJSON implements json.Unmarshaler.
func (t *Text) UnmarshalJSON(data []byte) error {
	var same string
	if err := json.Unmarshal(data, &same); err == nil {
		*t = Text{same, same}
		return nil
	}
	var both map[string]string
	if err := json.Unmarshal(data, &both); err != nil {
		return err
	}
	*t = Text{both["en"], both["th"]}
	if t.EN == "" || t.TH == "" {
		return errors.New("a text needs both en and th: " + t.EN + t.TH)
	}
	return nil
}

// Lines is the value of a choice's attribute data-set or data-run.
type Lines []string

func (l Lines) String() string { return strings.Join(l, "\n") }

// GoalText returns the element's goal: each expect line, with its label as the comment.
func (in *Incident) GoalText(lang string) string {
	var text strings.Builder
	for _, g := range in.Goals {
		text.WriteString(g.Expect + " # " + g.Label.In(lang) + "\n")
	}
	return text.String()
}
