// Package tools runs Kafka's own command-line tools against Kafka and against klog serve, and
// compares what they print. It needs Java for both sides, so only make test-kafka runs it.
//
// Each line of testdata/session.txt is a command without its --bootstrap-server, and they run in
// order on one broker. Text after " < " is the standard input, in which "|" ends a line. The
// arguments may name the other files in testdata; NODE is the broker's id, and DIR its data
// directory. "join GROUP TOPIC" starts a consumer that stays in its group until "leave"; the
// words of memberOptions may follow.
// "begin ID TOPIC VALUE…" writes in a transaction, which is open until "commit ID" or "abort ID".
package tools
