package control

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
)

// switches rewrite the lines that a script already has.
var switches = []control{
	{
		name:        "idempotent",
		commands:    "producer",
		trace:       trace{param: "--idempotent"},
		option:      &option{isOn: hasIdempotentProducer, set: setIdempotent, comesFirst: true},
		kafkaOption: clientSwitch("--idempotent", "producer app", "enable.idempotence", hasIdempotence),
	},
	{
		name:     "fsync-setting",
		commands: "config",
		trace:    trace{param: "fsync"},
		setting: &setting{
			name:  "fsync",
			value: "off",
			isOn:  func(s meta.Settings) bool { return s.SyncsBeforeAck() },
		},
	},
	{
		name:     "small-segments",
		commands: "config",
		setting: &setting{
			name:  "segment.bytes",
			value: "200",
			isOn:  func(s meta.Settings) bool { return s.SegmentBytes < defaults.SegmentBytes },
		},
	},
	{
		name:     "snapshots",
		commands: "config",
		setting: &setting{
			name:  "snapshots",
			value: "off",
			isOn:  func(s meta.Settings) bool { return s.Snapshots },
		},
	},
	{
		name:     "fencing",
		commands: "config",
		setting: &setting{
			name:  "fencing",
			value: "off",
			isOn:  func(s meta.Settings) bool { return s.Fencing },
		},
	},
	{
		name:     "replicas",
		commands: "config",
		trace:    trace{param: "replicas"},
		setting: &setting{
			name:  "replicas",
			value: "3",
			isOn:  func(s meta.Settings) bool { return s.Replicas == 3 },
		},
	},
	{
		name:     "epochs",
		commands: "config",
		setting: &setting{
			name:  "truncation",
			value: "high-watermark",
			isOn:  func(s meta.Settings) bool { return !s.TruncateToHighWatermark },
		},
	},
	{
		name:     "round-robin",
		commands: "config",
		setting: &setting{
			name:  "partition.assignment.strategy",
			value: "roundrobin",
			isOn:  func(s meta.Settings) bool { return s.Consumers.Assignor == "roundrobin" },
		},
	},
	{
		name:     "cooperative",
		commands: "config",
		trace:    trace{param: "partition.assignment.strategy", value: "cooperative-sticky"},
		setting: &setting{
			name:  "partition.assignment.strategy",
			value: "cooperative-sticky",
			isOn:  func(s meta.Settings) bool { return s.Consumers.Assignor == "cooperative-sticky" },
		},
	},
	{
		name:        "consumer-protocol",
		commands:    "consumer",
		isKafkaOnly: true,
		trace:       trace{param: syntax.GroupProtocol, value: "consumer"},
		option:      &option{isOn: anyLine(usesConsumerProtocol), set: setConsumerProtocol},
	},
	{
		name:     "auto-commit",
		commands: "consumer",
		option:   &option{isOn: anyLine(autoCommits), set: setAutoCommit},
		kafkaOption: clientSwitch("--auto-commit", "consumer "+firstMember+" --group "+firstGroup,
			"enable.auto.commit", (*syntax.Command).AutoCommits),
	},
	{
		name:     "txn-v2",
		commands: "config",
		trace:    trace{param: "transaction.version"},
		places:   underTransactions,
		setting: &setting{
			name:  "transaction.version",
			value: "1",
			isOn:  func(s meta.Settings) bool { return s.Txns.Version == 2 },
		},
	},
	{
		name:     "read-committed",
		commands: "consumer",
		trace:    trace{param: "--isolation", value: readCommitted},
		places:   underTransactions,
		option:   &option{isOn: anyLine(readsCommitted), set: setReadCommitted},
	},
}
