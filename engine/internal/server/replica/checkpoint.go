package replica

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/vfs"
)

// Kafka's checkpoint files. The first is in the partition's directory, the others in the data root.
const (
	epochsFile        = "leader-epoch-checkpoint"
	highWatermarkFile = "../replication-offset-checkpoint"
	startFile         = "../log-start-offset-checkpoint"
)

// Checkpoint is what a replica keeps on disk beside its log.
type Checkpoint struct {
	Start, HighWatermark int64
	Epochs               Epochs
}

// ReadCheckpoint reads the checkpoint files of the only partition in a data root. A missing file
// gives zero values.
//
// Errors: the file system's; kafkafmt.ErrDamaged.
func ReadCheckpoint(fsys vfs.FS, dir string) (c Checkpoint, err error) {
	open := func(name string) *io.SectionReader {
		data, readErr := vfs.ReadFile(fsys, path.Join(dir, name))
		if !errors.Is(readErr, fs.ErrNotExist) {
			err = errors.Join(err, readErr)
		}
		return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
	}
	parseErr := errors.Join(
		kafkafmt.ReadOffsetCheckpoint(open(startFile), func(_ string, _, at int64) { c.Start = at }),
		kafkafmt.ReadOffsetCheckpoint(open(highWatermarkFile), func(_ string, _, at int64) {
			c.HighWatermark = at
		}),
		kafkafmt.ReadLeaderEpochs(open(epochsFile), func(epoch, offset int64) {
			c.Epochs = append(c.Epochs, EpochStart{int32(epoch), offset})
		}))
	return c, errors.Join(err, parseErr)
}

// Save writes the high watermark and the log start offset if they have changed, and trims the epoch
// cache to the log start.
//
// Differs from Kafka: it saves the high watermark every five seconds, so a crash can set it back.
func (r *Replica) Save() error {
	return errors.Join(
		r.saveOffset(highWatermarkFile, &r.saved.HighWatermark, r.log.HighWatermark()),
		r.saveOffset(startFile, &r.saved.Start, r.log.Start()),
		r.setEpochs(r.epochs.from(r.log.Start())))
}

func (r *Replica) saveOffset(name string, saved *int64, offset int64) error {
	if offset == *saved {
		return nil
	}
	dir := path.Base(r.host.Dir)
	dash := strings.LastIndexByte(dir, '-')
	err := r.write(name, []string{dir[:dash] + " " + dir[dash+1:] + " " +
		strconv.FormatInt(offset, 10)})
	if err == nil {
		*saved = offset
	}
	return err
}

func (r *Replica) writeEpochs(epochs Epochs) error {
	var lines []string
	for _, e := range epochs {
		lines = append(lines, strings.Replace(e.String(), "@", " ", 1))
	}
	return r.write(epochsFile, lines)
}

func (r *Replica) write(name string, entries []string) error {
	return atomicfile.Write(r.host.FS, path.Join(r.host.Dir, name),
		kafkafmt.EncodeCheckpoint(entries))
}
