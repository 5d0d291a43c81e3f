package source

import (
	"bytes"
	"io/fs"
	"regexp"
	"unicode"
	"unicode/utf8"
)

// ReadText reads a UTF-8 file with LF line endings. It reports the first byte that a browser would
// not display as written, and then returns false.
func ReadText(repo fs.FS, file string, errs *Errors) ([]byte, bool) {
	src, err := fs.ReadFile(repo, file)
	if err != nil {
		errs.Add(Start(file), "%v", err)
		return nil, false
	}
	i := bytes.IndexFunc(src, unprintable)
	if i < 0 {
		return src, true
	}
	pos := At(file, src, i)
	switch r, size := utf8.DecodeRune(src[i:]); {
	case r == '\uFEFF' && i == 0:
		errs.Add(pos, "byte order mark: save the file as UTF-8 without one")
	case r == utf8.RuneError && size == 1:
		errs.Add(pos, "byte 0x%02X is not UTF-8", src[i])
	case r == '\r':
		errs.Add(pos, "line endings are CRLF or CR; want LF")
	default:
		errs.Add(pos, "unprintable character %U", r)
	}
	return nil, false
}

func unprintable(r rune) bool {
	return unicode.IsControl(r) && r != '\n' && r != '\t' || r == utf8.RuneError || r == '\uFEFF'
}

var markup = regexp.MustCompile("[{}]+|\\*\\*|`|\\]\\s*\\(|\\[\\^")

// CheckPlain reports Markdown or braces in a text that is displayed as written.
func CheckPlain(pos Pos, text string, errs *Errors) {
	if m := markup.FindString(text); m != "" {
		errs.Add(pos, "stray %q: this is plain text, not Markdown", m)
	}
}

var idPattern = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`)

// CheckID reports a name that is unsuitable for a URL or an HTML id, and then returns false.
func CheckID(pos Pos, id string, errs *Errors) bool {
	ok := idPattern.MatchString(id)
	if !ok {
		errs.Add(pos, "invalid name %q: use lowercase letters, digits and dashes", id)
	}
	return ok
}
