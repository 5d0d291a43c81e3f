package run

import (
	"kaenlog/engine/internal/format/frameedit"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

var (
	errNoFrame = message{"there is no frame yet: put send before it, with --drop request to keep " +
		"that frame from the broker",
		"ยังไม่มี frame ให้ send ก่อน ถ้าไม่อยากให้ frame นั้นไปถึง broker ให้ใส่ --drop request"}
	errPastFrame = message{"{0} {1} reaches past the frame, whose last byte is {2}",
		"{0} {1} เลยท้าย frame ซึ่งจบที่ byte {2}"}
	errTransactionalFrame = message{"request cannot send a transactional frame: " +
		"use send, or edit the frame of a producer without --transactional",
		"request ส่ง frame ของ transaction ไม่ได้ ให้ใช้ send " +
			"หรือแก้ frame ของ producer ที่ไม่มี --transactional"}
)

// canShow and show add the frame to what both modes can show.
func (s *stepMode) canShow(c *command, r *model.Log) *Error {
	if c.ShowsFrame() {
		return s.needFrame(c)
	}
	return s.runner.canShow(c, r)
}

func (s *stepMode) show(c *command) *Error {
	if !c.ShowsFrame() {
		return s.runner.show(c)
	}
	f := s.step.LastFrame()
	s.cluster.Spend(int64(len(f.Bytes)))
	s.out.ShowFrame(f.From, f.HeaderVersion, f.Layout())
	return nil
}

func (s *stepMode) needFrame(c *command) *Error {
	if s.step.LastFrame() == nil {
		return s.impossible(c, errNoFrame)
	}
	return nil
}

func (s *stepMode) canRequest(c *command, _ *model.Log) *Error {
	if err := s.needFrame(c); err != nil {
		return err
	}
	f := s.step.LastFrame()
	for _, v := range c.Values {
		if !v.Edit().Fits(len(f.Bytes)) {
			err := s.impossible(c, errPastFrame, v.Name(), syntax.Brief(v.Text), len(f.Bytes)-1)
			err.Column = v.Column
			return err
		}
	}
	if f.Edit(editsOf(c)).IsTransactional() {
		return s.impossible(c, errTransactionalFrame)
	}
	return nil
}

// request sends a copy of the last frame with the command's edits.
func (s *stepMode) request(c *command) *Error {
	f, edits := s.step.LastFrame(), editsOf(c)
	s.out.Editing(f.Layout(), edits)
	edited := f.Edit(edits)
	if s.watcher != nil {
		s.watcher.Requesting(edited.Bytes)
	}
	r, err := s.producers[f.From].SendEdited(edited)
	if err == nil {
		s.last.sentEdited(r)
	}
	return s.failure(c, err)
}

func editsOf(c *command) (all []frameedit.Edit) {
	for _, v := range c.Values {
		all = append(all, v.Edit())
	}
	return all
}
