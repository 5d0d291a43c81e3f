package broker

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// kafkaFiles are names that only a real broker or controller leaves in its data root. It would not
// notice our writes in its checkpoints and metadata. A broker that OpenRoot has opened must never
// write a file with one of these names.
var kafkaFiles = []string{"meta.properties", "bootstrap.checkpoint", "__cluster_metadata-0",
	".kafka_cleanshutdown", "recovery-point-offset-checkpoint", "replication-offset-checkpoint",
	"log-start-offset-checkpoint", "cleaner-offset-checkpoint"}

// root is the state of a data root that the broker has locked.
type root struct {
	unlock   func()
	lastStop map[string]stoppedPartition // during OpenRoot, after a clean stop

	// These are guarded by Broker.admin.
	createdMs int64               // of the newest topic; rises with each, so that ids differ
	deleted   map[string][16]byte // topics whose files could not all be removed

	// idsByName is set while a root in memory that began empty has deleted no topic. A topic's id
	// then depends only on its name. Such a broker forgets its topics when it stops, and a client
	// that outlives it, such as franz-go, would refuse a topic that came back with another id.
	idsByName bool
}

// OpenRoot starts a broker that is a cluster by itself, and keeps the metadata in its data root. It
// locks the root, and opens and recovers the topics in it.
//
// Errors: the root is in use, belongs to a Kafka broker or is itself a partition; it is read-only;
// it has too many partitions; damage that needs klog recover; the file system's. The broker is
// closed then.
func (b *Broker) OpenRoot() error {
	fsys, dir := b.cfg.FS, b.cfg.Dir
	if err := vfs.MkdirAllSync(fsys, dir); err != nil {
		return err
	}
	counts, err := b.listTopics() // first, so that a root of Kafka's is not even locked
	if err != nil {
		return err
	}
	emptyInMemory := false
	if !fsys.Durable() {
		files, err := fsys.ReadDir(dir)
		emptyInMemory = err == nil && len(files) == 0
	}
	unlock, err := vfs.Lock(fsys, dir, vfs.LockOptions{})
	if errors.Is(err, vfs.ErrInUse) {
		return vfs.ErrInUse.WithMsg("another process is using it; stop that one first")
	} else if err != nil {
		return err
	}
	b.root = &root{unlock: sync.OnceFunc(unlock), deleted: map[string][16]byte{},
		idsByName: emptyInMemory}
	b.cfg.Transactions.Check = b.askOwnCoordinator
	if err := b.load(counts); err != nil {
		return errors.Join(withRepair(err), b.Close())
	}
	return nil
}

// load reads the files of the data root, and opens topics with these numbers of partitions.
func (b *Broker) load(counts map[string]int64) error {
	if err := b.checkWritable(); err != nil {
		return fmt.Errorf("it is not writable: %w", err)
	}
	if err := b.cfg.Metadata.ProducerIDs.Load(b.cfg.FS, b.cfg.Dir); err != nil {
		return err
	}
	stored, err := meta.LoadTopics(b.cfg.FS, b.cfg.Dir)
	if err != nil {
		return badTopicsFile(err)
	}
	if b.root.lastStop, err = b.takeCleanStop(); err != nil {
		return err
	}
	if err := b.resumeDeletions(stored, counts); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		overrides := stored[name].Overrides
		if meta.IsInternal(name) {
			if !slices.Contains(overrides, internalOverrides[0]) {
				b.dormant.Store(name, true)
			}
			overrides = internalOverrides
		}
		t, err := b.cfg.Metadata.NewTopic(name, counts[name], overrides, 0)
		if errors.Is(err, meta.ErrLimit) {
			return fmt.Errorf("the directory %s makes that topic's partitions 0 to %d, and %w",
				meta.PartitionName(name, int32(counts[name]-1)), counts[name]-1, err)
		} else if err = cmp.Or(err, meta.CheckUnimplemented(overrides)); err != nil {
			return badTopicsFile(fmt.Errorf("topic %s: %w", name, err))
		}
		t.ID = cmp.Or(stored[name].ID, t.ID)
		if err := b.openTopic(t); err != nil {
			return err
		}
		if _, listed := stored[name]; !listed && !meta.IsInternal(name) && cleans(t.Settings()) {
			b.warn("%s has no line in %s, so the broker's retention and compaction apply to it", name,
				kafkafmt.TopicsFile)
		}
		delete(stored, name)
	}
	b.warnOfLostPartitions()
	clear(b.root.lastStop)
	if len(stored) > 0 {
		b.restoreTopicsFile()
	}
	return b.resumeCoordinators()
}

// badTopicsFile must not suggest a start without the file. The broker's retention and compaction
// would then apply to topics that were to keep their records.
func badTopicsFile(err error) error {
	return fmt.Errorf("%s: %w; it has the topics' own settings, so correct it or restore it from a "+
		`backup; the manual's page "Test broker" says how to rebuild it`, kafkafmt.TopicsFile, err)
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
		return nil, errors.New("it is a partition; use the directory above it, where its own name " +
			"must be TOPIC-N, such as orders-0")
	}
	counts := map[string]int64{}
	for _, f := range files {
		isLock := f.Name == vfs.LockFileName && runtime.GOOS != "windows" // there, ours has that name
		if isLock || slices.Contains(kafkaFiles, f.Name) {
			return nil, fmt.Errorf("it belongs to a Kafka broker, which wrote %s; use another "+
				"directory, and copy into it any partitions that you want to read", f.Name)
		}
		if !f.Dir {
			continue
		}
		name, index, named := parsePartitionName(f.Name)
		switch inside, err := b.cfg.FS.ReadDir(path.Join(b.cfg.Dir, f.Name)); {
		case err != nil && named:
			return nil, err
		case !holdsALog(inside):
		case named:
			counts[name] = max(counts[name], int64(index)+1)
		default:
			b.warn("%.60q holds a log, but is ignored; to serve it, name it TOPIC-N, such as orders-0",
				f.Name)
		}
	}
	return counts, nil
}

// parsePartitionName is the inverse of meta.PartitionName.
func parsePartitionName(dir string) (topic string, index int32, ok bool) {
	dash := strings.LastIndexByte(dir, '-')
	n, err := strconv.ParseUint(dir[dash+1:], 10, 30)
	topic, index = dir[:max(dash, 0)], int32(n)
	return topic, index, err == nil && kafkafmt.IsTopicName(topic) &&
		dir == meta.PartitionName(topic, index)
}

// holdsALog reports whether a directory with these files has a segment, or has lost all of them.
func holdsALog(files []vfs.Entry) bool {
	return slices.ContainsFunc(files, func(f vfs.Entry) bool {
		return isSegment(f) || f.Name == kafkafmt.ManifestFile
	})
}

func isSegment(f vfs.Entry) bool {
	_, ok := segment.ParseFileName(f.Name, segment.LogSuffix)
	return ok
}
