package kafkaapi

import (
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/scripts/check/testtier"
)

// alterRequest sets each NAME=VALUE, and deletes each NAME.
func alterRequest(topic string, settings ...string) *kmsg.IncrementalAlterConfigsRequest {
	r := kmsg.IncrementalAlterConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeTopic,
		ResourceName: topic}
	for _, setting := range settings {
		name, value, set := strings.Cut(setting, "=")
		config := kmsg.IncrementalAlterConfigsRequestResourceConfig{Name: name, Value: &value}
		if !set {
			config.Op = kmsg.IncrementalAlterConfigOpDelete
		}
		r.Configs = append(r.Configs, config)
	}
	return &kmsg.IncrementalAlterConfigsRequest{Version: 1,
		Resources: []kmsg.IncrementalAlterConfigsRequestResource{r}}
}

func (f *fixture) alterConfigs(topic string, settings ...string) kerr.Code {
	f.t.Helper()
	response := ask[*kmsg.IncrementalAlterConfigsResponse](f, alterRequest(topic, settings...))
	return kerr.Code(response.Resources[0].ErrorCode)
}

func configsRequest(topic string, names ...string) *kmsg.DescribeConfigsRequest {
	return &kmsg.DescribeConfigsRequest{Version: 4, Resources: []kmsg.DescribeConfigsRequestResource{
		{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: topic, ConfigNames: names}}}
}

func (f *fixture) wantConfig(topic, name, want string) {
	f.t.Helper()
	r := ask[*kmsg.DescribeConfigsResponse](f, configsRequest(topic, name)).Resources[0]
	if len(r.Configs) != 1 {
		f.t.Fatalf("%s is described as %+v", name, r)
	} else if got := *r.Configs[0].Value; got != want {
		f.t.Errorf("%s is %q, want %q", name, got, want)
	}
}

func TestATopicKeepsOnlyItsOverridesAcrossARestart(t *testing.T) {
	cfg, _ := configure("retention.ms=1h segment.ms=1m")
	f := start(t, cfg)
	f.create("orders")
	if code := f.alterConfigs("orders", "retention.ms=5000", "cleanup.policy=",
		"unclean.leader.election.enable=true"); code != kerr.None {
		t.Fatal(code)
	}
	_, _ = f.cfg.Set("retention.ms", "2h"), f.cfg.Set("segment.ms", "2m")
	f.crash()
	f.wantConfig("orders", "retention.ms", "5000")
	f.wantConfig("orders", "cleanup.policy", "")
	f.wantConfig("orders", "unclean.leader.election.enable", "true")
	f.wantConfig("orders", "segment.ms", "120000")
}

func TestAStoredSettingThatCannotBeHonouredStopsTheStart(t *testing.T) {
	for setting, want := range map[string]string{"preallocate=true": "does not support preallocate",
		"log.dir=a": `unknown topic setting "log.dir"`} {
		f := start(t, Config{})
		f.create("orders")
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
		line := "0\n1\norders 3d2yRsUkQ4S0rCkVbHk7Mw " + setting + "\n"
		if err := atomicfile.Write(f.cfg.FS, "data/topic-metadata", []byte(line)); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(f.cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", setting, err, want)
		}
	}
}

func TestOnlyAChangedSettingIsNarrated(t *testing.T) {
	for thai, want := range map[bool]string{
		false: "orders    till sets retention.ms=5\n" +
			"orders    till resets retention.ms to the broker's value: -1\n",
		true: "orders    till ตั้งค่า retention.ms=5\n" +
			"orders    till คืนค่า retention.ms เป็นค่าของ broker: -1\n",
	} {
		f := start(t, Config{Thai: thai})
		f.create("orders")
		f.narration.Reset()
		validate := alterRequest("orders", "segment.ms=5")
		validate.ValidateOnly = true
		ask[*kmsg.IncrementalAlterConfigsResponse](f, validate)
		f.alterConfigs("orders", "retention.ms=5")
		f.alterConfigs("orders", "retention.ms=5", "segment.ms")
		f.alterConfigs("orders", "retention.ms=6", "segment.ms=x")
		f.alterConfigs("orders", "retention.ms")
		if got := f.changes(); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestASmallDefaultSegmentGrowsToFitATopicsBatches(t *testing.T) {
	large, _ := batch.Append(nil, batch.Producer{ID: -1, Epoch: -1, BaseSequence: -1},
		[]batch.NewRecord{{Timestamp: logtest.Time, Value: make([]byte, 2000)}})
	for given, want := range map[string]kerr.Code{"": kerr.None,
		"segment.bytes=1000": kerr.RecordListTooLarge} {
		cfg, _ := configure(given)
		cfg.MaxLogBytes, cfg.SegmentBytes, cfg.MaxMessageBytes = 1<<20, 1000, 500
		f := start(t, cfg)
		f.create("orders")
		f.alterConfigs("orders", "max.message.bytes=3000")
		if got := kerr.Code(f.produce("orders", large).ErrorCode); got != want {
			t.Errorf("with %q: %v, want %v", given, got, want)
		}
	}
}

func TestAnInjectedErrorLeavesTheSettingsAlone(t *testing.T) {
	var cfg Config
	for _, api := range []string{"IncrementalAlterConfigs", "DescribeConfigs"} {
		if err := cfg.AddFault(api + ",topic=orders,error=REQUEST_TIMED_OUT,once"); err != nil {
			t.Fatal(err)
		}
	}
	f := start(t, cfg)
	f.create("orders")
	altered := f.alterConfigs("orders", "retention.ms=5")
	r := ask[*kmsg.DescribeConfigsResponse](f, configsRequest("orders")).Resources[0]
	if altered != kerr.RequestTimedOut || r.ErrorCode != int16(altered) || len(r.Configs) > 0 {
		t.Errorf("altering gives %v, and describing %+v", altered, r)
	}
	f.wantConfig("orders", "retention.ms", "-1")
}

func TestADescribeConfigsResponseIsBounded(t *testing.T) {
	testtier.Require(t, testtier.Full) // builds a response of 10 MB
	f := start(t, Config{})
	f.create("orders")
	req := configsRequest("orders")
	req.Resources = slices.Repeat(req.Resources, maxDescribedConfigs/33+2)
	all := ask[*kmsg.DescribeConfigsResponse](f, req).Resources
	n := len(all)
	if len(all[n-2].Configs) != 33 || all[n-1].ErrorCode != int16(kerr.PolicyViolation) {
		t.Errorf("the last two resources are %+v", all[n-2:])
	}
}
