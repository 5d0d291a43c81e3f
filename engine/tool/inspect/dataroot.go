package inspect

import (
	"io"
	"path"
	"strconv"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// Files of a data root that say something about its partitions.
const (
	propertiesName    = "meta.properties"
	cleanShutdownName = ".kafka_cleanshutdown"
	logStartsName     = "log-start" + offsetsSuffix
)

// inRoot returns a regular file of the data root above a partition directory, or nil.
func (t *Target) inRoot(dir, name string) *File {
	name = path.Join(path.Dir(dir), name)
	if e, err := t.FS.Stat(name); err == nil && e.Regular && dir != "." {
		return newFile(name, name, vfs.Entry{Regular: true})
	}
	return nil
}

// isKafkas reports whether a partition directory, or its root, has a file that only Kafka writes.
func (t *Target) isKafkas(dir string) bool {
	_, err := t.FS.Stat(path.Join(dir, metadataName))
	return err == nil || t.inRoot(dir, propertiesName) != nil
}

// stoppedCleanly reports whether a broker closed this partition at a clean shutdown. Its marker
// does not cover the metadata log, or a partition that awaits deletion.
//
// Source: LogManager.shutdown, 4.1.0.
func (t *Target) stoppedCleanly(dir string) bool {
	_, numbered := partitionSuffix(path.Base(dir))
	return numbered && path.Base(dir) != "__cluster_metadata-0" &&
		t.inRoot(dir, cleanShutdownName) != nil
}

// logStart returns the partition's log start as klog serve or Kafka has saved it, or else 0.
func (t *Target) logStart(dir string) int64 {
	start := t.checkpointedStart(dir)
	files, _ := t.FS.ReadDir(dir) // listing the partition reports an error
	for _, f := range files {
		if offset, ok := segment.ParseFileName(f.Name, kafkafmt.LogStartSuffix); ok {
			start = max(start, offset)
		}
	}
	return start
}

// checkpointedStart returns the partition's entry in its data root's checkpoint, or else 0.
func (t *Target) checkpointedStart(dir string) (start int64) {
	f := t.inRoot(dir, logStartsName)
	if f == nil {
		return 0
	}
	err := t.read(f, func(r *io.SectionReader) error {
		return kafkafmt.ReadOffsetCheckpoint(r, func(topic string, index, offset int64) {
			if topic+"-"+strconv.FormatInt(index, 10) == path.Base(dir) {
				start = offset
			}
		})
	})
	if err != nil {
		return 0 // checking the root reports it
	}
	return start
}

// noteLogStart explains the file in which klog serve keeps a log start. Kafka does not read it.
func (w *walker) noteLogStart(f *File) {
	dir := path.Dir(f.name)
	if w.t.inRoot(dir, propertiesName) != nil && w.t.checkpointedStart(dir) < f.Base {
		w.note(f.Label, "Kafka ignores this file, and may serve the deleted records below offset %d: "+
			"its %s does not hide them; delete them again with kafka-delete-records.sh", f.Base,
			logStartsName)
		return
	}
	w.note(f.Label, "the log starts at offset %d: DeleteRecords has hidden the earlier records",
		f.Base)
}

// checkTopicID mentions a partition of Kafka's that has no partition.metadata.
//
// Source: LogManager.isStrayKraftReplica, 4.1.0.
func (w *walker) checkTopicID() {
	if w.single != nil || !w.hasSegments() || w.has(metadataName) {
		return
	}
	if _, numbered := partitionSuffix(path.Base(w.dir)); numbered &&
		w.t.inRoot(w.dir, propertiesName) != nil {
		w.note(join(w.t.Label, metadataName),
			"missing, so Kafka sets the partition aside as stray and starts it empty; %s", metadataRepair)
	}
}

const metadataRepair = "copy the file from another partition of the same topic"
