// Package assignors records what the Java consumer's assignors and ConsumerProtocol answer to
// generated cases. Our assignors are internal to the engine, so the comparison is a test there,
// engine/internal/consumer/assignor/java_test.go, which reads the recordings.
//
// Each line of a recording is a case and Java's answer:
//
//	cooperative-sticky 6321 a:w:4:012345 b/pod1:w = 012,
//	bytes 3 a:w:4:01 = SUBSCRIPTION ASSIGNMENT
//
// The first has an assignor, the partition counts of the topics w, x, y and z, and members as
// ID[/INSTANCE]:TOPIC[:GENERATION:OWNED]. Counts and partitions are hex digits. OWNED may be *,
// for what the line above assigned to that member. The answer has each member's partitions.
// The second has a version and a member, whose partitions are also its assignment. Java has read
// back the bytes that it answers.
package assignors

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

// A scenario's limits.
const (
	maxMembers    = 12
	maxPartitions = 12
	topics        = "wxyz"
)

const sticky = "cooperative-sticky"

// group is the subject of a case.
type group struct {
	*rand.Rand
	counts  []int    // by topic
	members []member // in no order
	spare   []string // unused member ids
}

type member struct {
	id, instance string
	topic        int
	owned        string // ":GENERATION:OWNED", or empty
}

// newGroup returns a group with members. Ids of one letter have the same order in a Java HashMap
// as in a sorted list, so Java's answer does not depend on which of the two it uses.
func newGroup(random *rand.Rand, longIDs bool) *group {
	g := &group{Rand: random, counts: []int{1 + random.IntN(maxPartitions)}}
	if g.IntN(2) == 0 {
		g.counts = slices.Repeat([]int{1}, 2+g.IntN(len(topics)-1))
		for range g.IntN(maxPartitions - len(g.counts) + 1) {
			g.counts[g.IntN(1+g.IntN(len(g.counts)))]++
		}
	}
	for _, i := range g.Perm(maxMembers) {
		id := string(rune('a' + i))
		if longIDs {
			id += fmt.Sprintf("-%x", g.IntN(256))
		}
		g.spare = append(g.spare, id)
	}
	for range 1 + g.IntN(1+g.IntN(maxMembers)) {
		g.join()
	}
	return g
}

func (g *group) join() {
	m := member{id: g.spare[0], topic: g.IntN(1 + g.IntN(len(g.counts)))}
	if g.IntN(4) == 0 {
		m.instance = fmt.Sprintf("/%c%d", 'a'+g.IntN(26), len(g.spare))
	}
	g.members, g.spare = append(g.members, m), g.spare[1:]
}

func (g *group) line(assignor string) string {
	line := assignor + " "
	for _, count := range g.counts {
		line += fmt.Sprintf("%x", count)
	}
	for _, m := range g.members {
		line += fmt.Sprintf(" %s%s:%c%s", m.id, m.instance, topics[m.topic], m.owned)
	}
	return line
}

// claim lets up to most members of any generation claim each partition. The first members claim
// more than the others.
func (g *group) claim(most int) {
	for i := range g.members {
		g.members[i].owned = fmt.Sprintf(":%d:", []int{-1, 1, 2, 3, 3, 3}[g.IntN(6)])
	}
	for topic, count := range g.counts {
		for p := range count {
			left, chance := 1+g.IntN(most), 1+g.IntN(3)
			for i := range g.members {
				if m := &g.members[i]; m.topic == topic && left > 0 && g.IntN(4) < chance {
					m.owned += fmt.Sprintf("%x", p)
					left--
				}
			}
		}
	}
}

// chain returns the rounds of a group whose members come and go, and whose topics grow. A change
// may come before the second round of the previous one.
func (g *group) chain() (lines []string) {
	for generation := 1; generation <= 10; generation++ {
		lines = append(lines, g.line(sticky))
		for i := range g.members {
			g.members[i].owned = fmt.Sprintf(":%d:*", generation)
		}
		total := 0
		for _, count := range g.counts {
			total += count
		}
		switch change := g.IntN(6); {
		case change <= 1 && len(g.spare) > 0:
			g.join()
		case change == 2 && len(g.members) > 1:
			g.members = g.members[1:]
		case change == 3 && total < maxPartitions:
			g.counts[g.IntN(len(g.counts))] += 1 + g.IntN(maxPartitions-total)
		}
	}
	return lines
}

// cases returns the lines of each recording.
func cases() map[string][]string {
	random, all := rand.New(rand.NewPCG(1, 2)), map[string][]string{}
	add := func(name string, lines ...string) { all[name] = append(all[name], lines...) }
	for range 300 {
		add("eager", newGroup(random, true).line("range"), newGroup(random, true).line("roundrobin"))
	}
	for range 1000 {
		g := newGroup(random, false)
		g.claim(3)
		add("sticky", g.line(sticky))
	}
	for range 60 {
		add("sticky", newGroup(random, false).chain()...)
	}
	for range 200 { // with three claims, hash order would also decide whether one is disputed
		g := newGroup(random, true)
		g.claim(2)
		add("hash-order", g.line(sticky))
	}
	for range 20 {
		add("hash-order", newGroup(random, true).chain()...)
	}
	add("hash-order", // a former owner is given too many, and must give some back
		sticky+" 81 a:w:3:0123456 b:w:2:01235 c:w:1: d:w:3: e:w:2: f:x",
		sticky+" 81 a:w:3:0123456 b:w:2:01234567 c:w:1: d:x",
		sticky+" b1 a:w:1:0123456789a b:w:2:02a c:w:3:1356789 d:x",
		sticky+" 61 a:w:3:01235 b:w:3: c:w:1: d:w:2:012345 e:x")
	for version := range 4 {
		for _, m := range []string{"a:w", "a:orders:0:", "a:w:7:0", "a:bills:70000:25b"} {
			add("bytes", fmt.Sprint("bytes ", version, " ", m))
		}
	}
	return all
}

func TestJavaHasAnsweredEveryCase(t *testing.T) {
	for name, lines := range cases() {
		t.Run(name, func(t *testing.T) {
			input := strings.Join(lines, "\n") + "\n"
			facts := referee.Answers(t, name, input, func() recording.Facts {
				return askJava(t, lines, input)
			})
			if !slices.EqualFunc(facts, lines, func(f recording.Fact, line string) bool {
				return f.Key == line
			}) {
				t.Errorf("the %d answers are not those to the %d cases", len(facts), len(lines))
			}
		})
	}
}

func askJava(t *testing.T, lines []string, input string) (facts recording.Facts) {
	cmd, err := realkafka.Java("Assignors")
	if err != nil {
		t.Fatal(err)
	}
	var stderr strings.Builder
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("Assignors: %v\n%s", err, stderr.String()[max(0, stderr.Len()-2000):])
	}
	for answer := range strings.Lines(string(out)) {
		facts.Add(lines[len(facts)], strings.TrimRight(answer, "\r\n"))
	}
	return facts
}
