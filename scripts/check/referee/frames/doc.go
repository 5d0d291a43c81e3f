// Package frames compares the scenario command request with Kafka. Both get an edited Produce frame
// on a new connection, and must append it, answer it, wait or close the connection alike.
//
// cases_test.go has the frames and their edits. kept_test.go lists the differences that stay, each
// with the note on Kafka that the command must then get.
package frames
