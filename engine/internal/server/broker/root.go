package broker

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/internal/text/repairhint"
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
	unlock func()

	// These are by partition name, and empty after OpenRoot.
	lastStop  map[string]stoppedPartition // after a clean stop
	shortened map[string]bool             // see shortened.go

	// These are guarded by Broker.admin.
	createdMs int64               // of the newest topic; rises with each, so that ids differ
	deleted   map[string][16]byte // topics whose deletion is not finished

	// absent holds the lines of the topics file for which the start found no partition.
	absent map[string]meta.StoredTopic

	// idsByName is set while a root in memory that began empty has deleted no topic. A topic's id
	// then depends only on its name. Such a broker forgets its topics when it stops, and a client
	// that outlives it, such as franz-go, would refuse a topic that came back with another id.
	idsByName bool
}

// OpenRoot starts a broker that is a cluster by itself, and keeps the metadata in its data root. It
// locks the root, and opens and recovers the topics in it.
//
// Errors: the root is in use, belongs to a Kafka broker or is itself a partition; it is read-only;
// it has too many partitions; a missing partition, or damage, that needs klog recover; the file
// system's. The broker is closed then.
func (b *Broker) OpenRoot() error {
	fsys, dir := b.cfg.FS, b.cfg.Dir
	if err := vfs.MkdirAllSync(fsys, dir); err != nil {
		return err
	}
	files, err := fsys.ReadDir(dir)
	if err = cmp.Or(err, checkIsOurs(files)); err != nil { // so a root of Kafka's is not even locked
		return err
	}
	unlock, err := vfs.Lock(fsys, dir, vfs.LockOptions{})
	if errors.Is(err, vfs.ErrInUse) {
		return vfs.ErrInUse.WithMsg("another process is using it; stop that one first")
	} else if err != nil {
		return err
	}
	b.root = &root{unlock: sync.OnceFunc(unlock), deleted: map[string][16]byte{},
		shortened: map[string]bool{}, idsByName: !fsys.Durable() && len(files) == 0}
	b.cfg.Transactions.Check = b.askOwnCoordinator
	if err := b.load(); err != nil {
		return errors.Join(withRepair(err), b.Close())
	}
	return nil
}

// load reads the files of the data root, and opens its topics.
func (b *Broker) load() error {
	fsys, dir := b.cfg.FS, b.cfg.Dir
	if err := b.checkWritable(); err != nil {
		return fmt.Errorf("it is not writable: %w", err)
	}
	if err := b.cfg.Metadata.ProducerIDs.Load(fsys, dir); err != nil {
		return err
	}
	stored, err := meta.LoadTopics(fsys, dir)
	if err != nil {
		return b.badTopicsFile(err)
	}
	survey, err := b.survey()
	if err != nil {
		return err
	}
	if b.root.lastStop, err = b.takeCleanStop(); err != nil {
		return err
	}
	if err := b.openTopics(survey, stored); err != nil {
		return err
	}
	b.warnOfLostPartitions(survey)
	clear(b.root.lastStop)
	if err := b.resumeCoordinators(); err != nil {
		return err
	}
	return b.resumeDeletions(survey.Deletions)
}

// survey fails if the data root lacks something that it has recorded.
func (b *Broker) survey() (*dataroot.Survey, error) {
	survey, err := dataroot.Take(b.cfg.FS, b.cfg.Dir)
	if err != nil {
		return nil, err
	}
	for _, name := range survey.Misnamed {
		b.warn("%.60q holds a log, but is ignored; to serve it, name it TOPIC-N, such as orders-0", name)
	}
	if faults := survey.Faults(b.cfg.Dir); len(faults) > 0 {
		return nil, errors.New(faults[0].Text)
	}
	for _, d := range survey.Deletions {
		if d.Topic != "" {
			b.root.deleted[d.Topic] = d.ID
		}
	}
	return survey, nil
}

// openTopics opens the topics that have a partition, and records those that are new.
func (b *Broker) openTopics(survey *dataroot.Survey, stored map[string]meta.StoredTopic) error {
	counts, listed := partitionCounts(survey.Present), partitionCounts(survey.Listed)
	recorded := maps.Equal(counts, listed)
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		line, hasLine := stored[name]
		t, err := b.storedTopic(name, counts[name], line)
		if err == nil && !hasLine {
			err = b.checkLineless(t, listed[name] > 0)
		}
		if err == nil {
			err = b.openTopic(t)
		}
		if err != nil {
			return err
		}
		recorded = recorded && hasLine
		delete(stored, name)
	}
	for name := range b.root.deleted {
		delete(stored, name)
	}
	if b.root.absent = stored; !recorded {
		b.recordTopics()
	}
	return nil
}

// partitionCounts returns the number of partitions of each topic: its highest index plus one.
func partitionCounts(partitions []string) map[string]int64 {
	counts := map[string]int64{}
	for _, name := range partitions {
		topic, index, _ := kafkafmt.ParsePartitionName(name)
		counts[topic] = max(counts[topic], int64(index)+1)
	}
	return counts
}

// storedTopic returns the topic that a line of the topics file describes. The line may be zero.
func (b *Broker) storedTopic(name string, count int64, line meta.StoredTopic) (*meta.Topic, error) {
	overrides := line.Overrides
	if meta.IsInternal(name) {
		if !slices.Contains(overrides, internalOverrides[0]) {
			b.dormant.Store(name, true)
		}
		overrides = internalOverrides
	}
	t, err := b.cfg.Metadata.NewTopic(name, count, overrides, 0)
	if errors.Is(err, meta.ErrLimit) {
		return nil, fmt.Errorf("the directory %s makes that topic's partitions 0 to %d, and %w",
			meta.PartitionName(name, int32(count-1)), count-1, err)
	} else if err = cmp.Or(err, meta.CheckUnimplemented(overrides)); err != nil {
		return nil, b.badTopicsFile(fmt.Errorf("topic %s: %w", name, err))
	}
	t.ID = cmp.Or(line.ID, t.ID)
	return t, nil
}

const rebuildTopics = "start the broker once without retention or compaction in its settings, " +
	"and give the topics their own settings again"

// checkLineless decides on a topic that has no line in the topics file. If the broker has served it
// before, the line is lost. The broker's own settings must not delete its records then.
func (b *Broker) checkLineless(t *meta.Topic, wasServed bool) error {
	file := path.Join(b.cfg.Dir, kafkafmt.TopicsFile)
	switch {
	case meta.IsInternal(t.Name):
	case wasServed && cleans(t.Settings()):
		return fmt.Errorf("%s: the line of the topic %s is missing, so the broker's retention and "+
			"compaction would apply to it; restore the file from a backup, or %s", file, t.Name,
			rebuildTopics)
	case wasServed:
		b.warn("%s: the line of the topic %s is missing, so it has the broker's settings and a new id",
			file, t.Name)
	case cleans(t.Settings()):
		b.warn("%s has no line in %s, so the broker's retention and compaction apply to it", t.Name,
			kafkafmt.TopicsFile)
	}
	return nil
}

func (b *Broker) badTopicsFile(err error) error {
	return fmt.Errorf("%s: %w; it has the topics' own settings, so correct it or restore it from a "+
		"backup; to rebuild it, run %s, %s", kafkafmt.TopicsFile, err,
		repairhint.SetAside(path.Join(b.cfg.Dir, kafkafmt.TopicsFile)), rebuildTopics)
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

// checkIsOurs refuses a directory that is a partition, or the data root of a Kafka broker.
func checkIsOurs(files []vfs.Entry) error {
	if slices.ContainsFunc(files, dataroot.IsSegment) {
		return errors.New("it is a partition; use the directory above it, where its own name " +
			"must be TOPIC-N, such as orders-0")
	}
	for _, f := range files {
		isLock := f.Name == vfs.LockFileName && runtime.GOOS != "windows" // there, ours has that name
		if isLock || slices.Contains(kafkaFiles, f.Name) {
			return fmt.Errorf("it belongs to a Kafka broker, which wrote %s; use another "+
				"directory, and copy into it any partitions that you want to read", f.Name)
		}
	}
	return nil
}
