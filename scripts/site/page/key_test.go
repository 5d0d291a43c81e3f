package page

import "testing"

func TestThePictureKeyHasItsMarksInWords(t *testing.T) {
	wants(t, string(renderSite(t)["en/picture-key.html"]),
		`<a href="picture-key.html" aria-current="page">`,
		`<div class="marks">`, `<dt>On disk</dt><dd>A record `,
		`<dt>High watermark</dt>`, `<dt>Leader</dt>`)
}
