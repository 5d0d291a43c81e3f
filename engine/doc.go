// Package engine is the map of the packages below it; there is no code in it.
//
// # One broker, two drivers
//
// Imports point to the right. The names in brackets are the folders of internal.
//
//	scenario, demo → [play] sim ──┐   [server]
//	                              ├→ broker → meta, replica, delay → partition → segment
//	kafkaapi ─────────────────────┘
//
// The broker has every rule: it owns topics, partitions and their replicas, producer ids,
// checkpoints, cleaning and the requests that wait. A driver supplies a clock, a disk and a
// transport. sim simulates all three, for scenarios and demos. kafkaapi decodes the requests of
// real clients, for klog serve. So what real clients prove over TCP is what the page runs.
//
// meta holds topics, settings and who leads each partition. replica makes a partition a leader or a
// follower. delay is the one queue of waiting requests.
//
// # The write path
//
//	a frame
//	│ the driver                 decodes it into a request.Produce
//	│ broker.Broker.Produce      for each batch:
//	│   replica.CheckProduce     this broker leads, with enough replicas for acks=all
//	│   partition.AppendWith     one batch of magic 2, with a valid CRC and records
//	│   ┌ the partition's lock
//	│   │ producer.Table.Judge   APPEND, DUPLICATE or OUT_OF_ORDER_SEQUENCE_NUMBER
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
// segment.Open scans the last segment for its end, its indexes and the producers' windows. It cuts
// nothing, and a torn tail makes the log refuse appends. segment.Log.TruncateTail cuts the file at
// the first batch that is incomplete or invalid. A script does that with restart, and klog serve in
// broker.Broker.OpenRoot. segment/doc.go argues why a power cut loses nothing that was
// acknowledged, and the tests in crashfs cut the power at every call to check it.
//
// # Cleaning and replication
//
// The broker applies each topic's cleanup policy. partition.Partition.Retain deletes whole
// segments, and Compact rewrites them: cleaner decides which records stay, and segment/swap.go
// replaces the files. Followers fetch from their leader; sim carries those fetches, and a script is
// the controller.
//
// # Consumer groups
//
// group is the coordinator as a state machine: members join, get their assignment and commit.
// broker/coordinator.go appends its records to __consumer_offsets, and answers once they are
// synced. The members are real clients or, in a scenario, sim's, whose leader uses assignor.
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
// syntax parses a script, and scenario runs it on sim and writes the transcript. story turns sim's
// events into the messages and state changes that a page draws, for scenarios and demos alike.
//
// # Which file to read first
//
//  1. batch/doc.go, batch/layout.go: the record batch, byte by byte
//  2. wire/doc.go, wire/frame.go: frame, header, Produce request and response
//  3. vfs/vfs.go: what a file system must do, and what survives a crash
//  4. segment/doc.go, then log.go, open.go, read.go, recover.go
//  5. producer/window.go, producer/table.go: the window and the verdicts
//  6. partition/doc.go, then produce.go, sync.go
//  7. internal/server/broker/broker.go, then produce.go, fetch.go
//  8. internal/play/sim/cluster.go and kafkaapi/dispatch.go: the two drivers
//  9. scenario/scenario.go, demo/produce.go: what users and lessons do with the simulator
//
// # The other packages
//
// kerr has Kafka's error codes, and trace the events of a run. crashfs is a file system that knows
// what a power cut keeps. inspect checks, repairs and salvages log directories, including Kafka's,
// and codec compresses and decompresses records. cli is the command line over the demos, scenario
// and inspect. demo/golden holds what the demos print; no program that prints may import it.
//
// picture, power, resend and cut draw or run single experiments of the course. They are frozen:
// they keep working, and new code does not use them.
//
// # What is not here
//
// There is no consensus protocol. The engine has no clock, random source or file system of its own:
// all three are given to it.
package engine
