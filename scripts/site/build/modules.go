package build

import (
	"encoding/base64"
	"fmt"
	"path/filepath"
	"sync"

	"kaenlog/scripts/site/pack/archive/lzma"
)

// packedInfix marks the name of a compressed wasm module: klog.lzma.HASH.wasm. The name still ends
// in .wasm, because some hosts refuse extensions that they do not know.
const packedInfix = ".lzma"

// wasmModule is a compiled module in each of its forms.
type wasmModule struct {
	raw    []byte
	packed []byte // compressed
	file   []byte // what a page fetches; the loader takes either form
}

// text returns the module in the form that a script can hold.
func (m wasmModule) text() string { return base64.StdEncoding.EncodeToString(m.packed) }

// asDefine puts the module into a script that imports klog-packed.mjs.
func (m wasmModule) asDefine() defines { return defines{"__KLOG_PACKED__": m.text()} }

// compile builds the wasm modules. That of the chapters comes first, because most pages need no
// other. The next compile together, which keeps more cores busy. That of the quotes comes last: no
// page of the course loads it, so a preview does not wait for it.
func (b *builder) compile() error {
	modules := b.modules()
	for _, group := range []struct {
		name     string
		programs []string
	}{
		{"the lessons and demos", []string{lessonProgram}},
		{"the other tools", []string{auditProgram, edgeProgram, inspectorProgram}},
	} {
		raw, err := b.tools.Compile(group.programs...)
		if err != nil {
			return err
		}
		files := map[string][]byte{}
		for i, program := range group.programs {
			modules[program].raw = raw[i]
			files[previewModule(program)] = raw[i]
		}
		if b.preview != nil {
			b.preview.Add(files)
			fmt.Fprintln(b.stdout, "compiled the engine for", group.name)
		}
	}
	raw, err := b.tools.Compile(demosProgram)
	if err != nil {
		return err
	}
	b.demosWasm.raw = raw[0]
	return nil
}

// modules returns the wasm modules that the course's pages load, by their programs.
func (b *builder) modules() map[string]*wasmModule {
	return map[string]*wasmModule{lessonProgram: &b.lessonWasm, auditProgram: &b.auditWasm,
		edgeProgram: &b.edgeWasm, inspectorProgram: &b.inspectorWasm}
}

// effort is how hard to compress what every reader downloads.
func (b *builder) effort() lzma.Effort {
	if b.purpose == forReaders {
		return lzma.Best
	}
	return lzma.Fastest
}

// compress packs the modules side by side. Only those of the chapters, of the quotes and of a saved
// course are worth the best effort.
//
// Unpacking is three quarters of an engine's start, so tests fetch the two large modules plain. The
// other modules and the scripts that hold one stay compressed, so each way of delivery is tested.
func (b *builder) compress() error {
	saved := b.effort()
	others := saved
	if others == lzma.Best {
		others = lzma.Quick
	}
	var all sync.WaitGroup
	for module, effort := range map[*wasmModule]lzma.Effort{
		&b.lessonWasm: saved, &b.demosWasm: saved, &b.auditWasm: saved,
		&b.edgeWasm: others, &b.inspectorWasm: others,
	} {
		all.Go(func() {
			module.packed = b.pack(module.raw, effort)
			module.file = module.packed
		})
	}
	all.Wait()
	if b.purpose == forTests {
		b.lessonWasm.file, b.auditWasm.file = b.lessonWasm.raw, b.auditWasm.raw
	}
	return nil
}

// pack compresses data for site/runtime/unpack.js. Results are kept in Go's build cache, so that
// whoever keeps or replaces that cache does the same with them.
func (b *builder) pack(data []byte, effort lzma.Effort) []byte {
	return lzma.Cache(filepath.Join(b.tools.GOCACHE, "kaen-log-lzma")).Compress(data, effort)
}
