package cli

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	lt "kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/vfs/vfstest"
)

// files maps paths to contents. Here and in steps, "#9" stands for the 20-digit form of 9.
type files map[string][]byte

// step is a command, its exit status, and what its output has or, after "!", lacks.
type step struct {
	command string
	exit    int
	output  []string
}

func ok(command string, output ...string) step    { return step{command, 0, output} }
func fails(command string, output ...string) step { return step{command, 1, output} }

func expand(text string) string {
	return regexp.MustCompile(`#\d+`).ReplaceAllStringFunc(text, func(n string) string {
		return fmt.Sprintf("%020s", n[1:])
	})
}

var sharedDecoder codec.Decoder

// play runs the steps in both formats. Only a successful repair in place may change a file.
func play(t *testing.T, contents files, steps ...step) {
	t.Helper()
	for _, format := range []string{"text", "json"} {
		fsys := vfstest.Empty(t)
		for name, content := range contents {
			fsys.MkdirAll(path.Dir(name))
			f, err := fsys.Create(expand(name))
			if err != nil {
				t.Fatal(err)
			}
			f.Append(content)
			f.Close()
		}
		for _, s := range steps {
			args := slices.Insert(strings.Fields(expand(s.command)), 1, "--format="+format)
			before := treeOf(t, fsys)
			r := Run(args, Env{Place: InTree(fsys), Decoder: &sharedDecoder})
			out := string(r.Stdout) + r.Stderr
			if r.Exit != s.exit || format == "json" && len(r.Stdout) > 0 && !json.Valid(r.Stdout) {
				t.Errorf("%s: exit %d\n%s", args, r.Exit, out)
			}
			for _, want := range s.output {
				text, absent := strings.CutPrefix(expand(want), "!")
				if format == "text" && strings.Contains(out, text) == absent {
					t.Errorf("%s: want %s in\n%s", s.command, want, out)
				}
			}
			writes := args[0] == "recover" && r.Exit == 0 && !asksForDry(args)
			after, salvages := treeOf(t, fsys), slices.Contains(args, "--salvage")
			if writes && salvages {
				maps.DeleteFunc(after, func(name, _ string) bool { return strings.HasPrefix(name, "new") })
			}
			if (!writes || salvages) && !maps.Equal(before, after) {
				t.Errorf("%s changed files", s.command)
			}
		}
	}
}

func oneLog(parts ...[]byte) files { return files{"p/#0.log": slices.Concat(parts...)} }

func TestZeroTailIsPreallocation(t *testing.T) {
	zeros := make([]byte, 4096)
	play(t, oneLog(lt.Log(0, 3), zeros), ok("verify p", "4096 bytes are all zeros", "next offset 9"),
		ok("recover p", "kept 327", "preallocated", "!.cut"), ok("verify p", "size 327"))
	play(t, oneLog(zeros), ok("verify p", "all zeros", "next offset 0"))
	play(t, oneLog(lt.Log(0, 2)[:190], zeros), fails("verify p", "unreadable bytes 109", "zeros"))
	play(t, files{"p/#0.log": zeros, "p/#9.log": nil}, fails("verify p", "where offsets 0..8"))
}

func TestIntactBatchesAfterDamage(t *testing.T) {
	play(t, oneLog(lt.Overwrite(lt.Log(0, 40), 512, make([]byte, 512))),
		fails("verify p", "pos 1130, batches 30, first offset 30, last offset 119",
			"faults 1, unreadable bytes 690"),
		fails("recover p --dry-run", "batches 4,", "damage 30;", "from byte 1130, offsets 30..119",
			"would be cut only with --force"),
		fails("recover p", "at byte 440: intact batches follow", "klog recover p --salvage NEW",
			"klog recover p --force", "!dropped"),
		ok("recover p --salvage new --dry-run", "would be written"),
		ok("recover p --salvage new", "first offset 12, last offset 29", "lost offsets 18"),
		ok("verify new", "batches 34,"), fails("recover p --salvage new", "already exists"))
	play(t, oneLog(lt.Overwrite(lt.Log(0, 20), 200, true)),
		fails("verify p", "found 1 fault:", "batches 18,"))
	raised := lt.Overwrite(lt.Log(0, 20), 109, int64(65539))
	play(t, oneLog(raised), fails("verify p", "at byte 109: suspect", "found 1 fault:"),
		fails("recover p"), ok("recover p --force", "kept 109", "damage 18;"))
	play(t, files{"copy": raised[109:]}, fails("verify copy", "at byte 0: suspect", "found 1 fault:"))
	play(t, files{"p/#0.log": lt.Overwrite(lt.Log(0, 3), 200, true), "p/#9.log": lt.Log(9, 2),
		"p/#9.snapshot": lt.Snapshot()}, fails("verify p"), ok("recover p", "not checked 1"),
		fails("recover p/#0.log"), ok("recover p/#0.log --force", "!set aside"),
		ok("verify p", "missing offsets 3..8"))
}

func TestRecoverRefusesWhatIsNotATornLog(t *testing.T) {
	kraft := slices.Concat(lt.Control(0, 3), lt.Batch(1), lt.Control(4, 4))
	for _, content := range [][]byte{lt.Compress("gzip", lt.Batch(0))[61:], []byte("text"),
		lt.Snapshot(7), lt.Aborted(7, 4, 7), lt.Pack([]int32{5, 109}), lt.Log(1<<40, 2), kraft,
		append([]byte("an archive's header"), lt.Log(0, 2)...)} {
		play(t, oneLog(content), fails("verify p"), fails("recover p", "--force"),
			fails("recover p --dry-run"), ok("recover p --force", "#0.log.cut"), ok("verify p"))
	}
	for _, base := range []string{"#100", "#3"} {
		play(t, files{"p/" + base + ".log": lt.Log(0, 3)},
			fails("verify p", "wrong file name", "batches 3,", "found 1 fault:"),
			fails("recover p", "(#0.log)"), ok("recover p --salvage new"), ok("verify new/#0.log"))
	}
	play(t, files{"#10-1.checkpoint": kraft, "torn": kraft[:len(kraft)-9],
		"#20-1.checkpoint": kraft[:len(kraft)-len(lt.Control(4, 4))]},
		ok("dump --records #10-1.checkpoint", "SNAPSHOT_HEADER", "SNAPSHOT_FOOTER"),
		fails("verify #20-1.checkpoint", "no footer"), fails("recover #20-1.checkpoint", "KRaft"),
		fails("recover torn", "KRaft"), fails("recover torn --salvage new", "KRaft"))
}

func TestRecoverUpdatesTheFilesBesideTheLog(t *testing.T) {
	kept := slices.Concat(lt.Transactional(0, 7), lt.Marker(1, 7, false), lt.Transactional(5, 8))
	torn := files{"p/#0.log": slices.Concat(kept, lt.Marker(8, 8, false)[:70]),
		"p/#0.index": lt.Pack([]int32{5, 147, 8, 216}), "p/#0.timeindex": lt.Pack(lt.Time+8, int32(8)),
		"p/#0.txnindex": append(lt.Aborted(7, 0, 1), lt.Aborted(8, 5, 8)...),
		"p/#6.snapshot": lt.Snapshot(7), "p/#9.snapshot": lt.Snapshot(9), "p/#9.snapshot.cut": nil,
		"p/partition.metadata": []byte("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ")}
	repaired := []string{"size 216", "timestamp 1700000000005, offset 5", "!pos 216",
		"transactions 1", "#6.snapshot: producer id 7", "!producer id 9", "topic id A"}
	const change = "transaction: p/#0.log: producer id 8, first offset 5, last offset 5, " +
		"was aborted, now open"
	play(t, torn, fails("verify p", "found 1 fault:", "beyond the log end 6"),
		ok("recover p --dry-run", "would be rebuilt", "would be set aside", change),
		ok("recover p --dry-run --format json", `{"type":"transaction","file":"p/#0.log",`+
			`"producerId":8,"firstOffset":5,"lastOffset":5,"was":"aborted","now":"open"}`),
		ok("recover p --salvage new", "restored: p/#0.log: marker ABORT, producer id 8, offset 8",
			"!transaction:"), ok("dump new", "size 294", "transactions 2", "!producer id 9"),
		ok("recover p"), ok("dump p", repaired...), ok("recover p", "!rebuilt"),
		ok("dump p/#9.snapshot.cut.1 p/#0.txnindex.cut", "producer id 9", "producer id 8"))
	torn["p/#0.log"] = kept // as after a crash in the middle of the repair
	play(t, torn, fails("verify p", "faults 3"), ok("recover p"), ok("dump p", repaired...))
}

func TestOldMessagesStay(t *testing.T) {
	play(t, oneLog(lt.Old(0), lt.Batch(1)), ok("dump p", "not decoded: magic 1"),
		ok("recover p", "nothing to cut"))
	play(t, oneLog(lt.Old(0), lt.Log(1, 2)[:198]), ok("recover p", "kept 146"), ok("verify p"))
}

func TestRecordsAreChecked(t *testing.T) {
	miscounted := lt.Seal(lt.Overwrite(lt.Overwrite(lt.Batch(0), 23, int32(4)), 57, int32(5)))
	for _, bad := range [][]byte{miscounted, lt.Compress("lz4", miscounted),
		lt.Seal(lt.Compress("gzip", lt.Batch(0))[:86])} {
		play(t, oneLog(bad, lt.Batch(5)), fails("verify p", fmt.Sprint("unreadable bytes ", len(bad))),
			ok("recover p", "only --salvage"), ok("recover p --salvage new"), ok("verify new"))
	}
	huge := lt.Batch(0, batch.NewRecord{Value: lt.Sparse(codec.MaxDecompressedBytes)})
	for _, b := range [][]byte{lt.Compress("snappy", huge),
		lt.Seal(lt.Overwrite(lt.Batch(0), 21, int16(6)))} {
		play(t, oneLog(b), ok("verify p", "valid CRC, records not decoded"),
			ok("recover p --salvage new", "batches 1"))
	}
	play(t, oneLog(lt.Seal(lt.Overwrite(lt.Batch(0), 64, int8(18)))), ok("verify p", "out of order"))
	for name := range lt.Codecs {
		b := lt.Compress(name, lt.Batch(3))
		play(t, oneLog(b), ok("dump p --records", `offset 5  timestamp 1700000000005  key "k5"`))
		r := Run([]string{"dump", "x", "--records"}, Env{Place: InTree(tree(t, "x", b))})
		if r.Exit != 0 || !strings.Contains(string(r.Stdout), "records not decoded 3") {
			t.Errorf("%s without a decoder: %s", name, r.Stdout)
		}
	}
}

func TestHeadersAndOffsetCommits(t *testing.T) {
	key := lt.Pack(int16(1), int16(7), []byte("billing"), int16(6), []byte("orders"), int32(0))
	play(t, oneLog(lt.Batch(0,
		batch.NewRecord{Headers: []batch.Header{{Key: "trace", Value: []byte("abc")}, {Key: "\xff"}}},
		batch.NewRecord{Key: key, Value: lt.Pack(int16(3), int64(42), int32(0), int16(0), lt.Time)},
		batch.NewRecord{Key: key})),
		ok("dump p --records", `header "trace"="abc"  header 0xff=null`,
			"group billing, topic orders, partition 0, offset 42", "partition 0  deleted"),
		ok("dump p --records --format json", `"headers":2,`, `"offsetCommit":{"group":"billing",`,
			`"headerList":[{"key":"trace","value":"abc"},{"keyHex":"ff","value":null}]`))
}

func TestGroupRecords(t *testing.T) {
	text := func(s string) []byte { return lt.Pack(int16(len(s)), []byte(s)) }
	key := lt.Pack(int16(2), text("billing"))
	group := func(protocolType string) []byte {
		assignment := lt.Pack(int16(0), int32(1), text("orders"), int32(2), int32(0), int32(3), int32(-1))
		return lt.Pack(int16(3), text(protocolType), int32(7), text("range"), text("m-1"), lt.Time,
			int32(1), text("m-1"), int16(-1), text("app"), text("/::1"), int32(300), int32(45),
			int32(0), int32(len(assignment)), assignment)
	}
	play(t, oneLog(lt.Batch(0, batch.NewRecord{Key: key, Value: group("consumer")},
		batch.NewRecord{Key: key})),
		ok("dump p --records", "group: billing, generation 7, protocol type consumer, protocol range",
			"member m-1, client app, host /::1, topic orders 0 3\n", "group: billing  deleted"),
		ok("dump p --records --format json", `"groupMetadata":{"group":"billing","deleted":true}`,
			`"rebalanceTimeoutMs":300,"assignment":[{"topic":"orders","partitions":[0,3]}]}]}`))
	play(t, oneLog(lt.Batch(0, batch.NewRecord{Key: key, Value: group("connect")},
		batch.NewRecord{Key: key, Value: []byte("other")})),
		ok("dump p --records", "member m-1", "!topic orders", "value \"other\"\n"))
}

func TestTransactionRecords(t *testing.T) {
	key := lt.Pack(int16(0), int16(4), []byte("till"))
	ongoing := lt.Pack(int16(0), int64(7), int16(3), int32(60000), int8(1), int32(1), int16(6),
		[]byte("orders"), int32(2), int32(0), int32(3), int64(20), int64(10))
	rotated := lt.Pack(int16(1), int64(8), int16(0), int32(500), int8(4), int8(1), int64(30),
		int64(-1), []byte{2, 0, 8}, int64(7), []byte{2, 2}, int16(2))
	play(t, oneLog(lt.Batch(0, batch.NewRecord{Key: key, Value: ongoing},
		batch.NewRecord{Key: key, Value: rotated}, batch.NewRecord{Key: key},
		batch.NewRecord{Key: key, Value: []byte("other")})),
		ok("dump p --records", "transaction: till, state Ongoing, producer 7 epoch 3, timeout ms 60000, "+
			"started 10, timestamp 20, topic orders 0 3\n", "CompleteCommit, producer 8 epoch 0, "+
			"previous producer 7, version 2, timeout ms 500, timestamp 30\n",
			"transaction: till  deleted", "value \"other\"\n"),
		ok("dump p --records --format json", `"transactionMetadata":{"transactionalId":"till",`,
			`"deleted":true}`, `"nextProducerId":-1,"transactionVersion":2,`, `"topics":[]}`,
			`"startTimestamp":10,"timestamp":20,"topics":[{"topic":"orders","partitions":[0,3]}]}`))
}

func TestAMarkerShowsItsCoordinatorEpoch(t *testing.T) {
	control := func(offset int64, kind int16, value []byte) []byte {
		b := lt.Batch(offset, batch.NewRecord{Key: lt.Pack(int16(0), kind), Value: value})
		return lt.Seal(lt.Overwrite(b, batch.PosAttributes, int16(0x20)))
	}
	epoch := func(n int32) []byte { return lt.Pack(int16(0), n) }
	play(t, oneLog(control(0, 1, epoch(5)), control(1, 0, epoch(-1)), control(2, 1, epoch(5)[:5]),
		control(3, 2, epoch(5))),
		ok("dump p --records", "marker COMMIT, coordinator epoch 5\n",
			"marker ABORT, coordinator epoch -1\n", "marker COMMIT\n", "marker LEADER_CHANGE\n"),
		ok("dump p --records --format json", `"marker":"COMMIT","coordinatorEpoch":5}`))
}

func TestEveryFileOfAPartitionIsCheckedOrMentioned(t *testing.T) {
	p := files{"p/#3.log": slices.Concat(lt.Marker(7, 7, false), lt.Batch(8)),
		"p/#3.txnindex": lt.Aborted(7, 4, 7),
		"p/#9.snapshot": lt.Snapshot(7, 8), "p/leader-epoch-checkpoint": []byte("0\n1\n0 0\n"),
		"p/#0.log.deleted": nil, "p/#0.log.cleaned": {1}, "p/#0.index": nil}
	play(t, p, ok("dump p", "producer id 7, first offset 4, last offset 7, last stable offset 8",
		"crc ok, producers 2", "epoch 0, start offset 0"),
		ok("verify p", ".deleted: leftover", ".cleaned: leftover", "#0.index: orphaned",
			"!producer id"),
		ok("dump p/#9.snapshot --producer 8", "producer id 8", "!producer id 7"))
	p["p/#9.snapshot"][20]++
	p["p/leader-epoch-checkpoint"], p["p/#3.txnindex"] = make([]byte, 8), []byte("x")
	play(t, p, fails("verify p", "CRC mismatch", "checkpoint: at byte 0: damaged", "faults 3"),
		ok("recover p --salvage new", "#9.snapshot: not copied"), ok("verify new"))
	play(t, files{"p/#0.log": nil, "p/partition.metadata": {0}}, ok("recover p --salvage new"),
		fails("verify new", "new/partition.metadata"))
	play(t, files{"p/#0.log": nil, "p/salvage.incomplete": nil}, fails("verify p", "did not finish"))
}

func TestDataRootAndSeveralPaths(t *testing.T) {
	root := files{"r/a-0/#0.log": lt.Log(0, 2), "r/a-0/#6.log": lt.Log(6, 1),
		"r/a-1/#0.log": lt.Log(0, 2)[:198], "r/meta.properties": []byte("version=1"), "r/junk/x": nil,
		"r/replication-offset-checkpoint": []byte("0\n1\na 0 9\n")}
	summary := []string{"r/a-0: segments 2, size 327, batches 3, records 9,", "verify: found 1 fault:",
		"r/junk: not checked", "!index missing", "!r/a-0/#0", "a-0/partition.metadata: missing"}
	play(t, root, fails("verify r", summary...), fails("dump r", summary[0], "!pos 0"),
		fails("dump r --key k7", `"value-7"`), fails("recover r", "specify one of its partition"),
		fails("verify r/a-0 r/a-1 r/meta.properties r/replication-offset-checkpoint", summary[1]),
		fails("verify missing r/a-0", "missing: file does not exist", "next offset 9"),
		ok("verify r/a-0 r/a-0/#6.log --format=json", `"path":"r/a-0","paths":["r/a-0",`))
	root["r/replication-offset-checkpoint"] = make([]byte, 10)
	root["r/b-0/#0.index"] = nil
	play(t, root, fails("verify r", "verify: found 3 faults;", "r/b-0: no segment"))
	play(t, files{"r/meta.properties": nil}, ok("verify r", "data directory has no partitions"))
}

func TestFilters(t *testing.T) {
	ofProducer := lt.Compress("zstd", lt.Seal(lt.Overwrite(lt.Batch(6), 43, int64(7))))
	play(t, files{"p/#0.log": lt.Log(0, 2), "p/#6.log": ofProducer, "q/#0.log": {1}, "q/#6.log": nil},
		ok("dump p --records --from-offset 4 --to-offset 6", `"k4"`, `"k6"`, `!"k3"`, `!"k7"`, "!0..2"),
		ok("dump p --producer 7", "offsets 6..8", "!3..5", "!key"),
		ok("dump p --producer -1", "!6..8", "3..5"),
		ok("dump p --key k7", "offsets 6..8", `"value-7"`, "!value-6", "!3..5"),
		ok("dump p --key 0x6b34", `"value-4"`), ok("dump p --key=", "!value"),
		ok("verify p --key k7", "matching records 1", "!value"),
		ok("verify q --from-offset 6", "not checked: 1"), fails("verify q --producer 7"))
}

func TestWarningsBeyondTheLogItself(t *testing.T) {
	const lostTail = "may have lost its tail"
	play(t, files{"p/#0.log": append(lt.Batch(0), make([]byte, 218)...),
		"p/#0.index": lt.Pack([]int32{8, 218})}, fails("verify p", lostTail),
		ok("recover p --salvage new", lostTail), fails("recover p/#0.index", "specify the .log"),
		ok("recover p", lostTail))
	play(t, files{"p/#0.log": lt.Log(0, 10)[:190], "p/#0.timeindex": lt.Pack(lt.Time+29, int32(29)),
		"p/#30.snapshot": lt.Snapshot()}, fails("verify p", "an index refers to offset 29"),
		ok("recover p --salvage new", "first offset 3, last offset 29", "lost offsets 27"))
	play(t, files{"p/#0.log": lt.Log(0, 2), "p/#6.index": nil, "p/#12.snapshot": lt.Snapshot()},
		ok("verify p", "may have lost its last segment", lostTail),
		ok("recover p --salvage new", "first offset 6, last offset 11", "#6.index: not copied"))
	play(t, oneLog(lt.Transactional(0, 7), lt.Marker(1, 7, false)),
		ok("verify p", "txnindex: missing"))
	play(t, files{"p/#0.log": nil, "p/quorum-state": nil}, fails("recover p --salvage new", "KRaft"),
		ok("recover p --salvage new --force"))
}

func TestDirectoriesThatStopABrokerAreFaults(t *testing.T) {
	root := files{"r/meta.properties": nil, "r/a-0.bak/#0.log": nil, "r/a-0.1f-delete/#0.log": nil,
		"r/lost+found/x": nil, "r/remote-log-index-cache/x": nil, "r/notes.txt": nil}
	play(t, root, ok("verify r", "r/lost+found: not checked")) // a controller's root
	root["r/recovery-point-offset-checkpoint"] = nil
	play(t, root, fails("verify r", "2 faults; the first: r/a-0.bak: not named TOPIC-N",
		"r/lost+found: not named TOPIC-N", "r/a-0.bak: segments 1"))
}

func TestRecoverKeepsIntactKRaftMetadata(t *testing.T) {
	log := files{"p/#0.log": lt.Overwrite(lt.Log(0, 3), 200, true), "p/quorum-state": nil}
	play(t, log, fails("recover p --dry-run", "another controller", "!--salvage"),
		fails("recover p"), fails("recover p/#0.log"), ok("recover p --force", "kept 109"))
	log["p/#0.log"] = lt.Log(0, 3)[:300]
	play(t, log, ok("recover p", "kept 218"))
}

func TestCompressionThatJavaCannotReadIsAFaultButNeverCut(t *testing.T) {
	plain := lt.Batch(3)
	header, records := plain[:batch.HeaderSize], plain[batch.HeaderSize:]
	block := append([]byte{0xF0, byte(len(records) - 15)}, records...) // only literals
	frame := append([]byte{0x02, 0x21, 0x4C, 0x18, byte(len(block)), 0, 0, 0}, block...)
	legacy := lt.Seal(slices.Concat(
		lt.Overwrite(header, batch.PosAttributes, int16(batch.CodecLz4)), frame))
	play(t, oneLog(lt.Batch(0), legacy, lt.Batch(6), lt.Batch(9)[:30]),
		fails("dump p --records", "the Java client", "offsets 3..5", `!"k3"`, `"k6"`),
		ok("recover p --salvage new", "first offset 3, last offset 5"), ok("verify new", "batches 2,"),
		ok("recover p", "bytes dropped 30, next offset 9", "only --salvage"),
		fails("verify p", "the Java client", "found 1 fault:"))
}
