package kafka

import (
	"errors"
	"math"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

func TestSenderTakesANewIDAfterItsLastEpoch(t *testing.T) {
	var callbacks []event.Completed
	c := New(sim.Config{Settings: meta.Defaults(meta.KafkaScenario), Observe: func(e event.Event) {
		if done, ok := e.What.(event.Completed); ok {
			callbacks = append(callbacks, done)
		}
	}})
	settings, _ := meta.ResolveProducer(nil)
	s := c.NewSender("till", settings)
	if err := errors.Join(c.Start(), c.Wait(1000)); err != nil {
		t.Fatal(err)
	}
	oldID := s.producer.ID
	s.producer.Epoch = math.MaxInt16
	rule, _ := fault.Parse("Produce,error=OUT_OF_ORDER_SEQUENCE_NUMBER,once", fault.Simulated)
	c.AddFault(rule)
	s.Send([]batch.NewRecord{{}}, c.Metadata().Partitions()[0].Topic, nil, sim.Faults{})
	if err := c.Wait(1000); err != nil {
		t.Fatal(err)
	}
	if s.producer.ID <= oldID || len(callbacks) != 1 || callbacks[0].BaseOffset != 0 {
		t.Errorf("id %d after %d, and callbacks %+v", s.producer.ID, oldID, callbacks)
	}
}
