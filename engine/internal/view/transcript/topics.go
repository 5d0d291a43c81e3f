package transcript

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

var (
	topicHas  = message{"{0} has {1:partition}", "{0} มี {1} partition"}
	topicGrew = message{"{0} grows from {1} to {2} partitions",
		"{0} เพิ่มจาก {1} เป็น {2} partition"}
	ledBy        = message{"; leaders in order: {0}", " · leader ตามลำดับ: {0}"}
	ledByOne     = message{"; leader {0}", " · leader {0}"}
	noteKeysMove = message{
		"stored records stay where they are, but a key may go elsewhere from now on",
		"record เดิมยังอยู่ที่เดิม แต่จากนี้ key เดิมอาจไปลง partition อื่น"}
)

// Configured reports a config command, which has led to these settings.
func (w *Writer) Configured(settings meta.Settings) {
	if w == nil {
		return
	}
	c := w.step.command
	if c.Has("mode") && settings.KafkaMode {
		w.print("cluster", actsAlone)
	}
	if c.Has("replicas") && settings.Replicas > 1 {
		line := hasBrokers
		if settings.Partitions > 1 {
			line = hasPeers
		}
		w.print("brokers", line, strings.ReplaceAll(syntax.BrokerNames[:2*settings.Replicas-1], "|", ","))
	}
	if settings.Partitions > 1 && (c.Has("partitions") || c.Has("replicas")) {
		// The topic as the cluster will have it. The parser has checked the number.
		t, _ := meta.NewCluster(settings).NewTopic(event.FirstTopic, settings.Partitions, nil, 0)
		var leaders []string
		for i := 0; settings.Replicas > 1 && i < len(t.Partitions()); i++ {
			leaders = append(leaders, t.Partitions()[i].Leader.String())
		}
		w.printTopic(w.say(topicHas, t.Name, settings.Partitions), leaders)
	}
	if c.Has("fsync") && !settings.SyncsBeforeAck() {
		w.print("broker", skipsSync)
	}
}

func (w *Writer) noteMinISR(settings meta.Settings) {
	if settings.MinISR > settings.Replicas {
		w.print("note", noteMinISR, settings.Replicas)
	}
}

func (w *Writer) printCreated(t *model.Topic) {
	w.printTopic(w.say(topicHas, t.Name, len(t.Partitions)), w.leaders(t))
	if w.step.command.Has("min.insync.replicas") {
		w.noteMinISR(t.Settings)
	}
}

func (w *Writer) printGrown(t *model.Topic, before int) {
	if w.step.command.Has("min.insync.replicas") {
		w.noteMinISR(t.Settings)
	}
	if len(t.Partitions) == before {
		return // only its settings have changed, which is news of package report
	}
	w.printTopic(w.say(topicGrew, t.Name, before, len(t.Partitions)), w.leaders(t))
	w.print("note", noteKeysMove)
}

// leaders returns those of a topic's partitions, if there is a choice.
func (w *Writer) leaders(t *model.Topic) (names []string) {
	for i := 0; w.model.IsReplicated() && i < len(t.Partitions); i++ {
		names = append(names, t.Partitions[i].LeaderName())
	}
	return names
}

func (w *Writer) printTopic(text string, leaders []string) {
	if len(leaders) == 1 {
		text += w.say(ledByOne, leaders[0])
	} else if leaders != nil {
		text += w.say(ledBy, strings.Join(leaders, ","))
	}
	w.print("topic", verbatim, text)
}
