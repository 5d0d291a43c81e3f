package world

// This file has the faults that strike a send or a charge.

// How many calls in a row time out.
const (
	outageCalls     = 10
	LongOutageCalls = 1024
)

// outage is the latest Outage or LongOutage.
type outage struct {
	callsLeft int
	isLong    bool
}

// IsInOutage reports whether the next send or charge would time out.
func (r *Run) IsInOutage() bool { return r.outage.callsLeft > 0 }

// offerTimeout decides what the network does to a call of another system.
func (r *Run) offerTimeout() (dropsRequest, dropsResponse bool) {
	r.noteLastingWork()
	switch {
	case r.IsInOutage():
	case r.strikes(Timeout, beforeEffect):
		r.tellAs(FaultEvent, "The network loses this request.", "request นี้หายกลางทาง")
		return true, false
	case r.strikes(Timeout, afterEffect):
		r.tellAs(FaultEvent, "This request arrives, but the network loses the response.",
			"request นี้ไปถึง แต่คำตอบหายกลางทาง")
		return false, true
	case r.strikes(Outage, 0):
		r.beginOutage(outage{callsLeft: outageCalls})
	case r.strikes(LongOutage, 0):
		r.beginOutage(outage{callsLeft: LongOutageCalls, isLong: true})
	default:
		return false, false
	}
	r.outage.callsLeft--
	if r.outage.isLong {
		r.renewBudget()
	}
	return true, false
}

func (r *Run) beginOutage(o outage) {
	r.tellAs(FaultEvent, "An outage begins, and lasts for {0} of these calls.",
		"ระบบปลายทางล่ม คำสั่งนี้จะไม่สำเร็จ {0} ครั้งติดกัน", o.callsLeft)
	r.outage = o
}
