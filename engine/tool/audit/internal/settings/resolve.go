package settings

import (
	"cmp"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// ValueIsUnknown is the warning for a line whose value is computed or unresolved.
var ValueIsUnknown = message{"The value of {0} is unknown.", "ไม่รู้ค่าของ {0}"}

// resolve adds defaults and implied values to the given ones, as the client does when it starts.
func (p *Part) resolve() {
	p.Values, p.warnings, p.refused = map[string]Value{}, nil, ""
	for _, k := range allKeys {
		if k.part() == p.Side {
			p.resolveValue(k)
		}
	}
	switch p.Side {
	case scan.Topic:
		p.resolveTopic()
	case scan.Producer:
		p.resolveProducer()
	case scan.Consumer:
		p.resolveConsumer()
		p.doubtManualCommit()
	}
	for _, k := range allKeys {
		if v := p.Values[k.Name]; v.Source == Unknown && v.Line > 0 && v.refusal+v.note == "" &&
			!v.isManual {
			p.warn(k.Name, ValueIsUnknown[0], ValueIsUnknown[1], k.Name)
		}
	}
}

func (p *Part) resolveValue(k Key) {
	v := p.given[k.Name]
	if v.note != "" {
		p.warnings = append(p.warnings, Warning{v.note, k.Name, v.Position})
	}
	switch {
	case v.Source != "":
	case p.hides(k.Name):
		v.Source = Unknown
	case assumptions[k.Name] != "":
		v.Source = Assumed
	default:
		v.Source = Default
	}
	v.Text = cmp.Or(v.Text, assumptions[k.Name], p.library.defaultOf(k))
	p.Values[k.Name] = v
	p.refused = cmp.Or(p.refused, v.refusal)
}

// hides reports whether a setting that the input does not show may still differ from its default.
func (p *Part) hides(name string) bool {
	goesWithIdempotence := name == InFlight && p.Client() == Sarama
	matters := slices.Contains(durabilitySettings, name) || goesWithIdempotence
	// In code, only a risky default has to be doubted. Any other is safe as written.
	if p.isInCode && p.showsSettings && !p.library.hasRiskyDefault(name) {
		matters = false
	}
	return p.isPartial && matters && p.CanSet(name) || slices.Contains(p.library.unknown, name)
}

func (p *Part) resolveProducer() {
	if p.IsOn(Idempotence) && p.isKnown(Idempotence) || p.isTransactional {
		// A stand-in must not be the reason for a refusal.
		for name, text := range p.idempotenceNeeds() {
			if !p.isKnown(name) {
				p.imply(name, text)
			}
		}
	}
	if !p.isKnown(Idempotence) && p.IsOn(Idempotence) && len(p.idempotenceNeeds()) > 0 {
		p.imply(Idempotence, "false")
	}
	if p.library.resolveProducer != nil {
		p.library.resolveProducer(p)
	}
	if p.isTransactional && !p.IsOn(Idempotence) && p.isKnown(Idempotence) {
		p.refuse("transactional.id needs idempotence, and so acks=all and retries above 0",
			"transactional.id ต้องใช้ idempotence จึงต้องตั้ง acks=all และ retries มากกว่า 0")
	}
	if !p.library.isJava {
		p.warn("", "In the search, retries follow the rules of Java's client.",
			"ตัวตรวจจำลอง retry ตามกฎของ Java client")
	}
}

// idempotenceNeeds returns the changes without which a producer cannot be idempotent.
func (p *Part) idempotenceNeeds() values {
	needs := values{}
	if p.Text(Acks) != "all" {
		needs[Acks] = "all"
	}
	if p.Number(Retries) == 0 {
		needs[Retries] = p.library.enoughRetries()
	}
	if most := p.library.idempotentInFlight(); p.Number(InFlight) > most {
		needs[InFlight] = itoa(most)
	}
	return needs
}

// checkIdempotence refuses an idempotent producer that lacks what it needs.
func (p *Part) checkIdempotence() {
	needs := p.idempotenceNeeds()
	for _, name := range []string{Acks, Retries, InFlight} {
		if p.IsOn(Idempotence) && needs[name] != "" {
			p.refuse("idempotence does not work with {0}={1}", "idempotence ใช้กับ {0}={1} ไม่ได้",
				p.ownName(name), p.ownValue(name, p.Text(name)))
		}
	}
}

// commitInBackground is for a client whose auto-commit does not wait for the work.
func commitInBackground(p *Part) {
	if p.IsOn(AutoCommit) {
		p.imply(Commits, BeforeWork)
	}
}

func (p *Part) resolveTopic() {
	v, brokers := p.Values[Replicas], p.brokers.count
	lacksBrokers := brokers > 0 && p.Number(Replicas) > brokers
	isOverride := v.Source == FromFlag && !v.isAssumption
	if lacksBrokers && isOverride { // the user's value may be for a larger cluster
		p.warn(Replicas, "The input has {0:broker}, but the check uses your {1} replicas.",
			"ในข้อมูลมี broker {0} ตัว แต่ตัวตรวจใช้ {1} replica ตามที่คุณกำหนด", brokers, v.Text)
	} else if lacksBrokers {
		if p.isSet(Replicas) {
			p.warn(Replicas, "With {0:broker}, a topic cannot have {1} replicas.",
				"มี broker แค่ {0} ตัว topic จึงมี {1} replica ไม่ได้", brokers, v.Text)
		}
		if p.isSet(Replicas) || brokers == 1 {
			v = Value{Source: Implied, Position: p.brokers.at}
		}
		v.Text = itoa(brokers)
		p.Values[Replicas] = v
	}
	if p.Number(MinISR) > p.Number(Replicas) {
		p.warn(MinISR, "min.insync.replicas is above the replication factor, so Kafka 4.1 uses {0}.",
			"min.insync.replicas มากกว่า replication factor ดังนั้น Kafka 4.1 จะใช้ {0} แทน",
			p.Text(Replicas))
	}
	if p.IsOn(Unclean) {
		p.warn(Unclean, "With unclean elections, a replica that lacks acknowledged records can "+
			"become the leader.",
			"เมื่อเปิด unclean election ไว้ replica ที่ขาด record ซึ่ง ack ไปแล้วก็ขึ้นเป็น leader ได้")
	}
}

// isSet reports whether the client is given a setting, which it then does not change by itself.
func (p *Part) isSet(name string) bool {
	v := p.Values[name]
	mayBeDefault := v.isLogged && p.Side == scan.Producer && v.Text == keyOf(name).Default
	return v.Source == FromFlag || v.Source == FromFile && !mayBeDefault
}

func (p *Part) isKnown(names ...string) bool {
	return !slices.ContainsFunc(names,
		func(name string) bool { return p.Values[name].Source == Unknown })
}

// imply changes a value unless it is set, and reports whether it has. An unknown one stays unknown.
func (p *Part) imply(name, text string) bool {
	v := p.Values[name]
	if p.isSet(name) {
		return false
	} else if v.Source != Unknown {
		v = Value{Source: Implied}
	}
	v.Text = text
	p.Values[name] = v
	return true
}

func (p *Part) turnOffIdempotence(cause string) {
	if p.imply(Idempotence, "false") && p.isKnown(cause) {
		p.warn(Idempotence, "{0}={1} silently turns idempotence off.",
			"{0}={1} ทำให้ idempotence ถูกปิดไปเงียบๆ", cause, p.Text(cause))
	}
}

func (p *Part) refuse(en, th string, args ...any) {
	p.refused = cmp.Or(p.refused, p.language.Say(en, th, args...))
}

func (p *Part) warn(name, en, th string, args ...any) {
	if !p.IsAbsent {
		p.warnings = append(p.warnings,
			Warning{p.language.Say(en, th, args...), name, p.Values[name].Position})
	}
}
