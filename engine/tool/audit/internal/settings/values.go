package settings

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// alternatives has the values that count for each setting. There are several if the input
// disagrees with itself, and does not say which one wins.
type alternatives map[string][]Value

// maxAlternatives is the most for one setting. With more, the last is unknown.
const maxAlternatives = 6

func (r *reading) alternativesOf(d *draft) alternatives {
	byName, all := map[string][]candidate{}, alternatives{}
	for _, c := range d.candidates {
		isOn := r.warnOfUnmodelled(c)
		if isOn && c.name == transactionalID && !c.IsComputed && !c.IsConditional {
			all[transactionalID] = []Value{{Source: FromFile}}
		}
		if slices.Contains(presenceOnly, c.name) && !r.isUnset(c) {
			all[c.name] = []Value{r.presenceOf(c)}
		}
		usesBrokersDefault := c.name == Replicas && c.Value == "-1" ||
			c.name == RemoteAssignor && r.isUnset(c)
		if _, isModelled := findKey(c.name); isModelled && !usesBrokersDefault {
			byName[c.name] = append(byName[c.name], c)
		}
	}
	for name, candidates := range byName {
		all[name] = r.valuesOf(d.library, keyOf(name), candidates)
	}
	return all
}

// replaces reports whether a candidate is known to override an earlier one of the same rank.
func (r *reading) replaces(c, earlier candidate) bool {
	switch {
	case c.Form.IsCode() || earlier.Form.IsCode(), c.hasOwnPrefix && c.Key != earlier.Key,
		c.IsOfLibrdkafka: // each of its topics may have other settings
		return false
	case c.Form == scan.Tool && earlier.Form == scan.Tool: // a topic is created, and then altered
		return c.File == earlier.File && c.Topic != "" && c.name != Replicas
	}
	hasProfiles := r.conditionOf(c.Entry) != "" && c.File == earlier.File
	return hasProfiles || scopeOf(c.Entry) == scopeOf(earlier.Entry)
}

func (r *reading) valuesOf(lib *library, k Key, candidates []candidate) (all []Value) {
	top := slices.MaxFunc(candidates, func(a, b candidate) int { return a.rank - b.rank }).rank
	var conditional []Value
	var last candidate
	for _, c := range candidates {
		v := r.valueOf(lib, k, c)
		switch {
		case c.isUnknownName:
			return []Value{v}
		case c.rank < top:
			continue
		case c.IsConditional:
			conditional = append(conditional, v)
			continue
		case all != nil && r.replaces(c, last):
			all[len(all)-1] = r.replace(k, all[len(all)-1], v)
		default:
			all = append(all, v)
		}
		last = c
	}
	return r.withConditional(lib, k, distinct(all), conditional)
}

func (r *reading) replace(k Key, old, v Value) Value {
	if v.note == "" && v.Text != old.Text {
		v.note = r.Language.Say("{0} has another value at {1}. The last one counts.",
			"{0} มีอีกค่าหนึ่งที่ {1} ตัวตรวจใช้ค่าหลังสุด", k.Name, Where(old.Position, r.Language))
	}
	v.note = cmp.Or(v.note, old.note)
	return v
}

func distinct(all []Value) (kept []Value) {
	for _, v := range all {
		isSame := func(other Value) bool {
			return other.Text == v.Text && other.isProvisional == v.isProvisional
		}
		if slices.ContainsFunc(kept, isSame) {
			continue
		}
		if len(kept) == maxAlternatives-1 {
			return append(kept, Value{Source: Unknown, Position: v.Position})
		}
		kept = append(kept, v)
	}
	return kept
}

// withConditional makes a value unknown if a line that may not apply would change it. The first
// risky value stands in.
func (r *reading) withConditional(lib *library, k Key, all, conditional []Value) []Value {
	if conditional == nil {
		return all
	}
	if all == nil {
		all = []Value{{Text: lib.defaultOf(k), Source: Default}}
		if !k.isOfClient() || slices.Contains(lib.unknown, k.Name) {
			all[0] = Value{Source: Unknown}
		}
	}
	last := len(all) - 1
	i := slices.IndexFunc(conditional, func(v Value) bool { return v.Text != all[last].Text })
	if i < 0 {
		return all
	}
	unknown := Value{Source: Unknown, Text: conditional[i].Text, Position: conditional[i].Position,
		note: r.Language.Say("We cannot tell whether this line applies, so {0} is unknown.",
			"บอกไม่ได้ว่าบรรทัดนี้มีผลหรือไม่ จึงไม่รู้ค่าของ {0}", k.Name)}
	for _, v := range slices.Concat(all[last:], conditional) {
		if v.Source == FromFile {
			unknown.notePossible(k.Name, v.Text, v.Position)
		}
	}
	for _, v := range slices.Concat(all[last:], conditional) {
		if v.Text != "" && !isCareful(k.Name, v.Text) {
			unknown.Text = v.Text
			break
		}
	}
	return append(all[:last], unknown)
}

func (r *reading) valueOf(lib *library, k Key, c candidate) Value {
	l := r.Language
	v := Value{Source: Unknown, Position: c.Position, written: c.written,
		isLogged: c.Form == scan.Logged && !c.IsOfLibrdkafka}
	text, origin := r.expand(c.Entry, k.Name)
	if holder, _ := r.follow(c.Entry, k.Name); holder.Form == scan.Variable {
		v.container = containerOf(holder)
	}
	if c.isConverted || k.Name == ackMode {
		text = convertAsSpring(k, text)
	} else if (lib == librdkafka || lib == otherClient) && k.isOfClient() {
		text = convertAsLibrdkafka(k, text)
	}
	reachesClientAsIs := k.isOfClient() && lib.style == byProperties && c.Form != scan.Identifier
	switch parsed, isValid := k.parse(text); {
	case c.isUnknownName:
		v.refusal = l.Say("librdkafka does not know the name at {0}",
			"librdkafka ไม่รู้จักชื่อ setting ที่ {0}", Where(c.Position, l))
	case origin == unresolved, c.IsItem, strings.HasPrefix(text, "by_duration:"):
	case isValid:
		v.Text, v.Source = parsed, FromFile
		if lib != otherClient && placeholderIn(c.Entry) == nil {
			v.line = r.plainLineOf(c.Entry)
		}
		if c.isImplied {
			v.Source = Implied
		} else if origin == fallback {
			v.isProvisional = true
			v.note = l.Say("{0}={1} is a placeholder's default. The environment may override it.",
				"{0}={1} เป็นค่า default ของ placeholder ซึ่งอาจถูก override ด้วย env", k.Name, parsed)
		} else if r.isProfileProvisional && r.conditionOf(c.Entry) != "" {
			v.isProvisional = true
			v.note = l.Say("{0}={1} needs a profile that is only a placeholder's default.",
				"{0}={1} อยู่ใน profile ที่เป็นแค่ค่า default ของ placeholder", k.Name, parsed)
		}
	case k.Name == RemoteAssignor:
		v.isCustom = true
		v.note = l.Say("This assignor is neither uniform nor range, so the consumer fails unless the "+
			"brokers' group.consumer.assignors has it.", "assignor นี้ไม่ใช่ uniform หรือ range "+
			"consumer จะใช้งานไม่ได้ถ้า group.consumer.assignors ของ broker ไม่มีตัวนี้")
	case k.Name == GroupProtocol && lib == otherClient: // Kafka Streams has a protocol of its own
	case reachesClientAsIs:
		v.refusal = l.Say("{0} at {1} must be {2}", "{0} ที่ {1} ต้องเป็น {2}",
			k.Name, Where(c.Position, l), k.usage(l))
		if strings.ContainsAny(text, `#;/"'`) {
			v.refusal += l.Say(", without quotes, a semicolon or a comment on its line",
				" โดยไม่มีเครื่องหมายคำพูด semicolon หรือ comment ต่อท้าย")
		}
	default:
		v.note = l.Say("The value of {0} is unknown: we can only read {1}.",
			"ไม่รู้ค่าของ {0} เพราะตัวตรวจอ่านได้เฉพาะ {1}", k.Name, k.usage(l))
	}
	if v.Source == Unknown && v.Text == "" {
		for _, branch := range branchesOf(r.text.Lines.At(c.Position)) {
			v.notePossible(k.Name, branch, c.Position)
		}
	}
	return v
}

var conditionalValue = scan.Pattern(`\s\?\s+["']?([\w.-]+)["']?\s+:\s+["']?([\w.-]+)`)

// branchesOf returns both results of a line's conditional expression, as in prod ? 3 : 1.
func branchesOf(line string) []string {
	if match := conditionalValue().FindStringSubmatch(line); match != nil {
		return match[1:]
	}
	return nil
}
