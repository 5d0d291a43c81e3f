package page

import (
	"testing"

	"kaenlog/scripts/check/testtier"
)

func TestThePictureKeyHasItsMarksInWords(t *testing.T) {
	testtier.Require(t, testtier.CI)
	wants(t, string(renderSite(t)["en/picture-key.html"]),
		`<dt>On disk</dt><dd>A record `, `<dt>High watermark</dt>`, `<dt>Leader</dt>`)
}
