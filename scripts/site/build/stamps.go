package build

import (
	"bytes"
	"fmt"
	"path"
	"slices"

	"kaenlog/scripts/site/pack/output"
)

// stampPages marks the end of each saved page with a hash of that page, and returns these stamps by
// the page's name. A host may minify a page or add a script to it, so the service worker knows a
// page by its stamp, as well as by its SHA-256.
func stampPages(o output.Files) map[string]string {
	stamps := map[string]string{}
	for name, data := range o {
		if path.Ext(name) != ".html" || !isSaved(name) {
			continue
		}
		end := bytes.LastIndex(data, []byte("</body>"))
		if end < 0 {
			end = len(data) // that tag is optional
		}
		stamps[name] = "page-" + output.Hash(data)
		// Minifiers remove comments.
		element := fmt.Appendf(nil, "<template data-stamp=%q></template>\n", stamps[name])
		o[name] = slices.Concat(data[:end], element, data[end:])
	}
	return stamps
}
