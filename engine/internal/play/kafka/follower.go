package kafka

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Kafka's defaults.
const (
	replicaFetchWaitMs    = 500    // replica.fetch.wait.max.ms
	replicaFetchBackoffMs = 1000   // replica.fetch.backoff.ms
	replicaFetchTimeoutMs = 30_000 // the broker's request.timeout.ms
)

// follower is the loop in which a replica fetches from its leader: send, serve, respond, receive.
// It does not retry when a message is lost or the leader dies, since that could not succeed. A new
// loop starts when the network changes, or a new leader epoch begins.
//
// Differs from Kafka: each partition has its own requests.
type follower struct {
	process *process
	replica *sim.Replica
	leader  *sim.Replica

	request   replica.Fetch
	sent      sim.Sent // zero until the request has been reported
	stuck     string   // why the replica could not use the last response, or ""
	hasCopied bool     // any batch
	isStopped bool     // it has been replaced, or has lost a message
}

// follow replaces a replica's loop by one for the leader that it knows, if that is another broker.
func (p *process) follow(r *sim.Replica) {
	if old, ok := p.followers[r]; ok {
		old.stop()
	}
	leaderID := r.Known().Leader
	if leaderID == r.ID || leaderID == meta.NoLeader || !r.Partition.Replicas().Has(r.ID) {
		return
	}
	f := &follower{process: p, replica: r, leader: p.cluster.brokers[leaderID].Replica(r.Partition)}
	p.followers[r] = f
	p.cluster.After(0, f.send)
}

// resumeFollowers starts the loops that have lost a message again.
func (p *process) resumeFollowers() {
	for _, r := range p.broker.ReplicasByAge() {
		if p.followers[r] == nil {
			p.follow(r)
		}
	}
}

func (f *follower) stop() {
	f.isStopped = true
	delete(f.process.followers, f.replica)
}

// checkConnection reports whether a message passes now. If an isolation loses it, the loop stops.
func (f *follower) checkConnection() bool {
	if f.isStopped || !f.process.isRunning() {
		return false
	}
	if f.replica.Isolated || f.leader.Isolated {
		f.stop()
		return false
	}
	return true
}

// send sends the next request. If a slow follower's request would time out, it never arrives.
func (f *follower) send() error {
	if !f.checkConnection() {
		return nil
	}
	c := f.process.cluster
	from := f.process.broker
	if from.fetchesTimeOut() {
		c.After(replicaFetchTimeoutMs+replicaFetchBackoffMs, f.send)
		return nil
	}
	f.request = f.replica.Hosted().NextFetch()
	f.sent = sim.Sent{}
	c.After(from.fetchDelayMs+c.Metadata().Settings.NetworkLatencyMs, f.serve)
	return nil
}

func (f *follower) sendAfterBackoff() { f.process.cluster.After(replicaFetchBackoffMs, f.send) }

// serve is called when the request arrives at the leader.
func (f *follower) serve() error {
	if !f.checkConnection() || !f.leader.Up() {
		return nil
	}
	leader := f.process.cluster.brokers[f.leader.ID]
	if !leader.Serving() { // it has yet to learn that it is elected
		f.sendAfterBackoff()
		return nil
	}
	leader.process.member.FollowerFetched(f.replica.ID, f.process.member.Epoch())
	showsProgress := f.leader.Hosted().AwaitFollower(f.request, replicaFetchWaitMs, f.respond)
	if showsProgress {
		f.reportRequest()
	}
	return leader.Poll()
}

// reportRequest emits the request's message, once. That waits until one side has news, so that an
// idle cluster leaves no events.
func (f *follower) reportRequest() {
	if f.sent.ID == 0 {
		f.sent = f.replica.ReportFetch(f.leader, f.request)
	}
}

// respond is called when the leader answers.
func (f *follower) respond(res replica.Response) {
	if f.checkConnection() && f.leader.Up() {
		f.process.cluster.transmit(func() error { return f.receive(res) })
	}
}

// receive is called when the response arrives at the follower.
func (f *follower) receive(res replica.Response) error {
	if !f.checkConnection() {
		return nil
	}
	f.replica.CountFetch()
	if f.sent.ID == 0 && !f.isNews(res) {
		return f.send()
	}
	repeatsError := res.Err != nil && res.Err.Error() == f.stuck
	if !repeatsError {
		f.reportRequest()
		e, _, err := f.replica.ApplyFetch(f.sent, f.request, res)
		f.replica.Emit(e)
		// No CRC covers a batch's leader epoch. If a bit of it has flipped, the follower would copy the
		// batch and truncate it again for ever.
		rejectsOwnCopy := e.Diverges && f.hasCopied
		if err != nil || rejectsOwnCopy {
			return err
		}
		f.stuck = e.Stuck
		f.hasCopied = f.hasCopied || e.Batches > 0
	}
	if f.stuck != "" {
		f.sendAfterBackoff()
		return nil
	}
	return f.send()
}

// catchUpNow copies what the leader has and acknowledges it, without letting time pass. A
// new loop replaces this one, whose request is out of date then.
func (f *follower) catchUpNow() error {
	for changed := true; changed; {
		request := f.replica.Hosted().NextFetch()
		sent := f.replica.ReportFetch(f.leader, request)
		res, _ := f.leader.Hosted().ServeFollower(request)
		var err error
		_, changed, err = f.replica.ApplyFetch(sent, request, res)
		if err != nil {
			return err
		}
	}
	f.process.follow(f.replica)
	return nil
}

// isNews reports whether a response has an error, or anything for the follower to adopt. The
// follower's own retention may have moved its log start ahead of the leader's.
func (f *follower) isNews(res replica.Response) bool {
	if res.Err != nil || res.Diverges {
		return true
	}
	log := f.replica.Log()
	start := log.Start()
	return log.LogEnd() != res.End ||
		start < res.Start ||
		log.HighWatermark() != max(res.HighWatermark, start)
}
