package inspector_test

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
	"kaenlog/wasm/internal/inspector"
)

type item = map[string]any

type page struct {
	Batches []item
	Next    *int64
}

type report struct {
	Faults, FindingCount int
	Findings             []item
	Unchecked            []string
	Segments             []struct {
		File, End item
		Listed    int
		Page      page
		Index     []struct{ Number, Pos int64 }
		Repair    *struct {
			RepairedSize, DroppedBytes, IntactBatches int
			Refused, Salvage                          string
		}
	}
}

type view struct {
	Batch struct {
		Hex    string
		Fields []struct {
			Name, Value string
			Pos         int
		}
	}
	Size    int
	Records []item
	Error   string
}

const name = "00000000000000000000.log"

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func parsed[T any](data []byte, err error) T {
	var value T
	err = json.Unmarshal(must(data, err), &value)
	return must(value, err)
}

func file(name string, data []byte) inspector.File {
	return inspector.File{Name: name, Size: int64(len(data)), Read: func(b []byte, pos int64) error {
		copy(b, data[pos:pos+int64(len(b))])
		return nil
	}}
}

func check(files ...inspector.File) report { return parsed[report](inspector.Report(files, nil)) }

func batchOf(records ...batch.NewRecord) batch.Batch {
	return must(batch.Append(nil, batch.NoProducer, records))
}

// small is a batch of one record, and size is its size.
var small = batchOf(batch.NewRecord{Key: []byte("k"), Value: []byte("v")})

const size = 70

// log returns count small batches whose offsets are step apart.
func log(count, step int64) (data []byte) {
	for i := range count {
		data = append(data, small...)
		batch.Batch(data[i*size:]).Stamp(i*step, 0)
	}
	return data
}

func flip(data []byte, positions ...int) []byte {
	data = bytes.Clone(data)
	for _, pos := range positions {
		data[pos] ^= 1
	}
	return data
}

// klog runs a command on a directory of files, and returns its JSON items.
func klog(t *testing.T, files []inspector.File, args ...string) ([]item, int, vfs.FS) {
	fsys := vfstest.Empty(t)
	for _, f := range files {
		data, out := make([]byte, f.Size), must(fsys.Create(f.Name))
		must(out.Append(must(data, f.Read(data, 0))))
		out.Close()
	}
	r := cli.Run(append(args, "--format=json"),
		cli.Env{Place: cli.InTree(fsys), Decoder: &codec.Decoder{}})
	if len(r.Stdout) == 0 {
		return nil, r.Exit, fsys
	}
	return parsed[struct{ Items []item }](r.Stdout, nil).Items, r.Exit, fsys
}

func only(items []item, types ...string) []item {
	return slices.DeleteFunc(append([]item{}, items...), func(i item) bool {
		return !slices.Contains(types, i["type"].(string))
	})
}

func equal(t *testing.T, what string, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s: got %.2000s, want %.2000s", what, fmt.Sprint(got), fmt.Sprint(want))
	}
}

func TestOneFileAgreesWithDumpAndRecover(t *testing.T) {
	testtier.Require(t, testtier.CI)
	healthy := log(250, 1)
	for story, c := range map[string]struct {
		data         []byte
		faults, good int
	}{
		"healthy":                {healthy, 0, 0},
		"torn":                   {healthy[:len(healthy)-5], 1, 0},
		"torn header":            {healthy[:size+9], 1, 0},
		"flipped bit":            {flip(healthy, 120*size+68), 1, 129},
		"flipped at a page":      {flip(healthy, 100*size+68), 1, 149},
		"flipped length":         {flip(healthy, 120*size+9), 1, 129},
		"preallocated":           {slices.Concat(healthy, make([]byte, 5000)), 0, 0},
		"flipped across a chunk": {flip(log(31000, 1), 1<<20), 1, 16020},
		"junk":                   {bytes.Repeat([]byte("not a log\n"), 50), 1, 0},
	} {
		t.Run(story, func(t *testing.T) {
			files := []inspector.File{file(name, c.data)}
			r := check(files...)
			s := r.Segments[0]
			items, _, _ := klog(t, files, "dump", name)
			equal(t, "faults", r.Faults, c.faults)
			equal(t, "findings", r.Findings, only(items, "fault", "gap", "note", "intact"))
			equal(t, "summary", []item{s.File, s.End}, only(items, "file", "end"))

			all := s.Page.Batches
			for p := s.Page; p.Next != nil; all = append(all, p.Batches...) {
				p = parsed[page](inspector.Batches(files[0], *p.Next))
			}
			equal(t, "pages", all, only(items, "batch"))
			equal(t, "listed", s.Listed, len(all))
			for _, e := range s.Index {
				equal(t, "index", float64(e.Pos), all[e.Number]["pos"])
			}

			_, exit, fsys := klog(t, files, "recover", name)
			left := len(must(vfs.ReadFile(fsys, name)))
			if s.Repair == nil {
				equal(t, "recover", []int{exit, left}, []int{0, len(c.data)})
			} else if exit == 0 {
				equal(t, "repair", []int{s.Repair.RepairedSize, s.Repair.DroppedBytes},
					[]int{left, len(c.data) - left})
			} else {
				equal(t, "refusal", []any{s.Repair.Refused+s.Repair.Salvage != "", s.Repair.DroppedBytes,
					s.Repair.IntactBatches}, []any{true, 0, c.good})
			}
		})
	}
}

func TestPartitionDirectory(t *testing.T) {
	s := scenario.Play([]byte("producer p\nsend a=1\nroll\nsend b=2\nsend c=3\n"), scenario.Options{})
	files := []inspector.File{file("leader-epoch-checkpoint", []byte("junk")), file("notes", nil)}
	for _, f := range must(s.Files()) {
		if f.Name == name {
			f.Data = f.Data[:size-1]
		}
		files = append(files, file(f.Name, f.Data))
	}
	var done, total int64
	r := parsed[report](inspector.Report(files, func(d, t2 int64) {
		if d < done || d > t2 {
			t.Errorf("progress went from %d to %d of %d", done, d, t2)
		}
		done, total = d, t2
	}))
	equal(t, "final progress", done > 0 && done == total, true)
	items, _, _ := klog(t, files, "verify", ".")
	want := strings.ReplaceAll(fmt.Sprint(only(items, "fault", "gap", "note", "intact")), "./", "")
	equal(t, "findings", fmt.Sprint(r.Findings), want)
	equal(t, "faults", r.Faults >= 2, true)
	equal(t, "torn segment", r.Segments[0].Repair.DroppedBytes, size-1)
	equal(t, "a bad checkpoint needs no truncation", r.Segments[1].Repair == nil, true)
}

func TestFilesThatAreNoSegments(t *testing.T) {
	photo := file("cat.png", []byte("\x89PNG and more"))
	equal(t, "refusal", strings.Contains(check(photo).Segments[0].Repair.Refused, "not a"), true)
	r := check(photo, file("dog.png", nil))
	equal(t, "two files", fmt.Sprint(r.Faults, r.Unchecked), "1 [dog.png]")
	r = check(file("leader-epoch-checkpoint", []byte("0\n1\n0 0\n")))
	equal(t, "checkpoint", r.Findings[0]["text"], "leader epochs 1")
}

func TestErrors(t *testing.T) {
	good := file(name, small)
	gone := inspector.File{Name: "00000000000000000000.snapshot", Size: 10,
		Read: func([]byte, int64) error { return errors.New("gone") }}
	for want, files := range map[string][]inspector.File{
		"no files": nil, "one partition at a time": {good, good}, "snapshot: gone": {good, gone},
		"invalid file name": {file("a/b", nil)},
	} {
		if _, err := inspector.Report(files, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	type at = func(inspector.File, int64) ([]byte, error)
	for _, fn := range []at{inspector.Batch, inspector.Batches} {
		_, outside := fn(good, size+1)
		_, unreadable := fn(gone, 0)
		equal(t, "errors", outside != nil && unreadable != nil, true)
	}
}

func TestGapsDoNotHideAFault(t *testing.T) {
	r := check(file(name, flip(log(1000, 2), 900*size+68)))
	equal(t, "findings", len(r.Findings) == 200 && r.FindingCount > 900, true)
	equal(t, "damage", len(only(r.Findings, "fault", "intact")), 2)
}

func TestManySegmentsKeepTheReportSmall(t *testing.T) {
	var files []inspector.File
	for i := range int64(300) {
		data := log(100, 1)
		for n := range int64(100) {
			batch.Batch(data[n*size:]).Stamp(100*i+n, 0)
		}
		files = append(files, file(fmt.Sprintf("%020d.log", 100*i), data))
	}
	out := must(inspector.Report(files, nil))
	last := parsed[report](out, nil).Segments[299]
	equal(t, "small", len(out) < 3<<20, true)
	p := parsed[page](inspector.Batches(files[299], *last.Page.Next))
	equal(t, "last segment", len(p.Batches), 100)
}

// The payloads hold k0=value-0 to k2=value-2, as compressed by the reference tools.
func TestEachCodec(t *testing.T) {
	for c, payload := range map[batch.Codec]string{
		batch.CodecGzip: "1f8b08000000000000039363606060c936e02b4bcc294dd535609063606262c9" +
			"3684f20d817c1616966c2328df880100652125bf30000000",
		batch.CodecSnappy: "30bc1e000000046b300e76616c75652d30001e000202046b310e76616c75652d3100" +
			"1e000404046b320e76616c75652d3200",
		batch.CodecLz4: "04224d186040822f000000f3081e000000046b300e76616c75652d30001e0002" +
			"02046b311000f00331001e000404046b320e76616c75652d320000000000",
		batch.CodecZstd: "28b52ffd00585d010024021e000000046b300e76616c75652d30001e00020204" +
			"6b3131001e000404046b3232000200209f93cd26",
	} {
		seal := func(payload []byte) inspector.File {
			b := append(batchOf(make([]batch.NewRecord, 3)...)[:batch.HeaderSize], payload...)
			b[batch.PosAttributes+1] = byte(c)
			binary.BigEndian.PutUint32(b[batch.PosLength:], uint32(len(b)-batch.LengthPrefix))
			binary.BigEndian.PutUint32(b[batch.PosAttributes-4:], b.ComputeCRC())
			return file(name, b)
		}
		data := must(hex.DecodeString(payload))
		v := parsed[view](inspector.Batch(seal(data), 0))
		equal(t, "faults", check(seal(data)).Faults, 0)
		equal(t, "record", v.Records[2]["value"], "value-2")
		equal(t, "field", fmt.Sprint(v.Batch.Fields[13:]), "[{compressedRecords "+c.String()+" 61}]")
		r := check(seal(data[:20]))
		equal(t, "bad stream", []int{r.Faults, r.Segments[0].Repair.DroppedBytes}, []int{1, 0})
	}
}

func TestBatchShowsWhatIsLeftAfterAnyDamage(t *testing.T) {
	record := batch.NewRecord{Value: []byte("v"), Headers: []batch.Header{{Key: "h"}}}
	b := batchOf(record, record)
	show := func(b []byte) view {
		return parsed[view](inspector.Batch(file(name, slices.Concat(small, b)), size))
	}
	whole := show(b)
	equal(t, "last field", fmt.Sprint(whole.Batch.Fields[len(whole.Batch.Fields)-1]),
		fmt.Sprintf("{headerValue null %d}", size+len(b)-1))
	items, _, _ := klog(t, []inspector.File{file(name, b)}, "dump", "--records", name)
	equal(t, "records", whole.Records, only(items, "record"))
	equal(t, "torn records", show(b[:len(b)-1]).Records, whole.Records[:1])
	for n := range len(b) {
		v := show(b[:n])
		equal(t, "torn", v.Batch.Hex == hex.EncodeToString(b[:n]) && v.Error != "", true)
		equal(t, "flipped", len(show(flip(b, n)).Batch.Fields) >= 13, true)
	}
	old := bytes.Clone(b)
	old[16] = 1
	equal(t, "fields of magic 1", len(show(old).Batch.Fields), 3)
}

func TestLargeBatchIsShortened(t *testing.T) {
	text := []byte(strings.Repeat("ก", 1000))
	b := batchOf(slices.Repeat([]batch.NewRecord{{Value: text,
		Headers: slices.Repeat([]batch.Header{{Key: "h", Value: text[:300]}}, 20)}}, 150)...)
	v := parsed[view](inspector.Batch(file(name, b), 0))
	r := v.Records[99]
	equal(t, "sizes", []int{v.Size, len(v.Batch.Hex), len(v.Records)}, []int{len(b), 8192, 100})
	equal(t, "record", []any{r["key"], r["value"], r["valueSize"], r["headers"],
		len(r["headerList"].([]any))}, []any{nil, string(text[:255]), 3000.0, 20.0, 16})
}

// generated returns a log of small batches that is never in memory. Every nth has a bad CRC.
func generated(count, nth int64, reads *int) inspector.File {
	one := bytes.Clone(small)
	return inspector.File{Name: name, Size: count * size, Read: func(b []byte, pos int64) error {
		for *reads++; len(b) > 0; {
			batch.Batch(one).Stamp(pos/size, 0)
			if one[68] = 'v'; pos/size%nth == nth-1 {
				one[68] = 'w'
			}
			n := copy(b, one[pos%size:])
			b, pos = b[n:], pos+int64(n)
		}
		return nil
	}}
}

func TestAllocationDoesNotGrowWithTheFile(t *testing.T) {
	testtier.Require(t, testtier.CI)
	allocated := func(count int64) (uint64, report) {
		var before, after runtime.MemStats
		reads := 0
		runtime.ReadMemStats(&before)
		out, err := inspector.Report([]inspector.File{generated(count, count/2000, &reads)}, nil)
		runtime.ReadMemStats(&after)
		equal(t, "two passes in chunks", int64(reads) < 10+2*count*size>>20, true)
		return after.TotalAlloc - before.TotalAlloc, parsed[report](out, err)
	}
	less, _ := allocated(200_000)
	more, r := allocated(2_000_000)
	if more > less+1<<20 || more > 24<<20 {
		t.Errorf("allocated %d bytes for 14 MB and %d for 140 MB", less, more)
	}
	equal(t, "counts", []int{r.Faults, len(r.Findings), r.Segments[0].Listed}, []int{2000, 200, 2e6})
	equal(t, "index", len(r.Segments[0].Index), 313) // every 6400th batch
}
