package main

// groupPropertyMutations break the coordinator and the cooperative hand-over. The property test of
// groups must notice each by itself.
var groupPropertyMutations = []mutation{
	inRandomGroups("a stale generation is accepted", edit{"engine/internal/server/group/group.go",
		"if generation != g.generation {", "if false {"}),
	inRandomGroups("the coordinator answers before it syncs",
		edit{"engine/internal/server/broker/runner.go",
			"if err = unsettled.settle(); err != nil {", "if _ = unsettled; err != nil {"}),
	inRandomGroups("a partition is handed on before it is revoked",
		edit{"engine/internal/consumer/assignor/sticky.go", "if mustWait {", "if mustWait && false {"}),
	inRandomGroups("a revoked partition is never handed on",
		edit{"engine/internal/play/client/join.go",
			"m.JoinReason = event.JoinRevoked", `m.JoinReason = ""`}),
}

func inRandomGroups(name string, e edit) mutation {
	return mutation{name: "random groups: " + name, edits: []edit{e}, packages: scenarioTests,
		run: "TestRandomGroupsKeepTheInvariants"}
}
