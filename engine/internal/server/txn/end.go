package txn

// End handles an EndTxn request, and returns the id and epoch that the producer goes on with. It
// only stores the decision: see Markers.
func (c *Coordinator) End(req End, nowMs int64) (Producer, error) {
	t, isRetry, err := c.findToEnd(req)
	if err != nil {
		return NoProducer, err
	}
	prepared, complete := PrepareAbort, CompleteAbort
	if req.Commit {
		prepared, complete = PrepareCommit, CompleteCommit
	}
	switch {
	case t.State == prepared:
		return NoProducer, ErrConcurrent
	case t.State == complete && isRetry:
		return t.Producer, nil
	case t.State == Ongoing:
	case req.Version == V2 && !req.Commit && !isRetry:
		// The producer cannot know whether a batch of its own is still on the way. A new epoch stops it.
	default:
		return NoProducer, ErrState.WithMsg(refusedEnd(t.State, req.Commit))
	}
	if err := c.prepare(t, prepared, req.Version, Requested, nowMs); err != nil {
		return NoProducer, err
	}
	if t.nextID != -1 {
		return Producer{ID: t.nextID}, nil
	}
	return t.Producer, nil
}

// findToEnd returns the transaction if the producer may end it. It also reports
// whether the request can be a retry of the one that has ended it.
func (c *Coordinator) findToEnd(req End) (*transaction, bool, error) {
	p := req.Producer
	if t := c.byID[req.ID]; t != nil && req.Version == V2 && t.replaced(p) {
		if t.State != CompleteCommit && t.State != CompleteAbort {
			return nil, false, ErrFenced
		}
		return t, true, nil
	}
	t, err := c.find(req.ID, p.ID)
	if err != nil {
		return nil, false, err
	}
	ended := t.State != Ongoing && t.State != Empty
	switch behind := int(t.Producer.Epoch) - int(p.Epoch); {
	case req.Version == V1 && behind == 0:
		// All its transactions share an epoch, so a late copy
		// of the last commit looks like the commit of this one.
		return t, ended, nil
	case req.Version == V2 && behind == 0 && !t.isPrepared():
		return t, false, nil
	case req.Version == V2 && behind == 1 && ended:
		return t, true, nil // a retry: the next one has not begun
	}
	return nil, false, ErrFenced
}

func refusedEnd(s State, commit bool) string {
	if commit {
		return "there is no open transaction to commit: the state is " + string(s)
	}
	return "there is no open transaction to abort: the state is " + string(s)
}

// abort ends an open transaction without its producer, and fences it.
func (c *Coordinator) abort(t *transaction, cause Cause, nowMs int64) error {
	return c.prepare(t, PrepareAbort, c.cfg.Protocol(), cause, nowMs)
}

// prepare stores the decision. Its markers carry the epoch that it leaves.
//
// Differs from Kafka: under V2 a fence at the last epoch also leads to a new producer id, and the
// records have the previous and the next id, so that a restart does not lose them.
func (c *Coordinator) prepare(t *transaction, s State, v Version, cause Cause, nowMs int64) error {
	before := t.Producer
	if v == V2 && before.Epoch >= lastUsableEpoch {
		id, err := c.cfg.NewProducerID()
		if err != nil {
			return err
		}
		t.nextID = id
	}
	if v == V2 || cause != Requested {
		t.Producer.Epoch = min(before.Epoch, lastUsableEpoch) + 1
		if t.lastEpoch = -1; v == V2 {
			t.lastEpoch = before.Epoch
		}
	}
	if t.State != Ongoing {
		t.StartMs = nowMs
	}
	t.State, t.version = s, v
	c.store(t, Event{Kind: Prepared, Cause: cause, Before: before}, nowMs)
	c.completeIfMarked(t, nowMs)
	return nil
}
