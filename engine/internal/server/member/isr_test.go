package member

import (
	"testing"

	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

var both = replica.Of(self) | replica.Of(follower)

// propose returns the proposal that the member sends for a partition.
func propose(t *testing.T, m *Member, p *meta.Partition, partitionEpoch int32) *Proposal {
	t.Helper()
	actions := m.ProposeISR(p, partitionEpoch, both)
	if len(actions) != 1 {
		t.Fatalf("got %#v, want a SendProposal", actions)
	}
	proposal := actions[0].(SendProposal).Proposal
	if proposal.Partition != p || proposal.PartitionEpoch != partitionEpoch || proposal.ISR != both {
		t.Fatalf("it proposes %+v", proposal)
	}
	return proposal
}

// afterFollowersRestart returns metadata in which the follower is in broker epoch 2.
func afterFollowersRestart(p *meta.Partition, partitionEpoch int32) *controller.Image {
	image := imageOf(2, registered, controller.Broker{Epoch: 2})
	image.Partitions = map[*meta.Partition]meta.Leadership{p: {PartitionEpoch: partitionEpoch}}
	return image
}

func TestOnlyTheRegisteredRunOfAnActiveFollowerMayJoin(t *testing.T) {
	for name, test := range map[string]struct {
		follower controller.Broker
		want     bool
	}{
		"active":                    {controller.Broker{Epoch: 1}, true},
		"fenced":                    {controller.Broker{Epoch: 1, Fenced: true}, false},
		"shutting down":             {controller.Broker{Epoch: 1, ShuttingDown: true}, false},
		"restarted since its fetch": {controller.Broker{Epoch: 2}, false},
	} {
		m := serving()
		m.FollowerFetched(follower, 1)
		m.MetadataArrived(imageOf(2, registered, test.follower))
		if got := m.MayJoinISR(follower); got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestEachPartitionHasOneProposalInFlight(t *testing.T) {
	m, p := serving(), &meta.Partition{}
	propose(t, m, p, 7)
	expect(t, m.ProposeISR(p, 7, both))
	propose(t, m, &meta.Partition{}, 7)
}

func TestALostProposalIsSentAgainWithItsOldBrokerEpochs(t *testing.T) {
	m, p := serving(), &meta.Partition{}
	m.ProposalLost(propose(t, m, p, 7))
	m.MetadataArrived(afterFollowersRestart(p, 7))
	if epoch := propose(t, m, p, 7).Brokers[follower].Epoch; epoch != 1 {
		t.Errorf("it vouches for epoch %d, in which the follower has not caught up", epoch)
	}
}

func TestOnlyAnIneligibleProposalIsWithdrawn(t *testing.T) {
	m, p := serving(), &meta.Partition{}
	expect(t, m.ProposalAnswered(propose(t, m, p, 7), controller.Accepted))
	expect(t, m.ProposalAnswered(propose(t, m, p, 7), controller.Outdated))
	refused := propose(t, m, p, 7)
	expect(t, m.ProposalAnswered(refused, controller.Ineligible), WithdrawProposal{p})
	if propose(t, m, p, 7) == refused {
		t.Error("it sends the withdrawn proposal again")
	}
}

func TestALateRefusalDoesNotWithdrawTheNextProposal(t *testing.T) {
	m, p := serving(), &meta.Partition{}
	overtaken := propose(t, m, p, 7)
	m.MetadataArrived(afterFollowersRestart(p, 8))
	propose(t, m, p, 8)
	expect(t, m.ProposalAnswered(overtaken, controller.Ineligible))
	expect(t, m.ProposeISR(p, 8, both))
}
