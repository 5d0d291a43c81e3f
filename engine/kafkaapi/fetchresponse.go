package kafkaapi

import (
	"encoding/binary"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/kerr"
	"kaenlog/engine/wire"
)

// fetchResponse is a Fetch response whose records are not copied into its frame. That is why kmsg
// does not encode it.
//
// Source: FetchResponse.json, 4.1.0.
type fetchResponse struct {
	frame  []byte // all but the records
	gaps   []gap
	size   int     // with the records
	buffer *[]byte // from pieceBuffers; holds the entries' Records

	version       int16
	readCommitted bool
	toReplica     bool
	withLeader    bool // a partition names its current leader
}

// gap is the position in a frame at which an entry's records belong.
type gap struct {
	pos   int
	entry *broker.FetchEntry
}

// encode builds the frame. Only the first entries, as many as readable, have been read.
func (r *fetchResponse) encode(c call, core *broker.Broker, all *fetchEntries, readable int) {
	r.frame = make([]byte, wire.LenPrefix, 96+48*len(all.values))
	r.int32(c.CorrelationID)
	r.tags(0)
	r.int32(0) // throttle time
	if r.version >= 7 {
		r.int16(0) // error code
		r.int32(0) // session id
	}
	topics := 0
	for range all.topics {
		topics++
	}
	r.length(topics)
	for key, run := range all.topics {
		if c.usesTopicIDs() {
			r.frame = append(r.frame, key...)
		} else {
			r.string(key)
		}
		r.length(len(run))
		for i := range run {
			r.partition(core, &run[i], readable > 0)
			readable--
		}
		r.tags(0)
	}
	r.endpoints(core.NodeID(), c.conn)
	r.size += len(r.frame)
	binary.BigEndian.PutUint32(r.frame, uint32(r.size-wire.LenPrefix))
}

func (r *fetchResponse) partition(core *broker.Broker, e *broker.FetchEntry, read bool) {
	code := r.code(e.Err, read)
	r.int32(e.Index)
	r.int16(int16(code))
	r.int64(e.HighWatermark)
	r.int64(e.LastStable)
	if r.version >= 5 {
		r.int64(e.LogStart)
	}
	if !read || r.readCommitted && e.Err == nil && !e.TooLarge && e.Diverged == nil {
		r.length(len(e.Aborted))
		for _, t := range e.Aborted {
			r.int64(t.ProducerID)
			r.int64(t.FirstOffset)
			r.tags(0)
		}
	} else {
		r.length(-1)
	}
	if r.version >= 11 {
		r.int32(-1) // preferred read replica
	}
	if r.length(e.Size()); e.Size() > 0 {
		r.gaps, r.size = append(r.gaps, gap{len(r.frame), e}), r.size+e.Size()
	}
	moved := code == kerr.NotLeaderOrFollower || code == kerr.FencedLeaderEpoch
	if e.Diverged != nil {
		r.taggedField(0, func() {
			r.int32(e.Diverged.Epoch)
			r.int64(e.Diverged.Offset)
			r.tags(0)
		})
	} else if p := core.Partition(e.Partition); moved && p != nil && r.version >= fetchCurrentLeader {
		r.withLeader = true
		r.taggedField(1, func() {
			r.int32(core.NodeID())
			r.int32(p.Epochs().Latest())
			r.tags(0)
		})
	} else {
		r.tags(0)
	}
}

// code returns the error code of an entry, which was read or else refused.
func (r *fetchResponse) code(err error, read bool) kerr.Code {
	switch code := kerr.CodeOf(err); {
	case !read:
		return code
	case code == kerr.UnknownTopicID: // deleted since its id was looked up
		return kerr.UnknownTopicOrPartition
	case r.version <= 5 && wireCode(err) == kerr.KafkaStorageError: // unknown to such clients
		return kerr.NotLeaderOrFollower
	}
	return wireCode(err)
}

// endpoints ends the response, and gives a consumer the address of a leader that it names.
func (r *fetchResponse) endpoints(nodeID int32, conn *Conn) {
	if !r.withLeader || r.toReplica {
		r.tags(0)
		return
	}
	r.taggedField(0, func() {
		r.length(1)
		r.int32(nodeID)
		r.string(conn.Host)
		r.int32(conn.Port)
		r.length(-1) // rack
		r.tags(0)
	})
}

func (r *fetchResponse) flexible() bool { return r.version >= 12 }

func (r *fetchResponse) int16(v int16) {
	r.frame = binary.BigEndian.AppendUint16(r.frame, uint16(v))
}

func (r *fetchResponse) int32(v int32) {
	r.frame = binary.BigEndian.AppendUint32(r.frame, uint32(v))
}

func (r *fetchResponse) int64(v int64) {
	r.frame = binary.BigEndian.AppendUint64(r.frame, uint64(v))
}

// length appends the length of an array or of bytes, or -1 for null.
func (r *fetchResponse) length(n int) {
	if r.flexible() {
		r.frame = binary.AppendUvarint(r.frame, uint64(n+1))
	} else {
		r.int32(int32(n))
	}
}

func (r *fetchResponse) string(s string) {
	if r.flexible() {
		r.length(len(s))
	} else {
		r.int16(int16(len(s)))
	}
	r.frame = append(r.frame, s...)
}

// tags appends the number of tagged fields that end a struct.
func (r *fetchResponse) tags(count byte) {
	if r.flexible() {
		r.frame = append(r.frame, count)
	}
}

// taggedField ends a struct with one tagged field, whose value encode appends.
func (r *fetchResponse) taggedField(tag byte, encode func()) {
	r.tags(1)
	before := append(r.frame, tag)
	r.frame = nil
	encode()
	r.frame = append(binary.AppendUvarint(before, uint64(len(r.frame))), r.frame...)
}
