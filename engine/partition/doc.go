// Package partition is one broker's log of one partition: its segments, its producers' windows and
// its high watermark. It knows nothing of requests, topics or replicas. The broker
// (engine/internal/server/broker) does, and takes each batch through three calls:
//
//	Append                validate, then under the partition's lock: judge the sequence
//	                      (package producer), assign offsets on a copy, write (package segment),
//	                      update the window
//	Flush                 one sync for all who wait, outside every lock
//	AdvanceHighWatermark  let readers see the batch
//
// The broker may skip Flush, and waits for the in-sync replicas before the last call. acks changes
// when and what it answers, never what is written. A program that uses the log by itself calls
// Produce, which makes all three calls.
//
//	produce.go, sync.go       the first two calls
//	read.go, lookup.go        reads below the high watermark
//	replica.go, truncate.go   what leaders and followers need: copying batches, and truncation
//	retention.go, compact.go  cleaning
//	producerstate.go          what is known about each producer, and its expiry
//	producers.go              snapshots of that
//	transactions.go           the rules for transactional batches and markers
//	txnstate.go, stable.go    open and aborted transactions; the last stable offset
//	txnrecovery.go            how they are rebuilt from snapshots, .txnindex files and the log
//
// Retain, Compact, TruncateTo and ResetTo remove records. They run one at a time, and only when
// they are called: the partition has no timer.
//
// # Failures
//
// A failed write or sync stops the partition. Those who wait get that error, and later appends get
// KAFKA_STORAGE_ERROR until it is opened again and recovered. A write that finds the disk full is
// only refused, so that retention can still free space.
//
// A failed sync is never retried, because the page cache may then treat bytes as clean that never
// reached the disk. A process that opened the partition again would build on bytes that a power cut
// can lose, so whatever was not durable is cut off before the error is returned. Package segment
// argues why no acknowledged batch is lost, and lists what that assumes of the disk.
package partition
