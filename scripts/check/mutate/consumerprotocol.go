package main

// consumerProtocolMutations break the coordinator of the consumer protocol.
var consumerProtocolMutations = []mutation{
	inGroupPackage("a partition is handed on while it is being revoked", "consumergroup.go",
		"count(cg.owners, n, m.Revoking...)", ""),
	inGroupPackage("a join that a crash has cut short gets no target", "consumerrecords.go",
		"g.consumers.unverified = true", ""),
	inGroupPackage("a change of protocol loses the offsets at a restart", "records.go",
		"if len(g.offsets)+len(g.uncommitted) == 0 {", "if true {"),
}

func inGroupPackage(name, file, from, to string) mutation {
	const dir = "engine/internal/server/group"
	return mutation{name: "consumer protocol: " + name, edits: []edit{{dir + "/" + file, from, to}},
		packages: []string{"./" + dir}}
}
