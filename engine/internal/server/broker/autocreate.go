package broker

// IsInternalTopic reports whether Kafka keeps a topic of this name for its coordinators.
func IsInternalTopic(name string) bool {
	return name == "__consumer_offsets" || name == "__transaction_state" ||
		name == "__share_group_state"
}
