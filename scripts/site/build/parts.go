package build

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/site/pack/bundle"
	"kaenlog/scripts/site/page"
)

// A smaller part is not worth a request, and goes into the page's script.
const minPartBytes = 700

// byteOrderMark makes a browser read a script as UTF-8, whatever its page and its server say.
// Thai text is then half as large as with escapes.
const byteOrderMark = "\ufeff"

// The scripts that site/pages/page.js and site/pages/parts.js expect.
const (
	pageScript = `{const linker={parts:[%s],exports:[]};linker.exports[0]=(%s)(linker)}`
	partScript = byteOrderMark + `(document.currentScript??document).dispatchEvent(` +
		`new CustomEvent("klog-engine",{detail:{messages:%s,run:%s}}))`
	messagesScript = byteOrderMark + `document.currentScript.messages=%s`
)

// catalogues are messages by language and key.
type catalogues = map[string]map[string]string

// pageScripts adds the script that all pages share, its messages in each language, and the parts
// that it loads on demand. A page brings the rest of its data itself.
func (b *builder) pageScripts(client page.Client) {
	parts, err := b.bundler.Split("pages/page.js", b.with(defines{
		"__KLOG_CONTENT__": page.NoContent(), "__KLOG_MESSAGES__": catalogues{}}))
	if err != nil {
		b.record(err)
		return
	}
	common := catalogues{}
	for _, lang := range page.Languages() {
		common[lang] = client.CommonMessages(lang)
	}
	messages := divideMessages(common, parts)

	table := []string{"{needs:[]}"} // the first part is the page's script itself
	for i := 1; i < len(parts); i++ {
		table = append(table, b.addPart(parts[i], messages[i]))
	}
	b.assets.JS = b.addPageScript("page", pageScript, strings.Join(table, ","), parts[0].Code)
	b.assets.Messages = map[string]string{}
	for _, lang := range page.Languages() {
		text := b.must(json.Marshal(messages[0][lang]))
		b.assets.Messages[lang] = b.addPageScript("messages."+lang, messagesScript, text)
	}
}

// addPart returns a part's row in the linker's table, and adds its file if it gets one.
func (b *builder) addPart(part bundle.Part, messages catalogues) string {
	needs := b.must(json.Marshal(part.Needs))
	if len(part.Code) < minPartBytes && len(messages) == 0 {
		return fmt.Sprintf("{needs:%s,run:%s}", needs, part.Code)
	}
	file := b.addPageScript("part-"+part.Name, partScript, b.must(json.Marshal(messages)), part.Code)
	return fmt.Sprintf("{needs:%s,file:%q}", needs, file)
}

func (b *builder) addPageScript(name, format string, args ...any) string {
	file := b.asset(name, ".js", fmt.Appendf(nil, format, args...))
	b.pageFiles = append(b.pageFiles, file)
	return file
}

// divideMessages returns the messages of each part. The first part is always loaded, so it gets
// those that it names, and those that no part names. Any other goes to each part that names it.
func divideMessages(all catalogues, parts []bundle.Part) []catalogues {
	divided := make([]catalogues, len(parts))
	named := make([]namedKeys, len(parts))
	for i, part := range parts {
		divided[i] = catalogues{}
		named[i] = keysNamedIn(part.Code)
	}
	for lang, messages := range all {
		for key, text := range messages {
			for _, i := range ownersOf(key, named) {
				if divided[i][lang] == nil {
					divided[i][lang] = map[string]string{}
				}
				divided[i][lang][key] = text
			}
		}
	}
	return divided
}

func ownersOf(key string, parts []namedKeys) []int {
	var owners []int
	for i, named := range parts {
		if named.has(key) {
			owners = append(owners, i)
		}
	}
	if len(owners) == 0 || owners[0] == 0 {
		return []int{0}
	}
	return owners
}

// namedKeys are the messages that some code may look up.
type namedKeys struct{ whole, prefixes []string }

// keyLiteral matches a key like "play.send", or the fixed start of one like `play.field.${name}`.
var keyLiteral = regexp.MustCompile("[\"`]([a-z-]+\\.[\\w.-]*)(\\$\\{|\"\\+)?")

func keysNamedIn(code string) (named namedKeys) {
	for _, match := range keyLiteral.FindAllStringSubmatch(code, -1) {
		key, continuation := match[1], match[2]
		if continuation == "" {
			named.whole = append(named.whole, key)
			named.prefixes = append(named.prefixes, key+".") // as in `${key}.short`
		} else {
			named.prefixes = append(named.prefixes, key)
		}
	}
	return named
}

func (n namedKeys) has(key string) bool {
	isPrefix := func(prefix string) bool { return strings.HasPrefix(key, prefix) }
	return slices.Contains(n.whole, key) || slices.ContainsFunc(n.prefixes, isPrefix)
}
