package run

import (
	"kaenlog/engine/internal/view/transcript"
)

// configureForDemo gives the cluster, which has yet to start, what a demo command needs.
func (s *runner) configureForDemo(c *command) *Error {
	plan, err := c.DemoPlan()
	if err != nil {
		return s.failure(c, err)
	}
	s.demo = plan
	s.config.NowMs, s.config.TopicID, s.config.Settings = plan.NowMs, plan.TopicID, plan.Settings
	return nil
}

// takeOver runs the demo on the session's cluster, and makes its producer the current one.
func (s *stepMode) takeOver(c *command) *Error {
	s.story.BeginDemo()
	p, err := s.demo.Run(s.step, defaultProducer)
	if err != nil {
		return s.failure(c, err)
	}
	s.producers[p.Name] = p
	if f := s.step.LastFrame(); f != nil && f.Request != nil {
		batches := f.Request.Batches
		s.last.sent(s.step.SendOf(batches[0].Outgoing), batches)
	}
	s.cluster.Pause()
	s.story.EndDemo(s.demo.Demo, s.demo.Section)
	s.out.TookOver(s.demoSummary())
	return nil
}

func (s *stepMode) demoSummary() transcript.Demo {
	summary := transcript.Demo{Name: s.demo.Demo, Section: s.demo.Section}
	for _, send := range s.step.Sends() {
		summary.Acks = append(summary.Acks, send.Acks)
	}
	return summary
}
