package fault

import (
	"fmt"
	"math"
	"strings"

	kafkaerr "github.com/twmb/franz-go/pkg/kerr"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/kerr"
)

// API is a kind of request that a rule may be about.
type API struct {
	Name           string // as Kafka spells it
	Topics, Groups bool   // its requests name these
}

// Simulated lists what the clients of a scenario in Kafka mode send.
var Simulated = []API{
	{Name: "Produce", Topics: true},
	{Name: "Fetch", Topics: true},
	{Name: "ListOffsets", Topics: true},
	{Name: "OffsetForLeaderEpoch", Topics: true},
	{Name: "Metadata", Topics: true},
	{Name: "InitProducerId"},
	{Name: "FindCoordinator", Groups: true},
	{Name: "JoinGroup", Groups: true},
	{Name: "SyncGroup", Groups: true},
	{Name: "Heartbeat", Groups: true},
	{Name: "LeaveGroup", Groups: true},
	{Name: "ConsumerGroupHeartbeat", Groups: true},
	{Name: "OffsetCommit", Topics: true, Groups: true},
	{Name: "OffsetFetch", Topics: true, Groups: true},
}

// Refusal says what is wrong with a rule, in English and in Thai.
type Refusal struct{ EN, TH string }

func refuse(en, th string, args ...any) *Refusal {
	return &Refusal{fmt.Sprintf(en, args...), fmt.Sprintf(th, args...)}
}

// suggest refuses a word, and lists what to write instead.
func suggest(en, th, word string, names []string) *Refusal {
	word, list := option.Quote(word), strings.Join(names, "|")
	return &Refusal{fmt.Sprintf(en, word, option.Or(list, "or")),
		fmt.Sprintf(th, word, option.Or(list, "หรือ"))}
}

func invalid(word, value, useEN, useTH string) *Refusal {
	return &Refusal{option.Invalid(word, value, useEN),
		word + " เป็น " + option.Quote(value) + " ไม่ได้ ให้ใช้" + useTH}
}

const (
	useAction   = "drop-request, drop-response, delay=TIME or error=NAME"
	useActionTH = "drop-request, drop-response, delay=TIME หรือ error=NAME"
	maxDelayMs  = 24 * 60 * 60 * 1000
)

// ruleParts are the words that may follow the API. A rule has at most one of each kind.
var ruleParts = map[string]struct{ kind, example string }{
	"topic":         {"topic", "topic=orders"},
	"group":         {"group", "group=billing"},
	"client":        {"client", "client=till"},
	"drop-request":  {"action", "drop-request"},
	"drop-response": {"action", "drop-response"},
	"delay":         {"action", "delay=2s"},
	"error":         {"action", "error=NOT_LEADER_OR_FOLLOWER"},
	"once":          {"frequency", "once"},
	"every":         {"frequency", "every=3"},
	"always":        {"frequency", "always"},
	"times":         {"times", "times=3"},
	"after":         {"after", "after=10"},
}

// Parse reads API[,topic=NAME][,group=ID][,client=ID],ACTION[,WHEN], with the parts after the API
// in any order.
func Parse(text string, apis []API) (Rule, *Refusal) {
	r := Rule{Text: text, Every: 1}
	if why := r.read(strings.Split(text, ","), apis); why != nil {
		return Rule{}, &Refusal{"invalid fault rule " + option.Quote(text) + ": " + why.EN,
			"fault rule " + option.Quote(text) + " ใช้ไม่ได้: " + why.TH}
	}
	return r, nil
}

func (r *Rule) read(parts []string, apis []API) *Refusal {
	api, why := parseAPI(parts[0], apis)
	if r.API = api.Name; why != nil {
		return why
	}
	given := map[string]string{} // by kind
	for _, part := range parts[1:] {
		word, value, hasValue := strings.Cut(part, "=")
		word = option.Fold(word)
		p, known := ruleParts[word]
		switch {
		case !known:
			return refuse("unknown part %s: use topic=NAME, group=ID, client=ID, an action ("+useAction+
				") and a frequency (once, times=N, every=N, after=N or always)",
				"ไม่รู้จัก %s ให้ใช้ topic=NAME, group=ID, client=ID, action ("+useActionTH+
					") และความถี่ (once, times=N, every=N, after=N หรือ always)", option.Quote(part))
		case hasValue && p.example == word:
			return refuse("%s takes no value: write %[1]s alone, and every=N for a count",
				"%s ไม่รับค่า ให้เขียนแค่ %[1]s และใช้ every=N ถ้าจะกำหนดความถี่", word)
		case !hasValue && p.example != word:
			return refuse("%s needs a value, as in %s", "%s ต้องมีค่า เช่น %s", word, p.example)
		case given[p.kind] != "":
			return refuse("a rule can have only one %s: write separate rules for %s and %s",
				"rule หนึ่งมี %s ได้ค่าเดียว ให้แยก %s กับ %s เป็นคนละ rule",
				p.kind, option.Quote(given[p.kind]), option.Quote(part))
		}
		given[p.kind] = part
		if why := r.set(api, word, strings.TrimSpace(value)); why != nil {
			return why
		}
	}
	if when := given["frequency"]; given["times"] != "" && when != "" && !strings.Contains(when, "=") {
		return refuse("%s contradicts %s: leave one out", "%s ขัดกับ %s ให้เลือกอย่างเดียว",
			option.Quote(given["times"]), option.Quote(when))
	}
	if r.Action == 0 {
		return &Refusal{"it has no action: add a comma and " + useAction,
			"ยังไม่มี action ให้เติม comma ตามด้วย " + useActionTH}
	}
	return nil
}

func (r *Rule) set(api API, word, value string) (why *Refusal) {
	if word == "topic" && !api.Topics || word == "group" && !api.Groups {
		return refuse("%s requests name no %s: leave out %[2]s=",
			"request %s ไม่ได้ระบุ %s ให้เอา %[2]s= ออก", api.Name, word)
	}
	switch word {
	case "topic":
		if r.Topic = value; !kafkafmt.IsTopicName(value) {
			return invalid(word, value,
				"up to 249 letters, digits, dots, underscores and hyphens, or leave it out for any topic",
				"ตัวอักษรอังกฤษ ตัวเลข จุด _ และ - ไม่เกิน 249 ตัว หรือไม่ต้องใส่ถ้าหมายถึงทุก topic")
		}
	case "group":
		if r.Group = value; value == "" {
			return invalid(word, value, "a group id, or leave it out for any group",
				"ชื่อ group หรือไม่ต้องใส่ถ้าหมายถึงทุก group")
		}
	case "client":
		if r.Client = value; value == "" {
			return invalid(word, value, "a client.id, or leave it out for any client",
				"ชื่อ client หรือไม่ต้องใส่ถ้าหมายถึงทุก client")
		}
	case "drop-request":
		r.Action = DropRequest
	case "drop-response":
		r.Action = DropResponse
	case "delay":
		v, ok := option.Spec{Kind: option.KindDuration, Min: 1, Max: maxDelayMs}.Read(value)
		if r.Action, r.DelayMs = Delay, v.N; !ok {
			return invalid(word, value, "a time from 1ms to 1d, such as 500ms or 2s",
				"เวลาตั้งแต่ 1ms ถึง 1d เช่น 500ms หรือ 2s")
		}
	case "error":
		r.Action = Error
		r.Code, why = parseCode(value)
	case "once":
		r.Times = 1
	case "times":
		r.Times, why = parseCount(word, value, 1)
	case "every":
		r.Every, why = parseCount(word, value, 1)
	case "after":
		r.After, why = parseCount(word, value, 0)
	}
	return why
}

func parseCount(word, value string, least int64) (int64, *Refusal) {
	v, ok := option.Spec{Kind: option.KindInt, Min: least, Max: option.NoLimit}.Read(value)
	if !ok {
		return 0, invalid(word, value, fmt.Sprintf("a whole number, %d or more", least),
			fmt.Sprintf("จำนวนเต็มตั้งแต่ %d ขึ้นไป", least))
	}
	return v.N, nil
}

// parseAPI finds an API by its name in any case, with or without underscores.
func parseAPI(text string, apis []API) (API, *Refusal) {
	var names []string
	for _, a := range apis {
		if strings.EqualFold(strings.ReplaceAll(strings.TrimSpace(text), "_", ""), a.Name) {
			return a, nil
		}
		names = append(names, a.Name)
	}
	return API{}, suggest("unknown API %s: start the rule with %s",
		"ที่นี่ไม่มี API %s ให้ขึ้นต้น rule ด้วย %s", text, names)
}

// Retriable reports whether Kafka counts an error as temporary.
func Retriable(code kerr.Code) bool {
	return code != kerr.None && kafkaerr.TypedErrorForCode(int16(code)).Retriable
}

// CodeName returns Kafka's name of an error code, or CODE_N if it has none. kerr lists only the
// codes that the engine uses, but franz-go has an outdated name for one of those.
func CodeName(code kerr.Code) string {
	name := code.String()
	if e := kafkaerr.TypedErrorForCode(int16(code)); strings.HasPrefix(name, "CODE_") &&
		e.Code == int16(code) {
		return e.Message
	}
	return name
}

// parseCode reads an error's name in any case, or a number, which need not be one that Kafka has.
func parseCode(text string) (kerr.Code, *Refusal) {
	if n, ok := option.Int(option.Fold(text)); ok && n != 0 && n >= -1 && n <= math.MaxInt16 {
		return kerr.Code(n), nil
	}
	if text == "0" || strings.EqualFold(text, kerr.None.String()) {
		return 0, refuse("error=%s means success: name an error, or leave the rule out",
			"error=%s แปลว่าสำเร็จ ให้ระบุ error หรือเอา rule นี้ออก", text)
	}
	var names []string
	for code := kerr.UnknownServerError; ; code++ {
		if code == kerr.None {
			continue
		}
		e := kafkaerr.TypedErrorForCode(int16(code))
		if e.Code != int16(code) { // Kafka's codes have no gaps
			break
		}
		if strings.EqualFold(text, CodeName(code)) || strings.EqualFold(text, e.Message) {
			return code, nil
		}
		names = append(names, CodeName(code))
	}
	if near := option.Near(text, names); len(near) > 0 && len(near) <= 5 {
		return 0, suggest("unknown error %s: did you mean %s?", "ไม่รู้จัก error %s หมายถึง %s หรือเปล่า",
			text, near)
	}
	return 0, invalid("error", text,
		"a Kafka error name, such as NOT_LEADER_OR_FOLLOWER, or its code: -1, or 1 to 32767",
		"ชื่อ error ของ Kafka เช่น NOT_LEADER_OR_FOLLOWER หรือ code: -1 หรือ 1 ถึง 32767")
}
