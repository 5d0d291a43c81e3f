package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/wire"
)

// This file has what only a demo's story needs. A demo's records all look alike, so the story calls
// them what the demo's output does.

// BatchName is what a demo calls a batch. A part that is empty stands for the batch's sequence
// numbers.
type BatchName struct {
	InSentence narration.Message
	InPicture  narration.Message // on its messages, and on each of its cells

	isTakenOver bool // so a batch without sequence numbers is called by the number that resend takes
}

// demoBatch is a BatchName in the story's language, for one batch.
type demoBatch struct {
	name      string
	label     string
	sequences string // "" without a producer id
}

// NameBatches sets what the story calls the new batches from now on.
func (s *Story) NameBatches(name BatchName) { s.namer.given = &name }

// BeginDemo comes before the events of a demo that a scenario takes over. The Story may be nil.
func (s *Story) BeginDemo() {
	if s != nil {
		s.NameBatches(BatchName{isTakenOver: true})
	}
}

// EndDemo makes the demo's events a part of the setup, and adds one entry in their place. Later
// records have their usual names. The Story may be nil.
func (s *Story) EndDemo(name, section string) {
	if !s.hasRoom() {
		return
	}
	s.namer.given = nil
	s.cluster.logs.settle()
	setup := s.timeline.mergeIntoSetup()
	s.timeline.clearCauses()
	p := s.cluster.model.Producer("")
	app := s.actors.find(event.Actor{Role: event.ProducerRole, Name: p.Name})
	s.cluster.producerRows.setID(setup, app, p.ID) // it may have sent no batch yet

	e := s.timeline.add("setup", s.actors.broker(0))
	e.label = "demo"
	e.text = s.words.say(
		"The {0} demo has run to the end of its section {1}, and this is its broker.",
		"demo {0} รันจนจบหัวข้อ {1} แล้ว และนี่คือ broker ที่ demo ทิ้งไว้",
		name, section)
}

// nameAsGiven names a record of a demo.
func (n *recordNamer) nameAsGiven(r *record) {
	b := &demoBatch{}
	own := ""
	if by := r.Batch.Producer; by.ID >= 0 {
		b.sequences = sequences(by.BaseSequence, r.Batch.LastSequence())
		own = sequences(r.sequence(), r.sequence())
	}
	name := n.words.Format(n.given.InSentence)
	label := n.words.Format(n.given.InPicture)
	if n.given.isTakenOver && own == "" {
		name = "batch " + itoa(int64(r.Batch.Send))
		label = name
	}
	b.name = cmp.Or(name, b.sequences)
	b.label = cmp.Or(label, b.sequences)
	r.demo = b
	r.name = cmp.Or(label, own)
	r.short = r.name
}

// demoBatchOf returns the name of the records if they are one batch of a demo, and otherwise nil.
func demoBatchOf(all []*record) *demoBatch {
	if len(all) == 0 || all[0].Batch != all[len(all)-1].Batch {
		return nil
	}
	return all[0].demo
}

// isCalledBySequences reports whether the name of some records is their sequence numbers.
func isCalledBySequences(all []*record) bool {
	b := demoBatchOf(all)
	return b != nil && b.name == b.sequences
}

// namesBesideSequences is names for a sentence that also gives the records' sequence numbers.
func (w wording) namesBesideSequences(all []*record) string {
	if isCalledBySequences(all) {
		return w.say("the batch", "batch")
	}
	return w.names(all)
}

// subject returns the name of some records for the start of a sentence, and the English verb that
// agrees with it.
func (w wording) subject(all []*record) (name any, verb string) {
	if b := demoBatchOf(all); b != nil {
		return title(b.name), "is"
	}
	return w.names(all), plural(len(all), "is", "are")
}

// EndSection is EndStep for a section of a demo, which a reader watches from its start to its end.
func (s *Story) EndSection() {
	weighSection(s.timeline.pending)
	s.EndStep()
}

// weighSection makes news of what a section's output mentions: a stop, and each request that is
// sent in another way than the one before it. The last news is the section's result, and the only
// one that is still true of the log at its end. So it becomes the key entry.
func weighSection(section []*entry) {
	resolveWeights(section)
	var result *entry
	heaviest := action
	manner := ""
	for _, e := range section {
		if e.kind == "stop" || e.manner != "" && e.manner != manner {
			e.weight = max(e.weight, detail)
		}
		manner = cmp.Or(e.manner, manner)
		if e.weight > routine {
			result = e
			heaviest = max(heaviest, e.weight)
		}
	}
	if result != nil {
		result.weight = heaviest
	}
}

// badFrame describes a frame whose length is wrong, and adds the entry of its refusal.
func (n *producerNarrator) badFrame(e *entry, r event.Produce) {
	claimed := int64(r.ClaimedSize)
	e.label = n.words.say("length {0}", "ยาว {0}", claimed)
	e.weight = detail
	e.text = n.words.say(
		"{0} sends {1} a frame that claims to have {2:byte}.",
		"{0} ส่ง frame ที่อ้างว่ายาว {2} byte ไปที่ {1}",
		e.from.title, e.to.title, claimed)

	refusal := n.timeline.add("refuse", e.to)
	refusal.cause = e
	if claimed > wire.MaxFrameBytes {
		refusal.label = n.words.say("too long", "ยาวเกิน")
		refusal.text = n.words.say(
			"{0} allows at most {1} bytes, so it refuses the frame and closes the connection.",
			"{0} รับได้ไม่เกิน {1} byte จึงปฏิเสธ frame นี้และปิด connection",
			e.to.title, wire.MaxFrameBytes)
		return
	}
	arrived := r.FrameSize - wire.LenPrefix
	refusal.label = n.words.say("only {0:byte}", "มีแค่ {0} byte", arrived)
	refusal.text = n.words.say(
		"Only {1} of the {2} bytes arrive, so {0} refuses the frame and closes the connection.",
		"ข้อมูลมาถึงแค่ {1} จาก {2} byte ทำให้ {0} ปฏิเสธ frame นี้และปิด connection",
		e.to.title, arrived, claimed)
}
