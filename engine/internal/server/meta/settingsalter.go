package meta

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/kerr"
)

// ConfigPair is a topic's setting as a request gives it.
type ConfigPair struct {
	Name  string
	Value *string
}

// ConfigOp is an operation on a setting, numbered as in an IncrementalAlterConfigs request.
type ConfigOp int8

// The operations. The last two are for lists.
const (
	OpSet ConfigOp = iota
	OpDelete
	OpAppend
	OpSubtract
)

// ConfigChange is a change to one of a topic's settings.
type ConfigChange struct {
	ConfigPair
	Op ConfigOp
}

func invalidConfig(msg string) error { return kerr.New(kerr.InvalidConfig, msg) }

// ParseOverrides returns the overrides of a new topic. Names and values follow Kafka's rules, not
// those of --config. If a name is given twice, the last value counts.
//
// Errors: INVALID_CONFIG for what Kafka would refuse, and for what this broker cannot honour.
func ParseOverrides(pairs []ConfigPair) ([]Override, error) {
	last := map[string]int{}
	for i, p := range pairs {
		last[p.Name] = i
	}
	var changes []ConfigChange
	for i, p := range pairs {
		switch {
		case last[p.Name] != i:
		case p.Value == nil:
			return nil, invalidConfig("topic setting " + option.Quote(p.Name) + " has a null value")
		default:
			changes = append(changes, ConfigChange{p, OpSet})
		}
	}
	return AlterOverrides(nil, changes)
}

// CheckChanges returns INVALID_REQUEST if changes are malformed, whatever they apply to.
//
// Source: ConfigAdminManager.preprocess, 4.1.0.
func CheckChanges(changes []ConfigChange) error {
	seen := map[string]bool{}
	for _, c := range changes {
		var problem string
		switch {
		case seen[c.Name]:
			problem = "is changed twice in one request"
		case c.Op < OpSet || c.Op > OpSubtract:
			problem = "has the unknown operation " + itoa(int64(c.Op))
		case c.Op != OpDelete && c.Value == nil:
			problem = "has a null value"
		default:
			seen[c.Name] = true
			continue
		}
		return kerr.New(kerr.InvalidRequest, "setting "+option.Quote(c.Name)+" "+problem)
	}
	return nil
}

// AlterOverrides returns a topic's overrides after all the changes, sorted by name. It does not
// modify old, whose values need not be in Kafka's ranges.
//
// Errors: those of CheckChanges and of ParseOverrides.
// Source: ConfigurationControlManager.incrementalAlterConfigResource, 4.1.0.
func AlterOverrides(old []Override, changes []ConfigChange) ([]Override, error) {
	if err := CheckChanges(changes); err != nil {
		return nil, err
	}
	all := slices.Clone(old)
	for _, change := range changes {
		all = slices.DeleteFunc(all, func(o Override) bool { return o.Name == change.Name })
		if change.Op == OpDelete {
			continue
		}
		text, err := change.value(old)
		if err != nil {
			return nil, err
		}
		all = append(all, Override{change.Name, text})
	}
	slices.SortStableFunc(all, func(a, b Override) int { return strings.Compare(a.Name, b.Name) })
	if err := CheckUnimplemented(all); err != nil {
		return nil, err
	}
	return all, nil
}

// value returns the text to store for a change that is not a deletion.
func (change ConfigChange) value(old []Override) (string, error) {
	c, text := findTopicConfig(change.Name), *change.Value
	if c == nil {
		return "", unknownTopicConfig(change.Name)
	}
	if change.Op != OpSet {
		if c.typ != typeList {
			return "", invalidConfig("cannot append to or subtract from " + c.name + ": it is not a list")
		}
		list, ok := findOverride(old, c.name)
		if !ok && c.name == "cleanup.policy" {
			list = "delete" // Kafka starts from its own default, not from the broker's value
		}
		text = editList(list, change.Op, text)
	}
	value, advice := c.parse(text)
	if advice != "" {
		return "", invalidConfig(option.Invalid(c.name, text, advice))
	}
	if r := c.row(); r != nil {
		if _, ok := r.readOverride(value); !ok {
			return "", unsupported(c.name, value, "use "+itoa(r.min)+" or more")
		}
	}
	return value, nil
}

func editList(list string, op ConfigOp, operand string) string {
	items := strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
	for item := range strings.SplitSeq(strings.TrimRight(operand, ","), ",") {
		switch i := slices.Index(items, trim(item)); {
		case op == OpSubtract && i >= 0:
			items = slices.Delete(items, i, i+1)
		case op == OpAppend && i < 0 && len(items) <= maxListBytes: // any more are refused anyway
			items = append(items, trim(item))
		}
	}
	return strings.Join(items, ",")
}

// findOverride returns the last value of a setting, which is the one that counts.
func findOverride(overrides []Override, name string) (text string, ok bool) {
	for _, o := range slices.Backward(overrides) {
		if o.Name == name {
			return o.Text, true
		}
	}
	return "", false
}

func unknownTopicConfig(name string) error {
	var names []string
	for _, c := range topicConfigs {
		names = append(names, c.name)
	}
	msg := "unknown topic setting " + option.Quote(name)
	if r, _ := findRow(name); r != nil && r.topic {
		msg += ": a topic's name for it is " + r.name
	} else if r != nil && r.serve != nil {
		msg += ": it is a broker setting, so pass it to klog serve --config"
	} else if near := option.Near(name, names); near != nil {
		msg += ": did you mean " + option.Or(strings.Join(near, "|"), "or") + "?"
	}
	return invalidConfig(msg)
}

func unsupported(name, value, reason string) error {
	return invalidConfig("klog serve does not support " + name + "=" + value + ": " + reason)
}

// CheckUnimplemented checks the overrides that Settings.With skips. Each must ask for what the
// broker does anyway, or make no difference.
func CheckUnimplemented(overrides []Override) error {
	for _, o := range overrides {
		c := findTopicConfig(o.Name)
		if c == nil {
			return unknownTopicConfig(o.Name)
		} else if c.row() != nil {
			continue
		}
		value, advice := c.parse(o.Text)
		switch {
		case advice != "":
			return invalidConfig(option.Invalid(c.name, o.Text, advice))
		case !c.fixed || value == c.preset:
		case c.name != "max.compaction.lag.ms" || mayCompact(overrides):
			return unsupported(c.name, value, c.about)
		default:
			least, _ := findOverride(overrides, "min.compaction.lag.ms")
			leastMs, _ := option.Int(least)
			if mostMs, _ := option.Int(value); leastMs > mostMs {
				return invalidConfig("min.compaction.lag.ms must not exceed max.compaction.lag.ms")
			}
		}
	}
	return nil
}

// mayCompact is true for a topic without a policy of its own, since --config can change that one.
func mayCompact(overrides []Override) bool {
	policy, ok := findOverride(overrides, "cleanup.policy")
	return !ok || strings.Contains(option.Fold(policy), "compact")
}
