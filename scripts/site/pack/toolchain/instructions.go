package toolchain

import (
	"encoding/binary"
	"fmt"
)

// Opcodes of WebAssembly's binary format.
const (
	opUnreachable  = 0x00
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opGlobalSet    = 0x24 // the last of the instructions on variables
	opFirstLoad    = 0x28
	opLastStore    = 0x3e
	opMemorySize   = 0x3f
	opMemoryGrow   = 0x40
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opFirstNumeric = 0x45
	opLastNumeric  = 0xc4
	opPrefix       = 0xfc
)

// Opcodes after opPrefix.
const (
	opLastTruncSat = 7
	opMemoryCopy   = 10
	opMemoryFill   = 11
)

// noResult is the type of a block that takes and leaves no value.
const noResult = 0x40

// instruction is one instruction of a function's body.
type instruction struct {
	op      byte
	operand int    // a label, the index of a variable or function, or an i32 constant
	encoded []byte // with the opcode
}

func (in instruction) is(op byte, operand int) bool { return in.op == op && in.operand == operand }

// branch returns a br or br_if instruction.
func branch(op byte, label int) instruction {
	return instruction{op, label, binary.AppendUvarint([]byte{op}, uint64(label))}
}

// decodeFunction splits a function's body into the declarations of its locals and its code.
//
// Errors: an instruction that Go's compiler does not emit, or a block with a result.
func decodeFunction(body []byte) (locals []byte, code []instruction, err error) {
	r := wasmReader{b: body}
	for groups := r.uleb(); groups > 0 && r.err == nil; groups-- {
		r.uleb() // how many
		r.byte() // of which type
	}
	locals = body[:len(body)-len(r.b)]
	for len(r.b) > 0 && r.err == nil {
		start := r.b
		op := r.byte()
		operand := r.immediates(op)
		code = append(code, instruction{op, operand, start[:len(start)-len(r.b)]})
	}
	return locals, code, r.err
}

// immediates reads what follows an opcode, and returns the instruction's operand if it has one.
func (r *wasmReader) immediates(op byte) int {
	switch {
	case op == opUnreachable, op == opNop, op == opElse, op == opEnd, op == opReturn, op == opDrop,
		op == opSelect, opFirstNumeric <= op && op <= opLastNumeric:
	case op == opBlock, op == opLoop, op == opIf:
		if r.byte() != noResult {
			r.unsupported(op)
		}
	case op == opBr, op == opBrIf, op == opCall, op == opMemorySize, op == opMemoryGrow,
		opLocalGet <= op && op <= opGlobalSet:
		return int(r.uleb())
	case op == opBrTable:
		r.labels()
	case op == opCallIndirect, opFirstLoad <= op && op <= opLastStore:
		r.uleb()
		r.uleb()
	case op == opI32Const:
		return int(r.sleb())
	case op == opI64Const:
		for r.byte()&0x80 != 0 { // the last byte of a LEB128 has its high bit clear
		}
	case op == opF32Const:
		r.take(4)
	case op == opF64Const:
		r.take(8)
	case op == opPrefix:
		r.prefixed()
	default:
		r.unsupported(op)
	}
	return 0
}

// prefixed reads the rest of an instruction that starts with opPrefix.
func (r *wasmReader) prefixed() {
	switch op := r.uleb(); {
	case op == opMemoryCopy:
		r.uleb()
		r.uleb()
	case op == opMemoryFill:
		r.uleb()
	case op > opLastTruncSat:
		r.unsupported(opPrefix)
	}
}

// labels reads the labels of a br_table. The last one is the default.
func (r *wasmReader) labels() []int {
	var labels []int
	for n := int64(r.uleb()); n >= 0 && r.err == nil; n-- {
		labels = append(labels, int(r.uleb()))
	}
	return labels
}

func (r *wasmReader) unsupported(op byte) {
	r.err = fmt.Errorf("%w: unsupported instruction %#x", errWasm, op)
}
