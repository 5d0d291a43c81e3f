package audit

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// The sentences for source code, which is at best safe as written.

func (r *report) isLossAsWritten() bool {
	return r.outcome(search.Lost).Group == judge.AsWritten ||
		r.outcome(search.Skipped).Group == judge.AsWritten
}

// realAnswer says why source code does not pass, and then how to see the values in effect.
func (r *report) realAnswer() (all []string) {
	for _, o := range r.group(judge.AsWritten) {
		for _, w := range o.Written {
			if way := r.wayToValuesInEffect(w.Part); !slices.Contains(all, way) {
				all = append(all, way)
			}
		}
	}
	if all == nil {
		return nil
	}
	return slices.Insert(all, 0, r.Language.Say(
		"Any function may change a setting, so source code cannot show the values in effect.",
		"function ไหนก็เปลี่ยน setting ได้ source code จึงยืนยันไม่ได้ว่าค่าไหนมีผลจริง"))
}

func (r *report) wayToValuesInEffect(p *settings.Part) string {
	say := r.Language.Say
	switch {
	case p.Side == scan.Topic:
		return say("For a real answer, check the output of kafka-topics --describe instead of the code.",
			"ถ้าต้องการคำตอบที่แน่นอน ให้ตรวจผลของ kafka-topics --describe แทน code")
	case p.IsJava():
		heading := "ProducerConfig values:"
		if p.Side == scan.Consumer {
			heading = "ConsumerConfig values:"
		}
		return say(`For a real answer, check the client's log instead of the code. At level INFO, it `+
			`lists its settings under "{0}" when it starts.`,
			`ถ้าต้องการคำตอบที่แน่นอน ให้ตรวจ log ของ client แทน code เมื่อเปิดระดับ INFO `+
				`client จะแสดง setting ใต้ "{0}" ตอน start`, heading)
	case p.Client() == settings.Librdkafka:
		return say(`For a real answer, check the client's log instead of the code. With debug=conf, `+
			`it lists its settings under "Client configuration:" when it starts.`,
			`ถ้าต้องการคำตอบที่แน่นอน ให้ตรวจ log ของ client แทน code เมื่อตั้ง debug=conf `+
				`client จะแสดง setting ใต้ "Client configuration:" ตอน start`)
	}
	return say("We cannot read this client's log ({0}). For a real answer, print the options that "+
		"it gets at run time, and compare them with the values that we read.",
		"เราอ่าน log ของ client นี้ ({0}) ไม่ได้ ถ้าต้องการคำตอบที่แน่นอน ให้ print option "+
			"ที่ client ได้รับตอนรัน แล้วเทียบกับค่าที่เราอ่านได้", p.ClientTitle())
}
