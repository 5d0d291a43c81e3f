// Package repairs checks the manual's "My broker does not start" against a real Kafka.
//
// Kafka writes the same log to every partition of a topic, and is stopped or killed. Each partition
// then gets one of the damages in damages_test.go, the manual's steps repair the data root, and
// Kafka starts on it. It must serve what the reports of the repairs predict.
//
// Without Java, the same steps repair the recorded files. Kafka's recorded answers apply only while
// the repaired bytes stay the same.
package repairs
