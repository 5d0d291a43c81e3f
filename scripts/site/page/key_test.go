package page

import "testing"

func TestThePictureKeyHasItsMarksInWords(t *testing.T) {
	wants(t, string(renderSite(t)["en/picture-key.html"]),
		`<a class="shortcut" href="picture-key.html" aria-current="page">Picture key</a>`,
		`<div class="marks">`, `<dt>On disk</dt><dd>It `, `<dt>High watermark</dt>`, `<dt>Leader</dt>`)
}
