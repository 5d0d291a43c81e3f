package main

const (
	txnDir      = "engine/internal/server/txn/"
	markersFile = "engine/internal/server/broker/markers.go"
)

// transactionMutations break atomicity. The property test of transactions must notice the first
// ones by itself.
var transactionMutations = []mutation{
	inRandomTransactions("a late commit ends the next transaction under version 2",
		edit{txnDir + "end.go", "behind == 1 && ended:", "behind == 1:"}),
	inRandomTransactions("a restart forgets a transaction's partitions",
		edit{txnDir + "records.go", "d.Partitions = sorted(d.Partitions)",
			"d.Partitions = d.Partitions[:min(len(d.Partitions), 1)]"}),
	inRandomTransactions("an aborted transaction's offsets count",
		edit{"engine/internal/server/group/pending.go", "ok && commit && ", "ok && "}),
	{
		name: "a marker is less durable than the record that completes its transaction",
		edits: []edit{{markersFile, "if p != nil && mustSync {",
			"if p != nil && mustSync && false {"}},
		packages: []string{"./engine/internal/server/broker"},
		run:      "AMarkerIsSynced",
	},
	{
		name: "a start leaves a prepared transaction without its markers",
		edits: []edit{{"engine/internal/server/broker/transactions.go",
			"\t\tc.retryAfter(0)\n", ""}},
		packages: powerCuts,
		run:      "WholeOrAbsent",
	},
	{
		name: "a snapshot is written before the transaction index is synced",
		edits: []edit{{"engine/partition/producers.go",
			"if err := p.saveAborted(); oserr.", "if err := error(nil); oserr."}},
		packages: powerCuts,
		run:      "Marker|Txn",
	},
	{
		name: "a transaction is stable before its marker is replicated",
		edits: []edit{{"engine/partition/stable.go",
			"return e.marker < p.published", "return e.marker <= p.published"}},
		packages: []string{"./engine/partition"},
	},
}

func inRandomTransactions(name string, e edit) mutation {
	return mutation{name: "random transactions: " + name, edits: []edit{e}, packages: scenarioTests,
		run: "TestRandomTransactionsKeepTheInvariants"}
}
