package page

import (
	"html/template"
	"slices"
	"strings"
)

// pictureKey lists the stage's marks in words, from the messages that pages/lesson/picture-key.js
// uses when it replaces the list with drawings.
func (e *edition) pictureKey() template.HTML {
	var names []string
	for key := range e.messages.Fields {
		if strings.HasPrefix(key, "key.") && strings.HasSuffix(key, ".name") {
			names = append(names, key)
		}
	}
	slices.SortFunc(names, func(a, b string) int {
		return e.messages.Fields[a].Line - e.messages.Fields[b].Line
	})
	var marks []fields
	for _, name := range names {
		meaning := strings.TrimSuffix(name, "name") + "meaning"
		marks = append(marks, fields{"Name": e.T(name), "Meaning": e.T(meaning)})
	}
	return e.execute("picture-key", marks)
}
