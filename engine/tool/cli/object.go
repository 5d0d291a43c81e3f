package cli

import "kaenlog/engine/internal/text/jsonenc"

// AppendObject appends a JSON object whose members are given as names and values in turn. A value
// is nil, a bool, an int, an int64, a string, a []string, a []byte that holds JSON, or a [][]byte,
// which is an array of those. Any other type panics. Integers beyond JavaScript's safe range become
// decimal strings.
func AppendObject(dst []byte, members ...any) []byte {
	object := make(jsonenc.Object, len(members))
	for i, member := range members {
		switch v := member.(type) {
		case []byte:
			member = jsonenc.Raw(v)
		case [][]byte:
			list := make(jsonenc.List, len(v))
			for j, item := range v {
				list[j] = jsonenc.Raw(item)
			}
			member = list
		}
		object[i] = member
	}
	return jsonenc.Append(dst, object)
}
