package partition_test

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// plant creates or replaces a file in the partition's directory.
func (b *broker) plant(base int64, suffix string, content []byte) {
	b.t.Helper()
	name := path.Join(b.dir, segment.FileName(base, suffix))
	_ = b.fs.Remove(name)
	f, err := b.fs.Create(name)
	b.must(err)
	_, err = f.Append(content)
	b.must(errors.Join(err, f.Close()))
}

func withCodecs(c *partition.Config) {
	var decoder codec.Decoder
	c.Compress = new(codec.Encoder).Append
	c.Decompress = func(b batch.Batch, use func(batch.Iter) error) error {
		it, err := decoder.Records(b)
		if err != nil {
			return err
		}
		return use(it)
	}
}

func TestACompressedBatchIsCompactedAndKeepsItsCodec(t *testing.T) {
	b, _ := openMemory(t, withCodecs)
	var want []string
	for _, name := range []string{"gzip", "snappy", "xerial", "lz4", "zstd"} {
		b.mustSend(logtest.Compress(name, keyed(batch.NoProducer, now, name+"=1 "+name+"=2 -"+name)))
		want = append(want, fmt.Sprintf("%d:%s=2 %d:-%[2]s", b.LogEnd()-2, name, b.LogEnd()-1))
	}
	b.must(b.Roll())
	b = b.again(nil)
	if _, err := b.Compact(forced); !errors.Is(err, batch.ErrCompressed) {
		t.Errorf("without codecs: %v", err)
	}
	b = b.again(withCodecs)
	b.compact(forced)
	b.wantRecords(strings.Join(want, " "))
	var codecs []batch.Codec
	for _, one := range b.stored() {
		codecs = append(codecs, one.Codec())
	}
	if got := fmt.Sprint(codecs); got != "[gzip snappy snappy lz4 zstd]" {
		t.Error(got)
	}
}

func TestALargeBatchIsCompacted(t *testing.T) {
	b, _ := openMemory(t, nil)
	value := strings.Repeat("v", 300_000)
	b.put("a=1 b=" + value + ", a=2 |").compact(forced)
	b.wantRecords("1:b=" + value + " 2:a=2")
}

func TestDamageStopsAPassBeforeItChangesAnything(t *testing.T) {
	small := func(c *partition.Config) { c.SegmentBytes = 100 }
	b, fsys := openMemory(t, small)
	b.put("a=1 | b=1 |").compact(forced)
	b.put("a=2 |")
	name := path.Join(b.dir, segment.FileName(1, ".log")) // clean, and not the first to be replaced
	data, err := vfs.ReadFile(fsys, name)
	b.must(err)
	b.plant(1, ".log", logtest.Overwrite(data, len(data)-2, byte('x')))
	fsys.Forget()
	_, err = b.Compact(forced)
	if wantPlace(t, err, name, 0, batch.ErrCRC); len(changes(fsys)) > 0 {
		t.Errorf("it made the calls %v", changes(fsys))
	}
	b.put("c=1")
}

func TestAFullDiskFailsThePassButNotThePartition(t *testing.T) {
	b, fsys := openMemory(t, nil)
	b.put("a=1, a=2 |")
	full := errors.New("disk full")
	fsys.FailIf(false, func(_ int, c vfstest.Call) error {
		if c.Op == "append" {
			return full
		}
		return nil
	})
	if _, err := b.Compact(forced); !errors.Is(err, full) || b.names(".log") != "0.log 2.log" {
		t.Errorf("%v, files %s", err, b.names(".log"))
	}
	fsys.FailIf(false, nil)
	b.put("b=1").compact(forced)
	b.wantRecords("1:a=2 2:b=1")
}

func TestStrayFilesDestroyNothing(t *testing.T) {
	valid := keyed(batch.NoProducer, now, "x=1")
	for name, c := range map[string]struct {
		files map[string][]byte
		err   string
	}{
		"an empty swap":           {map[string][]byte{".log.swap": nil}, ""},
		"a deleted file":          {map[string][]byte{".log.deleted": valid}, ""},
		"a misspelled marker":     {map[string][]byte{".log.swap": valid, ".until-02": nil}, ""},
		"a damaged swap":          {map[string][]byte{".log.swap": {1}, ".until-2": nil}, ".log.swap"},
		"a swap of the whole log": {map[string][]byte{".log.swap": valid, ".until-3": nil}, "active"},
	} {
		t.Run(name, func(t *testing.T) {
			b, fsys := openMemory(t, nil)
			b.must(b.put("a=1, a=2 | b=1").Close())
			for suffix, content := range c.files {
				b.plant(0, suffix, content)
			}
			before := files(t, fsys, b.dir)
			p, err := partition.Open(fsys, b.dir, b.cfg)
			if (err == nil) != (c.err == "") || !strings.Contains(fmt.Sprint(err), c.err) {
				t.Fatal(err)
			}
			if err == nil {
				b.Partition = p
				b.wantRecords("0:a=1 1:a=2 2:b=1")
				if _, inTheWay := c.files[".log.swap"]; inTheWay {
					if _, err := b.Compact(forced); !errors.Is(err, vfs.ErrExist) {
						t.Errorf("compaction: %v", err)
					}
				}
				b.must(p.Close())
			}
			if !maps.Equal(files(t, fsys, b.dir), before) {
				t.Error("the files changed")
			}
		})
	}
}

// Source: LogCleanerTest.testRecoveryAfterCrash, 4.1.0.
func TestASwapThatKafkaLeftIsRecovered(t *testing.T) {
	const old, cleaned = "0:a=1 1:a=2 2:b=1", "1:a=2 2:b=1"
	for story, c := range map[string]struct {
		indexes, want string
		retired       bool
	}{
		"the indexes are still .cleaned": {".cleaned", old, false},
		"all files are .swap":            {".swap", cleaned, false},
		"an old segment is .deleted":     {".swap", cleaned, true},
	} {
		t.Run(story, func(t *testing.T) {
			b, fsys := openMemory(t, nil)
			b.must(b.put("a=1 | a=2 | b=1").Close())
			name := func(base int64) string { return path.Join(b.dir, segment.FileName(base, ".log")) }
			data, err := vfs.ReadFile(fsys, name(1))
			b.must(err)
			b.plant(0, ".log.swap", data)
			b.plant(0, ".index"+c.indexes, nil)
			b.plant(0, ".timeindex"+c.indexes, nil)
			if c.retired {
				b.must(fsys.Rename(name(1), name(1)+".deleted"))
			}
			b.Partition, err = partition.Open(fsys, b.dir, b.cfg)
			b.must(err)
			b.wantRecords(c.want)
			if left := b.names(".swap") + b.names(".deleted"); left != "" {
				t.Error("still there:", left)
			}
			b.compact(forced)
			b.wantRecords(cleaned)
		})
	}
}

func TestAppendsAndReadsGoOnDuringAPass(t *testing.T) {
	var b *broker
	b, _ = openMemory(t, func(c *partition.Config) {
		withCodecs(c)
		c.Compress = func(which batch.Codec, dst, records []byte) ([]byte, error) {
			b.put("a=3 |")
			if got, err := b.Read(0, 1); err != nil || batch.Batch(got).Count() != 2 {
				t.Errorf("reading during the pass: %v", err)
			}
			return new(codec.Encoder).Append(which, dst, records)
		}
	})
	b.mustSend(logtest.Compress("snappy", keyed(batch.NoProducer, now, "a=1 a=2")))
	b.put("|").compact(forced)
	b.wantRecords("1:a=2 2:a=3")
}

// A visitor may wait for a decoder that a reader holds, who in turn would wait for the deletion.
func TestATimeSearchHoldsNoLockWhileItDecompresses(t *testing.T) {
	var b *broker
	searching := false
	b, _ = openMemory(t, func(c *partition.Config) {
		withCodecs(c)
		decompress := c.Decompress
		c.Decompress = func(one batch.Batch, use func(batch.Iter) error) error {
			if searching {
				b.must(b.Retain(partition.Retention{}))
			}
			return decompress(one, use)
		}
	})
	b.mustSend(logtest.Compress("snappy", keyed(batch.NoProducer, now, "a=1")))
	searching = true
	if offset, _, err := b.OffsetForTime(0); offset != 0 || err != nil || b.Start() != 1 {
		t.Errorf("offset %d, %v", offset, err)
	}
}

// Every batch has a record with its own offset as key, which compaction keeps, and one that it
// removes. So a reader must get each batch in turn, or OFFSET_OUT_OF_RANGE.
func TestReadersBesideRetentionAndCompaction(t *testing.T) {
	testtier.Require(t, testtier.CI)
	everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
		b := open(t, fsys, dir, func(c *partition.Config) { c.SegmentBytes, c.Trace = 400, nil })
		var stop atomic.Bool
		var others sync.WaitGroup
		repeat := func(step func() error) {
			others.Go(func() {
				for ; !stop.Load(); runtime.Gosched() {
					if err := step(); err != nil && kerr.CodeOf(err) != kerr.OffsetOutOfRange {
						t.Error(err)
						return
					}
				}
			})
		}
		for range 2 {
			repeat(b.readAllInOrder)
		}
		repeat(func() error { _, _, err := b.OffsetForTime(now + 1); return err })
		repeat(func() error { _, err := b.Available(b.Start(), 1<<20); return err })
		var passes atomic.Int64
		repeat(func() error {
			r, err := b.Compact(forced)
			if r.Superseded > 0 {
				passes.Add(1)
			}
			return errors.Join(err, b.Retain(partition.Retention{Ms: -1, Bytes: 1000}))
		})
		for ; !t.Failed() && (passes.Load() < 8 || b.Start() == 0); runtime.Gosched() {
			b.put(fmt.Sprintf("%d=kept same=removed", b.LogEnd()))
		}
		stop.Store(true)
		others.Wait()
	})
}

func (b *broker) readAllInOrder() error {
	next := b.Start()
	data, err := b.Fetch(nil, next, 1<<20, true)
	for ; len(data) > 0; data, next = data[batch.Batch(data).Size():], next+2 {
		it := batch.Batch(data).Records()
		if !it.Next() || string(it.Record().Key) != strconv.FormatInt(next, 10) {
			return fmt.Errorf("got offset %d, want %d", batch.Batch(data).BaseOffset(), next)
		}
	}
	return err
}
