package kafkaapi

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// edit replaces the content of a file in the data root.
func (f *fixture) edit(name string, change func([]byte) []byte) {
	f.t.Helper()
	data, err := vfs.ReadFile(f.cfg.FS, "data/"+name)
	f.must(err, atomicfile.Write(f.cfg.FS, "data/"+name, change(data)))
}

func flipFromEnd(n int) func([]byte) []byte {
	return func(data []byte) []byte { data[len(data)-n] ^= 1; return data }
}

func dropLast(n int) func([]byte) []byte {
	return func(data []byte) []byte { return data[:len(data)-n] }
}

const salvageCommands = " && klog recover data/t-0 --salvage new" +
	" && mv data/t-0 old && mv new data/t-0"

// withReaders returns a broker whose partition t-0 has four segments of one record. The group g has
// read them all, and the group slow one. g has also committed beyond the end of t-1.
func withReaders(t *testing.T) *fixture {
	f := withSegments(t, "partitions=2")
	f.commitCode(commitRequest("g", 0, 4))
	f.commitCode(commitRequest("g", 1, 1000))
	f.commitCode(commitRequest("slow", 0, 1))
	return f
}

func TestAStartLowersTheCommitsBeyondTheEndOfAShortenedLog(t *testing.T) {
	last := "t-0/" + segment.FileName(3, ".log")
	for name, shorten := range map[string]func(*fixture){
		"a salvage without the last segment": func(f *fixture) {
			f.removeSegment(3)
			f.followSalvage(salvageCommands)
		},
		"a salvage of a damaged end": func(f *fixture) {
			f.edit(last, flipFromEnd(3))
			f.followSalvage(salvageCommands)
		},
		"a salvage of a repaired log": func(f *fixture) {
			f.edit(last, dropLast(3))
			f.klog("recover data/t-0", 0)
			f.followSalvage(salvageCommands)
		},
		"a repair of the segment": func(f *fixture) {
			f.edit(last, dropLast(3))
			f.klog("recover data/"+last, 0)
		},
		"a repair outside the data root": func(f *fixture) {
			f.edit(last, dropLast(3))
			moveBack := f.moveAway("t-0")
			f.klog("recover t-0", 0)
			moveBack()
		},
		"the start's own repair": func(f *fixture) { f.edit(last, flipFromEnd(3)) },
		"a repair in a start that fails": func(f *fixture) {
			f.edit(last, flipFromEnd(3))
			f.must(f.cfg.FS.MkdirAll("data/u-0"))
			f.must(atomicfile.Write(f.cfg.FS, "data/u-0/"+firstSegment, []byte("no batch at all")))
			f.follow(f.refusal("u-0"))
		},
	} {
		for ending, end := range endings {
			t.Run(name+" after "+ending, func(t *testing.T) {
				f := withReaders(t)
				end(f)
				shorten(f)
				f.boot(f.disk)
				f.wantWarning(`t-0: the log ends at offset 3, but the group "g" was at 4; the commit is`)
				f.crash()
				f.wantOffsets("g", map[int32]int64{0: 3, 1: 1000})
				f.wantOffsets("slow", map[int32]int64{0: 1})

				f.commitCode(commitRequest("g", 0, 50)) // the client's own choice
				f.crash()
				f.wantOffsets("g", map[int32]int64{0: 50, 1: 1000})
			})
		}
	}
}

func TestAnEmptiedLastSegmentShortensTheLog(t *testing.T) {
	f := withReaders(t)
	f.stop()
	f.moveAway("clean-shutdown", "t-0/"+segment.FileName(4, ".snapshot"))
	f.edit("t-0/"+segment.FileName(3, ".log"), dropLast(69))
	f.boot(f.disk)
	f.wantWarning("t-0: has lost its records from offset 3 on")
	f.wantOffsets("g", map[int32]int64{0: 3, 1: 1000})
}

func TestASalvageThatKeepsTheEndLowersNoCommit(t *testing.T) {
	f := withReaders(t)
	f.commitCode(commitRequest("g", 0, 50))
	f.stop()
	f.removeSegment(1)
	f.followSalvage(salvageCommands)
	f.boot(f.disk)
	f.wantNoWarning()
	f.wantOffsets("g", map[int32]int64{0: 50, 1: 1000})
}

func TestAnOpenTransactionCommitsNoOffsetBeyondAShortenedLog(t *testing.T) {
	for committed, want := range map[int64]map[int32]int64{-1: nil, 1: {0: 1}, 4: {0: 3}} {
		f := withSegments(t)
		if committed >= 0 {
			f.commitCode(commitRequest("g", 0, committed))
		}
		till := f.transactor("till", txn.V2)
		till.commitOffset(0, 4)
		f.stop()
		f.edit("t-0/"+segment.FileName(3, ".log"), flipFromEnd(3))
		f.boot(f.disk)
		f.crash()
		if code := till.end(true); code != 0 {
			t.Fatal(code)
		}
		f.wantOffsets("g", want)
		f.crash()
		f.wantOffsets("g", want)
	}
}

const markerSize = 78

// sell runs a transaction with one record in a partition of t. It takes two milliseconds.
func (p *transactor) sell(index int32, value string, commit bool) {
	p.f.t.Helper()
	p.f.nowMs++
	written := p.write(index, value)
	p.f.nowMs++
	if ended := p.end(commit); written != 0 || ended != 0 {
		p.f.t.Fatal("errors", written, ended)
	}
}

func TestALostCommitMarkerIsWrittenAgain(t *testing.T) {
	const log = "t-0/" + firstSegment
	damages := map[string]func(*fixture){
		"a flipped type":        func(f *fixture) { f.edit(log, flipFromEnd(9)) },
		"a flipped producer id": func(f *fixture) { f.edit(log, flipFromEnd(markerSize-50)) },
		"a lost batch":          func(f *fixture) { f.edit(log, dropLast(markerSize)) },
		"a repair": func(f *fixture) {
			f.edit(log, flipFromEnd(3))
			f.klog("recover data/t-0", 0)
		},
	}
	sequels := map[string]func(*transactor){
		"nothing":            func(*transactor) {},
		"a new producer":     func(p *transactor) { p.init(txn.NoProducer) },
		"an abort elsewhere": func(p *transactor) { p.sell(1, "spilt", false) },
		"an open one":        func(p *transactor) { p.write(1, "waiting") },
	}
	for _, protocol := range []txn.Version{txn.V1, txn.V2} {
		for damageName, damage := range damages {
			for sequelName, sequel := range sequels {
				t.Run(fmt.Sprint(protocol, " ", damageName, " after ", sequelName), func(t *testing.T) {
					f := startGroups(t)
					till := f.transactor("till", protocol)
					till.sell(0, "returned", false)
					till.sell(0, "paid", true)
					sequel(till)
					f.stop()
					damage(f)
					f.boot(f.disk)
					f.wantWarning("t-0: the transaction that begins at offset 2 had lost its COMMIT marker")
					f.crash()
					f.pass(60_001) // an open transaction times out
					f.transactor("till", protocol).sell(0, "cancelled", false)
					if got := f.committedValues(0); !slices.Equal(got, []string{"paid"}) {
						t.Error(got)
					}
					f.stop()
					f.klog("verify data", 0)
				})
			}
		}
	}
}

func TestALostMarkerIsWrittenAgainBeforeTheNextTransactionInItsPartitionEnds(t *testing.T) {
	f := startGroups(t)
	till := f.transactor("till", txn.V2)
	till.sell(0, "paid", true)
	till.write(0, "lost")
	f.kill()
	f.edit("t-0/"+firstSegment, func(data []byte) []byte { return data[:len(data)/3+5] })
	f.boot(f.disk)
	f.pass(60_001)
	if got := f.committedValues(0); !slices.Equal(got, []string{"paid"}) {
		t.Error(got)
	}
}

func TestALostMarkerOfCommittedOffsetsIsWrittenAgain(t *testing.T) {
	f := withSegments(t)
	till := f.transactor("till", txn.V2)
	till.commitOffset(0, 4)
	till.end(true)
	f.kill()
	f.edit("__consumer_offsets-0/"+firstSegment, flipFromEnd(3))
	f.boot(f.disk)
	f.wantOffsets("g", map[int32]int64{0: 4})
}

func TestALostAbortMarkerWithoutItsIndexStaysAnAbort(t *testing.T) {
	f := startGroups(t)
	till := f.transactor("till", txn.V1)
	till.sell(0, "paid", true)
	till.sell(0, "returned", false)
	f.stop()
	f.moveAway("t-0/" + segment.FileName(0, ".txnindex"))
	f.edit("t-0/"+firstSegment, flipFromEnd(3))
	f.boot(f.disk)
	till.sell(0, "tea", true)
	if got := f.committedValues(0); !slices.Equal(got, []string{"paid", "tea"}) {
		t.Error(got)
	}
}

func TestAStartDoesNotGuessTheOutcomeOfALostMarker(t *testing.T) {
	f := startGroups(t)
	till := f.transactor("till", txn.V1)
	till.sell(0, "paid", true)
	kept := len(f.stored("t")) - 10
	till.sell(0, "returned", false)
	f.commitCode(commitRequest("g", 0, 4))
	f.stop()
	backup := f.contentsOf("t-0")
	lose := func() (refusal string) {
		f.edit("t-0/"+firstSegment, func(data []byte) []byte { return data[:kept] })
		return f.refusal("the coordinator's log does not show its outcome")
	}
	lose()
	f.restore("t-0", backup)
	f.boot(f.disk)
	f.wantOffsets("g", map[int32]int64{0: 4}) // a refused start lowers nothing
	f.stop()
	f.follow(lose())
	f.boot(f.disk)
	f.wantOffsets("g", map[int32]int64{0: 1})
	f.wantWarning("a transaction hangs")
	if strings.Contains(f.warnings.String(), "written again") {
		t.Error(&f.warnings)
	}
}

// The earlier commit is no decision about the records whose transaction the coordinator has lost.
func TestAnEarlierDecisionDoesNotCommitAHangingTransaction(t *testing.T) {
	for _, protocol := range []txn.Version{txn.V1, txn.V2} {
		f := startGroups(t)
		till := f.transactor("till", protocol)
		till.sell(0, "paid", true)
		till.write(0, "undecided")
		f.kill()
		f.edit("__transaction_state-0/"+firstSegment, flipFromEnd(3))
		f.boot(f.disk)
		f.wantWarning("a transaction hangs, and read_committed stops at its offset 2")
		if got := f.committedValues(0); !slices.Equal(got, []string{"paid"}) {
			t.Error(protocol, got)
		}
	}
}
