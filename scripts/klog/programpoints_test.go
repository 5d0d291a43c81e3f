//go:build linux || darwin

package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The orders of each partition. The fault strikes among the early ones, and the late ones follow.
var (
	earlyOrders = [][]string{
		{"35,red,20", "41,red,20", "35,red,20", "3,teal,60", "26,red,15"},
		{"8,pink,45", "tea", "19,pink,25"},
	}
	lateOrders = [][]string{{"3,teal,60", "50,teal,10"}, {"8,pink,45"}}

	wantedPoints = []string{"pink,70", "red,55", "teal,70"}
)

const (
	savingAnID   = "INSERT ON counted WHEN NEW.order_id = '3'"
	addingPoints = "INSERT ON points WHEN NEW.customer = 'teal'"
)

var pointsProgram = levelProgram{
	name:     "points",
	database: "points.db",
	histories: []programHistory{
		{withoutFault, "", pointsWith(sendEarlyOrders)},
		{"killed at the id", "", pointsWith(killPointsIn(savingAnID))},
		{"killed between id and points", "", pointsWith(killPointsIn(addingPoints))},
		{"killed before the commit", "", pointsWith(killPointsAtCommit(beforeRequest))},
		{"killed after the commit", "", pointsWith(killPointsAtCommit(afterRequest))},
		{"frozen after a poll", "", pointsWith(freezePoints)},
		{"the database refuses", "", pointsWith(refusePoints)},
		{"fetch dropped", "Fetch,drop-response,times=2", pointsWith(sendEarlyOrders)},
		{"commit dropped", "OffsetCommit,drop-request,once", pointsWith(sendEarlyOrders)},
		{"commit's answer dropped", "OffsetCommit,drop-response,once", pointsWith(sendEarlyOrders)},
		{"fetch refused", "Fetch,error=NOT_LEADER_OR_FOLLOWER,once", pointsWith(sendEarlyOrders)},
		{"commit refused in a rebalance", "OffsetCommit,error=REBALANCE_IN_PROGRESS,once",
			pointsWith(sendEarlyOrders)},
		{"commit refused as too old", "OffsetCommit,error=ILLEGAL_GENERATION,once",
			pointsWith(sendEarlyOrders)},
	},
	mistakes: []programMistake{{
		name:    "no transaction",
		history: "killed between id and points",
		damage:  `the points are \[pink,70 red,55 teal,10\]`,
		edits: map[string][]string{
			"java":   {"db.setAutoCommit(false);", "", "db.commit();", ""},
			"python": {"timeout=30", "timeout=30, isolation_level=None"},
			"go": {"db.Begin()", "db, error(nil)", "defer tx.Rollback()", "", "tx.Commit()", "nil",
				"tx *sql.Tx", "tx *sql.DB"},
		},
	}},
}

// pointsRun has the running copy of the program.
type pointsRun struct {
	*programRun
	service *driver
}

// pointsWith returns a history whose fault comes while the program has the early orders to count.
func pointsWith(fault func(*pointsRun)) func(*programRun) error {
	return func(run *programRun) error {
		r := &pointsRun{programRun: run}
		r.createTopics(int32(len(earlyOrders)), "orders")
		r.startService()
		fault(r)
		r.awaitRule()
		r.send(lateOrders)
		r.awaitCommitsOf(r.service, earlyOrders, lateOrders)
		r.service.endWith(syscall.SIGTERM)
		if members := r.members(); len(members) > 0 {
			r.t.Errorf("it has stopped, but has not left its group: %v", members)
		}
		if rejected := r.query("SELECT DISTINCT value FROM rejected"); fmt.Sprint(rejected) != "[tea]" {
			return fmt.Errorf("the rejected records are %v, want only tea", rejected)
		}
		points := r.query("SELECT * FROM points ORDER BY customer")
		if !slices.Equal(points, wantedPoints) {
			return fmt.Errorf("the points are %v, want %v", points, wantedPoints)
		}
		return nil
	}
}

func sendEarlyOrders(r *pointsRun) { r.send(earlyOrders) }

func killPointsIn(event string) func(*pointsRun) {
	return func(r *pointsRun) {
		r.killInStatement(r.service, event, func() { r.send(earlyOrders) })
		r.startService()
	}
}

func killPointsAtCommit(stage string) func(*pointsRun) {
	return func(r *pointsRun) {
		r.interrupt(r.service, moment{stage, kmsg.OffsetCommit}, func() { r.send(earlyOrders) },
			func() { r.service.endWith(syscall.SIGKILL) })
		r.startService()
	}
}

func refusePoints(r *pointsRun) {
	r.refuseStatement(r.service, addingPoints, func() { r.send(earlyOrders) })
	r.startService()
}

// freezePoints stops the program while it has polled an order and waits to write it. A second copy
// does all the work, and leaves. Then the first copy goes on with what it had polled.
func freezePoints(r *pointsRun) {
	first := r.service
	first.await(func() error {
		if r.proxy.count(kmsg.Fetch) == 0 {
			return errors.New("it has not fetched")
		}
		return nil
	})
	unlock := r.lockDatabase()
	r.send(earlyOrders)
	time.Sleep(time.Second) // nothing shows when the client hands the records over
	first.signal(syscall.SIGSTOP)
	unlock()

	r.startService()
	r.awaitCommitsOf(r.service, earlyOrders)
	r.service.endWith(syscall.SIGTERM)

	r.service = first
	first.signal(syscall.SIGCONT)
	first.await(func() error {
		if !strings.Contains(first.printed(), "already counted") {
			return errors.New("the first copy has handled no order of its old poll")
		}
		return nil
	})
}

// startService first removes any earlier copy from the group, as its session timeout would.
func (r *pointsRun) startService() {
	r.t.Helper()
	for _, id := range r.members() {
		request := kmsg.LeaveGroupRequest{
			Group: "points", Members: []kmsg.LeaveGroupRequestMember{{MemberID: id}}}
		response, err := request.RequestWith(r.ctx, r.admin)
		r.must(err)
		r.must(kerr.ErrorForCode(response.ErrorCode))
	}
	r.service = r.launch("service", "rejected")
}

func (r *pointsRun) members() (ids []string) {
	r.t.Helper()
	request := kmsg.DescribeGroupsRequest{Groups: []string{"points"}}
	response, err := request.RequestWith(r.ctx, r.admin)
	r.must(err)
	for _, member := range response.Groups[0].Members {
		ids = append(ids, member.MemberID)
	}
	return ids
}

func (r *pointsRun) send(partitions [][]string) {
	r.t.Helper()
	var records []*kgo.Record
	for partition, orders := range partitions {
		for _, order := range orders {
			records = append(records,
				&kgo.Record{Topic: "orders", Partition: int32(partition), Value: []byte(order)})
		}
	}
	r.must(r.admin.ProduceSync(r.ctx, records...).FirstErr())
}

// awaitCommitsOf waits until the group has committed all that was sent.
func (r *pointsRun) awaitCommitsOf(d *driver, sent ...[][]string) {
	r.t.Helper()
	ends := make([]int64, len(earlyOrders))
	for _, partitions := range sent {
		for partition, orders := range partitions {
			ends[partition] += int64(len(orders))
		}
	}
	d.await(func() error {
		if offsets := r.committedBy("points", len(ends)); !slices.Equal(offsets, ends) {
			return fmt.Errorf("the committed offsets are %v, want %v", offsets, ends)
		}
		return nil
	})
}
