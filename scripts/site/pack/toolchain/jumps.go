package toolchain

import (
	"encoding/binary"
	"fmt"
	"slices"
)

// WebAssembly has no goto, and a goroutine must be able to resume in the middle of a function. So
// Go's compiler starts each function with a dispatch on a program counter, which is local 0:
//
//	loop
//	  block block block
//	    local.get 0; br_table 0 1 2
//	  end  (the code for pc 0)
//	  end  (the code for pc 1)
//	  end  (the code for pc 2)
//	end
//
// Every jump takes that detour, as "i32.const pc; local.set 0; br LOOP" (golang/go#65440). But a
// forward jump is still inside the block whose end it wants to reach, so one br gets it there.
//
// The table, the resume points and the backward jumps stay as they are. So do stack traces, because
// the runtime reads the program counters that calls store in memory, and never local 0.

// pcLocal is the index of the local that holds the program counter.
const pcLocal = 0

// directJumps makes the forward jumps of a module direct. It leaves a function that it does not
// recognise as it is.
func directJumps(wasm []byte) ([]byte, error) {
	return rewriteSection(wasm, codeSection, func(section []byte) ([]byte, error) {
		r := wasmReader{b: section}
		functions := r.uleb()
		out := binary.AppendUvarint(nil, uint64(functions))
		for ; functions > 0 && r.err == nil; functions-- {
			out = appendSized(out, withDirectJumps(r.take(int64(r.uleb()))))
		}
		if len(r.b) > 0 {
			return nil, fmt.Errorf("%w: %d extra bytes after the functions", errWasm, len(r.b))
		}
		return out, r.err
	})
}

// withDirectJumps returns the rewritten body of a function, or else the body itself.
func withDirectJumps(body []byte) []byte {
	locals, code, err := decodeFunction(body)
	if err != nil {
		return body
	}
	table := slices.IndexFunc(code, func(in instruction) bool { return in.op == opBrTable })
	w := newJumpWriter(code[:table+1])
	if w == nil {
		return body
	}
	for _, in := range code[table+1:] {
		if !w.write(in) {
			return body
		}
	}
	out := slices.Clone(locals)
	for _, in := range w.code {
		out = append(out, in.encoded...)
	}
	return out
}

// jumpWriter copies the code after a function's dispatch, and rewrites its jumps.
type jumpWriter struct {
	code   []instruction // written so far
	labels []int         // of the dispatch's table, by program counter
	blocks int           // how many blocks the dispatch has inside its loop
	closed int           // how many of them have ended; one more once the loop has
	nested int           // how many other blocks are open inside them
}

// newJumpWriter returns nil unless the code ends with a dispatch that only runs on entry and after
// a branch to its own loop.
func newJumpWriter(start []instruction) *jumpWriter {
	loop := slices.IndexFunc(start, func(in instruction) bool { return in.op == opLoop })
	get, table := len(start)-2, len(start)-1
	if loop < 0 || !start[get].is(opLocalGet, pcLocal) {
		return nil
	}
	blocks := start[loop+1 : get]
	labels := (&wasmReader{b: start[table].encoded[1:]}).labels()
	if slices.Max(labels) >= len(blocks) ||
		slices.ContainsFunc(blocks, func(in instruction) bool { return in.op != opBlock }) {
		return nil
	}
	return &jumpWriter{code: slices.Clone(start), labels: labels, blocks: len(blocks)}
}

// write adds an instruction. It returns false if the instruction could depend on the program
// counter that an earlier jump has set, because a direct jump no longer sets it.
func (w *jumpWriter) write(in instruction) bool {
	switch in.op {
	case opBlock, opLoop, opIf:
		w.nested++
	case opEnd:
		w.end(in)
		return true
	case opBr, opBrIf:
		if w.closed <= w.blocks && in.operand == w.label(w.blocks) {
			return w.jump(in)
		}
	case opBrTable:
		return false
	case opLocalGet:
		// An indirect call uses the local to swap two values, and so sets it first.
		isJustSet := w.last(2).is(opLocalSet, pcLocal) && w.last(1).op == opI32Const
		if in.operand == pcLocal && !isJustSet {
			return false
		}
	}
	w.code = append(w.code, in)
	return true
}

// jump adds a branch to the dispatch's loop, and reports whether it is a jump to a constant.
func (w *jumpWriter) jump(br instruction) bool {
	pc := w.last(2)
	if br.op != opBr || !w.last(1).is(opLocalSet, pcLocal) || pc.op != opI32Const ||
		pc.operand < 0 || pc.operand >= len(w.labels) {
		return false
	}
	if target := w.labels[pc.operand]; target >= w.closed {
		w.replaceLastTwo(branch(opBr, w.label(target)))
	} else {
		w.code = append(w.code, br)
	}
	return true
}

// end closes a block, and folds "if; br; end" into br_if.
func (w *jumpWriter) end(end instruction) {
	if w.nested > 0 {
		w.nested--
	} else {
		w.closed++
	}
	if br := w.last(1); w.last(2).op == opIf && br.op == opBr && br.operand > 0 {
		w.replaceLastTwo(branch(opBrIf, br.operand-1))
	} else {
		w.code = append(w.code, end)
	}
}

// label converts a block's label at the dispatch into its label here. The block must be open.
func (w *jumpWriter) label(atDispatch int) int { return atDispatch - w.closed + w.nested }

// last returns the nth instruction from the end.
func (w *jumpWriter) last(n int) instruction { return w.code[len(w.code)-n] }

func (w *jumpWriter) replaceLastTwo(in instruction) { w.code = append(w.code[:len(w.code)-2], in) }
