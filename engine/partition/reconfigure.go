package partition

import (
	"cmp"

	"kaenlog/engine/segment"
)

// limits are the values of Config that the partition reads and Reconfigure can change.
type limits struct {
	maxMessageBytes, segmentBytes, indexBytes int64
	requireKeys                               bool
}

func limitsOf(cfg Config) *limits {
	return &limits{maxMessageBytes: cmp.Or(cfg.MaxMessageBytes, DefaultMaxMessageBytes),
		segmentBytes: cmp.Or(cfg.SegmentBytes, segment.DefaultSegmentBytes),
		indexBytes:   cmp.Or(cfg.IndexBytes, segment.DefaultIndexBytes), requireKeys: cfg.RequireKeys}
}

// Reconfigure applies cfg's MaxMessageBytes and RequireKeys, and what segment.Log.Reconfigure does,
// from the next append on. It also turns Transactions on, in a log that has had none. It ignores
// the other fields.
//
// Errors: a value that Open would refuse, with nothing changed; a log that has a .txnindex file.
func (p *Partition) Reconfigure(cfg Config) error {
	err := p.log.Reconfigure(cfg.Config)
	if err == nil {
		p.limits.Store(limitsOf(cfg))
	}
	if err == nil && cfg.Transactions {
		err = p.enableTransactions()
	}
	return err
}
