package control

import (
	"slices"
	"strings"
	"testing"
)

func TestAnOutlineHasTheControlsThatAScriptUses(t *testing.T) {
	for _, c := range []struct{ script, used, unused string }{
		{"", "", "record send settings"},
		{"send tea --drop ack", "record send drop-ack", "drop-request retry"},
		{"\t SEND   tea\t--DROP=Ack\r\n> Crash", "send drop-ack crash", "restart"},
		{"send tea # --drop ack\n# crash", "send", "drop-ack crash"},
		{`send "a # b" --drop ack`, "drop-ack", ""},
		{`send "--drop ack" "\ncrash " crash`, "send", "drop-ack crash"},
		{`send --json {"note": "--drop ack"}`, "send", "drop-ack"},
		{"config fencing=on\nsend fsync=off replicas=3", "fencing", "fsync-setting replicas"},
		{"config min.insync.replicas=1 FSYNC=off", "fsync-setting", "replicas"},
		{"topic t\nsend partitions=2", "", "add-partition"},
		{"send read_committed\nfetch 0", "fetch", "fetch-committed"},
		{"txn begin\nsend txn commit", "begin", "txn-commit"},
		{"txn commit --from till --delay", "txn-commit delay-commit", "crash-commit txn-abort"},
		{"txn commit\ntxn abort --delay", "txn-abort", "delay-commit"},
		{"consumer k --group g", "consumer", "add-member"},
		{"send tea --drpo ack", "send", "drop-ack"},
	} {
		got := OutlineOf(c.script).Controls
		for name := range strings.FieldsSeq(c.used) {
			if !slices.Contains(got, name) {
				t.Errorf("%q uses %s, but its outline has only %v", c.script, name, got)
			}
		}
		for name := range strings.FieldsSeq(c.unused) {
			if slices.Contains(got, name) {
				t.Errorf("%q does not use %s, but its outline says so", c.script, name)
			}
		}
	}
}

func TestAnOutlineHasTheModeCommandsAndClients(t *testing.T) {
	for _, c := range []struct{ script, mode, commands, clients string }{
		{"# config mode=kafka\n\n", "", "", ""},
		{"send mode=kafka producer till", "step", "send", ""},
		{"CONFIG Mode=Kafka\nProducer \"till\"", "kafka", "config,producer", "till"},
		{"consumer --group=cooks k1\n  expect log=", "step", "consumer,expect", "k1,cooks"},
		{"config mode=kafka\nsned tea\nproducer", "", "config,,producer", ""},
	} {
		o := OutlineOf(c.script)
		got := []string{o.Mode, strings.Join(o.Commands, ","), strings.Join(o.Clients, ",")}
		want := []string{c.mode, c.commands, c.clients}
		if !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", c.script, got, want)
		}
	}
}
