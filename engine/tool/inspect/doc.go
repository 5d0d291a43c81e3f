// Package inspect checks and repairs log directories written by Kafka or by this engine. Files
// are streamed, so memory depends only on the number of transactional producers and, in a
// repair, on the size of the transaction index entries that it rebuilds.
//
//	Walk        reports a file or a partition directory to a Visitor; dump and verify use it
//	ListRoot    lists the partitions and files of a data root
//	Repair      truncates one segment's damaged tail, in place, and saves that tail
//	Salvage     copies all intact batches to a new directory
//	AcceptLoss  gives the missing partitions of a data root of klog serve an empty log
//
// A file's name selects its format. A file that is named directly and has an unknown name is
// read as a segment, whose base offset comes from its first batch.
//
// A fault is data that does not decode or that contradicts the log, or an index that Kafka trusts
// and that lacks entries. Everything else is a note or a gap: preallocated zeros, missing offsets,
// leftover files, and a valid CRC over a format that is not decoded.
package inspect
