package build

import (
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
)

// downloadsDir is where dist/ has what a reader takes along: it is no part of the site that a
// browser may save. The first page leads there.
const downloadsDir = "downloads/"

// downloads adds the zip and the single file, each with a list of its contents. From a disk, a page
// can load only styles and classic scripts, so both carry the engine as text. It is the audit's
// module, which can serve every page.
func (b *builder) downloads() error {
	for _, step := range []func() (download, error){b.zip, b.single} {
		made, err := step()
		if err != nil {
			return err
		}
		if err := b.out.Add(downloadsDir+made.name, made.data); err != nil {
			return err
		}
		if err := b.out.Add(downloadsDir+made.name+".txt", made.list()); err != nil {
			return err
		}
		b.assets.Downloads = append(b.assets.Downloads, page.Download{
			Path: downloadsDir + made.name, Name: made.name, MB: megabytes(int64(len(made.data)))})
	}
	return b.err
}

// render returns the pages of a download. packed is the path of the engine's script, if it has one.
func (b *builder) render(medium page.Medium, packed string) (output.Files, error) {
	data := map[string]string{"build": b.assets.Data["build"], "packed": packed}
	return b.sources.Render(page.Assets{Medium: medium, CSS: b.assets.CSS, HomeCSS: b.assets.HomeCSS,
		WorkshopCSS: b.assets.WorkshopCSS, JS: b.assets.JS, Messages: b.assets.Messages,
		Search: b.assets.Search, Embed: b.assets.Embed, Data: data})
}
