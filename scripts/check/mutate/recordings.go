package main

// recordingMutations each change a rule, and only Kafka's recorded answers may notice.
var recordingMutations = []mutation{
	recorded("wire", "a header's max timestamp is trusted", edit{
		"engine/internal/server/broker/producerules.go",
		"CorrectMaxTimestamp: true", "CorrectMaxTimestamp: false"}),
	recorded("frames", "a transactional batch needs no transactional id", edit{
		"engine/internal/server/broker/recordset.go", "&& transactionalID == nil", "&& false"}),
	recorded("files", "compaction enters the high watermark's segment",
		edit{"engine/partition/compact.go", "&& s.End <= c.End", "&& s.Base < c.End"}),
	recorded("files", "retention deletes a millisecond early", edit{"engine/partition/retention.go",
		"now-newest > r.Ms", "now-newest >= r.Ms"}),
	recorded("repairs", "a lost marker is not reported", edit{"engine/tool/inspect/transactions.go",
		"case run.last >= t.lossAt:", "case run.last >= 0:"}),
	recorded("lessons", "the window holds six batches", edit{windowFile,
		"const WindowSize = 5", "const WindowSize = 6"}),
}

func recorded(suite, name string, e edit) mutation {
	return mutation{name: "by a recording: " + name, edits: []edit{e},
		packages: []string{"./scripts/check/referee/" + suite}}
}
