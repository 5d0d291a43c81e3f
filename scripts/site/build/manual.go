package build

import (
	"maps"
	"strings"

	"kaenlog/scripts/site/page"
)

// manualPrefix begins the names of the scripts that only the manual's pages load. Their style sheet
// is not among them, because the guide for authors has the manual's sidebar too.
const manualPrefix = "manual-"

// manualAssets adds the manual's style sheet and its script, which runs only the header.
func (b *builder) manualAssets(client page.Client) {
	// These explain why the search could not load.
	messages := maps.Clone(client.Messages["en"])
	maps.DeleteFunc(messages, func(key, _ string) bool {
		return !strings.HasPrefix(key, "error.") && !strings.HasPrefix(key, "run.")
	})
	script := b.classic("pages/manual.js", defines{"__KLOG_MESSAGES__": catalogues{"en": messages}})
	b.assets.Manual.JS = b.asset(manualPrefix+"page", ".js", script)
	b.assets.Manual.CSS = b.asset("manual", ".css", b.must(b.bundler.Style("pages/css/manual.css")))
}

// isOfManual reports whether only the manual needs a file of the site.
func isOfManual(name string) bool {
	return strings.HasPrefix(name, page.ManualDir) || strings.HasPrefix(name, "assets/"+manualPrefix)
}
