package cli

import (
	"kaenlog/engine/demo"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/tool/internal/demojson"
)

// AppendRun appends the one shape of a run as JSON, on one line without a line ending:
//
//	{"demo":"produce",
//	 "flags":{"acks":1,"batches":3,"truncateTail":true,"nowMs":1700000000000},
//	 "golden":true,
//	 "sections":[{"id":"frame","title":"…","lines":[{"id":"title","text":"…","values":{}}]}],
//	 "events":[{"step":1,"type":"frame-sent","correlationId":7,"pos":0,"size":190}]}
//
// Keys stand in this order; those of flags, values and events in the order of their table.
// Numbers past 2^53 - 1 on either side are decimal strings. "story" follows, if the run has one.
func AppendRun(dst []byte, r *demo.Run) []byte { return demojson.AppendRun(dst, r) }

// AppendItems appends the JSON items of klog dump for whatever visit reports to v, separated by
// commas. The visitor is also an inspect.DetailVisitor.
func AppendItems(dst []byte, visit func(v inspect.Visitor)) []byte {
	r := &report{buf: dst, json: true, batches: true, records: true, filter: filter{heldPos: -1}}
	visit(r)
	return r.buf
}
