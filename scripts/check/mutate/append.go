package main

const flushFile = "engine/internal/server/broker/flush.go"

var apiTests = []string{"./engine/kafkaapi"}

// appendMutations break what a topic's settings do to an append.
var appendMutations = []mutation{
	{
		name:     "append: flush.messages syncs one record late",
		edits:    []edit{{flushFile, "end - messages + 1;", "end - messages;"}},
		packages: apiTests,
		run:      "PowerCut",
	},
	{
		name: "append: a batch that comes during a timed sync is forgotten",
		edits: []edit{{flushFile, "\terr := p.Log.Flush(end)\n",
			"\terr := p.Log.Flush(end)\n\tp.flushing.dirty.Store(false)\n"}},
		packages: apiTests,
		run:      "TimedSync",
	},
	{
		name:     "append: the high watermark stays above what a failed sync has cut off",
		edits:    []edit{{flushFile, "\t\tp.Log.SetHighWatermark(end)\n", ""}},
		packages: apiTests,
		run:      "FailedSync",
	},
}
