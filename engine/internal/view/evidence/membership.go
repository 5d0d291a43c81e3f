package evidence

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/kerr"
)

// This file has the lines about a consumer's group and its coordinator.
//
// Source: AbstractCoordinator and ConsumerCoordinator, 4.1.0, for the levels.

var (
	joining       = message{"Asking to join group {0}.", "ขอ join group {0}"}
	joinRebalance = message{
		"Group {0} has begun a rebalance. Asking to join again.",
		"group {0} เริ่ม rebalance จึงขอ join ใหม่"}
	joinPartitions = message{
		"Asking to join group {0} again, to assign the new partitions.",
		"ขอ join group {0} ใหม่เพื่อแบ่ง partition ที่เพิ่มมา"}
	joined = message{
		"Joined generation {0} after {1}. Assignment: {2}.",
		"join generation {0} สำเร็จหลังรอ {1} ได้รับ {2}"}
	joinedIdle = message{
		"Joined generation {0} after {1}, and was given no partition.",
		"join generation {0} สำเร็จหลังรอ {1} แต่ไม่ได้รับ partition"}
	revoked        = message{"Revoked: {0}.", "คืน partition (revoke): {0}"}
	partitionsLost = message{"Lost the assignment of {0}.", "เสีย assignment ของ {0} ไปแล้ว"}
	pollTimedOut   = message{
		"Leaving the group: poll() has not been called for {0} (max.poll.interval.ms).",
		"ออกจาก group เพราะไม่มีการเรียก poll() มา {0} แล้ว (max.poll.interval.ms)"}
	staticPollTimedOut = message{
		"Stopping heartbeats: poll() has not been called for {0} (max.poll.interval.ms).",
		"หยุดส่ง heartbeat เพราะไม่มีการเรียก poll() มา {0} แล้ว (max.poll.interval.ms)"}
	dismissed = message{
		"The coordinator does not count this consumer in the current generation.",
		"coordinator ไม่นับ consumer นี้อยู่ใน generation ปัจจุบัน"}
	leaving = message{"Shutting down, and leaving group {0}.", "กำลังปิดแอป และออกจาก group {0}"}
	staying = message{
		"Shutting down. A static member sends no LeaveGroup.",
		"กำลังปิดแอป โดยไม่ส่ง LeaveGroup เพราะเป็น static member"}
)

// These lines replace classic ones in the consumer protocol.
var (
	reconciled = message{
		"Reconciled in member epoch {0}. Assignment: {1}.",
		"reconcile เสร็จใน member epoch {0} ตอนนี้ถือ {1}"}
	reconciledIdle = message{
		"Reconciled in member epoch {0}, with no partition.",
		"reconcile เสร็จใน member epoch {0} โดยไม่มี partition"}
	fencedMember = message{
		"The coordinator has fenced this member. It joins again at the next poll().",
		"coordinator fence member นี้แล้ว จะ join ใหม่ใน poll() ครั้งถัดไป"}
	leavingForNow = message{
		"Shutting down, and asking group {0} to keep this static member's place.",
		"กำลังปิดแอป และขอให้ group {0} เก็บที่ของ static member นี้ไว้"}
)

// consumerMemberChanged reports whether the consumer protocol has its own line for an event.
func (c *consumerLog) consumerMemberChanged(e event.MemberEvent) (isLogged bool) {
	switch {
	case e.Kind == event.Taken:
		template := reconciled
		if len(c.run.Owned) == 0 {
			template = reconciledIdle
		}
		c.isJoining = false
		c.flush()
		c.info(template, int(c.run.Generation), list(c.run.Owned))
	case e.Kind == event.Dismissed:
		c.fold(lineKind{level: Info, errorName: codeName(e.Err), template: fencedMember})
	case e.Kind == event.MemberClosed && c.hasFailed: // the exception's line says that it exits
	case e.Kind == event.MemberClosed && c.run.InstanceID != "":
		c.flush()
		c.info(leavingForNow, c.run.Group.Name)
	default:
		return false
	}
	return true
}

func (c *consumerLog) memberChanged(e event.MemberEvent) {
	if c.run.Settings.UsesConsumerProtocol {
		isLogged := c.consumerMemberChanged(e)
		if isLogged {
			return
		}
	}
	isStatic := c.run.InstanceID != ""
	switch e.Kind {
	case event.MemberFrozen:
		c.isSilent = true
	case event.MemberThawed:
		c.isSilent = false
		c.markDue()
	case event.Joining:
		c.joining(e.Reason)
	case event.Taken:
		c.joined()
	case event.Revoked:
		c.flush()
		c.info(revoked, list(e.Partitions))
	case event.PartitionsLost:
		c.flush()
		c.info(partitionsLost, list(e.Partitions))
	case event.Dismissed:
		c.fold(lineKind{level: Info, errorName: codeName(e.Err), template: dismissed})
	case event.PollTimedOut:
		template := pollTimedOut
		if isStatic {
			template = staticPollTimedOut
		}
		c.isJoining = false
		c.write(lineKind{level: Warn}, c.say(template, duration(c.run.Settings.MaxPollIntervalMs)))
	case event.MemberClosed:
		c.flush()
		if isStatic {
			c.info(staying)
		} else {
			c.info(leaving, c.run.Group.Name)
		}
	}
}

// joining logs only the first attempt. The errors that cause further ones have their own lines.
func (c *consumerLog) joining(reason event.JoinReason) {
	if c.isJoining {
		return
	}
	c.isJoining = true
	c.joinStartMs = c.logs.nowMs
	template := joining
	switch reason {
	case event.JoinRebalance:
		template = joinRebalance
	case event.JoinPartitions:
		template = joinPartitions
	}
	c.flush()
	c.info(template, c.run.Group.Name)
}

func (c *consumerLog) joined() {
	c.isJoining = false
	template := joined
	if len(c.run.Owned) == 0 {
		template = joinedIdle
	}
	c.flush()
	c.info(template, int(c.run.Generation), duration(c.logs.nowMs-c.joinStartMs), list(c.run.Owned))
}

var (
	coordinatorFound = message{
		"The group's coordinator is broker {0}.",
		"coordinator ของ group คือ broker {0}"}
	coordinatorDisconnected = message{
		"Lost the connection to the coordinator, broker {0}. Looking it up again.",
		"connection กับ coordinator (broker {0}) ขาด กำลังค้นหาใหม่"}
	coordinatorSilent = message{
		"The coordinator, broker {0}, has not answered in time. Looking it up again.",
		"coordinator (broker {0}) ไม่ตอบภายในเวลา กำลังค้นหาใหม่"}
	coordinatorRefused = message{
		"The coordinator, broker {0}, returned an error. Looking it up again.",
		"coordinator (broker {0}) ตอบ error กำลังค้นหาใหม่"}
	coordinatorUnreachable = message{
		"Could not connect to the coordinator, broker {0}. Still trying.",
		"เชื่อมต่อ coordinator (broker {0}) ไม่ได้ จะลองต่อไป"}
	coordinatorUnknown = message{
		"FindCoordinator named no broker for the group. Still trying.",
		"FindCoordinator ไม่ได้ชื่อ broker ของ group นี้ จะลองต่อไป"}
	requestRefused = message{"A {0} request failed.", "request {0} ไม่สำเร็จ"}
)

func (c *consumerLog) coordinatorFound(e event.CoordinatorFound) {
	c.fold(lineKind{level: Info, template: coordinatorFound, subject: e.Broker}, e.Broker)
}

func (c *consumerLog) coordinatorLost(e event.CoordinatorLost) {
	kind := lineKind{level: Info, errorName: codeName(e.Err), subject: e.Broker}
	switch {
	case e.Err != kerr.None:
		kind.template = coordinatorRefused
	case e.Why == event.Reset:
		kind.template = coordinatorDisconnected
	default:
		kind.template = coordinatorSilent
	}
	c.fold(kind, e.Broker)
}

func (c *consumerLog) coordinatorMissing(e event.CoordinatorMissing) {
	if e.Broker != "" {
		kind := lineKind{level: breakLevel(e.Why), template: coordinatorUnreachable, subject: e.Broker}
		c.fold(kind, e.Broker)
	} else {
		c.fold(lineKind{level: Info, errorName: codeName(e.Err), template: coordinatorUnknown})
	}
}

// coordinatorAnswered logs the errors of a join or a heartbeat.
func (c *consumerLog) coordinatorAnswered(body any) {
	switch body := body.(type) {
	case event.JoinGroup:
		c.refused("JoinGroup", body.Err, !isRoutineInGroup(body.Err))
	case event.ConsumerHeartbeat:
		c.refused("ConsumerGroupHeartbeat", body.Err, !isRoutineInGroup(body.Err))
	case event.SyncGroup:
		c.refused("SyncGroup", body.Err, body.Err == kerr.FencedInstanceID)
	case event.Heartbeat:
		if body.Err == kerr.FencedInstanceID { // what follows from any other has its own line
			c.refused("Heartbeat", body.Err, true)
		}
	}
}

func (c *consumerLog) refused(api string, code kerr.Code, isError bool) {
	if code == kerr.None {
		return
	}
	kind := lineKind{level: Info, errorName: codeName(code), template: requestRefused, subject: api}
	if isError {
		kind.level = Error
	}
	c.fold(kind, api)
}

// isRoutineInGroup reports whether a member expects an error, and just tries again.
func isRoutineInGroup(code kerr.Code) bool {
	const coordinatorLoadInProgress = 14
	switch code {
	case coordinatorLoadInProgress, kerr.CoordinatorNotAvailable, kerr.NotCoordinator,
		kerr.UnknownMemberID, kerr.MemberIDRequired, kerr.RebalanceInProgress, kerr.FencedMemberEpoch:
		return true
	}
	return false
}
