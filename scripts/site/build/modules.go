package build

import (
	"encoding/base64"
	"path/filepath"
	"sync"

	"kaenlog/scripts/site/archive/lzma"
)

// packedInfix marks the name of a compressed wasm module: klog.lzma.HASH.wasm. The name still ends
// in .wasm, because some hosts refuse extensions that they do not know.
const packedInfix = ".lzma"

// wasmModule is a compiled module, and the compressed form that browsers download.
type wasmModule struct{ raw, packed []byte }

// text returns the module in the form that a script can hold.
func (m wasmModule) text() string { return base64.StdEncoding.EncodeToString(m.packed) }

// compile builds the wasm modules together.
func (b *builder) compile() error {
	raw, err := b.tools.Compile(lessonProgram, auditProgram, edgeProgram, inspectorProgram)
	if err != nil {
		return err
	}
	for i, m := range []*wasmModule{&b.lessonWasm, &b.auditWasm, &b.edgeWasm, &b.inspectorWasm} {
		m.raw = raw[i]
	}
	return nil
}

// compress packs the modules side by side. Only those in every saved course are worth the best
// effort.
func (b *builder) compress() error {
	others := b.effort
	if others == lzma.Best {
		others = lzma.Quick
	}
	var all sync.WaitGroup
	for module, effort := range map[*wasmModule]lzma.Effort{
		&b.lessonWasm: b.effort, &b.auditWasm: b.effort, &b.edgeWasm: others, &b.inspectorWasm: others,
	} {
		all.Go(func() { module.packed = b.pack(module.raw, effort) })
	}
	all.Wait()
	return nil
}

// pack compresses data for site/runtime/unpack.js. Results are kept in Go's build cache, so that
// whoever keeps or replaces that cache does the same with them.
func (b *builder) pack(data []byte, effort lzma.Effort) []byte {
	return lzma.Cache(filepath.Join(b.tools.GOCACHE, "kaen-log-lzma")).Compress(data, effort)
}
