package page

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/tool/audit"
	"kaenlog/scripts/check/testtier"
)

func listingText(lines []listingLine) (text string) {
	for _, line := range lines {
		text += line.Text + "\n"
	}
	return text
}

func TestTheSettingsCardMarksTheLineThatLosesARecord(t *testing.T) {
	testtier.Require(t, testtier.CI)
	open := func(string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(listingText(settingsListing))), nil
	}
	report := audit.Command(open).Run([]string{"card.properties"}).Stdout
	blamesSecondLine := regexp.MustCompile(`\(lost\)\s+card.properties:2:`).Match(report)
	if !blamesSecondLine || settingsListing[1].Note == "" {
		t.Errorf("the card has %v, but the report is:\n%s", settingsListing, report)
	}
}

func TestTheFrontPageShowsItsRunsWithoutScripts(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	wants(t, string(pages["en/index.html"]),
		`2 sent`, `>khao soi</span><span data-tint="1">rice</span></div>`, `2 made`,
		`<td>2</td><td>4</td><td>5</td><td>9</td>`, `All 56 lines`, `== One frame`,
		`id="dedup-resend"`, `<td>base_offset</td><td>7</td>`,
		`<td>It keeps 1278 bytes and drops 147.</td>`,
		`30 sent`, `<b>broker C</b><small>30 orders</small>`, `30 made`)
	wants(t, string(pages["index.html"]), `<td>log end offset</td><td>10 `)
}

func TestAMistakeInTheCardsIsReported(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const place = ":::golden recovery"
	checkFaults(t, []faultCase{
		{"too few cards", both("index", place, ":::demos\n- a\n:::\n\n"+place),
			enIndex, ":::demos", ":::demos must contain one list of 3 items"},
		{"only titles", both("index", place, ":::demos\n- a\n- b\n- c\n:::\n\n"+place),
			enIndex, ":::demos", "each item of :::demos must have 3 paragraphs"},
	})
}
