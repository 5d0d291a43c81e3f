package broker

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/storage/txnindex"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// A clean stop leaves a file in the data root with a line for each partition: its name, its log end
// offset and the fingerprint of its active segment. The next start need not recover a partition
// that still has that fingerprint, so it reads only the end of its log. A partition that was copied
// in, repaired or written by an earlier release in the meantime has another one.

// stoppedPartition is a line of that file.
type stoppedPartition struct {
	logEnd      int64
	fingerprint string
}

// fingerprint returns the name and size of a closed partition's last log and a checksum of its
// indexes, or "" if they cannot be read.
func (b *Broker) fingerprint(name string) string {
	dir := path.Join(b.cfg.Dir, name)
	files, err := b.cfg.FS.ReadDir(dir)
	logs := slices.DeleteFunc(slices.Clone(files), func(f vfs.Entry) bool {
		return !dataroot.IsSegment(f)
	})
	if err != nil || len(logs) == 0 {
		return ""
	}
	log := logs[len(logs)-1]
	stem := strings.TrimSuffix(log.Name, segment.LogSuffix)
	suffixes := []string{segment.IndexSuffix, segment.TimeIndexSuffix}
	if slices.ContainsFunc(files, func(f vfs.Entry) bool { return f.Name == stem+txnindex.Suffix }) {
		suffixes = append(suffixes, txnindex.Suffix)
	}
	var text strings.Builder
	text.WriteString(fmt.Sprint(log.Name, " ", log.Size))
	for _, suffix := range suffixes {
		file := path.Join(dir, stem+suffix)
		if e, err := b.cfg.FS.Stat(file); err != nil || !e.Regular {
			return ""
		}
		index, err := vfs.ReadFile(b.cfg.FS, file)
		if err != nil {
			return ""
		}
		fmt.Fprintf(&text, " %08x", crc32.ChecksumIEEE(index))
	}
	return text.String()
}

const stopLine = "%s %d %q\n"

// markCleanStop records the partitions that were closed without an error. After a start that has
// failed, those that it did not reach are as the last stop left them.
func (b *Broker) markCleanStop(closed []*Partition) {
	var text []byte
	for _, p := range closed {
		text = fmt.Appendf(text, stopLine, p.Name(), p.Log.LogEnd(), b.fingerprint(p.Name()))
		delete(b.root.lastStop, p.Name())
	}
	for _, name := range slices.Sorted(maps.Keys(b.root.lastStop)) {
		p := b.root.lastStop[name]
		text = fmt.Appendf(text, stopLine, name, p.logEnd, p.fingerprint)
	}
	clear(b.root.lastStop)
	if len(text) > 0 {
		_ = atomicfile.Write(b.cfg.FS, b.cleanStopFile(), text) // without it, a start reads more
	}
}

// takeCleanStop reads and removes the record of the last stop.
func (b *Broker) takeCleanStop() (map[string]stoppedPartition, error) {
	text, err := vfs.ReadFile(b.cfg.FS, b.cleanStopFile())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	stopped := map[string]stoppedPartition{}
	for line := range strings.Lines(string(text)) {
		var name string
		var p stoppedPartition
		if _, err := fmt.Sscanf(line, stopLine, &name, &p.logEnd, &p.fingerprint); err == nil {
			stopped[name] = p
		}
	}
	// Not synced: if a crash brings it back, it matches only the partitions that have not changed.
	return stopped, b.cfg.FS.Remove(b.cleanStopFile())
}

func (b *Broker) stoppedCleanly(name string) bool {
	recorded := b.root.lastStop[name].fingerprint
	return recorded != "" && recorded == b.fingerprint(name)
}

// warnOfLostPartitions reports the partitions that had records at the clean stop, and are gone.
// Only a data root without a manifest starts then.
func (b *Broker) warnOfLostPartitions(survey *dataroot.Survey) {
	for _, name := range slices.Sorted(maps.Keys(b.root.lastStop)) {
		logEnd := b.root.lastStop[name].logEnd
		if _, present := slices.BinarySearch(survey.Present, name); logEnd > 0 && !present {
			b.warn("%s: its log is missing, but reached offset %d at the last stop", name, logEnd-1)
		}
	}
}

func (b *Broker) cleanStopFile() string { return path.Join(b.cfg.Dir, kafkafmt.CleanShutdownFile) }
