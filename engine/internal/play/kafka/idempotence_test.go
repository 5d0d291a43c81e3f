package kafka

import (
	"math"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

func TestSenderTakesANewIDAfterItsLastEpoch(t *testing.T) {
	var callbacks []event.Completed
	observe := func(e event.Event) {
		if done, ok := e.What.(event.Completed); ok {
			callbacks = append(callbacks, done)
		}
	}
	c := startCluster(t, sim.Config{Settings: meta.Defaults(meta.KafkaScenario), Observe: observe})
	settings, _ := meta.ResolveProducer(nil)
	s := c.NewSender("till", settings)
	must(t, c.Wait(1000))

	oldID := s.producer.ID
	s.producer.Epoch = math.MaxInt16
	addFault(t, c, "Produce,error=OUT_OF_ORDER_SEQUENCE_NUMBER,once")
	s.Send([]batch.NewRecord{{}}, c.Metadata().Partitions()[0].Topic, nil, sim.Faults{})
	must(t, c.Wait(1000))
	if s.producer.ID <= oldID || len(callbacks) != 1 || callbacks[0].BaseOffset != 0 {
		t.Errorf("id %d after %d, and callbacks %+v", s.producer.ID, oldID, callbacks)
	}
}
