// Package wire sends the same requests to Kafka and to the broker of klog serve, and compares the
// responses field by field.
//
// A case is a script in the table in wire_test.go. It sends labelled requests through a
// client, and must not depend on the responses. kept_test.go lists the differences that stay.
package wire
