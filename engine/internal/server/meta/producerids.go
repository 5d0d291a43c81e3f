package meta

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strconv"
	"strings"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/vfs"
)

const (
	// FirstProducerID is the first id of a cluster that does not store its ids.
	FirstProducerID = 1000

	producerIDBlock = 1000
)

// ProducerIDs hands out ids that are never reused. If one were, the new producer's first batches
// would be taken for duplicates of the old one's.
//
// After Load, each block of ids is reserved in a file first, as Kafka's controller does in its log.
// A block also starts no lower than the time in microseconds. That covers a broker in memory, whose
// clients outlive it, and partitions that were copied in.
//
// Concurrency: Next may be called from many goroutines.
type ProducerIDs struct {
	fs   vfs.FS // nil before Load
	file string

	mu        sync.Mutex
	free, end int64 // the rest of the reserved block
	excluded  int64 // see Exclude
}

// Load continues the ids of a data root, and stores the later ones there.
func (p *ProducerIDs) Load(fsys vfs.FS, root string) error {
	p.fs, p.file = fsys, path.Join(root, kafkafmt.ProducerIDFile)
	data, err := vfs.ReadFile(fsys, p.file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	end, err := strconv.ParseUint(strings.TrimSpace(string(data)), 10, 62)
	if err != nil {
		return fmt.Errorf("%s does not hold a number; to start ids from the clock, run %s",
			kafkafmt.ProducerIDFile, repairhint.Remove(p.file))
	}
	p.free, p.end = int64(end), int64(end)
	return nil
}

// Next returns a new id.
//
// Errors: after Load, the file system's.
func (p *ProducerIDs) Next(nowMs int64) (int64, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	id, err := p.next(nowMs)
	if err == nil && id == p.excluded {
		return p.next(nowMs)
	}
	return id, err
}

// Exclude keeps Next from returning the one id that a demo has chosen for its own producer.
func (p *ProducerIDs) Exclude(id int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.excluded = id
}

func (p *ProducerIDs) next(nowMs int64) (int64, error) {
	if p.free == p.end {
		start := max(p.end, FirstProducerID)
		if p.fs != nil {
			start = max(p.end, nowMs*1000)
			if err := atomicfile.Write(p.fs, p.file, fmt.Appendln(nil, start+producerIDBlock)); err != nil {
				return -1, err
			}
		}
		p.free, p.end = start, start+producerIDBlock
	}
	p.free++
	return p.free - 1, nil
}
