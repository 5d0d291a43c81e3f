package run

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
)

// unknown is why an expectation has no value to compare with.
type unknown struct {
	needs     string  // the command that gives it one
	elsewhere bool    // that has run, but on other partitions than the expectation names
	notOwner  string  // the member that it is about, which does not own the partition
	awaits    message // what has yet to happen by itself

	notTransactional bool // the current producer
}

// expectRules is how a mode answers and explains expectations.
type expectRules struct {
	// eachSent visits the records that a query selects, in the order in which they were sent.
	eachSent func(q *query, visit sentVisitor)

	// noPosition returns why a consumer has no position in a partition that it does not own.
	noPosition func(*model.Consumer, *model.Partition) unknown

	// hasLongLists is set if a script can send more records than it could list. A miss then shortens
	// its list, and may suggest to compare a count.
	hasLongLists bool
}

// briefItems is how many items of a long list a miss repeats.
const briefItems = 12

var (
	errNoAck     = message{"no record has been acknowledged yet", "ยังไม่มี record ที่ได้ ack"}
	errNotPlaced = message{"the producer has not chosen a partition yet",
		"producer ยังไม่ได้เลือก partition"}
	orCount = message{"; for a number, write {0}-count={1}", " ถ้าหมายถึงจำนวน ให้เขียน {0}-count={1}"}
	inAll   = message{"{0}… ({1} in all)", "{0}… (ทั้งหมด {1} ตัว)"}
)

// miss is an expectation that does not hold.
type miss struct {
	want   syntax.Value
	got    string
	length int // of the whole list, if got is only its first items
	why    unknown
	text   string

	mayBeLong bool // it is a list of records: see expectRules.hasLongLists
}

func (s *runner) canExpect(c *command, _ *model.Log) *Error {
	if from := c.Get("--from"); from.Given() && s.model.Consumer(from.Text) == nil {
		return s.unknownConsumer(c, from.Text)
	}
	if group := c.Get("--group"); group.Given() && s.model.Group(group.Text) == nil {
		return s.unknownName(c, "group", group.Text, errNoGroup, errMeantGroup)
	}
	return nil
}

// expectBy makes a mode's expect command.
func (s *runner) expectBy(rules expectRules) commandFunc {
	return func(c *command) *Error { return s.expect(c, rules) }
}

// expect notes each expectation that does not hold. That does not end a script.
func (s *runner) expect(c *command, rules expectRules) *Error {
	for _, want := range c.Values {
		if strings.HasPrefix(want.Name(), "--") {
			continue
		}
		q := s.newQuery(c, want, rules)
		got, why, err := q.value()
		s.cluster.Spend(q.operations)
		if err != nil {
			return s.failure(c, err)
		}
		holds := want.Admits(got) || c.IgnoresOrder(want) && isPermutation(got, want.Text)
		if !holds || why != (unknown{}) {
			s.misses = append(s.misses, miss{want: want, got: got, why: why})
			m := &s.misses[len(s.misses)-1]
			m.mayBeLong = rules.hasLongLists && want.IsRecords()
			if m.mayBeLong {
				m.shorten(q.length(got))
			}
			m.text = s.explain(c, *m)
			s.out.Verdict("FAILED", m.text)
		}
	}
	if s.misses == nil {
		s.out.Verdict("ok", "")
	}
	return nil
}

func (s *runner) newQuery(c *command, want syntax.Value, rules expectRules) *query {
	return &query{
		rules:   rules,
		model:   s.model,
		last:    &s.last,
		command: c,
		at:      s.target(),
		want:    want,
		name:    want.Subject(),
		limit:   len(want.Text) + syntax.MaxBrief,
	}
}

// Measure returns the present value of one expectation of an expect command, if it has one. It adds
// no step to the session, which must have started in Kafka mode.
func (s *Session) Measure(c *command, want syntax.Value) (value string, ok bool) {
	if s.whyNot(c) != nil {
		return "", false
	}
	q := s.newQuery(c, want, kafkaExpectations)
	value, why, err := q.value()
	return value, err == nil && why == unknown{}
}

// shorten cuts a list that is much longer than the expected one, as a load makes them.
func (m *miss) shorten(length int) {
	if most := len(items(m.want.Text, length)) + briefItems; length > most {
		m.got, m.length = strings.Join(items(m.got, most), ","), length
	}
}

// actual adds to the words for what a miss has found how long the list is, if it was shortened.
func (s language) actual(m miss, words string) string {
	if m.length > 0 {
		return s.say(inAll, strings.TrimSuffix(words, "…"), m.length)
	}
	return words
}

// isPermutation reports whether two lists have the same items, each as often.
func isPermutation(a, b string) bool {
	sorted := func(list string) []string {
		all := items(list, len(list))
		slices.Sort(all)
		return all
	}
	return len(a) == len(b) && slices.Equal(sorted(a), sorted(b))
}

// wanted adds to the words for an expected value that its order is free, if it has one.
func (s language) wanted(c *command, want syntax.Value, words string) string {
	if len(items(want.Text, 2)) > 1 && c.IgnoresOrder(want) {
		return s.words.Say("{0} in any order", "{0} (ลำดับใดก็ได้)", words)
	}
	return words
}

// explain returns the message of a miss.
func (s *runner) explain(c *command, m miss) string {
	name, why, p := m.want.Name(), m.why, s.target().Partition
	switch current := s.model.Producer(""); {
	case why.notTransactional && current != nil:
		return name + ": " + s.say(errNotTransactional, current.Name)
	case why.notTransactional:
		return name + ": " + s.say(errNoTransactor)
	case why.awaits != message{}:
		return name + ": " + s.say(why.awaits)
	case why.notOwner != "":
		return name + ": " + s.say(transcript.NotOwned, why.notOwner, p.Name)
	case why.elsewhere && c.Has("--partition"):
		return s.say(errNotThere, name, why.needs, p.Name)
	case why.elsewhere:
		return s.say(errNotThere, name, why.needs, p.Topic.Name)
	case why.needs != "":
		return s.say(errTooEarly, name, why.needs)
	}
	text := s.say(errExpect, name, s.wanted(c, m.want, s.briefValue(name, m.want.Text)),
		s.actual(m, s.briefValue(name, m.got)))
	if _, err := strconv.Atoi(m.want.Text); err == nil && m.mayBeLong {
		text += s.say(orCount, name, m.want.Text)
	}
	if isOfPartition(m.want.Subject()) {
		return transcript.Tag(s.model, p) + text
	}
	return text
}

// isOfPartition reports whether an expectation is always about the command's one target.
func isOfPartition(name string) bool {
	return slices.Contains([]string{"log-start", "log-end", "high-watermark", "segments", "log",
		"leader", "leader-epoch", "isr", "position", "committed", "last-stable", "readable", "aborted",
		"markers", "elr"}, name)
}

func (s language) briefValue(name, text string) string {
	notRecords := []string{"assigned", "revoked", "members", "markers", "sms", "isr", "elr"}
	if text == "" && slices.Contains(notRecords, name) {
		return s.say(nothing)
	} else if text == "" {
		return s.say(noRecords)
	}
	return syntax.Brief(text)
}
