package sim

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Kafka's defaults.
const (
	fetchWaitMs    = 500  // replica.fetch.wait.max.ms
	fetchBackoffMs = 1000 // replica.fetch.backoff.ms
)

// fetcher is a follower's loop in Kafka mode. It ends when a message is lost or the leader dies,
// since nothing could come of a retry before the network heals or a new epoch begins.
//
// Differs from Kafka: each partition has its own requests.
type fetcher struct {
	follower, leader *Replica

	request replica.Fetch
	sent    Sent   // zero until the request has been reported
	stuck   string // the last response's Replicated.Stuck
	copied  bool   // any batch
}

// startFetching replaces a running broker's fetcher by one for the leader that it knows.
func (r *Replica) startFetching() {
	r.fetcher = nil
	if id := r.known().Leader; id != r.ID && id != meta.NoLeader {
		r.fetcher = &fetcher{follower: r, leader: r.cluster.nodes[id].Replica(r.Partition)}
		r.cluster.After(0, r.fetcher.send)
	}
}

// connected reports whether a message passes now, and ends the loop if not.
func (f *fetcher) connected() bool {
	r := f.follower
	if r.fetcher == f && (r.Isolated || f.leader.Isolated) {
		r.fetcher = nil
	}
	return r.fetcher == f
}

func (f *fetcher) send() error {
	if f.connected() {
		f.request, f.sent = f.follower.hosted().NextFetch(), Sent{}
		f.follower.cluster.transmit(f.serve)
	}
	return nil
}

// serve is the request arriving at the leader.
func (f *fetcher) serve() error {
	c := f.leader.cluster
	if !f.connected() || !f.leader.Up() {
		return nil
	} else if !f.leader.Serving() { // it has yet to hear that it is elected
		c.After(fetchBackoffMs, f.send)
		return nil
	}
	f.leader.member.fetchedIn[f.follower.ID] = f.follower.member.epoch
	if f.leader.hosted().AwaitFollower(f.request, fetchWaitMs, f.respond) {
		f.report()
	}
	return f.leader.poll()
}

func (f *fetcher) report() {
	if f.sent.ID == 0 {
		f.sent = f.follower.requestFetch(f.leader, f.request)
	}
}

func (f *fetcher) respond(res replica.Response) {
	if f.connected() && f.leader.Up() {
		f.leader.cluster.transmit(func() error { return f.receive(res) })
	}
}

// receive is the response arriving at the follower. One without news leaves no event.
func (f *fetcher) receive(res replica.Response) error {
	r := f.follower
	if !f.connected() {
		return nil
	}
	leader := event.Offsets{Start: res.Start, End: res.End, HighWatermark: res.HighWatermark}
	if res.Err == nil && !res.Diverges && f.sent.ID == 0 && isLevel(offsetsOf(r.Log()), leader) {
		return f.send()
	}
	if res.Err == nil || res.Err.Error() != f.stuck {
		f.report()
		e, _, err := r.applyFetch(f.sent, f.request, res)
		if r.emit(e); err != nil || e.Diverges && f.copied { // it would do so for ever: see replicate
			return err
		}
		f.stuck, f.copied = e.Stuck, f.copied || e.Batches > 0
	}
	if f.stuck == "" {
		return f.send()
	}
	r.cluster.After(fetchBackoffMs, f.send)
	return nil
}

// isLevel reports whether a follower has nothing to adopt. Its own retention may be ahead.
func isLevel(follower, leader event.Offsets) bool {
	return follower.End == leader.End && follower.Start >= leader.Start &&
		follower.HighWatermark == max(leader.HighWatermark, follower.Start)
}
