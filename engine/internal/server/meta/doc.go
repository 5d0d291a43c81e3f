// Package meta holds what Kafka's controller knows: the topics with their ids and settings, the
// leader, leader epoch and ISR of each partition, and the next producer id.
package meta
