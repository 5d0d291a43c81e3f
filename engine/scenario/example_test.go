package scenario_test

import (
	"fmt"
	"log"

	"kaenlog/engine/scenario"
)

// A producer loses an ack and retries. The broker recognises the batch, and stores it once.
func ExamplePlay() {
	session := scenario.Play([]byte(`
		producer till --idempotent
		send table3=tea --drop ack
		resend
		expect verdict=DUPLICATE log-end=1
	`), scenario.Options{})
	fmt.Print(session.Text())
	fmt.Println("exit status", session.Exit())
	// Output:
	// > producer till --idempotent
	//   producer  till starts with producer id 1000, acks=all
	//
	// > send table3=tea --drop ack
	//   producer  till sends batch 1: 1 record, seq 0..0, 77 bytes, acks=all
	//   broker    APPEND at offset 0: seq 0 is the next one expected
	//   window    [0..0]
	//   disk      77 bytes at position 0, synced; log end 1
	//   ack       dropped: the producer cannot tell what happened
	//
	// > resend
	//   producer  till resends batch 1: 1 record, seq 0..0, 77 bytes, acks=all
	//   broker    DUPLICATE: the window has seq 0..0 at offset 0; nothing is written
	//   ack       success, base offset 0
	//
	// > expect verdict=DUPLICATE log-end=1
	//   ok
	// exit status 0
}

// A failed expectation is an error with its place in the script, so a test can report it.
func ExampleSession_Errors() {
	const script = "config fsync=off\nsend tea\ncrash\nrestart\nexpect log=tea"
	for _, err := range scenario.Play([]byte(script), scenario.Options{}).Errors() {
		fmt.Printf("line %d, %s: %s\n", err.Line, err.Code, err.Message)
	}
	// Output:
	// line 5, expect: log: expected tea, got no records
}

// A session runs one command at a time, and ends with a partition's files in Kafka's format.
func ExampleNewSession() {
	session := scenario.NewSession(scenario.Options{})
	for _, line := range []string{"send tea rice", "send soup"} {
		if _, err := session.Run(line); err != nil {
			log.Fatal(err)
		}
	}
	files, err := session.Files()
	if err != nil {
		log.Fatal(err)
	}
	for _, f := range files {
		fmt.Println(f.Name, len(f.Data))
	}
	// Output:
	// 00000000000000000000.index 0
	// 00000000000000000000.log 154
	// 00000000000000000000.timeindex 0
	// 00000000000000000003.snapshot 10
}
