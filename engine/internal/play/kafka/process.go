package kafka

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/member"
	"kaenlog/engine/internal/server/meta"
)

// process is one run of a broker. It drives a member.Member, which holds the rules: it sets the
// member's timers, and carries its messages to and from the controller.
type process struct {
	broker  *Broker
	cluster *Cluster
	member  *member.Member

	followers map[*sim.Replica]*follower // the latest of each replica that follows
	afterExit func() error               // nil unless a restart waits for the controlled shutdown

	heartbeatTimer *sim.Timer
	pollTimer      *sim.Timer   // for the next deadline of a waiting request
	timers         []*sim.Timer // these and all others, which end with the process
}

func newProcess(b *Broker, m *member.Member) *process {
	p := &process{broker: b, cluster: b.cluster, member: m, followers: map[*sim.Replica]*follower{}}
	p.pollTimer = p.newTimer(b.Poll)
	p.heartbeatTimer = p.newTimer(p.heartbeat)
	p.heartbeatTimer.Set(p.cluster.NowMs())
	p.scheduleTasks()
	return p
}

func (p *process) newTimer(fire func() error) *sim.Timer {
	t := p.cluster.NewTimer(sim.BrokersTurn, fire)
	p.timers = append(p.timers, t)
	return t
}

func (p *process) stopTimers() {
	for _, t := range p.timers {
		t.Stop()
	}
}

func (p *process) isRunning() bool { return p.broker.process == p }

// reachesController reports whether messages pass between the process and the controller.
func (p *process) reachesController() bool {
	return p.isRunning() && !p.broker.isCutOff && p.cluster.ControllerUp()
}

func (p *process) heartbeat() error {
	return p.perform(p.member.HeartbeatDue(p.cluster.NowMs()))
}

func (p *process) receiveMetadata(image *controller.Image) error {
	return p.perform(p.member.MetadataArrived(image))
}

// shutDown begins a controlled shutdown, unless one is under way. afterExit may be nil.
func (p *process) shutDown(afterExit func() error) error {
	p.afterExit = afterExit
	return p.perform(p.member.BeginShutdown())
}

// afterPoll sends the ISR changes that the broker's leaders want, and sets the timer for the next
// poll.
func (p *process) afterPoll() {
	for _, r := range p.broker.ReplicasByAge() {
		isr := r.Hosted().Proposal()
		if isr != 0 {
			actions := p.member.ProposeISR(r.Partition, r.Known().PartitionEpoch, isr)
			_ = p.perform(actions) // sending a proposal cannot fail
		}
	}
	// Setting a timer again moves it behind the others of its time. An unchanged deadline must keep
	// its place, or a command between two waits would change the order of events.
	deadlineMs, ok := p.broker.Core().NextDeadline()
	if ok && !p.pollTimer.IsSetTo(deadlineMs) {
		p.pollTimer.Set(deadlineMs)
	}
}

// perform carries out what the member has asked for.
func (p *process) perform(actions []member.Action) (err error) {
	for _, action := range actions {
		switch action := action.(type) {
		case member.ScheduleHeartbeat:
			p.heartbeatTimer.Set(action.AtMs)
		case member.SendRegistration:
			p.sendRegistration(action)
		case member.ReportRefusal:
			p.broker.Emit(event.RegistrationRefused{})
		case member.SendHeartbeat:
			p.sendHeartbeat(action)
		case member.UpdateRoles:
			err = p.updateRoles(action)
		case member.SendProposal:
			p.sendProposal(action.Proposal)
		case member.WithdrawProposal:
			p.broker.Replica(action.Partition).Hosted().WithdrawProposal()
		case member.RequestShutdown:
			err = p.requestShutdown(action)
		case member.ScheduleShutdownTimeout:
			timeout := p.newTimer(func() error { return p.perform(p.member.ShutdownTimedOut()) })
			timeout.Set(action.AtMs)
		case member.Exit:
			err = p.exit(action)
		default:
			panic("kafka: process.perform lacks a case for a member.Action")
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// askController sends a request, unless the controller is out of reach, and reports whether it has.
// handle runs on the controller if the request arrives. done is called when the response has
// arrived or would have, unless the process has ended by then.
func (p *process) askController(handle func(*controllerNode),
	done func(answered bool) error) (sent bool) {
	if !p.reachesController() {
		return false
	}
	c := p.cluster
	c.transmit(func() error {
		arrived := p.reachesController()
		if arrived {
			handle(c.controller)
			c.controller.publish()
		}
		c.transmit(func() error {
			if !p.isRunning() {
				return nil
			}
			return done(arrived && p.reachesController())
		})
		return nil
	})
	return true
}

func (p *process) sendRegistration(req member.SendRegistration) {
	var epoch int64
	var accepted bool
	handle := func(c *controllerNode) {
		epoch, accepted = c.Register(p.broker.ID, req.Incarnation, req.CleanEpoch, p.cluster.NowMs())
		if accepted {
			p.member.RegistrationRecorded(epoch)
		}
	}
	p.askController(handle, func(answered bool) error {
		switch {
		case !answered:
			return nil
		case accepted:
			return p.perform(p.member.RegistrationAccepted(epoch, p.cluster.NowMs()))
		}
		return p.perform(p.member.RegistrationRefused())
	})
}

func (p *process) sendHeartbeat(req member.SendHeartbeat) {
	var mayExit bool
	handle := func(c *controllerNode) {
		mayExit = c.Heartbeat(p.broker.ID, req.Epoch, req.WantsShutdown, p.cluster.NowMs())
	}
	p.askController(handle, func(answered bool) error {
		if answered {
			err := p.perform(p.member.HeartbeatAnswered(mayExit))
			if err != nil || !p.isRunning() {
				return err
			}
		}
		return p.broker.Poll() // a proposal may have waited for the controller to be back in reach
	})
}

func (p *process) sendProposal(proposal *member.Proposal) {
	var outcome controller.Outcome
	handle := func(c *controllerNode) { outcome = c.AlterPartition(proposal.AlterPartition) }
	sent := p.askController(handle, func(answered bool) (err error) {
		if answered {
			err = p.perform(p.member.ProposalAnswered(proposal, outcome))
		} else {
			p.member.ProposalLost(proposal)
		}
		return errors.Join(err, p.broker.Poll())
	})
	if !sent {
		p.member.ProposalLost(proposal)
	}
}

// requestShutdown takes no time, so that a script's stops happen in their order.
func (p *process) requestShutdown(req member.RequestShutdown) error {
	c := p.cluster
	p.broker.Emit(event.Stopping{})
	mayExit := false
	if p.reachesController() {
		mayExit = c.controller.Heartbeat(p.broker.ID, req.Epoch, true, c.NowMs())
		c.controller.publish()
	}
	return p.perform(p.member.ShutdownRequested(mayExit, c.NowMs()))
}

func (p *process) exit(action member.Exit) error {
	p.broker.cleanEpoch = action.CleanEpoch
	err := p.broker.Stop()
	p.broker.resetConnections()
	if err != nil || p.afterExit == nil {
		return err
	}
	return p.afterExit()
}

func (p *process) updateRoles(update member.UpdateRoles) (err error) {
	for _, r := range p.broker.ReplicasByAge() {
		if settings, isNewer := update.SettingsOf(r.Partition, r.Hosted().Settings()); isNewer {
			err = errors.Join(err, r.Hosted().Reconfigure(settings))
		}
		if role, isNewer := update.RoleOf(r.Partition, r.Known()); isNewer {
			err = errors.Join(err, p.applyRole(r, role))
		}
	}
	return errors.Join(err, p.broker.Poll())
}

// applyRole updates a replica's copy of its partition's metadata.
func (p *process) applyRole(r *sim.Replica, role meta.Leadership) error {
	isNewEpoch := role.Epoch != r.Known().Epoch
	r.Emit(event.Learned{Leadership: role})
	err := r.ApplyRole(role)
	if isNewEpoch {
		p.follow(r)
	}
	return err
}
