package page

import (
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

func TestASliderListsItsNotesWithoutScripts(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const (
		guide = `{"tea": {"script": [], "steps": [{"run": ["send tea"]}], "timeline": true,
			"slider": {"values": "1..3", "value": "2", "run": ["send tea%i%"],
				"notes": [{"values": "1"}, {"values": "2..3"}]}}}`
		body = ":::guide tea\n1. Send\n2. Tea (cups)\n\n   Sent %n%.\n\n   - One.\n   - All %n%.\n:::\n"
	)
	page, err := renderGuide(t, guide, body)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, page,
		`<span class="guide-label">Tea</span>`, `1–3 <span class="slider-unit">cups</span>`,
		`<p><span data-values="[1,2,3]">Sent <var>1–3</var>.`,
		`<b>2–3 cups:</b> <span data-values="[2,3]">All <var>2–3</var>.`,
		` timeline data-guide=`, `"slider":{"values":[1,2,3],"value":2`)

	_, err = renderGuide(t, guide, strings.Replace(body, "   - One.\n", "", 1))
	if err == nil || !strings.Contains(err.Error(), "and then 2 bullets") {
		t.Errorf("with a missing note: %v", err)
	}
}
