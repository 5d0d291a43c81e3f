//go:build linux || darwin

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The group protocols, as clients' settings and ListGroups name them.
const (
	classicProtocol  = "classic"
	consumerProtocol = "consumer"
)

// consumerProtocolClients have the consumer protocol. kcat's librdkafka may be too old for it.
var consumerProtocolClients = []string{"java", "confluent-kafka", "franz-go"}

// quickHeartbeats spares a test the five seconds that each step of a rebalance takes by default.
// No session ends during the test, so a member is gone only if it has left.
var quickHeartbeats = []string{"--config", "group.consumer.heartbeat.interval.ms=200",
	"--config", "group.consumer.session.timeout.ms=300000"}

func needAllClients(t *testing.T) {
	if !allClients() {
		t.Skip("run: make test-groups")
	}
	t.Parallel()
}

func serveConsumerProtocol(t *testing.T, partitions int32, args ...string) *testGroup {
	g := serveGroup(t, partitions, slices.Clip(args)...)
	g.protocol = consumerProtocol
	return g
}

// withEachClient runs a test for each client, on a broker whose topic has two partitions.
func withEachClient(t *testing.T, test func(g *testGroup, client string)) {
	needAllClients(t)
	for _, client := range consumerProtocolClients {
		t.Run(client, func(t *testing.T) {
			t.Parallel()
			g := serveConsumerProtocol(t, 2, quickHeartbeats...)
			g.produce(0, 1)
			test(g, client)
			g.stop(t)
			wantVerified(t, g.dir)
		})
	}
}

// wantProtocol fails if the group has members of the other protocol. Reading records does not
// prove the protocol, because franz-go falls back to the classic one without an error.
func (g *testGroup) wantProtocol() {
	g.t.Helper()
	response, err := kmsg.NewPtrListGroupsRequest().RequestWith(g.ctx, g.admin)
	g.must(err)
	for _, group := range response.Groups {
		hasMembers := group.Group == "g" && group.GroupState != "Empty"
		if hasMembers && !strings.EqualFold(group.GroupType, g.protocol) {
			g.t.Fatalf("the group's type is %q, want %s", group.GroupType, g.protocol)
		}
	}
}

// describeConsumerGroup returns an error unless the group uses the consumer protocol.
func (g *testGroup) describeConsumerGroup() (kmsg.ConsumerGroupDescribeResponseGroup, error) {
	request := kmsg.ConsumerGroupDescribeRequest{Groups: []string{"g"}}
	response, err := request.RequestWith(g.ctx, g.admin)
	if err != nil {
		return kmsg.ConsumerGroupDescribeResponseGroup{}, err
	}
	return response.Groups[0], kerr.ErrorForCode(response.Groups[0].ErrorCode)
}

func (g *testGroup) consumerGroup() kmsg.ConsumerGroupDescribeResponseGroup {
	g.t.Helper()
	group, err := g.describeConsumerGroup()
	g.must(err)
	return group
}

func (g *testGroup) consumerMembership() (membership, error) {
	group, err := g.describeConsumerGroup()
	m := membership{group.State, len(group.Members), map[string][]int32{}}
	for _, member := range group.Members {
		for _, topic := range member.Assignment.TopicPartitions {
			m.owned[member.MemberID] = topic.Partitions
		}
	}
	return m, err
}

// partitionsOf returns those of the member with a client id.
func (g *testGroup) partitionsOf(clientID string) (partitions []int32) {
	for _, member := range g.consumerGroup().Members {
		for _, topic := range member.Assignment.TopicPartitions {
			if member.ClientID == clientID {
				partitions = append(partitions, topic.Partitions...)
			}
		}
	}
	return partitions
}

// wantRefused waits until a consumer reports an error, and ends it. It must have read nothing.
func (d *driver) wantRefused(pattern string) {
	d.g.t.Helper()
	wanted := regexp.MustCompile(".*(" + pattern + ").*")
	d.g.await(func() error {
		d.stderr.mu.Lock()
		defer d.stderr.mu.Unlock()
		line := wanted.FindString(d.stderr.text.String())
		if line == "" {
			return fmt.Errorf("%s has not reported %s", d.client, pattern)
		}
		d.g.t.Log(line)
		return nil
	})
	_ = d.finish() // some clients give up, and others keep trying
	if d.printed() != "" {
		d.g.t.Errorf("%s was refused, but has read records", d.client)
	}
}

// The broker has its default timers here.
func TestClientsShareAGroupWithTheConsumerProtocol(t *testing.T) {
	needAllClients(t)
	for _, client := range consumerProtocolClients {
		t.Run(client, func(t *testing.T) {
			t.Parallel()
			shareAndResume(serveConsumerProtocol(t, 4), client, client)
		})
	}
}

func TestClientsOfThreeLibrariesShareOneGroup(t *testing.T) {
	needAllClients(t)
	for _, assignor := range []string{"uniform", "range"} {
		t.Run(assignor, func(t *testing.T) {
			t.Parallel()
			g := serveConsumerProtocol(t, 6, quickHeartbeats...)
			g.createTopics(g.partitions, "t")
			var members []*driver
			for _, client := range consumerProtocolClients {
				members = append(members,
					g.startDriver(client, "client.id="+client, "group.remote.assignor="+assignor))
			}
			g.awaitMembers(len(members))
			if got := g.consumerGroup().AssignorName; got != assignor {
				t.Errorf("the group's assignor is %q", got)
			}
			g.produce(0, 1)
			shares := map[*driver][]string{}
			for _, member := range members {
				shares[member] = values(0, g.partitionsOf(member.client)...)
				if len(shares[member]) != 2 {
					t.Fatalf("%s is to read %v", member.client, shares[member])
				}
				member.awaitValues(shares[member])
			}
			g.awaitCommitted(1)
			for _, member := range members {
				member.close(shares[member])
			}
			g.awaitMembers(0)
			g.stop(t)
			wantVerified(t, g.dir)
		})
	}
}

func TestClientsKeepAStaticMembersPlaceInTheGroup(t *testing.T) {
	withEachClient(t, func(g *testGroup, client string) {
		static := []string{"group.instance.id=one", "client.id=static"}
		first := g.startDriver(client, static...)
		g.awaitCommitted(1)
		other := g.startDriver("franz-go", "client.id=other")
		g.awaitMembers(2)
		own, others, epoch := g.partitionsOf("static"), g.partitionsOf("other"), g.consumerGroup().Epoch

		g.startDriver(client, static...).wantRefused(
			"UnreleasedInstanceIdException|still used by another member")

		first.close(values(0, 0, 1))
		g.produce(1, 2)
		other.awaitValues(values(1, others...))
		restarted := g.startDriver(client, static...)
		restarted.awaitValues(values(1, own...))
		if got := g.consumerGroup().Epoch; got != epoch {
			g.t.Errorf("the restart has moved the group from epoch %d to %d", epoch, got)
		}
		restarted.close(values(1, own...))
		other.close(values(1, others...))
		g.wantCommitted(2)
	})
}

func TestClientsLetTheGroupMatchARegex(t *testing.T) {
	withEachClient(t, func(g *testGroup, client string) {
		member := g.startDriverOn("^t.*", client)
		member.awaitValues(values(0, 0, 1))
		regex := g.consumerGroup().Members[0].SubscribedTopicRegex
		if regex == nil || !strings.Contains(*regex, "t.*") {
			g.t.Fatal("the broker has not been given the regex")
		}
		for _, topic := range []string{"other", "two"} {
			g.createTopics(1, topic)
			g.must(g.admin.ProduceSync(g.ctx, &kgo.Record{Topic: topic, Value: []byte(topic)}).FirstErr())
		}
		member.awaitValues([]string{"two"})
		member.close(values(0, 0, 1), []string{"two"})
	})
}

// A group goes from the classic protocol to the consumer protocol, and back.
func TestClientsChangeOnlyAnEmptyGroupsProtocol(t *testing.T) {
	const (
		notFound     = "(?i)group.?id.?not.?found|group id does not exist"
		inconsistent = "(?i)inconsistent.?group.?protocol"
	)
	withEachClient(t, func(g *testGroup, client string) {
		for offset, step := range []struct{ protocol, other, refusal string }{
			{classicProtocol, consumerProtocol, notFound},
			{consumerProtocol, classicProtocol, inconsistent},
			{protocol: classicProtocol},
		} {
			g.protocol = step.protocol
			member := g.startDriver(client)
			member.awaitValues(values(offset, 0, 1))
			if step.other != "" {
				g.startDriver(client, "group.protocol="+step.other).wantRefused(step.refusal)
			}
			g.awaitMembers(1)
			member.close(values(offset, 0, 1))
			g.awaitMembers(0)
			g.wantCommitted(int64(offset + 1))
			g.produce(offset+1, offset+2)
		}
	})
}

func TestClientsRefuseTheGroupSettingsThatTheAuditRefuses(t *testing.T) {
	needAllClients(t)
	auditClients := map[string]string{"java": "java", "confluent-kafka": "librdkafka"}
	for client, auditClient := range auditClients {
		t.Run(client, func(t *testing.T) {
			t.Parallel()
			g := serveGroupFor(t, 8*time.Minute, 1, "--quiet")
			for i, text := range []string{
				"consumer session.timeout.ms=45000", "consumer heartbeat.interval.ms=3000",
				"consumer partition.assignment.strategy=range", "consumer group.protocol.type=consumer",
				"consumer share.acknowledgement.mode=implicit", "consumer max.poll.interval.ms=10000",
				"classic share.acknowledgement.mode=implicit", "classic group.remote.assignor=range",
			} {
				settings := strings.Fields(fmt.Sprintf("group.protocol=%s group.id=g%d", text, i))
				file := filepath.Join(t.TempDir(), "consumer.properties")
				g.must(os.WriteFile(file, []byte(strings.Join(settings, "\n")), 0o644))
				refusal := auditFile(t, file, "--client", auditClient).Refused
				consumer := g.startDriver(client, settings...)
				name, _, _ := strings.Cut(settings[1], "=")
				if refusal != "" {
					consumer.wantFailure(name + "`? (cannot be set|is not supported)")
				} else if consumer.finish() != nil {
					t.Errorf("the audit accepts %v, but the client fails", settings)
				}
			}
		})
	}
}
