package experiment

import (
	"strconv"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/internal/experiment/cut"
)

// lengthFlag returns an option that is a length of the torn log, which has size bytes.
func lengthFlag(name string, byDefault, size int64) demo.Flag {
	return demo.Flag{Name: name, JSON: name, Default: strconv.FormatInt(byDefault, 10), Max: size,
		Use: "a whole number of bytes from 0 to " + strconv.FormatInt(size, 10)}
}

func cutSpec() (demo.Spec, error) {
	size, err := cut.Size()
	return demo.Spec{Flags: []demo.Flag{
		lengthFlag("at", size, size),
		{Name: "truncate", JSON: "truncate", Kind: demo.KindBool, Default: "true"},
	}}, err
}

// cutAndAppend cuts the recovery demo's torn log, opens what is left, cuts off its torn tail or
// not, appends a batch, and reads everything back, as JSON on one line:
//
//	{"truncate":false,"codeName":"KAFKA_STORAGE_ERROR","refusal":"…: torn tail, cut it before …",
//	 "blind":true,"obstacle":"too-short","reason":"…: incomplete batch: …",
//	 "found":false,"at":700,"logEnd":5,"torn":198,"code":56,"fileSize":837,"stop":502,
//	 "appended":{"pos":700,"size":137,"base":5,"last":5},
//	 "read":[{"pos":0,"size":213,"base":0,"last":1},{"pos":213,"size":289,"base":2,"last":4}]}
//
// Options are "at", the bytes that are left (all when it is absent), and "truncate" (true or
// false; true).
func cutAndAppend(v demo.Values) ([]byte, error) {
	a, err := cut.Append(v.Int("at"), v.Bool("truncate"))
	if err != nil {
		return nil, err
	}
	return jsonenc.Append(nil, jsonenc.Object{"truncate", a.Truncate, "codeName", a.Code.String(),
		"refusal", a.Reason, "blind", a.Blind, "obstacle", string(a.Obstacle), "reason", a.StopsBy,
		"found", a.Found, "at", a.Cut, "logEnd", a.LogEnd, "torn", a.Torn, "code", int(a.Code),
		"fileSize", a.FileSize, "stop", a.Stop, "appended", batchJSON(a.New),
		"read", arrayOf(a.Read, batchJSON)}), nil
}

func batchJSON(b cut.Batch) jsonenc.Object {
	return jsonenc.Object{"pos", b.Pos, "size", b.Size, "base", b.Base, "last", b.Last}
}

func everyCutSpec() (demo.Spec, error) {
	size, err := cut.Size()
	return demo.Spec{Flags: []demo.Flag{
		lengthFlag("from", 0, size),
		lengthFlag("to", size, size),
	}}, err
}

// everyCut recovers the recovery demo's torn log from each of some lengths, as JSON on one line:
//
//	{"from":700,"to":701,"outcomes":[
//	 {"length":700,"kept":502,"batches":2,"logEnd":5,"last":4},
//	 {"length":701,"kept":502,"batches":2,"logEnd":5,"last":4}]}
//
// The last offset is -1 where no batch is whole. Options are "from" (0 when it is absent) and
// "to" (the log's length), both in bytes.
func everyCut(v demo.Values) ([]byte, error) {
	from, to := v.Int("from"), v.Int("to")
	all, err := cut.Every(from, to)
	if err != nil {
		return nil, err
	}
	outcomes := arrayOf(all, func(o cut.Outcome) jsonenc.Object {
		return jsonenc.Object{"length", o.Length, "kept", o.Kept, "batches", o.Batches,
			"logEnd", o.LogEnd, "last", o.Last}
	})
	return jsonenc.Append(nil, jsonenc.Object{"from", from, "to", to, "outcomes", outcomes}), nil
}
