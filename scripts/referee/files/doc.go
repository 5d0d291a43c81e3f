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
//	wait MS                  move the clock
//	roll, retain, expire     start a segment; apply retention; forget idle producers
//	compact [force]          run a pass if the log is dirty enough; with force, in any case
//	hold, advance, release   stop the high watermark; raise it by a batch; let it follow the log end
//	truncate OFFSET          truncate as a follower does
//	read OFFSET              read one batch
//	search TIME              find the first record from that time on
//	restart                  stop cleanly, and open again
//	handover                 restart; Kafka takes over the directory that our engine wrote so far
//	kill                     stop without closing, and open again
//	tear N                   kill, and cut N bytes off the active segment before opening
//	flip BATCH POS           kill, and flip a bit of that batch of the active segment
//
// To add a case, put a script into testdata/cases.txtar and record Kafka's answers.
package files
