package api

import "kaenlog/wasm/internal/shell"

// SplitLine takes a command line that a person typed apart into words, without the word
// "klog" that it may begin with, nor the "$" of a prompt before that.
//
//	white space   ends a word; so does a backslash at the end of a line
//	'…'           everything between is taken as it is
//	"…"           the same, but \" and \\ stand for " and \
//
// There is no shell: the signs that would need one are refused outside quotes, so that
// nobody waits for a file that "> out.txt" never writes.
//
// Errors: *Error with code usage.
func SplitLine(line string) ([]string, error) {
	words, err := shell.Split(line)
	if err != nil {
		return nil, &Error{Name: ErrorName, Code: CodeUsage, Message: err.Error()}
	}
	if len(words) > 0 && words[0] == "klog" {
		words = words[1:]
	}
	return words, nil
}
