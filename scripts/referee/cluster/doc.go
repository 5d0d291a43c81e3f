// Package cluster plays Kafka-mode scripts on a real cluster, with Java's producer and consumer,
// and evaluates their expectations against what happened there. Our engine must meet them too.
//
// testdata/NAME.txt records Kafka's value for each expectation of NAME.klog, after its line:
//
//	9 expect leader=B = B
//	9 expect slowest-ack=2s..5s = 2s..5s
//
// testdata/course has the same for the course's scenarios in Kafka mode, and for its incidents.
// For a describe command, a recording has each line that Kafka's tool printed, normalized.
//
// A value that meets its expectation is spelt as in the script, so that every run gives the same
// recording. site/docs/real-kafka.md#the-cluster-suite says what a script may use.
package cluster
