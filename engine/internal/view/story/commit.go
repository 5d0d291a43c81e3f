package story

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// commitNarrator describes how consumers commit offsets, and ask for those that they have
// committed.
type commitNarrator struct {
	model      *model.Model
	words      wording
	timeline   *timeline
	actors     *actorRows
	partitions *partitionRows
	groups     *groupRows
}

func newCommitNarrator(c *common) *commitNarrator {
	return &commitNarrator{
		model:      c.model,
		words:      c.words,
		timeline:   c.timeline,
		actors:     c.actors,
		partitions: c.partitions,
		groups:     c.groups,
	}
}

// commit describes an OffsetCommit request or its response.
func (n *commitNarrator) commit(e *entry, c event.Commit) {
	e.kind = "offset-commit"
	e.partitions = n.partitions.allNamed(c.Partitions)
	if e.request == nil {
		n.askCommit(e, c)
		return
	}
	if c.Err != kerr.None {
		n.words.fail(e, c.Err)
		e.weight = surprise
		e.text = n.words.say(
			"The commit of {0} fails with {1}: {2}.",
			"commit ของ {0} ไม่ผ่าน ({1}) เพราะ{2}",
			e.to.title, e.err, n.words.Clause(n.words.errorText(c.Err)))
		return
	}
	stored := e.request // the offsets change when the request arrives, unless other entries follow it
	if n.timeline.beforeLast() != stored {
		stored = e
	}
	for i, p := range e.partitions {
		n.groups.showCommit(stored, position{n.model.Run(c.Consumer).Group.Name, p}, c.Offsets[i])
	}
	n.groups.show(stored)
	e.label = "ok"
	e.text = n.words.say(
		"The coordinator has stored the offset; a restart of {0} would resume there.",
		"coordinator เก็บ offset ไว้แล้ว ถ้า {0} restart ก็จะอ่านต่อจากตรงนั้น",
		e.to.title)
	m := e.to.member
	if m != nil && len(e.partitions) == 1 && !c.Auto {
		e.weight = action
		e.text = n.words.say(
			"The coordinator has stored {0}, so the lag there is now {1}.",
			"coordinator เก็บ {0} แล้ว lag ตรงนั้นจึงเหลือ {1}",
			n.words.offsetsIn(e.partitions, c.Offsets), m.Group.Lag(e.partitions[0].Partition))
	} else if m != nil {
		e.text = n.words.say(
			"The coordinator has stored each partition's offset, for whoever reads it next.",
			"coordinator เก็บ offset ของแต่ละ partition แล้ว ตัวไหนมารับช่วงก็จะเริ่มจากตรงนั้น")
	}
}

func (n *commitNarrator) askCommit(e *entry, c event.Commit) {
	var offsets []string
	for _, offset := range c.Offsets {
		offsets = append(offsets, itoa(offset))
	}
	what := n.words.offsetsIn(e.partitions, c.Offsets)
	e.label = "commit " + strings.Join(offsets, " ")
	if len(offsets) > 1 && width(e.label) > maxLabel {
		e.label = "commit ×" + itoa(int64(len(offsets)))
	}
	e.weight = action
	e.text = n.words.say(
		"{0} commits {1}: everything before {2} counts as done.",
		"{0} commit {1} เพื่อบอกว่าทุกอย่างก่อนหน้านั้นทำเสร็จแล้ว",
		e.from.title, what, plural(len(offsets), "it", "those"))
	if c.Auto {
		e.text = n.words.say(
			"{0} auto-commits {1}: all that it has polled counts as done.",
			"{0} auto-commit {1} ทุก record ที่ poll มาจึงนับว่าทำเสร็จแล้ว",
			e.from.title, what)
	}
}

// committed describes a commit that its member has not even sent.
func (n *commitNarrator) committed(c event.Committed) {
	if c.Sent || c.Err == kerr.None {
		return
	}
	e := n.timeline.addUncaused("refuse", n.actors.consumer(c.Consumer.Name), n.words.say(
		"no commit",
		"commit ไม่ได้"))
	e.partitions = n.partitions.allNamed(c.Partitions)
	e.text = n.words.say(
		"{0} cannot commit, because it knows that it is out of the group.",
		"{0} commit ไม่ได้ เพราะรู้ตัวว่าไม่ได้อยู่ใน group แล้ว",
		e.from.title)
	if c.Err == kerr.RebalanceInProgress {
		e.text = n.words.say(
			"{0} cannot commit in the middle of a rebalance.",
			"{0} commit ไม่ได้ระหว่างที่ rebalance ยังไม่จบ",
			e.from.title)
	}
}

// offsetFetch describes an OffsetFetch request or its response.
func (n *commitNarrator) offsetFetch(e *entry, f event.OffsetFetch) {
	e.kind = "offset-fetch"
	if e.request == nil {
		e.partitions = n.partitions.allNamed(f.Partitions)
		e.label = n.words.say("offset?", "ขอ offset")
		e.text = n.words.say(
			"{0} asks the coordinator what it has committed.",
			"{0} ถาม coordinator ว่าเคย commit ไว้ถึงไหน",
			e.from.title)
		return
	}
	var found []string
	for i, offset := range f.Offsets {
		if offset >= 0 {
			e.label = "offset " + itoa(offset)
			found = append(found, e.label+n.words.in(e.partitions[i]))
		}
	}
	if slices.Contains(f.Unstable, true) {
		n.words.fail(e, kerr.UnstableOffsetCommit)
		e.text = n.words.say(
			"The coordinator answers {0} with {1}: a transaction has an offset pending.",
			"coordinator ตอบ {0} ด้วย {1} เพราะมี offset ของ transaction รออยู่",
			e.to.title, e.err)
		return
	}
	if len(found) == 0 {
		e.label = n.words.say("none", "ไม่มี")
		e.text = n.words.say(
			"The coordinator has no committed offset for {0}.",
			"coordinator ไม่มี commit ของ {0}",
			e.to.title)
		return
	}
	if len(found) > 1 {
		e.label = n.words.say("{0:offset}", "{0} offset", len(found))
	}
	e.text = n.words.say(
		"The coordinator tells {0} that it committed {1}.",
		"coordinator ตอบ {0} ว่า commit ไว้ที่ {1}",
		e.to.title, strings.Join(found, ", "))
}
