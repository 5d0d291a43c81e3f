package toolchain

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"testing"
)

// assemble returns the body of a function without locals. A number in the text is one byte.
func assemble(t testing.TB, text string) []byte {
	t.Helper()
	words := map[string][]byte{
		"block": {opBlock, noResult}, "loop": {opLoop, noResult}, "if": {opIf, noResult},
		"else": {opElse}, "end": {opEnd}, "br": {opBr}, "br_if": {opBrIf}, "br_table": {opBrTable},
		"get": {opLocalGet}, "set": {opLocalSet}, "const": {opI32Const}, "nop": {opNop},
		"i64.const": {opI64Const}, "f64.const": {opF64Const}, "memory.copy": {opPrefix, opMemoryCopy},
	}
	body := []byte{0}
	for word := range strings.FieldsSeq(text) {
		encoded, ok := words[word]
		if !ok {
			n, err := strconv.ParseUint(word, 0, 8)
			if err != nil {
				t.Fatal(err)
			}
			encoded = []byte{byte(n)}
		}
		body = append(body, encoded...)
	}
	return body
}

// dispatched puts code after the first of three blocks. Program counters 0 and 1 lead there, 2 and
// 3 to the later blocks, and the loop has label 2.
func dispatched(code string) string {
	return "block loop block block block get 0 br_table 3 0 0 1 2 end " + code +
		" end nop end nop end end end"
}

func TestForwardJumpsBecomeDirect(t *testing.T) {
	for _, c := range []struct{ name, code, want string }{
		{"to the next block", "const 2 set 0 br 2", "br 0"},
		{"over a block", "const 3 set 0 br 2", "br 1"},
		{"conditional", "get 1 if const 3 set 0 br 3 end", "get 1 br_if 1"},
		{"after other code", "if nop const 3 set 0 br 3 end", "if nop br 2 end"},
		{"in both arms", "if const 2 set 0 br 3 else const 3 set 0 br 3 end", "if br 1 else br 2 end"},
		{"in two conditions", "if if const 3 set 0 br 4 end end", "if br_if 2 end"},
		{"beside a backward one", "if const 1 set 0 br 3 end const 3 set 0 br 2",
			"if const 1 set 0 br 3 end br 1"},
		{"beside the unwinding of a call", "br_if 3 const 3 set 0 br 2", "br_if 3 br 1"},
		{"after an indirect call", "set 0 const 0 get 0 const 3 set 0 br 2", "set 0 const 0 get 0 br 1"},
		{"after long operands", "i64.const 0x80 end memory.copy 0 0 const 3 set 0 br 2",
			"i64.const 0x80 end memory.copy 0 0 br 1"},
	} {
		got := withDirectJumps(assemble(t, dispatched(c.code)))
		if want := assemble(t, dispatched(c.want)); !bytes.Equal(got, want) {
			t.Errorf("%s:\ngot  % x\nwant % x", c.name, got, want)
		}
	}
}

func TestAFunctionThatIsNotRecognisedStaysAsItIs(t *testing.T) {
	const jump = " const 3 set 0 br 2 "
	for name, text := range map[string]string{
		"no dispatch":                  "block if br 1 end end end",
		"no loop":                      "block get 0 br_table 0 0 end end",
		"a dispatch on another local":  strings.Replace(dispatched(jump), "get 0", "get 1", 1),
		"code before the dispatch":     strings.Replace(dispatched(jump), "loop", "loop nop", 1),
		"a table that leaves the loop": strings.Replace(dispatched(jump), "1 2 end", "1 4 end", 1),
		"a second table":               dispatched(jump + "br_table 0 0"),
		"a read of the counter":        dispatched(jump + "get 0"),
		"a computed jump":              dispatched(jump + "get 1 set 0 br 2"),
		"a jump to the last target":    dispatched(jump + "br 2"),
		"a conditional branch back":    dispatched(jump + "const 3 set 0 br_if 2"),
		"a counter outside the table":  dispatched(jump + "const 4 set 0 br 2"),
		"a block with a result":        dispatched(jump + "0x02 0x7f end"),
		"an unknown instruction":       dispatched(jump + "0xfd"),
		"a constant like a jump":       dispatched("f64.const 0 0" + jump),
		"a branch out of its own if":   dispatched("if br 0 end"),
	} {
		body := assemble(t, text)
		if got := withDirectJumps(body); !bytes.Equal(got, body) {
			t.Errorf("%s:\ngot  % x\nwant % x", name, got, body)
		}
	}
}

func TestDirectJumpsRewritesOnlyAWholeCodeSection(t *testing.T) {
	withCode := func(functions byte, code string) []byte {
		section := appendSized([]byte{functions}, assemble(t, dispatched(code)))
		return appendSized(append(module([]byte{0}), codeSection), section)
	}
	got, err := directJumps(withCode(1, "const 3 set 0 br 2"))
	if want := withCode(1, "br 1"); err != nil || !bytes.Equal(got, want) {
		t.Errorf("error %v:\ngot  % x\nwant % x", err, got, want)
	}
	for _, functions := range []byte{0, 2} {
		if _, err := directJumps(withCode(functions, "nop")); !errors.Is(err, errWasm) {
			t.Errorf("one function, counted as %d: error %v", functions, err)
		}
	}
}
