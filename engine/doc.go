// Package engine is the map of the packages below it; there is no code in it.
//
// To read the code, start with the course's page "Read the engine", site/content/en/engine.md. It
// follows a record through the main functions, and lists the files of each subject.
//
// # The folders
//
//	demo        the three demos; demo/golden holds what they print
//	wire        a Produce request and its response; wire/layout names their bytes
//	partition   one partition's log, with its producers and transactions
//	producer    the table that recognises a duplicate
//	segment     the files of a log, and their recovery
//	batch       a record batch; batch/codec compresses its records
//	vfs         the file system, on hackpadfs; vfs/crashfs knows what a power cut keeps
//
//	kerr        Kafka's error codes
//	trace       the events of a log and a broker
//	scenario    plays a script
//	kafkaapi    answers the requests of real clients
//
//	tool        the side tools and the command line
//	internal    the simulator, its text, and the broker's rules
//
// # One broker, two drivers
//
// Imports point to the right. The names in brackets are the folders of internal.
//
//	scenario → [play] run ─┬→ step ──┬→ client → sim ─┬→ [server] broker → partition → segment
//	                       └→ kafka ─┘                │
//	kafkaapi ─────────────────────────────────────────┘
//
// The broker owns topics, partitions and their replicas, producer ids, checkpoints, cleaning and
// the requests that wait. A driver supplies a clock, a disk and a transport. The packages of play
// simulate all three, for scenarios and demos. kafkaapi decodes the requests of real clients, for
// klog serve.
//
// Tests with real clients cover only what the drivers share. klog serve is a single broker, and
// sets broker.Config.AsKafka. Replication, elections, the lessons' simpler rules and the simulated
// clients never run over TCP; scripts/check/referee compares scenarios with Kafka instead.
//
// meta holds topics, settings and who leads each partition. replica makes a partition a leader or a
// follower. delay is the queue of waiting Produce and Fetch requests.
//
// # Two modes
//
// A scenario runs in one of two modes, which run chooses once. In package step, commands send,
// fetch, replicate and elect, and a message takes no time. The demos use it too. In package kafka,
// timers run the Java clients, the followers and the controller. Neither imports the other. Both
// build on sim, which has the clock, the disks and the nodes, and on client, which has what their
// producers and consumers share.
//
// Only Kafka mode uses two state machines of server. controller registers brokers and elects
// leaders. member is a broker's side of that: its registration, heartbeats, ISR proposals and
// controlled shutdown.
//
// # The write path
//
//	a frame
//	│ the driver                 decodes it into a request.Produce
//	│ broker.Broker.Produce      for each batch:
//	│   replica.CheckProduce     this broker leads, with enough replicas for acks=all
//	│   partition.AppendWith     one batch of magic 2, with a valid CRC and records
//	│   ┌ the partition's lock
//	│   │ producer.Table.Judge   append, duplicate, out of order or fenced
//	│   │ batch.Batch.Stamp      offsets and leader epoch, on a copy
//	│   │ segment.Log.Append     rolls if it must, writes, indexes
//	│   │ transactions.observe   opens or ends a transaction, if the batch is part of one
//	│   │ producer.Table.Update  the window of five batches
//	│   └
//	│                            then, for each batch:
//	│   partition.Flush          one fsync for all who wait, unless a setting defers it
//	│   the high watermark       rises to what every in-sync replica has
//	│ delay.Queue                acks=all waits here until it has passed the batches
//	▼ the driver                 encodes the response, or nothing for acks=0
//
// # The read path
//
// broker.Broker.Await keeps a fetch in the same queue until it has enough bytes or its time is up.
// broker.Broker.Read then reads below the high watermark. segment.Log.Fetch finds the segment by
// its base offset and a position by the sparse index, walks the headers to the batch, and checks
// the CRC of each batch that it returns. An index is a hint: what it points to is checked, and a
// wrong one costs time (segment/doc.go has the one exception).
//
// That is a scenario's read. For real clients, broker.Broker.Prepare follows Kafka's sizes, and
// kafkaapi sends a large response in pieces that it reads from a segment.Slice.
//
// # Recovery
//
// segment.Open scans the last segment for its end, its indexes and the producers' windows; after a
// clean stop, klog serve reads only its end. Open cuts nothing, and a torn tail makes the log
// refuse appends. segment.Log.TruncateTail cuts the file at the first batch that is incomplete or
// invalid. In klog serve, broker.Broker.OpenRoot uses the repair of klog recover, which also saves
// the tail. Both refuse if segment.CheckCut finds an intact batch after the damage, but scenarios
// and demos ask for Kafka's rule, which always cuts. segment/doc.go argues why a power cut loses
// nothing that was synced, and the tests in crashfs cut the power at every call to check it.
//
// # Cleaning and replication
//
// The broker applies each topic's cleanup policy. partition.Partition.Retain deletes whole
// segments, and Compact rewrites them: cleaner decides which records stay, and segment/swap.go
// replaces the files. Followers fetch from their leader; step or kafka carries those fetches. In
// step mode a script elects the leaders. In Kafka mode controller does, and brokers learn of it by
// messages.
//
// # Consumer groups
//
// group is the coordinator as a state machine: members join, get their assignment and commit.
// broker/groups.go runs it, appends its records to __consumer_offsets, and answers once they are
// synced. The members are real clients or simulated ones, whose leader uses assignor.
//
// # Transactions
//
// txn is their coordinator, a state machine whose records go to __transaction_state. It ends a
// transaction with a marker in each partition, through partition.Partition.AppendMarker. A
// partition follows the open ones in its producer state, and lists the aborted ones in txnindex. A
// read_committed fetch stops at the last stable offset, and gets that list with its records: the
// client drops the aborted ones.
//
// # Scenarios
//
// syntax parses a script, and a run.Session executes its commands. What happens is reported as the
// values of package event. The session applies each to view/model, which keeps the logs, the groups
// and each record's fate. Expectations and views only read that model. view/transcript writes the
// text. view/story writes the messages and state changes that a page draws, for scenarios and demos
// alike. In Kafka mode, view/report picks the news out of the events for both. scenario is the
// public API over them.
//
// # The tools
//
// Each tool has one folder in tool, with its own internal packages.
//
// tool/audit asks whether settings can lose data. It reads them with scan and settings, and search
// plays scripts of faults until the model shows a problem. judge turns those verdicts into the
// answer.
//
// tool/workshop searches for faults that break a learner's own program: see its internal/judge.
//
// tool/inspect checks, repairs and salvages log directories, including Kafka's.
//
// tool/cli is the command line over the demos, scenario and inspect, and tool/democli is its part
// for the demos alone. tool/internal/experiment has the lessons' experiments on resending a batch
// and on cutting a log.
//
// # What other programs may import
//
// partition, batch, vfs, scenario, kafkaapi, demo, kerr and trace are supported, with the types
// that they expose. The other packages may change in any release, also those in a supported
// package's folder. Outside the engine, scripts/kafkatest is supported too.
//
// No program that prints a demo may import demo/golden.
//
// # What is not here
//
// There is no consensus protocol. The engine has no clock, random source or file system of its own:
// all three are given to it.
package engine
