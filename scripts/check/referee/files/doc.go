// Package files runs scripts on a partition, configured as klog serve does, and on Kafka's
// UnifiedLog and Cleaner. After each step it compares the results, the offsets, and the names,
// bytes and modification times of the segments' files.
//
// A script starts with its settings, such as "segment.bytes=300 cleanup.policy=compact". Each other
// line is a step. Times are milliseconds since the script began.
//
//	send PRODUCER RECORD...  append one batch
//	    PRODUCER             ID/EPOCH/SEQUENCE, or - for none
//	    RECORD               KEY:SIZE@TIME, where - is a null key, a null value or no timestamp
//	txn VERSION PRODUCER RECORD...
//	                         append a transactional batch, under transaction.version 1 or 2
//	commit MARKER, abort MARKER
//	    MARKER               ID/EPOCH/COORDINATOR-EPOCH
//	wait MS                  move the clock
//	roll, retain, expire     start a segment; apply retention; forget idle producers
//	compact [force]          run a pass if the log is dirty enough; with force, in any case
//	hold, advance, release   stop the high watermark; raise it by a batch; let it follow the log end
//	truncate OFFSET          truncate as a follower does
//	drop N                   truncate the last N batches, but none below the high watermark;
//	                         the indexes of the segment that it cuts are not compared again
//	delete OFFSET            DeleteRecords, at most up to the high watermark
//	read OFFSET              read one batch
//	fetch OFFSET BYTES       one read_committed fetch, with its aborted transactions
//	consume                  all that a read_committed consumer gets
//	search TIME              find the first record from that time on
//	restart                  stop cleanly, and open again
//	handover                 restart; Kafka takes over the directory that our engine wrote so far
//	takeover                 restart; our engine gets Kafka's snapshots in place of its own
//	kill                     stop without closing, and open again
//	tear N                   kill, and cut N bytes off the active segment before opening
//	flip BATCH POS           kill, and flip a bit of that batch of the active segment
//
// In a script with transactions it also compares the last stable offset, the producers, each new
// snapshot and the transaction indexes, and klog verify must pass each stopped log.
//
// To add a case, put a script into testdata/cases.txtar and record Kafka's answers.
package files
