package frames

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/testtier"
)

// source is a script that makes a frame.
type source struct {
	script      string
	isDelivered bool // the broker has appended the unedited frame
}

var (
	plain      = source{script: "send tea --drop request"}
	noAcks     = source{script: "send tea --acks 0 --drop request"}
	firstBatch = source{script: "producer till --idempotent\nsend a=tea b=rice --drop request"}
	retry      = source{"producer till --idempotent\nsend a=tea b=rice", true}
	golden     = source{script: "demo produce --until frame"} // with header v1
)

// edit is one request command.
type edit struct {
	name    string // in the recording
	options string
}

// Each case has a recording of its own.
var cases = []struct {
	name   string
	source source
	edits  func(t *testing.T, frame []byte) []edit
	tier   testtier.Tier
}{
	{"golden", golden, goldenEdits, testtier.Fast},
	{"edits", plain, plainEdits, testtier.Fast},
	{"flips", plain, flips, testtier.CI},
	{"flips-acks-0", noAcks, flips, testtier.CI},
	{"flips-right-crc", plain, flipsWithCRC, testtier.CI},
	{"flips-idempotent", firstBatch, flipsWithCRC, testtier.CI},
	{"flips-idempotent-retry", retry, flipsWithCRC, testtier.CI},
}

var masks = []byte{0x01, 0x10, 0x80, 0xff}

func flip(frame []byte, pos int, mask byte) edit {
	return edit{fmt.Sprintf("xor %02x at %d", mask, pos),
		fmt.Sprintf("--set %d=%02x", pos, frame[pos]^mask)}
}

// flips changes each byte of a frame with each mask.
func flips(_ *testing.T, frame []byte) (all []edit) {
	for _, mask := range masks {
		for pos := range frame {
			all = append(all, flip(frame, pos, mask))
		}
	}
	return all
}

// flipsWithCRC changes each byte that the batch's CRC covers, and corrects the CRC.
func flipsWithCRC(t *testing.T, frame []byte) (all []edit) {
	start, end := batchSpan(t, frame)
	for _, mask := range masks {
		for pos := start + batch.PosAttributes; pos < end; pos++ {
			e := flip(frame, pos, mask)
			e.options = withCRC(t, frame, e.options)
			if !dependsOnTheClock(frame[start:], edited(t, frame, e.options)[start:]) {
				all = append(all, e)
			}
		}
	}
	return all
}

// dependsOnTheClock reports whether Kafka's limit on timestamps would judge a flipped batch in one
// way at the scenario's time, and in another at the real time, which is up to a century later.
func dependsOnTheClock(original, flipped batch.Batch) bool {
	const hourMs = 60 * 60 * 1000
	isAhead := func(nowMs int64) bool { return flipped.BaseTimestamp()-nowMs > hourMs } // may wrap
	nowMs := original.BaseTimestamp()
	return isAhead(nowMs) != isAhead(nowMs+100*365*24*hourMs)
}

// The frame of plain has its client id at 12, the header's tags at 27, acks at 29, the topic id at
// 36, the partition at 53, the records' length at 57, the batch at 58..128, and three empty lists
// of tags.
func plainEdits(t *testing.T, frame []byte) []edit {
	hexOf := func(first, last int) string { return fmt.Sprintf("%x", frame[first:last+1]) }
	zeros := func(n int) string { return strings.Repeat("00", n) }
	crc := func(options string) string { return withCRC(t, frame, options) }
	partition := hexOf(53, 129)
	return []edit{
		{"unedited", ""},

		{"a length above the limit", "--set 0=7f"},
		{"a length at the limit", "--set 0=06400000"},
		{"a length just above the limit", "--set 0=06400001"},
		{"a length that is one too high", "--set 3=81"},
		{"no tail", "--remove 100..131"},
		{"half a length", "--remove 2..131"},
		{"an empty frame", "--set 3=00 --remove 4..131"},
		{"a byte left over", "--insert 132=00 --set 3=81"},
		{"text left over", "--insert 132=746561 --set 3=83"},
		{"a byte behind the frame", "--insert 132=00"},
		{"an invalid length behind the frame", "--insert 132=ffffffff"},
		{"the frame twice", "--insert 132=" + hexOf(0, 131)},

		{"header v1", "--remove 27 --set 3=7f"},
		{"no client id", "--set 12=ffff --remove 14..26 --set 3=73"},
		{"a tag in the header", "--set 27=01 --insert 28=0501ff --set 3=83"},
		{"a tag in the body", "--set 131=01 --insert 132=0501ff --set 3=83"},
		{"a tag twice", "--set 131=02 --insert 132=05000500 --set 3=84"},
		{"ApiVersions", "--set 4=00120000"},
		{"Metadata", "--set 4=00030001"},
		{"an unknown API", "--set 4=7fff"},
		{"version 2", "--set 7=02"},
		{"version 12 with a topic's name",
			"--set 7=0c --remove 36..51 --insert 52=026f --set 3=72"},
		{"version 14", "--set 7=0e"},

		{"a transactional id", "--set 28=02 --insert 29=74 --set 3=81"},
		{"a transactional id of 32768 bytes",
			"--set 0=00008082 --remove 28 --insert 29=818002" + zeros(32768)},
		{"acks=all", "--set 29=ffff"},
		{"acks=2", "--set 29=0002"},
		{"acks=2 and a wrong CRC", "--set 29=0002 --set 125=73"},
		{"acks=2 and magic 1", "--set 29=0002 --set 74=01"},
		{"acks=2 and magic 3", "--set 29=0002 --set 74=03"},
		{"acks=2 and an unknown topic", "--set 29=0002 --set 36=ff"},
		{"acks=0", "--set 29=0000"},
		{"acks=0 and a wrong CRC", "--set 29=0000 --set 125=73"},
		{"acks=all without time", "--set 29=ffff00000000"},

		{"no topics", "--set 35=01 --remove 36..130 --set 3=21"},
		{"no topics and acks=0", "--set 29=0000 --set 35=01 --remove 36..130 --set 3=21"},
		{"null topics", "--set 35=00 --remove 36..130 --set 3=21"},
		{"no partitions", "--set 52=01 --remove 53..129 --set 3=33"},
		{"an unknown topic", "--set 36=ff"},
		{"a topic id of zeros", "--set 36=" + zeros(16)},
		{"an unknown topic and magic 3", "--set 36=ff --set 74=03"},
		{"an unknown partition", "--set 56=01"},
		{"a partition twice", "--set 52=03 --insert 130=" + partition + " --set 3=cd"},
		{"a topic twice", "--set 35=03 --insert 131=" + hexOf(36, 130) + " --set 3=df"},
		{"an unknown partition too",
			"--set 52=03 --insert 130=00000001" + partition[8:] + " --set 3=cd"},
		{"an invalid batch for another partition",
			"--set 52=03 --insert 130=000000010d" + zeros(13) + " --set 3=92"},

		{"empty records", "--set 57=01 --remove 58..128 --set 3=39"},
		{"a byte behind the batch", "--set 57=49 --insert 129=00 --set 3=81"},
		{"12 zeros behind the batch", "--set 57=54 --insert 129=" + zeros(12) + " --set 3=8c"},
		{"two batches", "--set 57=8f --insert 58=01 --insert 129=" + hexOf(58, 128) + " --set 3=c8"},
		{"base offset 5", "--set 65=05"},
		{"base offset 99", "--set 65=63"},
		{"batch length 13", "--set 69=0d"},
		{"batch length 20", "--set 69=14"},
		{"batch length 48", "--set 69=30"},
		{"batch length 49", "--set 69=31"},
		{"batch length 20, and no more bytes", "--set 3=59 --set 57=21 --set 69=14 --remove 90..128"},
		{"batch length 20, and the transactional bit", "--set 69=14 --set 80=10"},
		{"a transactional batch that is cut short", "--set 69=3c --set 80=10"},
		{"magic 0 and batch length 13", "--set 69=0d --set 74=00"},
		{"magic 0", "--set 74=00"},
		{"magic 1", "--set 74=01"},

		{"sea", "--set 125=73"},
		{"sea with its CRC", "--set 125=73 --set 75=dcb86ecc"},
		{"transactional", crc("--set 80=10")},
		{"transactional with a wrong CRC", "--set 80=10"},
		{"transactional with an unknown topic", "--set 80=10 --set 36=ff"},
		{"control", crc("--set 80=20")},
		{"log append time", crc("--set 80=08")},
		{"a wrong max timestamp", crc("--set 100=01")},
		{"a timestamp in 2580", crc("--set 87=11")},
		{"a delete horizon", crc("--set 80=40")},
		{"gzip", crc("--set 3=94 --set 57=5c --set 69=4f --set 80=01 --remove 119..128 " +
			"--insert 129=1f8b08000000000000ff1362606060642b494d640000407b6a520a000000")},
		{"snappy in name only", crc("--set 80=02")},
		{"lz4 in name only", crc("--set 80=03")},
		{"zstd in name only", crc("--set 80=04")},
		{"an endless record length", crc("--set 119=8080808080")},
		{"codec 5", crc("--set 80=05")},
		{"codec 5 and acks=0", crc("--set 29=0000 --set 80=05")},
		{"codec 5 with a wrong CRC", "--set 80=05"},
	}
}

func goldenEdits(*testing.T, []byte) []edit {
	return []edit{
		{"unedited", ""},
		{"header v2 without its length", "--insert 27=00"},
		{"header v2", "--insert 27=00 --set 3=bb"},
	}
}
