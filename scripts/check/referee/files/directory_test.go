package files

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	hackos "github.com/hack-pad/hackpadfs/os"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// directory is the partition directory of one subject.
type directory struct {
	path  string
	times []int64 // that the clock has shown

	logStart int64 // at the last stop; a broker saves it outside the log

	dropped []int64 // the segments that a drop has cut, whose indexes are not compared
}

func (d *directory) setTime(ms int64) { d.times = append(d.times, ms) }

// place returns the directory as our engine names it.
func (d *directory) place() (fsys vfs.FS, name string) {
	root := hackos.NewFS()
	if volume := filepath.VolumeName(d.path); volume != "" {
		root = must(root.SubVolume(volume)).(*hackos.FS)
	}
	parent := must(root.Sub(must(root.FromOSPath(filepath.Dir(d.path)))))
	return vfs.FromHackpad(parent, vfs.Options{}), filepath.Base(d.path)
}

// names lists the segments' files, and anything that a compaction left. Snapshots differ by
// design, and only our repair saves the bytes that it cuts.
func (d *directory) names() (names []string) {
	for _, e := range must(os.ReadDir(d.path)) {
		name := e.Name()
		if name[0] == '0' && !strings.HasSuffix(name, ".snapshot") && !strings.Contains(name, ".cut") {
			names = append(names, name)
		}
	}
	return names
}

func (d *directory) bases() (bases []int64) {
	for _, name := range d.names() {
		if base, ok := segment.ParseFileName(name, segment.LogSuffix); ok {
			bases = append(bases, base)
		}
	}
	return bases
}

func (d *directory) active() int64 { return slices.Max(d.bases()) }

func (d *directory) file(base int64, suffix string) string {
	return filepath.Join(d.path, segment.FileName(base, suffix))
}

func modifiedMs(file string) int64 { return must(os.Stat(file)).ModTime().UnixMilli() }

// stamp moves the modification times that the operating system has set to the script's clock.
func (d *directory) stamp() {
	now := time.UnixMilli(d.times[len(d.times)-1])
	for _, base := range d.bases() {
		if file := d.file(base, segment.LogSuffix); !slices.Contains(d.times, modifiedMs(file)) {
			check(os.Chtimes(file, now, now))
		}
	}
}

// describe lists the segments as BASE:SIZE, and then digests of the names and bytes of each kind
// of file, and of the logs' modification times. The active segment's indexes are left to
// activeIndexes, unless the log has stopped with batches in that segment.
func (d *directory) describe(running bool) string {
	var text strings.Builder
	var ages []byte
	kinds, active := map[string][]byte{}, d.active()
	unused := must(os.Stat(d.file(active, segment.LogSuffix))).Size() == 0
	for _, name := range d.names() {
		file, base, kind := filepath.Join(d.path, name), number(name[:20]), name[21:]
		skipped := (running || unused) && base == active || slices.Contains(d.dropped, base)
		if skipped && strings.HasSuffix(kind, "index") {
			continue
		}
		data := must(os.ReadFile(file))
		kinds[kind] = append(append(kinds[kind], name...), data...)
		switch kind {
		case "log":
			fmt.Fprintf(&text, "%d:%d ", base, len(data))
			if base != active || !unused { // Kafka recreates an empty segment to roll it
				ages = fmt.Appendln(ages, modifiedMs(file))
			}
		case "index", "timeindex", "txnindex":
		default:
			text.WriteString(name + " ")
		}
	}
	sum := crc32.ChecksumIEEE
	return fmt.Sprintf("%slog %08x index %08x time %08x age %08x", &text, sum(kinds["log"]),
		sum(kinds["index"]), sum(kinds["timeindex"]), sum(ages))
}

// activeIndexes lists the entries of the active segment's indexes, as OFFSET@POS and TIME@OFFSET.
// Kafka creates these files on first use, and preallocates them with zeros.
func (d *directory) activeIndexes() string {
	be, base := binary.BigEndian, d.active()
	if slices.Contains(d.dropped, base) {
		return "not compared"
	}
	entries := func(suffix string, size int) [][]byte {
		data, err := os.ReadFile(d.file(base, suffix))
		if !os.IsNotExist(err) {
			check(err)
		}
		all := slices.Collect(slices.Chunk(data, size))
		return slices.DeleteFunc(all, func(e []byte) bool { return bytes.Count(e, []byte{0}) == size })
	}
	text := "index"
	for _, e := range entries(segment.IndexSuffix, 8) {
		text += fmt.Sprintf(" %d@%d", be.Uint32(e), be.Uint32(e[4:]))
	}
	text += " ; time"
	for _, e := range entries(segment.TimeIndexSuffix, 12) {
		text += fmt.Sprintf(" %d@%d", int64(be.Uint64(e))-startMs, be.Uint32(e[8:]))
	}
	return text
}

func (d *directory) snapshotFiles() []string {
	return must(filepath.Glob(filepath.Join(d.path, "*.snapshot")))
}

// snapshots returns a digest of the producer snapshots.
func (d *directory) snapshots() string {
	var all []byte
	for _, file := range d.snapshotFiles() {
		all = append(append(all, filepath.Base(file)...), must(os.ReadFile(file))...)
	}
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(all))
}

// damage tears or flips the active segment, if it is not empty. A flip's batch and position wrap
// around, and it hits only the length field and the bytes from the CRC on.
func (d *directory) damage(op string, args []string) {
	file := d.file(d.active(), segment.LogSuffix)
	data := must(os.ReadFile(file))
	switch {
	case op == "kill" || len(data) == 0:
		return
	case op == "tear":
		data = data[:max(0, int64(len(data))-number(args[0]))]
	default:
		var batches [][]byte
		for rest := batch.Batch(data); len(rest) > 0; rest = rest[rest.Size():] {
			batches = append(batches, rest[:rest.Size()])
		}
		b := batches[int(number(args[0]))%len(batches)]
		pos := int(number(args[1])) % len(b)
		if pos < 17 {
			pos = batch.PosLength + pos%4
		}
		b[pos] ^= 0x10
	}
	check(os.WriteFile(file, data, 0o644))
}

// keep returns a function that puts the directory back as it is now.
func (d *directory) keep() (restore func()) {
	saved := d.path + ".saved"
	check(os.CopyFS(saved, os.DirFS(d.path)))
	for _, base := range d.bases() {
		file := d.file(base, segment.LogSuffix)
		at := time.UnixMilli(modifiedMs(file))
		check(os.Chtimes(filepath.Join(saved, filepath.Base(file)), at, at))
	}
	return func() {
		check(os.RemoveAll(d.path))
		check(os.Rename(saved, d.path))
	}
}
