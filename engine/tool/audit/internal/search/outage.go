package search

// playOutage stops some brokers for good, and sets outageScript if writes then fail.
func (t *trial) playOutage(brokers int) {
	for _, b := range t.model.Brokers[:min(brokers, len(t.model.Brokers))] {
		t.do("stop " + b.Name)
		t.wait(second)
	}
	script := ""
	for range 2 { // the first may fail only because the producer knows the old leader
		t.send(1)
		t.waitUntil(t.isAnswered)
		last := t.lastRecord()
		switch {
		case t.err != nil || last.Acknowledged():
			return
		case script != "":
		case last.Failed():
			script = t.script() + "expect failed=" + string(last.Value) + "\n"
		default:
			script = t.script() + "expect error=PENDING\n"
		}
	}
	t.outageScript = script
}
