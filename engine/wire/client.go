package wire

// BatchRequest is a Produce request of one batch for partition 0 of one topic.
type BatchRequest struct {
	CorrelationID int32
	ClientID      string
	Acks          int16
	TopicID       [16]byte
	Records       []byte // the batch
}

// batchTimeoutMs is how long a BatchRequest lets the broker wait for replicas, in milliseconds.
const batchTimeoutMs = 30000

// AppendBody appends the request's body, of version 13.
func (r *BatchRequest) AppendBody(dst []byte) []byte {
	return AppendProduceRequest(dst, &ProduceRequest{
		Acks: r.Acks, TimeoutMs: batchTimeoutMs, Topics: []ProduceTopic{{ID: r.TopicID,
			Partitions: []ProducePartition{{Index: 0, Records: r.Records}}}}})
}

// AppendPayload appends a frame's payload: the body behind a request header of this version.
func (r *BatchRequest) AppendPayload(dst []byte, headerVersion int16) []byte {
	return r.AppendBody(AppendRequestHeader(dst, RequestHeader{APIKey: APIProduce,
		APIVersion: ProduceVersion, CorrelationID: r.CorrelationID, ClientID: &r.ClientID},
		headerVersion))
}
