package kafkaapi

import (
	"errors"
	"path"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

const firstSegment = "00000000000000000000.log"

func diskWith(t *testing.T, files map[string][]byte) (*crashfs.FS, vfs.FS) {
	disk := crashfs.New()
	fsys := vfs.FromHackpad(disk, vfs.Options{Durable: true})
	for name, data := range files {
		name = path.Join("data", name)
		if err := errors.Join(fsys.MkdirAll(path.Dir(name)),
			atomicfile.Write(fsys, name, data)); err != nil {
			t.Fatal(err)
		}
	}
	return disk, fsys
}

func TestTopicsKeepTheirPartitionCountAcrossRestarts(t *testing.T) {
	f := start(t, Config{Partitions: 3})
	f.create("a-1")
	f.cfg.Partitions = 1
	f.crash()
	f.create("b")
	for version := range int16(9) {
		r := ask[*kmsg.MetadataResponse](f, &kmsg.MetadataRequest{Version: version})
		if len(r.Topics) != 2 || *r.Topics[0].Topic != "a-1" || len(r.Topics[0].Partitions) != 3 ||
			len(r.Topics[1].Partitions) != 1 || r.Brokers[0].Host != "here" {
			t.Errorf("version %d: %+v", version, r)
		}
	}
	none := &kmsg.MetadataRequest{Version: 1, Topics: []kmsg.MetadataRequestTopic{}}
	if r := ask[*kmsg.MetadataResponse](f, none); len(r.Topics) > 0 {
		t.Errorf("an empty list of topics: %+v", r)
	}
}

func TestAnInvalidTopicNameCreatesNothingAndCannotForgeALine(t *testing.T) {
	f := start(t, Config{})
	for _, name := range []string{"", ".", "..", "../x", "a/b", `a\b`, "/etc", "a\x00", "a\nb",
		"\x1b[2J", "ชา", "c:", strings.Repeat("a", 250), "__cluster_metadata", "__consumer_offsets"} {
		want := int16(17)
		if strings.HasPrefix(name, "__") { // reserved, which Kafka does not say
			want = 3
		}
		if f.autoCreate(name).ErrorCode != want || f.send(name, numbered(0, 0)).ErrorCode != 3 {
			t.Errorf("%q is accepted", name)
		}
	}
	top, _ := f.cfg.FS.ReadDir(".")
	if inside, _ := f.cfg.FS.ReadDir("data"); len(top) != 1 || len(inside) != 0 {
		t.Error(top, inside)
	}
	text := f.narration.String()
	const lines = 2*15 + 2 // a reserved name is asked for twice
	if strings.Count(text, "\n") != lines || strings.Contains(text, "\x1b") {
		t.Error(text)
	}
	if r := f.autoCreate(strings.Repeat("a", 249)); r.ErrorCode != 0 {
		t.Error("the longest name is refused")
	}
}

func TestTheNumberOfPartitionsIsLimited(t *testing.T) {
	f := start(t, Config{Partitions: 2, MaxPartitions: 5})
	for i, want := range []int16{0, 0, 44} {
		if r := f.autoCreate("abc"[i:]); r.ErrorCode != want {
			t.Errorf("topic %d: %+v", i, r)
		}
	}
	f.wantWarning("raise max.partitions")
}

func TestOpenRefusesWhatIsNotItsDataRoot(t *testing.T) {
	for name, want := range map[string]string{
		"meta.properties":                  "belongs to a Kafka broker",
		"recovery-point-offset-checkpoint": "belongs to a Kafka broker",
		firstSegment:                       "use the directory above",
		"t-5000/" + firstSegment:           "t-5000 makes that topic's partitions 0 to 5000",
		"next-producer-id":                 "rm data/next-producer-id",
	} {
		_, fsys := diskWith(t, map[string][]byte{name: []byte("x")})
		_, err := Open(Config{FS: fsys, Dir: "data", NowMs: func() int64 { return 0 }})
		if files, _ := fsys.ReadDir("data"); err == nil || !strings.Contains(err.Error(), want) ||
			len(files) != 1 {
			t.Errorf("%s: %v, %v", name, err, files)
		}
	}
}

func TestOpenRecoversPartitionsAndIgnoresOtherFiles(t *testing.T) {
	log := logtest.Log(0, 3)
	log[200] ^= 1
	disk, fsys := diskWith(t, map[string][]byte{"t-0/" + firstSegment: log, "notes-0": nil,
		"backup-2024/notes": nil, "t-01/" + firstSegment: nil})
	f := start(t, configured(t, "flush.ms=1000")) // by default, it never cuts intact batches
	f.boot(disk)
	f.wantWarning("t-0: recovery truncated 218 bytes, and the log now ends at offset 3")
	f.wantWarning("intact batches among them: 1; to keep those")
	f.wantWarning(`"t-01" holds a log, but is ignored`)
	saved, err := vfs.ReadFile(fsys, "data/t-0/"+firstSegment+".cut")
	if string(saved) != string(log[109:]) || f.produce("t", numbered(0, 0)).BaseOffset != 3 {
		t.Errorf("saved %d bytes, %v", len(saved), err)
	}
	r := ask[*kmsg.MetadataResponse](f, &kmsg.MetadataRequest{})
	if len(r.Topics) != 1 || len(r.Topics[0].Partitions) != 1 ||
		f.autoCreate("notes").ErrorCode != 56 {
		t.Errorf("%+v", r)
	}
}
