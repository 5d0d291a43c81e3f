package kafkaapi

import (
	"sync"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
)

// encoders compresses for compaction and for compression.type. There are as few as there are
// workspaces, and for the same reason. They are apart from those because a batch is compressed
// while a workspace holds its records. The zero value is ready for use.
type encoders struct {
	once sync.Once
	free chan *codec.Encoder
}

// Append is codec.Encoder.Append for any number of goroutines.
func (p *encoders) Append(c batch.Codec, dst, records []byte) ([]byte, error) {
	p.once.Do(func() {
		p.free = make(chan *codec.Encoder, workspaceCount)
		for range workspaceCount {
			p.free <- &codec.Encoder{}
		}
	})
	e := <-p.free
	defer func() { p.free <- e }()
	return e.Append(c, dst, records)
}
