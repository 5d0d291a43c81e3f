package build

import (
	"encoding/binary"
	"errors"
	"slices"
)

// maxEdgeMemory bounds an instance at the edge. Cloudflare gives a worker 128 MB, the response
// included, and a scenario within all its limits can need more. With a maximum, only that instance
// fails, and site/edge refuses its request.
const maxEdgeMemory = 96 << 20

// limitMemory returns the module with that maximum, for which Go's linker has no flag.
//
// Errors: the module does not have exactly one memory, without a maximum.
// Source: WebAssembly Core Specification, binary format: Memory Section, Limits.
func limitMemory(module []byte) ([]byte, error) {
	const headerSize, memorySection, pageSize = 8, 5, 64 << 10
	for pos := headerSize; pos < len(module); {
		size, n := binary.Uvarint(module[pos+1:])
		start := pos + 1 + n
		if n <= 0 || size > uint64(len(module)-start) {
			break
		}
		end := start + int(size)
		// The section is a count, a flag that says whether there is a maximum, and the minimum.
		if old := module[start:end]; module[pos] == memorySection && size > 2 &&
			old[0] == 1 && old[1] == 0 {
			body := binary.AppendUvarint(append([]byte{1, 1}, old[2:]...), maxEdgeMemory/pageSize)
			return slices.Concat(module[:pos+1], []byte{byte(len(body))}, body, module[end:]), nil
		}
		pos = end
	}
	return nil, errors.New("the wasm module has no memory that can be given a maximum")
}
