package evidence

import "kaenlog/engine/internal/text/jsonenc"

// This file has the JSON that the story's tables share with the steps of describe and logs.

// Fields returns a row of logLines, without its actor.
func (l Line) Fields() jsonenc.Object {
	return jsonenc.Object{
		"timeMs", l.TimeMs,
		"level", string(l.Level),
		"error", orNull(l.Error),
		"text", l.Text,
		"application", l.IsApplication,
	}
}

// Fields returns a row of groupStates.
func (g Group) Fields() jsonenc.Object {
	return jsonenc.Object{
		"group", g.Name,
		"coordinator", orNull(g.Coordinator),
		"strategy", orNull(g.Strategy),
		"state", orNull(g.State),
		"members", g.Members,
		"notice", orNull(g.Notice),
		"available", g.IsAvailable,
	}
}

// Fields returns a row of groupOffsets.
func (o GroupOffset) Fields(group string) jsonenc.Object {
	var current, lag any
	if o.HasCommit() {
		current = o.Current
		lag = o.Lag()
	}
	return jsonenc.Object{
		"group", group,
		"topic", o.Partition.Topic.Name,
		"partition", int(o.Partition.Index),
		"currentOffset", current,
		"logEndOffset", o.LogEnd,
		"lag", lag,
		"consumerId", orNull(o.ConsumerID),
		"host", orNull(o.Host),
		"clientId", orNull(o.ClientID),
	}
}

// Fields returns a row of topicConfigs.
func (t Topic) Fields() jsonenc.Object {
	return jsonenc.Object{
		"topic", t.Name,
		"topicId", t.ID,
		"partitionCount", len(t.Partitions),
		"replicationFactor", t.ReplicationFactor,
		"configs", t.Configs,
	}
}

// PartitionFields returns a row of topicPartitions.
func (t Topic) PartitionFields(index int) jsonenc.Object {
	p := t.Partitions[index]
	return jsonenc.Object{
		"topic", t.Name,
		"partition", index,
		"leader", p.Leader,
		"replicas", p.Replicas,
		"isr", p.ISR,
		"elr", p.ELR,
		"lastKnownElr", p.LastKnownELR,
	}
}

func orNull(text string) any {
	if text == "" {
		return nil
	}
	return text
}
