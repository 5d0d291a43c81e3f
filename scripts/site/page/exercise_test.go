package page

import (
	"html"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const exercise = `:::exercise second-order
Order **two** dishes.

---

- The log lacks
  an order.
- Offset 1 is not ` + "`rice`" + `.

---

1. A nudge.
2. A push.

---

It takes two sends.
:::
`

func TestAnExerciseHasTheMarkupThatAuthorsWrite(t *testing.T) {
	wants(t, html.UnescapeString(renderBody(t, exercise, Site)),
		` has-exercise">`, `<klog-playground id="playground-second-order" preset="second-order"`,
		" setup=\"producer till\n\" script=\"send soup\n\" commands=\"send fetch\"",
		` controls="send undo"`, // or the element would derive them from the commands
		" goal=\"expect log=tea,rice # The log lacks an order.\nfetch 1\n"+
			"expect values=rice # Offset 1 is not rice.\n\" solution=\"send tea\nsend rice\n\"",
		` data-layout="exercise"`, `<div slot="task"><p>Order <strong>two</strong> dishes.`,
		"<div slot=\"hint\">A nudge.</div>\n<div slot=\"hint\">A push.</div>",
		`<div slot="explanation"><p>It takes two sends.`,
		`<details><summary>Hint 2</summary>A push.</details>`,
		">send tea\nsend rice\n</pre><p>It takes two sends.</p>\n</details>")
}

func TestAutoLeavesTheFeedbackToTheEngine(t *testing.T) {
	page := renderBody(t, strings.Replace(exercise, "The log lacks\n  an order.", "auto", 1), Site)
	wants(t, html.UnescapeString(page), " goal=\"expect log=tea,rice\nfetch 1\nexpect values=rice # ")
}

func TestAnExerciseCanKeepAnOlderID(t *testing.T) {
	page := renderBody(t, strings.Replace(exercise, "second-order", "second-order first", 1), Site)
	wants(t, page, `id="playground-first" preset="second-order"`)
}

func TestBadExercisesAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	with := func(old, new string) func(*testing.T, fstest.MapFS) {
		return both("lesson", playground, strings.Replace(exercise, old, new, 1))
	}
	const sections = "needs a task, feedback, hints and an explanation"
	checkFaults(t, []faultCase{
		{"no preset", with(" second-order", ""), enLesson, ":::exercise", "want :::exercise PRESET"},
		{"a preset without a goal", with("second-order", "retry"), enLesson, ":::exercise",
			`unknown exercise "retry"`},
		{"no hint", with("1. A nudge.\n2. A push.", ""), enLesson, ":::exercise", sections},
		{"no explanation", with("---\n\nIt takes two sends.", ""), enLesson, ":::exercise", sections},
		{"hints in a paragraph", with("1. A nudge.\n2.", "A nudge."), enLesson, "A nudge",
			"want the hints as one numbered list"},
		{"too little feedback", with("- Offset", "  Offset"), enLesson, "The log lacks",
			"want the feedback as 2 bullets"},
		{"a link in feedback", with("Offset 1", "[Offset 1](#top)"), enLesson, "[Offset 1]",
			"feedback is one paragraph of plain text"},
		{"a hint that one language lacks", func(t *testing.T, site fstest.MapFS) {
			with("", "")(t, site)
			edit(t, site, enLesson, "2. A push.", "")
		}, enLesson, ":::exercise", "found 1 hints where"},
	})
}
