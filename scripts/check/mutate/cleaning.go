package main

// cleaningMutations break deletion, truncation and compaction.
var cleaningMutations = []mutation{
	{
		name: "no sync of the directory after a removal or a rename",
		edits: []edit{{"engine/segment/remove.go",
			"\terr := l.syncDir()\n", "\terr := error(nil)\n"}},
		packages: powerCuts,
		run:      "Cleaning",
	},
	{
		name: "a compacted segment is swapped in before it is synced",
		edits: []edit{{"engine/segment/rewrite.go",
			"\t\terr = f.Sync()\n", "\t\terr = nil\n"}},
		packages: powerCuts,
		run:      "Cleaning",
	},
	{
		name: "compaction goes past the high watermark",
		edits: []edit{{"engine/partition/compact.go",
			"p.cfg.NowMs(), p.LastStableOffset()", "p.cfg.NowMs(), p.LogEnd()"}},
		packages: []string{"./engine/partition"},
		run:      "HighWatermark",
	},
	{
		name: "compaction drops a producer's last batch",
		edits: []edit{{"engine/internal/storage/cleaner/cleaner.go",
			"p.LastBatches[b.LastOffset()] || ", ""}},
		packages: []string{"./engine/partition"},
		run:      "Compaction",
	},
}
