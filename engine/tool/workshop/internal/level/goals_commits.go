package level

import (
	"cmp"
	"slices"

	"kaenlog/engine/tool/workshop/internal/world"
)

// This file has the rules on commits. A program that misses one loses no work, but makes a restart
// do finished work again.

// checkCommits asks for nothing after a freeze, which leaves a copy unable to commit.
func (c *checker) checkCommits() {
	isFreeze := func(f world.Fault) bool { return f.Kind == world.Freeze }
	switch {
	case len(c.Faults) == 0:
		c.checkLastCommit(Strict)
	case !slices.ContainsFunc(c.Faults, isFreeze):
		c.checkNothingCommittedIsCookedAgain()
		c.checkLastCommitIsHighest()
		if !c.HasRestarted {
			c.checkLastCommit(LateCommit)
		}
	}
}

func (c *checker) reportCommit(severity Severity, headline, detail string, subjects ...any) {
	c.redoesWork = true
	c.report(severity, headline, detail, subjects...)
}

// checkLastCommit requires that the committed offset ends at the log's end.
func (c *checker) checkLastCommit(severity Severity) {
	committed, end := c.Kafka.Committed, c.Kafka.LogEnd
	if committed == end {
		return
	}
	headline := c.Say("The last commit is offset {0}, but should be {1}, the log's end.",
		"commit ครั้งสุดท้ายคือ offset {0} แต่ควรเป็น {1} ซึ่งคือท้าย log", committed, end)
	detail := c.Say(
		"A restart begins at the committed offset, so that must be one more than the offset of the "+
			"last finished record.",
		"โปรแกรมที่เริ่มใหม่จะอ่านจาก committed offset ค่านี้จึงต้องเป็น offset ของ record ล่าสุดที่ทำเสร็จบวกหนึ่ง")
	switch {
	case committed > end: // it would skip the next order
		c.report(Unmet, headline, detail, world.CommittedOffset{})
		return
	case committed < 0:
		headline = c.Say("The program never commits an offset.", "โปรแกรมไม่เคย commit offset เลย")
		detail = c.Say("As far as Kafka knows, nothing has been read.",
			"Kafka จึงเห็นว่า group นี้ยังไม่ได้อ่านอะไรเลย")
	case !c.hasRecordAt(committed):
		detail = c.Say("Offset {0} has no record, so no work on it will ever finish.",
			"offset {0} ไม่มี record รอไปก็ไม่มีงานของ offset นี้เสร็จ", committed)
	}
	if c.Ending == world.Waiting {
		detail += c.Say(" We stopped waiting after {0} empty polls.",
			" เราเลิกรอหลังจาก poll ไม่ได้อะไร {0} ครั้งติดกัน", world.MaxEmptyPolls)
	}
	c.reportCommit(severity, headline, detail, world.CommittedOffset{})
}

func (c *checker) checkLastCommitIsHighest() {
	commits := c.Kafka.Commits
	if len(commits) == 0 {
		return
	}
	last := commits[len(commits)-1]
	highest := slices.MaxFunc(commits, func(a, b world.Commit) int {
		return cmp.Compare(a.Offset, b.Offset)
	})
	if last.Offset < highest.Offset {
		c.reportCommit(LateCommit,
			c.Say("The last commit goes back from offset {0} to {1}.",
				"commit ครั้งสุดท้ายถอยจาก offset {0} กลับไปเป็น {1}", highest.Offset, last.Offset),
			c.Say("A restart would read finished records again.",
				"ถ้าเริ่มโปรแกรมใหม่ จะได้อ่าน record ที่ทำเสร็จแล้วซ้ำอีก"),
			highest, last, world.CommittedOffset{})
	}
}

func (c *checker) checkNothingCommittedIsCookedAgain() {
	for _, repeat := range c.Kitchen.Repeats {
		offset := c.lastOffsetOf(repeat.Order)
		before := c.Kafka.Commits[:repeat.Commits]
		i := slices.IndexFunc(before, func(commit world.Commit) bool { return commit.Offset > offset })
		if i >= 0 {
			c.reportCommit(LateCommit,
				c.Say("Order {0} is cooked again, after a commit has passed it.",
					"ครัวทำ order {0} ซ้ำ ทั้งที่ commit ผ่าน order นี้ไปแล้ว", repeat.Order.ID),
				c.Say("Line {0} had committed offset {1}, past this order at offset {2}.",
					"บรรทัด {0} commit offset {1} ไปก่อนแล้ว ซึ่งเลย order นี้ที่ offset {2}",
					before[i].Line, before[i].Offset, offset),
				repeat.Order, before[i])
			return
		}
	}
}

func (c *checker) hasRecordAt(offset int64) bool {
	return slices.ContainsFunc(c.Kafka.Topic(world.OrdersTopic).Records, func(r world.Record) bool {
		return r.Offset == offset
	})
}
