package kafkaapi

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/inspect"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// kafkaFiles are names that only a real broker or controller leaves in its data root. It would not
// notice our writes in its checkpoints and metadata.
var kafkaFiles = []string{"meta.properties", "bootstrap.checkpoint", "__cluster_metadata-0",
	".kafka_cleanshutdown", "recovery-point-offset-checkpoint", "replication-offset-checkpoint",
	"log-start-offset-checkpoint", "cleaner-offset-checkpoint"}

// openRoot locks the data root and opens the topics in it.
func (b *Broker) openRoot() error {
	fsys, dir := b.cfg.FS, b.cfg.Dir
	err := vfs.MkdirAllSync(fsys, dir)
	if err != nil {
		return err
	}
	counts, err := b.listTopics() // first, so that a root of Kafka's is not even locked
	if err != nil {
		return err
	}
	if b.unlock, err = vfs.Lock(fsys, dir, vfs.LockOptions{}); errors.Is(err, vfs.ErrInUse) {
		return vfs.ErrInUse.WithMsg("another process is using it; stop that one first")
	} else if err != nil {
		return err
	}
	if err := b.checkWritable(); err != nil {
		return fmt.Errorf("it is not writable: %w", err)
	}
	if err := b.producerIDs.load(fsys, dir); err != nil {
		return err
	}
	if b.lastStop, err = b.takeCleanStop(); err != nil {
		return err
	}
	defer clear(b.lastStop)
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		if _, err := b.openTopic(name, counts[name]); errors.Is(err, errLimit) {
			return fmt.Errorf("the directory %s makes that topic's partitions 0 to %d, and %w",
				partitionName(name, int32(counts[name]-1)), counts[name]-1, err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// checkWritable creates and removes a file. A full disk passes, since retention may free it.
func (b *Broker) checkWritable() error {
	name := path.Join(b.cfg.Dir, kafkafmt.ProducerIDFile+atomicfile.TempSuffix)
	f, err := b.cfg.FS.Create(name)
	switch {
	case oserr.DiskFull(err):
		return nil
	case err == nil:
		f.Close() // it is empty
	case !errors.Is(err, vfs.ErrExist): // a crash may leave one
		return err
	}
	return b.cfg.FS.Remove(name)
}

// listTopics returns the number of partitions of each topic: its highest index plus one.
func (b *Broker) listTopics() (map[string]int64, error) {
	files, err := b.cfg.FS.ReadDir(b.cfg.Dir)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(files, isSegment) {
		return nil, errors.New("it is a partition; use the directory above it")
	}
	counts := map[string]int64{}
	for _, f := range files {
		isLock := f.Name == vfs.LockFileName && runtime.GOOS != "windows" // there, ours has that name
		if isLock || slices.Contains(kafkaFiles, f.Name) {
			return nil, fmt.Errorf("it belongs to a Kafka broker, which wrote %s; use another "+
				"directory, and copy into it any partitions that you want to read", f.Name)
		}
		i := strings.LastIndexByte(f.Name, '-')
		name := f.Name[:max(i, 0)]
		index, err := strconv.ParseUint(f.Name[i+1:], 10, 30)
		if !f.Dir || err != nil || !kafkafmt.IsTopicName(name) ||
			f.Name != partitionName(name, int32(index)) {
			continue
		}
		inside, err := b.cfg.FS.ReadDir(path.Join(b.cfg.Dir, f.Name))
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(inside, isSegment) {
			counts[name] = max(counts[name], int64(index)+1)
		}
	}
	return counts, nil
}

func isSegment(f vfs.Entry) bool {
	_, ok := segment.ParseFileName(f.Name, segment.LogSuffix)
	return ok
}

func partitionName(topic string, index int32) string {
	return topic + "-" + strconv.Itoa(int(index))
}

// openPartition opens or creates a partition. If its log ends in damage, it repairs the log as klog
// recover does, which keeps a copy of the bytes that it cuts off.
func (b *Broker) openPartition(name string, id request.Partition) (*partition.Partition, error) {
	fsys, dir, cfg := b.cfg.FS, path.Join(b.cfg.Dir, name), b.partitionConfig()
	cfg.TopicID, cfg.Index = id.Topic, id.Index
	if e, err := fsys.Stat(dir); err == nil && !e.Dir { // a link could lead out of the data root
		return nil, errors.New("a file or a symbolic link has the name of the partition's directory")
	}
	cfg.CleanStop = b.stoppedCleanly(name)
	log, err := b.core.Open(fsys, dir, cfg, nil)
	if err != nil || log.TornBytes() == 0 {
		return log, err
	}
	if err := b.core.ClosePartition(id); err != nil {
		return nil, err
	}
	r, err := inspect.Recover(&inspect.Target{FS: fsys, Name: dir, Label: name}, false, nil)
	// Without space for the copy, a tail that holds no intact batch is not worth refusing to start.
	unsaved := oserr.DiskFull(err) && r.Good == 0
	if err != nil && !unsaved {
		return nil, fmt.Errorf("recovering: %w", err)
	}
	cfg.CleanStop = false
	if log, err = b.core.Open(fsys, dir, cfg, nil); err == nil && unsaved {
		_, err = log.TruncateTail()
	}
	if err != nil {
		return nil, err
	}
	saved := ""
	if r.Cut != "" {
		saved = "; the bytes are saved in " + r.Cut
	}
	if r.Good > 0 {
		saved += fmt.Sprintf("; intact batches among them: %d; to keep those, stop the broker before "+
			"it takes a write, append that file to the log, and run klog recover --salvage", r.Good)
	}
	b.warn("%s: recovery truncated %d bytes, and the log now ends at offset %d%s", name, r.Dropped,
		r.NextOffset, saved)
	return log, nil
}

// removeNewPartition removes a closed partition that was never written to. It needs no file
// descriptor, since the lack of one may be why the partition is not wanted.
func (b *Broker) removeNewPartition(name string) {
	// "" is the directory itself.
	for _, file := range []string{segment.FileName(0, segment.LogSuffix),
		segment.FileName(0, segment.IndexSuffix), segment.FileName(0, segment.TimeIndexSuffix),
		vfs.LockFileName, ""} {
		_ = b.cfg.FS.Remove(path.Join(b.cfg.Dir, name, file)) // it may not have been created
	}
}
