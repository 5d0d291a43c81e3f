package inspect

import (
	"cmp"
	"errors"
	"io/fs"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// File formats, identified by the end of a name. Package segment has the other three.
const (
	snapshotSuffix   = kafkafmt.SnapshotSuffix
	txnIndexSuffix   = ".txnindex"
	swapSuffix       = ".swap"
	kraftSuffix      = ".checkpoint"
	offsetsSuffix    = "-offset-checkpoint"
	leaderEpochsName = "leader-epoch-checkpoint"
	metadataName     = "partition.metadata"
	incompleteName   = kafkafmt.SalvageMarkerFile
)

var (
	indexSuffixes = []string{segment.IndexSuffix, segment.TimeIndexSuffix, txnIndexSuffix}
	formats       = append([]string{segment.LogSuffix, snapshotSuffix, kraftSuffix, offsetsSuffix,
		leaderEpochsName, metadataName, incompleteName, kafkafmt.LogStartSuffix,
		kafkafmt.ManifestFile, kafkafmt.ShortenedFile}, indexSuffixes...)
	// A broker's files that are recognized but not decoded.
	uncheckedNames = append([]string{vfs.LockFileName, cleanShutdownName, propertiesName,
		"quorum-state"}, serveNames...)
	serveNames = []string{kafkafmt.ProducerIDFile, kafkafmt.CleanShutdownFile}
)

// leftovers explains the suffixes that are added to the name of a file that is not in use.
var leftovers = map[string]string{
	".deleted": "scheduled for deletion",
	".cleaned": "from an unfinished compaction",
	swapSuffix: "from an unfinished segment swap, which Kafka may complete on startup",
	".tmp":     "from an unfinished write",
	".part":    "an unfinished KRaft snapshot",
	cutSuffix:  "set aside by klog recover",
}

// classify returns the format of a file, or "", and why it is a leftover, or "".
func classify(name string) (format, leftover string) {
	name = path.Base(name)
	if stem := strings.TrimRight(name, "0123456789"); strings.HasSuffix(stem, cutSuffix+".") {
		name = strings.TrimSuffix(stem, ".")
	}
	if strings.HasPrefix(path.Ext(name), ".until-") {
		return "", "the marker of an unfinished compaction, removed when the log is next opened"
	}
	if leftover = leftovers[path.Ext(name)]; leftover != "" {
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	for _, suffix := range formats {
		if strings.HasSuffix(name, suffix) {
			return suffix, leftover
		}
	}
	if slices.Contains(uncheckedNames, name) || name == kafkafmt.TopicsFile ||
		name == kafkafmt.PartitionsFile {
		return name, leftover
	}
	return "", leftover
}

func newFile(name, label string, e vfs.Entry) *File {
	f := &File{Label: label, Size: e.Size, name: name, regular: e.Regular, limit: math.MaxInt64}
	f.format, f.leftover = classify(name)
	stem, _, _ := strings.Cut(path.Base(name), ".")
	if base, ok := segment.ParseFileName(stem, ""); ok {
		f.Base, f.Named = base, f.format != "" && path.Base(name) == stem+f.format
	}
	return f
}

func (f *File) isSegment() bool { return f.Named && f.format == segment.LogSuffix }

func (f *File) holdsBatches() bool {
	return f.format == "" || f.format == segment.LogSuffix || f.format == kraftSuffix
}

func (f *File) belongsToKRaft() bool {
	return f.format == kraftSuffix || f.format == "quorum-state"
}

// beside returns the file with this name in f's directory. It need not exist.
func (f *File) beside(name string) *File {
	label := strings.TrimSuffix(f.Label, path.Base(f.name)) + name
	return newFile(path.Join(path.Dir(f.name), name), label, vfs.Entry{})
}

// sibling returns another file of f's segment, and the error of looking it up. Kafka ends a swap
// by renaming the log and then its indexes, so those may still have .swap names.
func (t *Target) sibling(f *File, suffix string) (*File, error) {
	stat := func(suffix string) (*File, error) {
		other := f.beside(segment.FileName(f.Base, suffix))
		e, err := t.FS.Stat(other.name)
		other.Size, other.regular = e.Size, e.Regular
		return other, err
	}
	if f.swapped { // the indexes with its base offset are the old segment's
		return stat(suffix + swapSuffix)
	}
	other, err := stat(suffix)
	if errors.Is(err, fs.ErrNotExist) && suffix != segment.LogSuffix {
		if pending, _ := stat(suffix + swapSuffix); pending.regular {
			if log, _ := stat(segment.LogSuffix + swapSuffix); !log.regular {
				return pending, nil
			}
		}
	}
	return other, err
}

// listing is the content of a target.
type listing struct {
	dir      string
	single   *File   // set if the target is a file; then also its only segment
	segments []*File // by base offset
	others   []*File // by name, including directories and links
}

// list returns the target's files as they are once an interrupted compaction is finished.
func (t *Target) list() (listing, error) { return t.listFiles(true) }

// listFiles reads no file unless kafkaSwaps is set.
func (t *Target) listFiles(kafkaSwaps bool) (listing, error) {
	e, err := t.FS.Stat(t.Name)
	if err != nil {
		return listing{}, err
	}
	if e.Regular {
		f := newFile(t.Name, t.Label, e)
		return listing{dir: path.Dir(t.Name), single: f, segments: []*File{f}}, nil
	}
	entries, err := t.FS.ReadDir(t.Name) // follows a symbolic link
	if err != nil && !e.Dir {
		err = labelled(ErrNotAFile.WithMsg(ErrNotAFile.Msg+" (a symbolic link or special file)").
			WithCause(err), t.Label)
	}
	l := listing{dir: t.Name}
	swap, ours := segment.PendingSwap(entries)
	files := make([]*File, len(entries))
	for i, e := range entries {
		files[i] = newFile(path.Join(t.Name, e.Name), join(t.Label, e.Name), e)
		files[i].applySwap(swap)
	}
	if kafkaSwaps && !ours && err == nil {
		err = t.applyKafkaSwaps(files)
	}
	for _, f := range files {
		if !f.isSegment() || !f.regular {
			l.others = append(l.others, f)
			continue
		}
		if n := len(l.segments); n > 0 {
			l.segments[n-1].limit = f.Base
		}
		l.segments = append(l.segments, f)
	}
	return l, err
}

func (l listing) hasSegments() bool {
	return len(l.segments) > 0 || slices.ContainsFunc(l.others, (*File).isSegment)
}

func (l listing) has(name string) bool {
	return slices.ContainsFunc(l.others, func(f *File) bool { return path.Base(f.name) == name })
}

// indexesASegment reports whether f is an index of one of the listed segments.
func (l listing) indexesASegment(f *File) bool {
	_, found := slices.BinarySearchFunc(l.segments, f, func(a, b *File) int {
		return cmp.Compare(a.Base, b.Base)
	})
	return found && f.Named && slices.Contains(indexSuffixes, f.format)
}

// Root is the content of a data root: a directory that has partitions and no segment of its own.
type Root struct {
	Partitions []*Target // including those that cannot be listed, so that walking them fails
	Files      []*Target // Kafka's own files, such as its offset checkpoints
	Misnamed   []string  // labels of directories whose names stop a broker, if one uses this root
	Ignored    []string  // labels of everything else

	// These are only for a root of klog serve.
	Faults []*Fault // why it does not start, whatever its partitions hold
	Notes  []Note   // what else its next start will meet
}

// Note is a remark about a file.
type Note struct{ File, Text string }

// ListRoot returns the content of t, following symbolic links to directories, or nil if t is not
// a readable data root.
func ListRoot(t *Target) *Root {
	l, err := t.listFiles(false)
	if err != nil || l.hasSegments() {
		return nil
	}
	// A controller's root lacks this file, and may hold any directory.
	isBroker := l.has("recovery-point" + offsetsSuffix)
	root := &Root{}
	var covered []string
	if l.isServed() {
		covered = root.survey(t)
	}
	for _, f := range l.others {
		if slices.Contains(covered, path.Base(f.name)) {
			continue
		}
		child := *t
		child.Name, child.Label = f.name, f.Label
		misnamed := isBroker && !f.regular && child.stopsBroker()
		if misnamed {
			root.Misnamed = append(root.Misnamed, f.Label)
		}
		switch {
		case f.regular && f.format != "" && f.format != segment.LogSuffix && f.leftover == "":
			root.Files = append(root.Files, &child)
		case !f.regular && child.isPartition():
			root.Partitions = append(root.Partitions, &child)
		case !misnamed:
			root.Ignored = append(root.Ignored, f.Label)
		}
	}
	if len(root.Partitions) == 0 && !l.has(propertiesName) && !l.isServed() {
		return nil
	}
	return root
}

// stopsBroker reports whether t is a directory that Kafka refuses in a data root.
//
// Source: LogManager.loadLogs, 4.1.0.
func (t *Target) stopsBroker() bool {
	name := path.Base(t.Name)
	if isPartitionName(name) || name == "remote-log-index-cache" {
		return false
	}
	_, err := t.listFiles(false)
	return !errors.Is(err, ErrNotAFile)
}

// isPartition goes by the name, TOPIC-N, only where the directory cannot be listed.
func (t *Target) isPartition() bool {
	if l, err := t.listFiles(false); err == nil {
		return slices.ContainsFunc(slices.Concat(l.segments, l.others), func(f *File) bool {
			return f.Named || f.isSwapOf(segment.LogSuffix) || f.format == leaderEpochsName ||
				f.format == metadataName || f.format == kafkafmt.ManifestFile
		})
	}
	return isPartitionName(path.Base(t.Name))
}

// isPartitionName accepts TOPIC-N, and the names that Kafka gives it while moving or deleting it.
//
// Source: LocalLog.parseTopicPartitionName, 4.1.0.
func isPartitionName(name string) bool {
	suffix, numbered := partitionSuffix(name)
	return numbered || slices.Contains([]string{"delete", "future", "stray"}, suffix)
}

// partitionSuffix returns what follows the topic in a directory's name, and whether it is a number.
func partitionSuffix(name string) (suffix string, numbered bool) {
	if i := strings.LastIndexByte(name, '-'); i > 0 {
		suffix = name[i+1:]
	}
	_, err := strconv.ParseUint(suffix, 10, 31)
	return suffix, err == nil
}

func join(dir, name string) string {
	if dir == "" || strings.HasSuffix(dir, "/") {
		return dir + name
	}
	return dir + "/" + name
}
