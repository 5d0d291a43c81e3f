package scenario_test

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
)

// dropped leaves a frame of 132 bytes. Its batch begins at byte 58, and its record at byte 119.
const dropped = "send tea --drop request; "

func TestAnEditedFrameGetsOneOfFourOutcomes(t *testing.T) {
	for _, script := range []string{
		dropped + "request; expect error=NONE verdict=APPEND base-offset=0 partition=0 log=tea",
		dropped + "request --set 125=73; expect error=CORRUPT_MESSAGE verdict=NONE base-offset=-1 log=",
		dropped + "request --set 0=7f; expect error=CLOSED verdict=NONE base-offset=-1 partition= log=",
		dropped + "request --set 3=81; expect error=LOST verdict=NONE base-offset=-1 log=",

		// Edits never accumulate, and nothing is corrected.
		dropped + "request --set 125=73; request --set 75=dcb86ecc; expect error=CORRUPT_MESSAGE; " +
			`request --set 125=73 --set "75=0xDC B8 6E CC"; expect log=sea; request; expect log=sea,tea`,
		"demo produce --until length-check; request; expect error=CLOSED; " +
			"request --insert 27=00; expect error=CLOSED; " +
			"request --insert 27=00 --set 3=bb; expect error=NONE base-offset=0 log-end=1",

		// The same batch is a retry, and the producer's sequence does not move.
		"send tea; request --set 70=00; expect duplicated=tea",
		"producer p --idempotent; send tea --drop request; request; request; expect verdict=DUPLICATE; " +
			"resend; expect verdict=DUPLICATE; send rice; expect verdict=APPEND log=tea,rice",
		dropped + "request --set 125=73 --set 75=dcb86ecc; resend; expect log=sea,tea",

		dropped + "request --set 29=0000; expect error=NONE log=tea acknowledged=",
		dropped + "request --set 29=0000 --set 125=73; expect error=CLOSED log=",
		dropped + "request --set 29=0000 --set 36=ff; expect error=CLOSED log=",
		dropped + "request --insert 132=ff; expect error=NONE log=tea",
		dropped + "request --set 28=01; expect error=NONE log=tea", // an id, and no transaction
		dropped + "request --remove 36..130 --set 35=01 --set 3=21; expect error=NONE verdict=NONE",
		dropped + "crash; request; expect error=LOST; request --set 0=7f; expect error=LOST",
		"config partitions=2; send tea --partition 0; request --set 56=01; expect partition=1; " +
			"expect --partition 1 log=tea",
		"config replicas=2; " + dropped + "request --set 29=ffff; expect error=PENDING; replicate; " +
			"expect error=NONE base-offset=0",
		"config replicas=2; " + dropped + "elect B; request; expect --on B log=tea",

		// One refused partition does not keep the other from being written.
		"config partitions=2; send a=1 d=2 --drop request; request --set 56=07; " +
			"expect error=UNKNOWN_TOPIC_OR_PARTITION; expect --partition 1 log-end=1",
	} {
		passes(t, script)
	}
}

var (
	refusalLine = regexp.MustCompile(`(?m)^  broker.*byte \d+ \(.*$`)
	neededCRC   = regexp.MustCompile(`bytes give ([0-9a-f]{8})`)
)

func TestARefusalSaysWhereAndWhy(t *testing.T) {
	const idempotent = "producer p --idempotent; send tea; "
	for _, c := range []struct{ setup, edits, want string }{
		{dropped, "--remove 2..131", "byte 0 (size): size has 4 bytes, and the connection brings only 2"},
		{dropped, "--set 3=81", "size announces 129 bytes, and the connection brings only 128"},
		{dropped, "--set 0=ff", "closes the connection at byte 0 (size): size is -16777088, and must be"},
		{dropped, "--set 5=01", "byte 4 (api_key): api_key is 1, and this broker reads only 0"},
		{dropped, "--set 7=0c", "byte 6 (api_version): api_version is 12, and this broker reads only"},
		{dropped, "--set 13=7f", "byte 14 (client_id): it needs 127 bytes for client_id, and the frame"},
		{dropped, "--set 35=00", "byte 35 (topics): it reads topics there, and finds no valid length"},
		{dropped, "--set 35=10", "byte 35 (topics): it reads 15 as the number of topics, and the rest"},
		{dropped, "--set 52=20", "byte 52 (partitions): it reads 31 as the number of partitions"},
		{dropped, "--set 3=7f", "byte 131 (tags): size ends the frame there, and tags is not complete"},
		{dropped, "--set 3=82 --insert 132=0000", "byte 132 (the frame's end): the request that it " +
			"reads ends there, with 2 bytes of the frame left over"},

		{dropped, "--set 30=02", "INVALID_REQUIRED_ACKS at byte 29 (acks): acks is 2"},
		{dropped, "--set 51=00", "UNKNOWN_TOPIC_ID at byte 36 (topic_id): no topic has that id"},
		{dropped, "--set 56=01", "UNKNOWN_TOPIC_OR_PARTITION at byte 53 (index)"},
		{"config partitions=2; send a=1 d=2; ", "--set 56=01", "byte 53 (index): the request names that"},
		{dropped, "--set 80=10", "byte 28 (transactional_id): a batch's attributes say that it is"},

		{dropped, "--set 3=39 --set 57=01 --remove 58..128", "byte 57 (records): the partition gets no"},
		{dropped, "--set 3=3a --set 57=02 --remove 59..128", "byte 57 (records): records has 1 byte"},
		{dropped, "--set 69=3c", "byte 66 (length): the batch's length is 60, and only 59 bytes"},
		{dropped, "--set 69=14", "byte 90 (baseTimestamp): by its length the batch ends there"},
		{dropped, "--set 3=9a --set 57=62 --insert 129=00000000000000000000000e" +
			strings.Repeat("00", 14), "byte 129 (tags): a second batch starts there"},
		{dropped, "--set 87=11 CRC", "byte 85 (baseTimestamp): a record's timestamp is 19292186044416"},
		{dropped, "--set 69=01", "byte 66 (length): the batch's length is 1, and must be at least 49"},
		{dropped, "--set 74=01", "byte 74 (magic): magic is 1, and must be 2"},
		{dropped, "--set 65=63", "INVALID_RECORD at byte 58 (baseOffset): baseOffset is 99"},
		{dropped, "--set 125=73", "byte 75 (crc): crc is c5b8d606, and the batch's bytes give dcb86ecc"},
		{"config max.message.bytes=70; " + dropped, "", "byte 66 (length): the batch has 71 bytes"},
		{"config segment.bytes=70; " + dropped, "", "the batch has 71 bytes, and segment.bytes is 70"},
		{"config cleanup.policy=compact; " + dropped, "", "119 (recordLength): the record has no key"},

		// A position is that of the unedited frame, wherever the edits have moved the field.
		{dropped, "--set 3=7e --set 13=0b --remove 25..26 --set 125=73", "byte 75 (crc)"},
		{"demo produce --until frame; ", "--insert 27=00 --set 3=bb --set 29=02", "byte 28 (acks)"},

		// These get the CRC that the first refusal names.
		{dropped, "--set 80=01 CRC", "byte 79 (attributes): attributes say that the batch is compressed"},
		{dropped, "--set 80=07 CRC", "byte 79 (attributes): attributes name a compression type that"},
		{dropped, "--set 80=20 CRC", "byte 79 (attributes): attributes say that it is a control batch"},
		{dropped, "--set 81=ff CRC", "byte 81 (lastOffsetDelta): lastOffsetDelta is -16777216"},
		{dropped, "--set 118=02 CRC", "recordsCount is 2, and lastOffsetDelta says that there are 1"},
		{dropped, "--set 84=01 --set 118=02 CRC", "byte 115 (recordsCount): recordsCount is 2, and the " +
			"batch ends after 1 record"},
		{dropped, "--set 3=81 --set 57=49 --set 69=3c --insert 129=00 CRC", "has bytes left after that"},
		{dropped, "--set 101=00 CRC", "byte 111 (baseSequence): baseSequence is -1, and a batch with"},
		{dropped, "--set 119=02 CRC", "byte 119 (recordLength): recordLength is too small"},
		{dropped, "--set 122=02 CRC", "byte 119 (recordLength): the record's offsetDelta is 1"},
		{dropped, "--set 124=0a CRC", "byte 124 (value): value has the length 5, and the record has 4"},
		{dropped, "--set 124=08 CRC", "byte 129 (tags): the record ends before its headersCount does"},
		{dropped, "--set 124=04 --set 127=00 CRC", "the record's fields end there, 1 byte before its"},
		{dropped, "--set 128=02 CRC", "byte 128 (headersCount): headersCount is 1"},
		{dropped, "--set 124=00020100 CRC", "byte 126 (value): a header of the record has a null key"},
		{dropped, "--set 122=ffffffffffff CRC", "the varint of the record's offsetDelta has too many"},
		{idempotent, "--set 114=05 CRC", "byte 111 (baseSequence): baseSequence is 5, and the " +
			"producer's next is 1"},
		{idempotent, "--set 109=ff CRC", "byte 109 (producerEpoch): producerEpoch is -256"},

		{"producer t --transactional; txn begin; send a; " + idempotent, "--set 108=e8 --set 114=01 CRC",
			"byte 79 (attributes): the batch is not transactional, and its producer id has an open"},
		{"config replicas=2 partitions=2; " + dropped, "--set 56=01", "another broker leads that"},
		{"config min.insync.replicas=2 replicas=2; " + dropped + "crash B; wait 1m; ", "--set 29=ffff",
			"NOT_ENOUGH_REPLICAS at byte 29 (acks)"},
		{"send tea; crash; tear 1; restart --no-truncate; ", "", "that partition's log ends in damaged"},
	} {
		script, needsCRC := strings.CutSuffix(c.setup+"request "+c.edits, " CRC")
		if needsCRC {
			script += " --set 75=" + neededCRC.FindStringSubmatch(passes(t, script))[1]
		}
		if got := refusalLine.FindString(passes(t, script)); !strings.Contains(got, c.want) {
			t.Errorf("%s\n got %s\nwant %s", script, got, c.want)
		}
	}
}

type frameStep struct {
	Frame struct {
		Hex           string
		HeaderVersion int
		Fields        []struct{ Pos, Size int }
	}
	Request  struct{ Error, Verdict string }
	Refusals []struct {
		Error, Field string
		Pos          int
	}
}

func lastFrameStep(t *testing.T, script string) frameStep {
	t.Helper()
	var result struct{ Steps []frameStep }
	s := play(script, scenario.Options{JSON: true})
	if err := json.Unmarshal(s.JSON(), &result); err != nil || s.Exit() != 0 {
		t.Fatal(script, err, s.Errors())
	}
	return result.Steps[len(result.Steps)-1]
}

func TestShowFrameNamesEveryByte(t *testing.T) {
	for _, script := range []string{dropped, "demo dedup; ", "send null a=null; delete k; ",
		"producer p --transactional; txn begin; send tea; ", "config partitions=3; send a=1 b=2 d=3; "} {
		frame, end := lastFrameStep(t, script+"show frame").Frame, 0
		for _, f := range frame.Fields {
			if f.Pos == end {
				end += f.Size
			}
		}
		if end == 0 || 2*end != len(frame.Hex) || frame.HeaderVersion != 2 {
			t.Errorf("%s: the fields end at byte %d of %s", script, end, frame.Hex)
		}
	}
}

func TestTheProduceDemosFirstSectionsLeaveItsOwnFrame(t *testing.T) {
	spec, _ := demo.SpecOf("produce")
	o, _ := spec.Parse(nil)
	run, err := demo.DoInMemory(spec, o)
	if err != nil {
		t.Fatal(err)
	}
	for i, section := range spec.Sections {
		frame := lastFrameStep(t, "demo produce --until "+section+"; show frame").Frame
		if isOwn := frame.Hex == hex.EncodeToString(run.Bytes.Frame); isOwn != (i < 3) ||
			isOwn != (frame.HeaderVersion == 1) {
			t.Errorf("after %s, the frame has header v%d: %s", section, frame.HeaderVersion, frame.Hex)
		}
	}
}

func TestTheJSONOfARequestHasItsResultAndItsRefusals(t *testing.T) {
	for edits, want := range map[string]string{
		"":             "{NONE APPEND} []",
		"--set 30=02":  "{INVALID_REQUIRED_ACKS NONE} [{INVALID_REQUIRED_ACKS acks 29}]",
		"--set 125=73": "{CORRUPT_MESSAGE NONE} [{CORRUPT_MESSAGE crc 75}]",
		"--set 5=01":   "{CLOSED NONE} [{CLOSED api_key 4}]",
		"--set 3=81":   "{LOST NONE} [{LOST size 0}]",
	} {
		step := lastFrameStep(t, dropped+"request "+edits)
		if got := fmt.Sprint(step.Request, step.Refusals); got != want {
			t.Errorf("request %s: got %s", edits, got)
		}
	}
}

func TestEditingLargeFramesCountsAgainstTheLimit(t *testing.T) {
	script := "send " + strings.Repeat("x", 10_000) + strings.Repeat("; request --set 0=7f", 100)
	s := play(script, scenario.Options{MaxOperations: 1_000_000})
	if errs := s.Errors(); len(errs) != 1 || errs[0].Code != scenario.CodeLimit {
		t.Errorf("got %v", errs)
	}
}
