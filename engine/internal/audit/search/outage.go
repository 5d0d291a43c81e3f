package search

// outage stops some brokers for good, and returns a finding if writes then fail.
func (s *setup) outage(brokers int) (*Finding, error) {
	t := s.newTrial()
	if t.start(history{}, false); t.err != nil {
		return nil, t.err
	}
	for _, b := range t.model.Brokers[:brokers] {
		t.do("stop " + b.Name)
		t.wait(second)
	}
	script := ""
	for range 2 { // the first may fail only because the producer knows the old leader
		t.send(1)
		t.waitUntil(t.isAnswered)
		records := t.model.Records()
		switch last := records[len(records)-1]; {
		case t.err != nil || last.Acknowledged():
			return nil, t.err
		case script != "":
		case last.Failed():
			script = t.script() + "expect failed=" + string(last.Value) + "\n"
		default:
			script = t.script() + "expect error=PENDING\n"
		}
	}
	return &Finding{Script: script, Story: s.Language.Say(
		"With {0} of {1:replica} left, no write is acknowledged.",
		"เมื่อเหลือ replica {0} จาก {1} ตัว จะไม่มีการเขียนที่ได้ ack อีก",
		len(t.model.Brokers)-brokers, len(t.model.Brokers))}, nil
}
