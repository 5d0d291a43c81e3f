// Package linebreak adds markup that tells a browser where it may and may not break a line.
package linebreak

import (
	"html/template"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/util"
)

const noBreak = `<span class="unbroken">$0</span>`

var (
	// longNames matches paths, settings and constants that may not fit on one line of a phone.
	longNames  = regexp.MustCompile(`[A-Za-z0-9_./]{15,}`)
	boundaries = regexp.MustCompile(`[_./][A-Za-z]|[a-z][A-Z]`)
	hyphenated = regexp.MustCompile(`kaen-log|[0-9]+-byte`)
	// compounds matches Thai words that browsers split in two, which changes their meaning.
	compounds = regexp.MustCompile("ไม่ได้|ไฟดับ|ส่งซ้ำ|ตรงไหน|ไปไหน|บอกมา|เป็นใคร|คำตอบ|ก่อนตอบไหม|" +
		"แล้วเงียบ|กู้อะไร|วาดไว้|หรือยัง|รอไหม|อ่านต่อ|เขียนแล้ว|ยาวกว่า|ทั้งที่")
	headings     = regexp.MustCompile(`(?s)<h[1-3][ >].*?</h[1-3]>`)
	codeTagsText = regexp.MustCompile(`(?s)<(?:code|pre)\b.*?</(?:code|pre)>|<[^>]*>|[^<]+`)
)

func escape(text string) string { return string(util.EscapeHTML([]byte(text))) }

// Breakable escapes text and puts a <wbr> between the parts of each long name.
func Breakable(text string) template.HTML {
	return template.HTML(longNames.ReplaceAllStringFunc(escape(text), func(name string) string {
		rest := strings.TrimLeft(name, "_./") // leading punctuation stays with the name
		return name[:len(name)-len(rest)] + boundaries.ReplaceAllStringFunc(rest,
			func(pair string) string { return pair[:1] + "<wbr>" + pair[1:] })
	}))
}

// Command is Breakable for a command line: it also keeps each flag on one line.
func Command(text string) template.HTML {
	words := strings.Split(text, " ")
	for i, word := range words {
		words[i] = string(Breakable(word))
		if strings.HasPrefix(word, "-") {
			words[i] = strings.Replace(noBreak, "$0", escape(word), 1)
		}
	}
	return template.HTML(strings.Join(words, " "))
}

// Unbroken escapes text and keeps hyphenated words and Thai compounds on one line.
func Unbroken(text string) template.HTML {
	return template.HTML(protect(protect(escape(text), hyphenated), compounds))
}

// Prose is Unbroken for HTML. It skips code, and protects Thai compounds in headings only, where
// lines are short.
func Prose(html template.HTML) template.HTML {
	return template.HTML(headings.ReplaceAllStringFunc(protect(string(html), hyphenated),
		func(heading string) string { return protect(heading, compounds) }))
}

// protect wraps the matches of words that are outside tags and code.
func protect(html string, words *regexp.Regexp) string {
	return codeTagsText.ReplaceAllStringFunc(html, func(piece string) string {
		if piece[0] == '<' {
			return piece
		}
		return words.ReplaceAllString(piece, noBreak)
	})
}
