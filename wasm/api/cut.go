package api

import (
	"strconv"
	"strings"

	"kaenlog/engine/cli"
	"kaenlog/engine/cut"
	"kaenlog/engine/demo"
)

// lengthFlag returns an option that is a length of the torn log, which has size bytes.
func lengthFlag(name string, byDefault, size int64) demo.Flag {
	return demo.Flag{Name: name, JSON: name, Default: strconv.FormatInt(byDefault, 10), Max: size,
		Use: "a whole number of bytes from 0 to " + strconv.FormatInt(size, 10)}
}

// cutAndAppend cuts the recovery demo's torn log, opens what is left, cuts off its torn tail or
// not, appends a batch, and reads everything back, as JSON on one line:
//
//	{"truncate":false,"codeName":"KAFKA_STORAGE_ERROR","refusal":"…: torn tail, cut it before …",
//	 "blind":true,"obstacle":"too-short","reason":"…: the bytes end inside a batch: …",
//	 "found":false,"at":700,"logEnd":5,"torn":198,"code":56,"fileSize":837,"stop":502,
//	 "appended":{"pos":700,"size":137,"base":5,"last":5},
//	 "read":[{"pos":0,"size":213,"base":0,"last":1},{"pos":213,"size":289,"base":2,"last":4}]}
//
// Options are "at", the bytes that are left (all when it is absent), and "truncate" (true or
// false; true).
//
// Errors: *Error with code invalid-option, and with code failed when the engine fails.
func cutAndAppend(given []demo.Set) ([]byte, error) {
	size, err := cut.Size()
	spec := demo.Spec{Flags: []demo.Flag{lengthFlag("at", size, size),
		{Name: "truncate", JSON: "truncate", Kind: demo.KindBool, Default: "true"}}}
	var v demo.Values
	var a *cut.Appended
	if err == nil {
		v, err = spec.Read(given)
	}
	if err == nil {
		a, err = cut.Append(v.Int("at"), v.Bool("truncate"))
	}
	if err != nil {
		return nil, errorOf(spec, err)
	}
	out := cli.AppendValues(nil, []demo.Value{{Name: "truncate", V: a.Truncate},
		{Name: "codeName", V: a.Code.String()}, {Name: "refusal", V: a.Reason},
		{Name: "blind", V: a.Blind}, {Name: "obstacle", V: string(a.Obstacle)},
		{Name: "reason", V: a.StopsBy}, {Name: "found", V: a.Found}})
	out = append(out[:len(out)-1], ',')
	out = appendNumbers(out, "at logEnd torn code fileSize stop", a.Cut, a.LogEnd, a.Torn,
		int64(a.Code), a.FileSize, a.Stop)
	out = append(out, `,"appended":`...)
	out = append(appendBatch(out, a.New), `,"read":[`...)
	for i, b := range a.Read {
		if i > 0 {
			out = append(out, ',')
		}
		out = appendBatch(out, b)
	}
	return append(out, "]}"...), nil
}

func appendBatch(dst []byte, b cut.Batch) []byte {
	dst = appendNumbers(append(dst, '{'), "pos size base last", b.Pos, b.Size, b.Base, b.Last)
	return append(dst, '}')
}

// appendNumbers appends named numbers as they stand in a JSON object; a space parts the names.
func appendNumbers(dst []byte, names string, values ...int64) []byte {
	for i, v := range values {
		name, rest, _ := strings.Cut(names, " ")
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = append(append(append(dst, '"'), name...), `":`...)
		dst, names = strconv.AppendInt(dst, v, 10), rest
	}
	return dst
}

// everyCut recovers the recovery demo's torn log from each of some lengths, as JSON on one line:
//
//	{"from":700,"to":701,"outcomes":[
//	 {"length":700,"kept":502,"batches":2,"logEnd":5,"last":4},
//	 {"length":701,"kept":502,"batches":2,"logEnd":5,"last":4}]}
//
// The last offset is -1 where no batch is whole. Options are "from" (0 when it is absent) and
// "to" (the log's length), both in bytes.
//
// Errors: *Error with code invalid-option, and with code failed when the engine fails.
func everyCut(given []demo.Set) ([]byte, error) {
	size, err := cut.Size()
	spec := demo.Spec{Flags: []demo.Flag{lengthFlag("from", 0, size), lengthFlag("to", size, size)}}
	var v demo.Values
	if err == nil {
		v, err = spec.Read(given)
	}
	from, to := v.Int("from"), v.Int("to")
	var all []cut.Outcome
	if err == nil {
		all, err = cut.Every(from, to)
	}
	if err != nil {
		return nil, errorOf(spec, err)
	}
	out := append(appendNumbers([]byte{'{'}, "from to", from, to), `,"outcomes":[`...)
	for i, o := range all {
		if i > 0 {
			out = append(out, ',')
		}
		out = appendNumbers(append(out, '{'), "length kept batches logEnd last", o.Length, o.Kept,
			o.Batches, o.LogEnd, o.Last)
		out = append(out, '}')
	}
	return append(out, "]}"...), nil
}
