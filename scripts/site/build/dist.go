package build

import (
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

// downloadsDir has the files that the downloads page lists. The saved course leaves them out.
const downloadsDir = "downloads/"

// offer adds a file to downloadsDir and to the downloads page.
func (b *builder) offer(kind page.DownloadKind, id, name string, data []byte) {
	b.record(b.out.Add(downloadsDir+name, data))
	b.assets.Downloads = append(b.assets.Downloads, page.Download{Kind: kind, ID: id,
		Path: downloadsDir + name, Name: name, Size: int64(len(data))})
}

// downloads adds the zip and the single file, each with a list of its contents. From a disk, a page
// can load only styles and classic scripts, so both carry the engine as text. It is the audit's
// module, which can serve every page.
func (b *builder) downloads() error {
	for _, each := range []struct {
		id    string
		build func() (download, error)
	}{{"zip", b.zip}, {"single", b.single}} {
		made, err := each.build()
		if err != nil {
			return err
		}
		b.offer(page.OfflineCourse, each.id, made.name, made.data)
		b.record(b.out.Add(downloadsDir+made.name+".txt", made.list()))
	}
	return b.err
}

// render returns the pages of an offline copy. packed is the path of the engine's script, if it has
// one, and offered is what it has on its own downloads page.
func (b *builder) render(
	medium page.Medium, packed string, offered ...page.Download,
) (output.Files, error) {
	data := map[string]string{"build": b.assets.Data["build"], "packed": packed}
	return b.sources.Render(page.Assets{Medium: medium, CSS: b.assets.CSS, HomeCSS: b.assets.HomeCSS,
		ToolsCSS: b.assets.ToolsCSS, JS: b.assets.JS, Messages: b.assets.Messages,
		Search: b.assets.Search, Manual: b.assets.Manual, Embed: b.assets.Embed, Data: data,
		Downloads: offered})
}
