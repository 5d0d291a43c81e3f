package scenario

import "kaenlog/engine/internal/text/jsonenc"

// KafkaNote says what Kafka would have done differently at a command. Unlike a Note, it points at
// no mistake. It is no part of the transcript, and does not change the exit status.
type KafkaNote struct {
	Note
	ID string // of the situation, such as "no-failover"; it stays when the wording changes
}

// KafkaNotes returns those of the commands that have run, in order. No ID occurs twice.
func (s *Session) KafkaNotes() []KafkaNote { return s.kafkaNotes }

// addKafkaNotes gives the step those that its command has led to.
func (s *Session) addKafkaNotes(c *command) {
	var all jsonenc.List
	for _, n := range s.watcher.EndStep() {
		s.kafkaNotes = append(s.kafkaNotes, KafkaNote{Note{c.Line, c.Column, n.Message}, n.ID})
		all = append(all, jsonenc.Object{"id", n.ID, "message", n.Message})
	}
	if all != nil {
		*s.step.field("kafkaNotes") = all
	}
}

// noteRefusedElection covers an elect that is told to add --unclean, where Kafka would not need it.
func (s *Session) noteRefusedElection(c *command) {
	if c.Name() != "elect" {
		return
	}
	for _, r := range s.step.targets {
		if !r.Partition.ISR.Has(r.ID) {
			s.watcher.Electing(r, false)
		}
	}
	s.addKafkaNotes(c)
}
