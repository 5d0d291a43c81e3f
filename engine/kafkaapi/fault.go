package kafkaapi

// injected returns the error that a fault rule wants for a topic of this request, or nil. The topic
// is "" for what has none. A handler answers that error, and does nothing for the topic.
func (c call) injected(topic string) error { return nil }
