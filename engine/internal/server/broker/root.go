package broker

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"runtime"
	"slices"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/storage/oserr"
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
	strays    map[string]bool     // directories that a failed creation of partitions has left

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
		shortened: map[string]bool{}, strays: map[string]bool{},
		idsByName: !fsys.Durable() && len(files) == 0}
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
