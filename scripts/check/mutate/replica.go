package main

// replicaMutations break replication.
var replicaMutations = []mutation{
	{
		name: "a follower acknowledges what it has not synced",
		edits: []edit{{"engine/internal/server/replica/follower.go",
			"!r.host.SkipSync &&", "false &&"}},
		packages: []string{"./engine/scenario"},
		run:      "TestReplication",
	},
	{
		name: "the leader does not compare epochs",
		edits: []edit{{"engine/internal/server/replica/leader.go",
			"res.Err == nil && f.LastEpoch != NoEpoch", "false"}},
		packages: []string{"./engine/scenario"},
		run:      "KIP101",
	},
}
