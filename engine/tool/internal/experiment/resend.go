package experiment

import (
	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/internal/experiment/resend"
)

func resendSpec() (demo.Spec, error) {
	return demo.Spec{Flags: []demo.Flag{
		{Name: "idempotent", JSON: "idempotent", Kind: demo.KindBool, Default: "true"},
		{Name: "segmentBytes", JSON: "segmentBytes", Kind: demo.KindChoice, Choices: "0|256"},
		{Name: "moves", JSON: "moves", Kind: demo.KindText},
	}}, nil
}

// playResend plays a story of requests and answers that get lost and batches that are sent again,
// and gives what each move left on both sides, as JSON on one line:
//
//	{"idempotent":true,"segmentBytes":0,
//	 "steps":[{"move":"lose-ack","served":true,"verdict":"APPEND",
//	   "before":[],"window":["0..1"],"evicted":"","batch":1,"firstSeq":0,"lastSeq":1,
//	   "sentBytes":275,"sentSum":577614490,"heardBytes":0,"heardSum":0,"code":0,"base":0,
//	   "expected":0,"got":0,"logEnd":2,"segments":1}],
//	 "batches":[{"firstSeq":0,"lastSeq":1,"records":2,"bytes":213,"copies":1}]}
//
// Bytes are those of the move, sums those of everything so far (CRC-32C). Options are
// "idempotent" (true or false; true when it is absent), "segmentBytes" (0, which is Kafka's
// default, or 256; 0) and "moves", as resend.Setup has them (""); of one given twice the
// last counts.
func playResend(v demo.Values) ([]byte, error) {
	story, err := resend.Run(resend.Setup{Idempotent: v.Bool("idempotent"),
		SegmentBytes: v.Int("segmentBytes"), Moves: v["moves"]})
	if err != nil {
		return nil, err
	}
	batches := arrayOf(story.Batches, func(b resend.Batch) jsonenc.Object {
		return jsonenc.Object{"firstSeq", int(b.FirstSeq), "lastSeq", int(b.LastSeq),
			"records", b.Records, "bytes", b.Bytes, "copies", b.Copies}
	})
	return jsonenc.Append(nil, jsonenc.Object{"idempotent", story.Idempotent,
		"segmentBytes", story.SegmentBytes, "steps", arrayOf(story.Steps, stepJSON),
		"batches", batches}), nil
}

func stepJSON(s resend.Step) jsonenc.Object {
	return jsonenc.Object{"move", s.Kind.String(), "served", s.Served, "verdict", s.Verdict,
		"before", s.Before, "window", s.Window, "evicted", s.Evicted, "batch", s.Batch,
		"firstSeq", int(s.FirstSeq), "lastSeq", int(s.LastSeq),
		"sentBytes", s.Sent.Bytes, "sentSum", int64(s.Sent.Sum),
		"heardBytes", s.Heard.Bytes, "heardSum", int64(s.Heard.Sum),
		"code", int(s.Code), "base", s.Base, "expected", int(s.Expected), "got", int(s.Got),
		"logEnd", s.LogEnd, "segments", s.Segments}
}
