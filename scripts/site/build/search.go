package build

import (
	"cmp"
	"encoding/base64"
	"encoding/json"

	"kaenlog/scripts/site/page"
)

// search adds a script with the search and its index for each language, and one for the manual.
func (b *builder) search() error {
	indexes, err1 := b.sources.SearchIndexes(b.assets)
	manual, err2 := b.sources.ManualSearchIndex(b.assets)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	all := map[string]string{}
	b.assets.Search, b.defines["__KLOG_SEARCH__"] = map[string]string{}, all // the single file has all
	for _, lang := range page.Languages() {
		all[lang] = b.packIndex(indexes[lang])
		b.assets.Search[lang] = b.searchScript("search."+lang, lang, all[lang])
	}
	b.assets.Manual.Search = b.searchScript(manualPrefix+"search", "en", b.packIndex(manual))
	return b.err
}

// packIndex makes an index small on a host that does not compress, and in the saved course.
func (b *builder) packIndex(index page.SearchIndex) string {
	return base64.StdEncoding.EncodeToString(b.pack(b.must(json.Marshal(index)), b.effort()))
}

func (b *builder) searchScript(name, lang, packedIndex string) string {
	index := defines{"__KLOG_SEARCH__": map[string]string{lang: packedIndex}}
	return b.asset(name, ".js", b.classic("pages/search/script.js", index))
}
