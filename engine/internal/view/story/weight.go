package story

// The weights say how important an entry is. An entry has the weight of its kind or its fate,
// unless its narrator sets another.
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
	"roll":         detail,
	"seek":         detail,
	"group":        detail,
	"revoke":       detail,
	"transaction":  detail,
	"setup":        detail,
	"stop":         detail,
	"append":       action,
	"process":      action,
	"create":       action,
	"begin":        action,
	"heal":         action,
	"thaw":         action,
	"keep":         action,
	"park":         action,
	"take":         action,
	"lookup":       outcome,
	"delete":       outcome,
	"compact":      outcome,
	"effect":       outcome,
	"freeze":       outcome,
	"isolate":      outcome,
	"crash":        fault,
	"damage":       fault,
	"timeout":      fault,
	"elect":        fault,
	"isr":          fault,
	"expire":       fault,
	"unstable":     fault,
	"txn-failed":   fault,
	"duplicate":    surprise,
	"refuse":       surprise,
	"truncate":     surprise,
	"evict":        surprise,
	"poll-timeout": surprise,
	"txn-timeout":  surprise,
	"fence":        surprise,
	"filter":       surprise,
	"skip":         harm,
}

func (e *entry) usualWeight() int {
	if e.fate == dropped || e.fate == delayed || e.fate == failed {
		return fault
	}
	return kindWeights[e.kind]
}

// resolveWeights sets the weight of each entry whose narrator has set none.
func resolveWeights(step []*entry) {
	for _, e := range step {
		if e.weight == usual {
			e.weight = e.usualWeight()
		}
	}
}

// chooseKey marks the last of a step's heaviest entries. That entry is the step's subject, so it is
// never routine.
func chooseKey(step []*entry) {
	var key *entry
	for _, e := range step {
		if key == nil || e.weight >= key.weight {
			key = e
		}
	}
	if key != nil {
		key.isKey = true
		key.weight = max(key.weight, detail)
	}
}
