package kafkaapi

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strconv"
	"strings"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/kerr"
	"kaenlog/engine/vfs"
)

// These codes are not retriable, and unlike UNSUPPORTED_VERSION they are ones that clients expect.
var (
	errGroups = kerr.New(kerr.GroupAuthorizationFailed, "consumer groups are not supported: "+
		"assign partitions yourself, and do not commit offsets (kcat -C instead of -G)")
	errTransactions = kerr.New(kerr.TransactionalIDAuthorizationFailed,
		"transactions are not supported: remove the transactional id, and use an idempotent producer")
)

var (
	errCoordinatorType = kerr.New(kerr.InvalidRequest, "unknown type of coordinator")
	errEmptyID         = kerr.New(kerr.InvalidRequest, "the transactional id is empty")
)

func (b *Broker) findCoordinator(c call, req *kmsg.FindCoordinatorRequest) []byte {
	const group, transaction = 0, 1
	err := errCoordinatorType
	switch req.CoordinatorType {
	case group:
		err = errGroups
	case transaction:
		err = errTransactions
	}
	b.warn("%v", err)
	return c.frame(&kmsg.FindCoordinatorResponse{ErrorCode: int16(err.Code), ErrorMessage: &err.Msg,
		NodeID: -1, Port: -1}, 0)
}

// initProducerID hands out a new id with epoch 0.
//
// Source: TransactionCoordinator.handleInitProducerId, 4.1.0.
func (b *Broker) initProducerID(c call, req *kmsg.InitProducerIDRequest) []byte {
	id, err := int64(-1), error(errTransactions)
	if req.TransactionalID == nil {
		id, err = b.producerIDs.next(b.cfg.NowMs())
	} else if *req.TransactionalID == "" {
		err = errEmptyID
	}
	response := &kmsg.InitProducerIDResponse{ProducerID: id, ProducerEpoch: -1,
		ErrorCode: b.report("producer ids", err)}
	if err == nil {
		response.ProducerEpoch = 0
		b.narrate("producer", "{0} starts with producer id {1}", "{0} เริ่มทำงานด้วย producer id {1}",
			c.client(), id)
	}
	return c.frame(response, 0)
}

const producerIDBlock = 1000

// producerIDs hands out ids that are never reused. If one were, the new producer's first batches
// would be taken for duplicates of the old one's.
//
// Each block of ids is reserved in a file first, as Kafka's controller does in its log. A block
// also starts no lower than the time in microseconds. That covers a broker in memory, whose clients
// outlive it, and partitions that were copied in.
type producerIDs struct {
	fs   vfs.FS
	file string

	mu        sync.Mutex
	free, end int64 // the rest of the reserved block
}

func (p *producerIDs) load(fsys vfs.FS, dir string) error {
	p.fs, p.file = fsys, path.Join(dir, kafkafmt.ProducerIDFile)
	data, err := vfs.ReadFile(fsys, p.file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	end, err := strconv.ParseUint(strings.TrimSpace(string(data)), 10, 62)
	if err != nil {
		return fmt.Errorf("%s does not hold a number; delete the file to start ids from the clock",
			kafkafmt.ProducerIDFile)
	}
	p.free, p.end = int64(end), int64(end)
	return nil
}

func (p *producerIDs) next(nowMs int64) (int64, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.free == p.end {
		start := max(p.end, nowMs*1000)
		if err := atomicfile.Write(p.fs, p.file, fmt.Appendln(nil, start+producerIDBlock)); err != nil {
			return -1, err
		}
		p.free, p.end = start, start+producerIDBlock
	}
	p.free++
	return p.free - 1, nil
}
