package replica

import (
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/vfs"
)

// Kafka's checkpoint files. The first is in a partition's directory, the others in the data root.
const (
	epochsFile        = "leader-epoch-checkpoint"
	highWatermarkFile = "replication-offset-checkpoint"
	startFile         = "log-start-offset-checkpoint"
)

// Checkpoints are the high watermarks and log start offsets that a broker keeps in its data root,
// for all its partitions. A broker without followers needs and writes none.
type Checkpoints struct{ highWatermarks, starts offsetFile }

// offsetFile is a checkpoint file with an offset for each partition. One without a line has 0.
type offsetFile struct {
	fs      vfs.FS
	name    string
	offsets map[string]int64 // by TOPIC-INDEX
}

// ReadCheckpoints reads the checkpoints of a data root. A missing file counts as empty.
//
// Errors: the file system's; kafkafmt.ErrDamaged.
func ReadCheckpoints(fsys vfs.FS, root string) (*Checkpoints, error) {
	c := &Checkpoints{}
	return c, errors.Join(c.highWatermarks.read(fsys, path.Join(root, highWatermarkFile)),
		c.starts.read(fsys, path.Join(root, startFile)))
}

// Of returns what is saved for the partition TOPIC-INDEX.
func (c *Checkpoints) Of(name string) (start, highWatermark int64) {
	return c.starts.offsets[name], c.highWatermarks.offsets[name]
}

// Restore returns the offsets that Replica.Load gives to a log whose segments span start to end.
func (c *Checkpoints) Restore(name string, start, end int64) (_, _, highWatermark int64) {
	savedStart, highWatermark := c.Of(name)
	start = max(start, savedStart)
	end = max(end, start)
	return start, end, min(max(highWatermark, start), end)
}

func (f *offsetFile) read(fsys vfs.FS, name string) error {
	*f = offsetFile{fsys, name, map[string]int64{}}
	r, err := readOptional(fsys, name)
	return errors.Join(err, kafkafmt.ReadOffsetCheckpoint(r, func(topic string, index, at int64) {
		f.offsets[topic+"-"+strconv.FormatInt(index, 10)] = at
	}))
}

// set rewrites the file if a partition's offset has changed.
func (f *offsetFile) set(partition string, offset int64) error {
	before := f.offsets[partition]
	if offset == before {
		return nil
	}
	f.offsets[partition] = offset
	names := make([]string, 0, len(f.offsets))
	for name := range f.offsets {
		names = append(names, name)
	}
	slices.Sort(names)
	data := kafkafmt.AppendCheckpointHeader(make([]byte, 0, 32*len(names)), len(names))
	for _, name := range names {
		dash := strings.LastIndexByte(name, '-')
		data = append(data, name[:dash]+" "+name[dash+1:]+" "...)
		data = append(strconv.AppendInt(data, f.offsets[name], 10), '\n')
	}
	err := atomicfile.Write(f.fs, f.name, data)
	if err != nil {
		f.offsets[partition] = before
	}
	return err
}

func readOptional(fsys vfs.FS, name string) (*io.SectionReader, error) {
	data, err := vfs.ReadFile(fsys, name)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return kafkafmt.Bytes(data), err
}

// ReadEpochs reads the leader epoch cache in a partition's directory. It may be missing.
//
// Errors: the file system's; kafkafmt.ErrDamaged, with the epochs before the damage.
func ReadEpochs(fsys vfs.FS, dir string) (epochs Epochs, err error) {
	r, err := readOptional(fsys, path.Join(dir, epochsFile))
	if err != nil {
		return nil, err
	}
	err = kafkafmt.ReadLeaderEpochs(r, func(epoch, offset int64) {
		epochs = append(epochs, EpochStart{int32(epoch), offset})
	})
	return epochs, err
}

// WriteEpochs replaces the leader epoch cache in a partition's directory.
func WriteEpochs(fsys vfs.FS, dir string, epochs Epochs) error {
	data := kafkafmt.AppendCheckpointHeader(make([]byte, 0, 16*len(epochs)), len(epochs))
	for _, e := range epochs { // there may be thousands, written again for each new one
		data = append(strconv.AppendInt(data, int64(e.Epoch), 10), ' ')
		data = append(strconv.AppendInt(data, e.Offset, 10), '\n')
	}
	return atomicfile.Write(fsys, path.Join(dir, epochsFile), data)
}

// Save writes the high watermark and the log start offset if they have changed, and trims the epoch
// cache to the log start.
func (r *Replica) Save() error {
	saved, name, start := r.host.Checkpoints, path.Base(r.host.Dir), r.log.Start()
	err := errors.Join(saved.highWatermarks.set(name, r.log.HighWatermark()),
		saved.starts.set(name, start))
	if len(r.epochs) > 0 && r.epochs[0].Offset < start {
		err = errors.Join(err, r.setEpochs(r.epochs.from(start)))
	}
	return err
}
