package playground

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/story"
	"kaenlog/engine/internal/view/transcript"
)

func brokerID(name string) string {
	return story.ActorID(event.Actor{Role: event.BrokerRole, Name: name})
}

func consumerID(name string) string {
	return story.ActorID(event.Actor{Role: event.ConsumerRole, Name: name})
}

// requestedReplica returns the replica of a request's actor and partition, or nil.
func requestedReplica(m *model.Model, request map[string]string) *model.Log {
	for _, n := range m.Brokers {
		for _, r := range n.Logs {
			if brokerID(n.Name) == request["actor"] && r.Partition.Name == request["partition"] {
				return r
			}
		}
	}
	return nil
}

// bytesJSON describes the batch at a request's file and position or, without a file, the leader's
// newest batch. It returns nil if there is none.
func bytesJSON(s *run.Session, request map[string]string) any {
	m := s.Model()
	r, isNewest := m.Partitions[0].Leader, request["file"] == ""
	if !isNewest {
		r = requestedReplica(m, request)
	}
	if r == nil {
		return nil
	}
	for _, segment := range slices.Backward(r.Files()) {
		if segment.Size == 0 || !isNewest && segment.Name() != request["file"] {
			continue
		}
		data, _ := s.ReadFile(r, segment.Name()) // it has just been listed
		var found *transcript.FileBatch
		for pos, b := range transcript.Batches(data) {
			if isNewest || strconv.Itoa(pos) == request["pos"] {
				found = &transcript.FileBatch{File: segment.Name(), Pos: pos, Bytes: b}
			}
		}
		if found == nil {
			return nil
		}
		return append(found.JSON(), "canFlip", found.File == r.Active().Name())
	}
	return nil
}

// flipLines returns the lines that flip the byte at a request's position, or "".
func flipLines(m *model.Model, request map[string]string) string {
	r := requestedReplica(m, request)
	if r == nil {
		return ""
	}
	flip := control.Flip{Pos: request["pos"], Up: r.Up, InCache: r.Unsynced() > 0}
	if m.IsReplicated() {
		flip.Broker = r.Name
	}
	if p := r.Partition; p != m.Partitions[0] {
		flip.Log = " --topic " + literal.Name(p.Topic.Name) +
			" --partition " + strconv.Itoa(int(p.Index))
	}
	return flip.Lines()
}
