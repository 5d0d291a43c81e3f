// Package cluster plays Kafka-mode scripts on a real cluster, with Java's producer and consumer,
// and compares what happened there with our engine.
//
// testdata/NAME.txt records each of Kafka's attempts at NAME.klog. A key that starts with a number
// belongs to that line of the script:
//
//	attempt = 1
//	pause for the start of node 0 = 4210ms
//	9 expect leader=B = B
//	9 expect slowest-ack=2s..5s = 3012ms
//	9 read --topic orders --partition 1 slowest-ack = 2840ms
//	log till WARN Sender.completeBatch:680 NOT_LEADER_OR_FOLLOWER = 3
//
// A log fact counts a client's warnings or errors from one place in Kafka's source. For a describe
// command, a recording has each line that Kafka's tool printed, normalized.
//
// testdata/course has the same for the course's scenarios in Kafka mode, and for its incidents.
// scripts/check/referee/README.md#the-cluster-suite says what a script may use.
package cluster
