package settings

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
)

const (
	maxWarnings  = 50  // about a text; one more says that others follow
	maxKeyLength = 200 // a longer key is no setting
)

// candidate is an entry that sets a known setting, unless another outranks it.
type candidate struct {
	scan.Entry
	name          string
	rank          int
	isConverted   bool // by Spring, which takes more spellings than the client
	isUnknownName bool // to librdkafka, which refuses it
}

// reading is the way from entries to given values.
type reading struct {
	*Settings
	candidates []candidate
	topics     []string

	dropsStaleChoices bool

	documents    map[int]map[string]string // the values in each, by key
	isOfBroker   map[int]bool              // by document
	variables    map[string]scan.Entry     // for placeholders, by squashed key
	isReferenced map[string]bool           // by a placeholder
}

var yamlFile = scan.Pattern(`(?i)\.ya?ml$`)

func interpret(text scan.Result, o Options) (*Settings, error) {
	entries := slices.DeleteFunc(withoutCounters(text.Entries, text.Code),
		func(e scan.Entry) bool { return e.Key == "" || len(e.Key) > maxKeyLength })
	r := &reading{Settings: &Settings{Language: o.Language, given: map[string]Value{},
		Client: cmp.Or(o.Client, detectClient(entries, text.Code))},
		dropsStaleChoices: o.DropsStaleChoices}
	for _, at := range text.Unreadable {
		if yamlFile().MatchString(at.File) {
			return nil, errors.New(r.Language.Say("{0}: invalid YAML near line {1}",
				"{0}: YAML ผิดรูปแบบแถวบรรทัด {1}", at.File, at.Line))
		}
		r.warn(candidate{Entry: scan.Entry{Position: at}},
			"The YAML near this line is invalid, so its whole document was not read.",
			"YAML แถวบรรทัดนี้ผิดรูปแบบ จึงไม่ได้อ่านทั้ง document")
	}
	if name := otherClient(text.Code); name != "" {
		r.warn(candidate{}, "{0} is not modelled. Its defaults may be weaker than those shown here.",
			"ตัวตรวจไม่ได้จำลอง {0} ค่า default จริงอาจเสี่ยงกว่าที่แสดงไว้", name)
	}
	r.indexDocuments(entries)
	all := slices.Clone(entries)
	entries, err := r.chooseProfiles(entries, o.Set[ProfileChoice])
	if err != nil {
		return nil, err
	}
	r.indexVariables(entries)
	for _, e := range entries {
		r.identify(e)
	}
	r.dropSharedNames()
	if err := r.chooseTopic(o.Set[TopicChoice]); err != nil {
		return nil, err
	}
	r.noteBrokersDefault(entries)
	r.listIgnored(all)
	return r.Settings, nil
}

// selector matches the keys that say where others apply.
var selector = scan.Pattern(
	`^(spring\.(profiles|config\.activate)|(kind|metadata\.name|spec\.topicName)$)`)

func (r *reading) listIgnored(entries []scan.Entry) {
	isAccounted := map[scan.Position]bool{}
	for _, v := range r.given {
		isAccounted[v.Position] = v.Source != Assumed
	}
	for _, e := range entries {
		if !isAccounted[e.Position] && !r.isReferenced[squash(e.Key)] &&
			!selector().MatchString(dotted(e)) {
			r.Ignored, isAccounted[e.Position] = append(r.Ignored, e.Position), true
		}
	}
}

func (r *reading) indexDocuments(entries []scan.Entry) {
	r.documents, r.isOfBroker = map[int]map[string]string{}, map[int]bool{}
	for _, e := range entries {
		if r.documents[e.Document] == nil {
			r.documents[e.Document] = map[string]string{}
		}
		doc := r.documents[e.Document]
		if earlier := doc[e.Key]; earlier != "" && slices.Contains(profileKeys, e.Key) {
			e.Value += "," + earlier[:min(len(earlier), maxKeyLength)] // the items of a list
		}
		doc[e.Key] = e.Value
		if isOneOf(e.Key, "node.id|broker.id|process.roles|log.dirs|default.replication.factor") {
			r.isOfBroker[e.Document] = true
		}
	}
}

func (r *reading) warn(c candidate, en, th string, args ...any) {
	w := Warning{r.Language.Say(en, th, args...), c.name, c.Position}
	switch {
	case len(r.ofText) > maxWarnings, slices.Contains(r.ofText, w):
		return
	case len(r.ofText) == maxWarnings:
		w = Warning{Message: r.Language.Say("Further warnings about the text are left out.",
			"ยังมีคำเตือนอื่นอีกที่ไม่ได้แสดง")}
	}
	r.ofText = append(r.ofText, w)
}

// dropSharedNames keeps a consumer's or a broker's timeouts from counting as the producer's.
func (r *reading) dropSharedNames() {
	hasProducer, hasOther := map[int]bool{}, map[int]bool{}
	for _, c := range r.candidates {
		if k, _ := findKey(c.name); k.Side == scan.Producer && !isShared(c.name) {
			hasProducer[c.Document] = true
		} else if k.Side == scan.Consumer || r.isOfBroker[c.Document] ||
			r.documents[c.Document]["group.id"] != "" {
			hasOther[c.Document] = true
		}
	}
	r.candidates = slices.DeleteFunc(r.candidates, func(c candidate) bool {
		return isShared(c.name) && c.Side == "" && hasOther[c.Document] && !hasProducer[c.Document]
	})
}

// winners returns the value of each setting: the last of the highest rank.
func (r *reading) winners(candidates []candidate) map[string]Value {
	values, ranks := map[string]Value{}, map[string]int{}
	for _, c := range candidates {
		k, isModelled := findKey(c.name)
		old, exists := values[c.name]
		if !isModelled || old.refusal != "" && old.Source == Default ||
			exists && c.rank < ranks[c.name] || c.name == Replicas && c.Value == "-1" {
			continue
		}
		v := r.valueOf(k, c)
		if exists && c.rank == ranks[c.name] && v.note == "" {
			if v.note = old.note; v.Text != old.Text {
				v.note = r.Language.Say("{0} has another value at {1}. The last one counts.",
					"{0} มีอีกค่าหนึ่งที่ {1} ตัวตรวจใช้ค่าหลังสุด", c.name, Where(old.Position, r.Language))
			}
		}
		values[c.name], ranks[c.name] = v, c.rank
	}
	return values
}

// Where names a position.
func Where(at scan.Position, l language) string {
	if at.File == "" {
		return l.Say("line {0}", "บรรทัด {0}", at.Line)
	}
	return at.File + ":" + itoa(int64(at.Line))
}

func (r *reading) valueOf(k Key, c candidate) Value {
	v, l := Value{Source: Unknown, Position: c.Position, isLogged: c.Form == scan.Logged}, r.Language
	text, origin := r.expand(c.Entry)
	if c.isConverted {
		text = convertAsSpring(k, text)
	} else if r.Client == Librdkafka && k.isOfClient() {
		text = convertAsLibrdkafka(k, text)
	}
	switch parsed, isValid := k.parse(text); {
	case c.isUnknownName, r.Client == Librdkafka && k.Name == PollRecords:
		v.Source, v.refusal = Default, l.Say("librdkafka does not know the name at {0}",
			"librdkafka ไม่รู้จักชื่อ setting ที่ {0}", Where(c.Position, l))
	case origin == unresolved, strings.HasPrefix(text, "by_duration:"):
	case isValid:
		if v.Text, v.Source = parsed, FromFile; origin == fallback {
			v.note = l.Say("{0}={1} is a placeholder's default. The environment may override it.",
				"{0}={1} เป็นค่า default ของ placeholder ซึ่งอาจถูก override ด้วย env", k.Name, parsed)
		}
	case k.isOfClient() && (c.Form != scan.Identifier || c.Side == k.Side):
		v.refusal = l.Say("{0} at {1} must be {2}", "{0} ที่ {1} ต้องเป็น {2}",
			k.Name, Where(c.Position, l), k.usage(l))
		if strings.ContainsAny(text, `#;/"'`) {
			v.refusal += l.Say(", without quotes, a semicolon or a comment on its line",
				" โดยไม่มีเครื่องหมายคำพูด semicolon หรือ comment ต่อท้าย")
		}
	default:
		v.note = l.Say("{0} must be {1}.", "{0} ต้องเป็น {1}", k.Name, k.usage(l))
	}
	return v
}

func (r *reading) warnOfUnmodelled(candidates []candidate) {
	warned := map[string]bool{}
	for _, c := range candidates {
		harmless, ok := unmodelled[c.name]
		text := strings.ReplaceAll(strings.ToLower(c.Value), "-u", "_u")
		if !ok || warned[c.name] || !c.IsComputed && isOneOf(text, harmless+"||null") {
			continue
		}
		warned[c.name], r.Recognised = true, true
		r.isTransactional = r.isTransactional || c.name == transactionalID && !c.IsComputed
		r.warn(c, "{0} is not modelled: the search runs as if it were not set.",
			"ตัวตรวจไม่ได้จำลอง {0} จึงค้นหาเหมือนไม่ได้ตั้งค่านี้", c.name)
	}
}

// noteBrokersDefault covers a broker's file that seems to give the replication factor.
func (r *reading) noteBrokersDefault(entries []scan.Entry) {
	i := slices.IndexFunc(entries, func(e scan.Entry) bool {
		return strings.HasSuffix(dotted(e), "offsets.topic.replication.factor")
	})
	if _, isGiven := r.given[Replicas]; i >= 0 && !isGiven {
		r.given[Replicas] = Value{Source: Assumed, Position: entries[i].Position, note: r.Language.Say(
			"This factor is only for an internal topic. The search assumes three replicas, but a "+
				"broker's default is replication.factor=1.",
			"ค่านี้ใช้กับ internal topic เท่านั้น การค้นหาสมมติว่ามี 3 replica "+
				"แต่ค่า default ของ broker คือ replication.factor=1")}
	}
}
