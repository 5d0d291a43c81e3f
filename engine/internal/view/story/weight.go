package story

// The weights say how telling an event is. An event has the weight of its kind or its fate, unless
// the code that words a special case gives it another.
const (
	usual    = iota - 1 // see usualWeight
	routine             // it happens all the time
	detail              // a step on the way
	action              // what a command is for
	outcome             // a result that has a reason
	fault               // something fails, or is made to
	surprise            // what a fault or a mistake leads to
	harm                // a record is lost, repeated or skipped
)

// kindWeights lists the kinds that are not routine.
var kindWeights = map[string]int{
	"roll": detail, "seek": detail, "group": detail, "revoke": detail,
	"transaction": detail, "setup": detail, "stop": detail,

	"append": action, "process": action, "create": action, "begin": action, "heal": action,
	"thaw": action, "keep": action, "park": action, "take": action,

	"lookup": outcome, "delete": outcome, "compact": outcome, "effect": outcome, "freeze": outcome,
	"isolate": outcome,

	"crash": fault, "damage": fault, "timeout": fault,
	"elect": fault, "isr": fault, "expire": fault, "unstable": fault, "txn-failed": fault,

	"duplicate": surprise, "refuse": surprise, "truncate": surprise, "evict": surprise,
	"poll-timeout": surprise, "txn-timeout": surprise, "fence": surprise, "filter": surprise,

	"skip": harm,
}

func (e *entry) usualWeight() int {
	if e.fate == dropped || e.fate == delayed || e.fate == failed {
		return fault
	}
	return kindWeights[e.kind]
}

// chooseKey settles the weights of a step's events, and marks the last of the heaviest. That one is
// the step's subject, and so never routine.
func chooseKey(events []*entry) {
	var key *entry
	for _, e := range events {
		if e.weight == usual {
			e.weight = e.usualWeight()
		}
		if key == nil || e.weight >= key.weight {
			key = e
		}
	}
	if key != nil {
		key.isKey, key.weight = true, max(key.weight, detail)
	}
}
