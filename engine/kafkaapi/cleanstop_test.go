package kafkaapi

import (
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/vfs"
)

// meteredFS counts the bytes that are read from logs.
type meteredFS struct {
	vfs.FS
	read int64
}

func (m *meteredFS) meter(name string, open func(string) (vfs.File, error)) (vfs.File, error) {
	f, err := open(name)
	if err != nil || !strings.HasSuffix(name, ".log") {
		return f, err
	}
	return meteredFile{f, m}, nil
}

func (m *meteredFS) Open(name string) (vfs.File, error) { return m.meter(name, m.FS.Open) }

func (m *meteredFS) OpenAppend(name string) (vfs.File, error) {
	return m.meter(name, m.FS.OpenAppend)
}

type meteredFile struct {
	vfs.File
	fs *meteredFS
}

func (f meteredFile) ReadAt(p []byte, pos int64) (int, error) {
	f.fs.read += int64(len(p))
	return f.File.ReadAt(p, pos)
}

// reopen starts the broker on what the disk holds, and returns how many bytes of logs it read.
func (f *fixture) reopen() int64 {
	f.t.Helper()
	fsys := &meteredFS{FS: vfs.FromHackpad(f.disk, vfs.Options{Durable: true})}
	f.cfg.FS = fsys
	var err error
	if f.Broker, err = Open(f.cfg); err != nil {
		f.t.Fatal(err)
	}
	return fsys.read
}

func (f *fixture) stop() {
	f.t.Helper()
	if err := f.Close(); err != nil {
		f.t.Fatal(err)
	}
}

func large(seq int32) []byte {
	b, _ := batch.Append(nil, batch.Producer{ID: 5, BaseSequence: seq},
		[]batch.NewRecord{{Timestamp: logtest.Time + int64(seq), Value: make([]byte, 3000)}})
	return b
}

// fill sends the batches with the sequences from first up to end.
func (f *fixture) fill(first, end int32) {
	f.t.Helper()
	for seq := first; seq < end; seq++ {
		if r := f.produce("t", large(seq)); r.ErrorCode != 0 || r.BaseOffset != int64(seq) {
			f.t.Fatalf("sequence %d: %+v", seq, r)
		}
	}
}

var largeSize = int64(len(large(0)))

func TestAStartReadsTheActiveSegmentOnceAfterAKillAndOnlyItsEndAfterAStop(t *testing.T) {
	lastBatch := largeSize + 1000 // it is looked up and read again, for its leader epoch
	f := start(t, Config{SegmentBytes: 50 * largeSize})
	f.fill(0, 90) // 40 batches in the second segment
	f.disk = f.disk.Crash(nil)
	if read := f.reopen(); read > 40*largeSize+lastBatch {
		t.Errorf("after a kill it read %d bytes, want %d", read, 40*largeSize)
	}
	f.fill(85, 92) // five retries
	f.stop()
	if read := f.reopen(); read > 5*largeSize+lastBatch {
		t.Errorf("after a clean stop it read %d bytes", read)
	}
	f.fill(87, 94)
	f.disk = f.disk.Crash(nil) // with a snapshot inside the window
	if read := f.reopen(); read > 44*largeSize+lastBatch {
		t.Errorf("after a stop and a kill it read %d bytes, want %d", read, 44*largeSize)
	}
	f.fill(89, 95)
}

func TestAPartitionThatChangedAfterACleanStopIsRecovered(t *testing.T) {
	const log, timeIndex = "data/t-0/" + firstSegment, "data/t-0/00000000000000000000.timeindex"
	for name, c := range map[string]struct {
		file      string
		cut       int64
		add       string
		wantEnd   int32
		truncated bool
	}{
		"a torn tail":          {log, 10, "", 19, true},
		"a lost batch":         {log, largeSize, "", 19, false},
		"a damaged last batch": {log, 2, "xx", 19, true},
		"bytes after the end":  {log, 0, "garbage", 20, true},
		"a shorter time index": {timeIndex, 24, "", 20, false},
		"a damaged marker":     {"data/clean-shutdown", 5, "\x00", 20, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := start(t, Config{})
			f.fill(0, 20)
			f.stop()
			file, err := f.cfg.FS.OpenAppend(c.file)
			if err != nil {
				t.Fatal(err)
			}
			size, _ := file.Size()
			file.Truncate(size - c.cut)
			file.Append([]byte(c.add))
			file.Close()
			if read := f.reopen(); read < 19*largeSize ||
				strings.Contains(f.warnings.String(), "recovery truncated") != c.truncated {
				t.Errorf("it read %d bytes, and warned: %s", read, &f.warnings)
			}
			if strings.Contains(f.warnings.String(), "from offset 19 on") != (c.wantEnd == 19) {
				t.Errorf("it warned: %s", &f.warnings)
			}
			if end := f.fetch(fetchRequest("t", 0)).HighWatermark; end != int64(c.wantEnd) {
				t.Errorf("the log ends at %d, want %d", end, c.wantEnd)
			}
			f.fill(c.wantEnd-1, c.wantEnd+1)
		})
	}
}
