package kafkaapi

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/vfs"
)

func TestOnlyAMetadataRequestThatAllowsItCreatesATopic(t *testing.T) {
	metadata := func(version int16, allow bool) func(*fixture) int16 {
		return func(f *fixture) int16 {
			return ask[*kmsg.MetadataResponse](f, &kmsg.MetadataRequest{Version: version,
				AllowAutoTopicCreation: allow,
				Topics:                 []kmsg.MetadataRequestTopic{{Topic: new("t")}},
			}).Topics[0].ErrorCode
		}
	}
	produce := func(f *fixture) int16 { return f.send("t", numbered(0, 0)).ErrorCode }
	for _, c := range []struct {
		name    string
		request func(*fixture) int16
		creates bool
	}{
		{"Metadata that allows it", metadata(13, true), true},
		{"Metadata that is too old to forbid it", metadata(3, false), true},
		{"Metadata that forbids it", metadata(4, false), false},
		{"Produce", produce, false},
		{"Fetch", func(f *fixture) int16 { return f.fetch(fetchRequest("t", 0)).ErrorCode }, false},
		{"Produce to a deleted topic", func(f *fixture) int16 {
			f.create("t")
			if err := f.core.DeleteTopic(f.core.Metadata().Topic("t").ID); err != nil {
				t.Fatal(err)
			}
			return produce(f)
		}, false},
	} {
		for _, setting := range []string{"", "true", "false"} {
			var cfg Config
			if setting != "" {
				if err := cfg.Set("auto.create.topics.enable", setting); err != nil {
					t.Fatal(err)
				}
			}
			f := start(t, cfg)
			code, want := c.request(f), c.creates && setting != "false"
			exists := f.core.Metadata().Topic("t") != nil
			narrated := strings.Contains(f.narration.String(), "is created with 1 partition")
			if code != 3 || exists != want || narrated != want {
				t.Errorf("%s with %q: error %d, exists %t, narrated %t", c.name, setting, code, exists,
					narrated)
			}
		}
	}
}

func TestAnIDDoesNotReachTheTopicThatTookItsName(t *testing.T) {
	f := startWithTopic(t)
	old := f.core.Metadata().Topic("t").ID
	if err := f.core.DeleteTopic(old); err != nil {
		t.Fatal(err)
	}
	f.create("t")
	for _, key := range []kmsg.Key{kmsg.Produce, kmsg.Metadata} {
		var codes []int64
		eachField(reflect.ValueOf(ask[kmsg.Response](f, f.validRequest(key.Int16(), 13, old))).Elem(),
			func(name string, v reflect.Value) {
				if name == "ErrorCode" && v.Int() != 0 {
					codes = append(codes, v.Int())
				}
			})
		if !slices.Equal(codes, []int64{100}) || len(f.stored("t")) > 0 {
			t.Errorf("%s: errors %v", key.Name(), codes)
		}
	}
}

func TestInMemoryATopicKeepsItsIDAcrossARestartButNotADeletion(t *testing.T) {
	f := start(t, Config{})
	var ids [][16]byte
	create := func() {
		f.create("t")
		ids = append(ids, f.core.Metadata().Topic("t").ID)
	}
	for range 2 {
		f.nowMs++
		f.cfg.FS = must(vfs.NewMemory())
		f.Broker = must(Open(f.cfg))
		create()
	}
	if err := f.core.DeleteTopic(ids[1]); err != nil {
		t.Fatal(err)
	}
	if create(); ids[0] != ids[1] || ids[1] == ids[2] {
		t.Errorf("%x", ids)
	}
}
