package member

import (
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Proposal is an ISR that a leader has proposed, and on which the controller has yet to decide.
type Proposal struct {
	controller.AlterPartition
	inFlight bool
}

// FollowerFetched notes which run of another broker has sent a fetch.
func (m *Member) FollowerFetched(follower replica.ID, brokerEpoch int64) {
	m.followerEpochs[follower] = brokerEpoch
}

// MayJoinISR reports whether a leader on this broker may add a follower that has caught up. The
// follower must be active, and its fetches must come from the run that is registered.
//
// Source: Partition.isReplicaIsrEligible, 4.1.0.
func (m *Member) MayJoinISR(follower replica.ID) bool {
	registered := m.image.Brokers[follower]
	return registered.Active() && registered.Epoch == m.followerEpochs[follower]
}

// ProposeISR takes the ISR that the leader of a partition wants. The driver repeats the call for as
// long as the leader wants it. A partition has one proposal at a time, which is sent again
// unchanged whenever it is not in flight.
//
// Source: Partition.submitAlterPartition, 4.1.0.
func (m *Member) ProposeISR(p *meta.Partition, partitionEpoch int32, isr replica.Set) []Action {
	proposal := m.proposals[p]
	if proposal == nil {
		proposal = &Proposal{
			Partition:      p,
			PartitionEpoch: partitionEpoch,
			ISR:            isr,
			Brokers:        m.image.Brokers,
		}
		m.proposals[p] = proposal
	}
	if proposal.inFlight {
		return nil
	}
	proposal.inFlight = true
	return []Action{SendProposal{Proposal: proposal}}
}

// ProposalLost notes that a proposal will get no response.
func (m *Member) ProposalLost(proposal *Proposal) { proposal.inFlight = false }

// ProposalAnswered takes the controller's response. Only an ineligible member ends a proposal here.
// If it is accepted or outdated, the leader learns the partition's new state from the metadata.
//
// Source: Partition.handleAlterPartitionError, 4.1.0.
func (m *Member) ProposalAnswered(proposal *Proposal, outcome controller.Outcome) []Action {
	proposal.inFlight = false
	isCurrent := m.proposals[proposal.Partition] == proposal
	if !isCurrent || outcome != controller.Ineligible {
		return nil
	}
	delete(m.proposals, proposal.Partition)
	return []Action{WithdrawProposal{Partition: proposal.Partition}}
}

// dropDecidedProposals forgets the proposals for partitions that the controller has changed since.
func (m *Member) dropDecidedProposals() {
	for p, proposal := range m.proposals {
		if m.image.Partitions[p].PartitionEpoch > proposal.PartitionEpoch {
			delete(m.proposals, p)
		}
	}
}
