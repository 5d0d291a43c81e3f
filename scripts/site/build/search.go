package build

import (
	"encoding/base64"
	"encoding/json"

	"kaenlog/scripts/site/page"
)

// search adds a script for each language that has the search and its index. The index is packed,
// so that it is small on a host that does not compress, and in the saved course.
func (b *builder) search() error {
	indexes, err := b.sources.SearchIndexes(b.assets)
	if err != nil {
		return err
	}
	all := map[string]string{}
	b.assets.Search, b.defines["__KLOG_SEARCH__"] = map[string]string{}, all // the single file has all
	for _, lang := range page.Languages() {
		index := b.must(json.Marshal(indexes[lang]))
		packed := base64.StdEncoding.EncodeToString(b.pack(index, b.effort()))
		all[lang] = packed
		b.assets.Search[lang] = b.asset("search."+lang, ".js", b.classic("js/search/script.js",
			defines{"__KLOG_SEARCH__": map[string]string{lang: packed}}))
	}
	return b.err
}
