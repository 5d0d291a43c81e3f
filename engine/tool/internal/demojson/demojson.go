// Package demojson encodes a demo's run as JSON, for the packages cli and democli.
package demojson

import (
	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/trace"
)

// AppendRun appends a run in the format that cli.AppendRun documents.
func AppendRun(dst []byte, r *demo.Run) []byte {
	var sections jsonenc.List
	for _, s := range r.Sections {
		var lines jsonenc.List
		for _, l := range s.Lines {
			lines = append(lines, jsonenc.Object{"id", l.ID, "text", l.Text,
				"values", Values(l.Values)})
		}
		sections = append(sections, jsonenc.Object{"id", s.ID, "title", s.Title, "lines", lines})
	}
	run := jsonenc.Object{"demo", r.Demo, "flags", Values(r.Flags), "golden", r.Golden,
		"sections", sections, "events", Events(r.Events)}
	if r.Story != nil {
		run = append(run, "story", jsonenc.Raw(r.Story))
	}
	return jsonenc.Append(dst, run)
}

// Events returns a trace as a JSON array.
func Events(events []trace.Entry) (list jsonenc.Array) {
	for _, e := range events {
		list.AddEntry(e)
	}
	return list
}

// Values returns named values as a JSON object, in their order.
func Values(values []demo.Value) jsonenc.Object {
	o := make(jsonenc.Object, 0, 2*len(values))
	for _, v := range values {
		o = append(o, v.Name, v.V)
	}
	return o
}
