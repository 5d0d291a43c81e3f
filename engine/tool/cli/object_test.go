package cli

import "testing"

func TestAppendObjectWritesEachTypeOfValue(t *testing.T) {
	inner := AppendObject(nil, "a", 1)
	got := AppendObject([]byte("before "), "null", nil, "bool", true, "big", int64(1<<53),
		"text", "\"\xff", "texts", []string{"a", "b"},
		"object", inner, "objects", [][]byte{inner, AppendObject(nil)}, "none", [][]byte(nil))
	const want = `before {"null":null,"bool":true,"big":"9007199254740992","text":"\"` + "\ufffd" +
		`","texts":["a","b"],"object":{"a":1},"objects":[{"a":1},{}],"none":[]}`
	if string(got) != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
