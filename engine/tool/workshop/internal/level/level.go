// Package level has the workshop's levels, one in each file, and the goals that several share. A
// goal looks only at what a run has left in the services, and never at the program.
//
// # Adding a level
//
//  1. Write a file like commit.go, and list it in Tracks. Its starting program must work without a
//     fault, and its goal with any data. A new call is a row in world/calls.go, and a method in its
//     service's file.
//  2. In judge/testdata/LEVEL.txtar, write holds.solution, a correct program of another design,
//     and four wrong ones. A name such as fails1.commits-first gives the fewest faults that break
//     the program.
//  3. Run the command below, and read the new verdicts in testdata/*.txt. The test also deletes and
//     swaps each call of the solution. If such a mutant holds, say why it is correct at the top of
//     the .txtar file.
//
// The command is:
//
//	TEST_TIER=ci UPDATE_GOLDEN=1 go test ./engine/tool/workshop/internal/judge
//
// site/docs/lessons.md#workshop-levels says how to give the level its page.
package level

import (
	"slices"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/world"
)

type message = narration.Message

// Level is a task, with a program that fails it.
type Level struct {
	Name  string
	Title narration.Message
	Task  narration.Message // the situation; a line that is indented is preformatted
	Start string            // the starting program, which works unless there is a fault

	// These say what Check asks for, apart from the rules on commits after a fault. Proviso may be
	// empty.
	Goal, Proviso narration.Message

	// For a program that holds: the pattern, and what is different at work or in Kafka.
	Lesson, AtWork narration.Message
	EngineFile     string // where our own broker does this job, or ""

	// Of the first search. Searches derives the others.
	Setup     world.Setup
	MaxFaults int
	otherData world.Data

	ShowsCustomers bool // in the picture's records, because the goal is about them

	check func(*checker)
}

// realClients is true of all levels in which the program is an application.
var realClients = message{
	"A real client's send returns before the ack, so wait for the ack to know whether it has " +
		"succeeded. A failure is an exception or an error, and not False. A real consumer " +
		"commits its offsets on a timer, so turn its auto-commit off.",
	"send ของ client จริงจะ return ก่อนได้ ack จึงต้องรอ ack ถึงจะรู้ว่าสำเร็จหรือไม่ " +
		"เมื่อล้มเหลวจะได้ exception หรือ error ไม่ใช่ False ส่วน consumer จริงจะ commit offset " +
		"เองเป็นระยะ จึงต้องปิด auto-commit",
}

// AtWorkParagraphs returns AtWork, and for an application what is different in a real client.
func (l *Level) AtWorkParagraphs(lang narration.Language) []string {
	if l.Setup.Orders == nil {
		return []string{lang.Format(l.AtWork)}
	}
	return []string{lang.Format(l.AtWork), lang.Format(realClients)}
}

// Track is some levels, in the order in which to take them.
type Track struct {
	Name   string
	Title  narration.Message
	Levels []*Level
}

// Tracks lists all levels.
var Tracks = []Track{
	{
		Name:   "broker",
		Title:  message{"Write the broker", "เขียน broker"},
		Levels: []*Level{produce, dedup, recovery, rebuild},
	},
	{
		Name:   "application",
		Title:  message{"Write the application", "เขียน application"},
		Levels: []*Level{commit, deadLetter, parallel, points, payment, outbox},
	},
}

// All returns the levels of all tracks.
func All() (levels []*Level) {
	for _, track := range Tracks {
		levels = append(levels, track.Levels...)
	}
	return levels
}

// Find returns the level of that name, or nil.
func Find(name string) *Level {
	for _, l := range All() {
		if l.Name == name {
			return l
		}
	}
	return nil
}

// Severity ranks the ways to miss a goal.
type Severity int

// From the least to the most severe.
const (
	None       Severity = iota
	LateCommit          // a rule on commits, after a fault
	Strict              // a limit on repeats or the last commit, which Kafka itself does not ask for
	Unmet               // anything else, such as work that could still be done
	Damage              // lost or doubled work
)

// Problem is a way in which a run misses its goal.
type Problem struct {
	Severity Severity
	Headline string
	Detail   string // may be ""

	// MoreDamage has the headlines of the run's other lost or doubled work.
	MoreDamage []string

	// Subjects are what the page marks in the picture and the history: a world.Order, world.Batch,
	// world.Extent or world.Commit, a customer's name, or a type of world/subjects.go.
	Subjects []any

	// RedoesWork says that the run also misses a rule on commits, or repeats more than an ordinary
	// consumer would.
	RedoesWork bool
}

// Check returns the first of a run's most severe problems. Its Severity is None if there is none.
// From Unmet up, its Subjects include those of the others, such as a second lost order.
func (l *Level) Check(r *world.Run) Problem {
	c := checker{Run: r, orders: r.Setup.Orders}
	l.check(&c)
	c.worst.RedoesWork = c.redoesWork
	return c.worst
}

// checker keeps the worst problem that a goal reports about a run.
type checker struct {
	*world.Run
	orders     []world.Order
	worst      Problem
	redoesWork bool
}

func (c *checker) report(severity Severity, headline, detail string, subjects ...any) {
	worst := &c.worst
	if severity > worst.Severity {
		*worst = Problem{Severity: severity, Headline: headline, Detail: detail, Subjects: subjects}
		return
	}
	if severity < max(worst.Severity, Unmet) {
		return
	}
	for _, subject := range subjects {
		if !slices.Contains(worst.Subjects, subject) {
			worst.Subjects = append(worst.Subjects, subject)
		}
	}
	isNew := headline != worst.Headline && !slices.Contains(worst.MoreDamage, headline)
	if severity == Damage && isNew {
		worst.MoreDamage = append(worst.MoreDamage, headline)
	}
}

// reportUndone reports work that is not lost, although the program does not do it.
func (c *checker) reportUndone(headline string, subjects ...any) {
	c.report(Unmet, headline, c.whyUndone(), subjects...)
}

func (c *checker) whyUndone() string {
	if c.Ending == world.Waiting {
		return c.Say(
			"The program asked for new orders {0} times in a row with this work still undone, so we "+
				"stopped waiting.",
			"โปรแกรมขอ order ใหม่ {0} ครั้งติดกัน ทั้งที่งานนี้ยังไม่เสร็จ เราจึงเลิกรอ", world.MaxEmptyPolls)
	}
	return c.Say("The program has ended with this work still undone.",
		"โปรแกรมจบไปแล้ว ทั้งที่งานนี้ยังไม่เสร็จ")
}

// times writes a count of two or more.
func (c *checker) times(n int) string {
	if n == 2 {
		return c.Say("twice", "2 ครั้ง")
	}
	return c.Say("{0} times", "{0} ครั้ง", n)
}
