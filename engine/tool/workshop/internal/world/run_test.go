package world

import (
	"bytes"
	"strings"
	"testing"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/workshop/internal/program"
)

var (
	batches = []Batch{{Producer: 1, Count: 2}, {Producer: 2, Count: 1},
		{Producer: 1, Sequence: 2, Count: 1}, {Producer: 1, Sequence: 3, Count: 1}}
	orders = []Order{{ID: 17}, {ID: 12}, {ID: 14}, {ID: 21}}

	broker = &Setup{
		Uses:    []string{"network", "log"},
		Faults:  []FaultKind{Crash, PowerCut, LostRequest, LostAck},
		Batches: batches,
	}
	file = &Setup{
		Uses:    []string{"file", "uint32", "crc32c"},
		Faults:  []FaultKind{Cut, Zeros, Flip},
		Batches: batches, IsLastCompacted: true,
	}
	app = &Setup{
		Uses:   []string{"consumer", "kitchen", "cooks", "db", "bank", "producer"},
		Faults: []FaultKind{Crash, Freeze, Timeout, Outage, LongOutage, Overtake},
		Orders: orders, GapAfter: 2,
		IsGoalMet: func(*Run) bool { return true },
	}
)

func compile(t *testing.T, setup *Setup, source string) *program.Program {
	t.Helper()
	p, mistake := program.Compile([]byte(source), setup.Scope(), narration.Language{})
	if mistake != nil {
		t.Fatal(mistake)
	}
	return p
}

func replay(t *testing.T, setup *Setup, source string, faults ...Fault) *Run {
	t.Helper()
	r, err := Replay(setup, compile(t, setup, source), faults)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const (
	offsets    = "def poll(): print([r.offset for r in consumer.poll()])\n"
	drain      = "consumer.seek(5)\nwhile True:\n  consumer.poll()\n  print('.')\n  "
	firstOrder = "o = consumer.poll()[0].order\n"
	appendOne  = "print(len(log.batches()))\nlog.append(network.receive())\nlog.sync()"
	ackAll     = "while True:\n  b = network.receive()\n  print(b.producer * 10 + b.sequence)\n" +
		"  network.ack(b, 0)"
)

func TestWhatAProgramSees(t *testing.T) {
	for _, c := range []struct {
		name   string
		setup  *Setup
		source string
		faults []Fault
		prints string
	}{
		{"a crash keeps the page cache", broker, appendOne, []Fault{{Crash, 4, 0}}, "0 1"},
		{"a power cut loses it", broker, appendOne, []Fault{{PowerCut, 4, 0}}, "0 0"},
		{"a restart does not sync it", broker, appendOne,
			[]Fault{{Crash, 4, 0}, {PowerCut, 6, 0}}, "0 1 0"},
		{"lost requests come in the next round", broker, ackAll,
			[]Fault{{LostRequest, 1, 0}, {LostRequest, 1, 1}}, "12 13 10 20"},
		{"a restart begins a new round", broker, ackAll,
			[]Fault{{LostAck, 2, 0}, {Crash, 5, 0}}, "10 20 10 12 13"},

		{"a poll skips the marker", app, offsets + "poll()\npoll()\npoll()", nil, "[0, 1, 3] [4] []"},
		{"a commit leaves the position alone", app,
			offsets + "poll()\nconsumer.commit(1)\npoll()", nil, "[0, 1, 3] [4]"},
		{"a restart begins at the commit", app, offsets + "poll()\nconsumer.commit(3)\npoll()",
			[]Fault{{Crash, 3, 0}}, "[0, 1, 3] [3, 4] []"},
		{"a seek works before the first poll", app, offsets + "consumer.seek(2)\npoll()", nil, "[3, 4]"},
		{"a seek beyond the log starts over", app, offsets + "consumer.seek(9)\npoll()",
			nil, "[0, 1, 3]"},
		{"a frozen copy cannot commit until it polls", app,
			offsets + "print(consumer.commit(3), consumer.commit(4))\npoll()\nprint(consumer.commit(4))",
			[]Fault{{Freeze, 1, 0}}, "True True [0, 1, 3] True False False [4] True"},
		{"a later order overtakes", app,
			"[cooks.start(r) for r in consumer.poll()]\nprint(cooks.wait().offset, cooks.wait().offset)",
			[]Fault{{Overtake, 5, 2}}, "3 0"},

		{"the third empty poll ends the run", app, drain + "pass", nil, ". ."},
		{"exit keeps the count of empty polls", app, drain + "exit()", nil, ". ."},
		{"a crash resets it", app, drain + "pass", []Fault{{Crash, 4, 0}}, ". . . ."},
		{"a freeze alone does not", app, "consumer.commit(5)\n" + drain + "pass",
			[]Fault{{Freeze, 5, 0}}, ". . . ."},
		{"only a new commit resets it", app, drain + "consumer.commit()", nil, ". . ."},
		{"only a new value resets it", app, drain + "db.put('t', 1, [2])", nil, ". . ."},
		{"a rollback does not reset it", app,
			drain + "db.begin(); db.add('t', 1, 1); db.rollback()", nil, ". ."},

		{"an outage lasts ten calls", app,
			firstOrder + "print([bank.charge(o) for _ in range(12)].index(True))",
			[]Fault{{Outage, 2, 0}}, "10"},
		{"a send can time out before its effect", app,
			offsets + firstOrder + "print(producer.send('orders', o))\npoll()",
			[]Fault{{Timeout, 2, beforeEffect}}, "False [4]"},
		{"or after it", app, offsets + firstOrder + "print(producer.send('orders', o))\npoll()",
			[]Fault{{Timeout, 2, afterEffect}}, "False [4, 5]"},

		{"the database stores and returns copies", app,
			"v = {1: ([], set())}\ndb.put('t', 1, v)\nv[1][0].append(1)\ndb.get('t', 1)[1][1].add(2)\n" +
				"db.values('t')[0].clear()\nprint(db.get('t', 1))", nil, "{1: ([], set())}"},
		{"values keep the order of insertion", app,
			"[db.add('t', k, k) for k in (3, 1, 2, 3)]\ndb.delete('t', 1)\ndb.put('t', 1, 0)\n" +
				"print(db.values('t'))", nil, "[6, 2, 0]"},
		{"a crash rolls back only the transaction", app,
			"db.add('t', 1, 1)\ndb.begin()\ndb.add('t', 1, 10)\nprint(db.get('t', 1))\ndb.commit()",
			[]Fault{{Crash, 5, 0}}, "11 12"},

		{"the helpers agree with RFC 3720", file,
			"print(crc32c([0] * 32) == uint32([9, 0x8a, 0x91, 0x36, 0xaa], 1))", nil, "True"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := replay(t, c.setup, c.source, c.faults...)
			var prints []string
			for _, e := range r.Events {
				if e.Kind == PrintEvent {
					prints = append(prints, e.Text)
				}
			}
			if got := strings.Join(prints, " "); got != c.prints || !r.HasEndedNormally() {
				t.Errorf("got %q, want %q; stopped by %v", got, c.prints, r.Stop)
			}
		})
	}
}

func TestAWrongCallIsAnErrorAtItsLine(t *testing.T) {
	for source, want := range map[string]string{
		"kitchen.cook(consumer.poll()[0])":       "Use record.order",
		"kitchen.cook(o.id)":                     "the order itself, but got 17",
		"consumer.poll(1.0)":                     "takes no arguments",
		"db.get('t', 1, 0)":                      "do not match db.get(table, key)",
		"consumer.commit(-1)":                    "from 0 up",
		"consumer.seek(1 << 64)":                 "more than 64 bits",
		"consumer.comit()":                       "Did you mean .commit?",
		"o.amount":                               "It has: .customer, .id, .price",
		"o['id']":                                "with a dot",
		"db.put('t', [], 1)":                     "A list cannot be a key",
		"db.put('t', 1, [lambda: o])":            "type function",
		"x = []; x.append(x); db.put('t', 1, x)": "contains itself",
		"db.put('t', 1, o); db.add('t', 1, 1)":   "has order 17",
		"db.begin(); db.begin()":                 "still open",
		"producer.send('a b', o)":                "refuses the topic name",

		"[producer.send(str(i), o) for i in range(9)]": "at most 8 topics",
		"x = []; x.append(x); kitchen.cook(x)":         "but got list …",
	} {
		r := replay(t, app, firstOrder+source)
		if r.Ending != Failed || r.Stop.Line != 2 || !strings.Contains(r.Stop.Message, want) {
			t.Errorf("%s: got %#v, want %q", source, r.Stop, want)
		}
	}
}

func TestEachFaultHasAPlaceOfItsOwn(t *testing.T) {
	source := firstOrder + "db.begin()\nbank.charge(o)\ndb.commit()"
	for _, first := range replay(t, app, source).Next {
		if first.Kind == Freeze && first.Call > 2 {
			t.Errorf("%v strikes in a transaction", first)
		}
		seen := map[Fault]bool{first: true}
		for _, second := range replay(t, app, source, first).Next {
			phrases := replay(t, app, source, first, second).FaultPhrases()
			if seen[second] || len(phrases) != 2 {
				t.Errorf("%v after %v: %q", second, first, phrases)
			}
			seen[second] = true
		}
	}
	if _, err := Play(app, compile(t, app, source), []Fault{{Crash, 99, 0}}); err == nil {
		t.Error("a fault that never strikes is accepted")
	}
}

func TestTheEnginesRecoveryStopsAtTheFirstDamagedBatch(t *testing.T) {
	faults := replay(t, file, "").Next
	const size = 228 + 61
	if want := 3*size - 4*13; len(faults) != want { // no CRC covers 13 bytes of each batch
		t.Errorf("%d faults, want %d", len(faults), want)
	}
	for _, fault := range faults {
		f := replay(t, file, "", fault).File
		data := make([]byte, f.Size)
		if _, err := f.handle.ReadAt(data, 0); err != nil {
			t.Fatal(err)
		}
		scanner := segment.NewScanner(bytes.NewReader(data), int64(len(data)), 0)
		for i, b := range f.Batches {
			if isAccepted := scanner.Next(); isAccepted == b.IsDamaged {
				t.Errorf("%v: batch %d is damaged: %v, but the engine disagrees", fault, i+1, b.IsDamaged)
			}
			if b.IsDamaged {
				break
			}
		}
	}
}
