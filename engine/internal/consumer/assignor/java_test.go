package assignor

import (
	"encoding/hex"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/internal/format/kafkafmt"
)

// recorded returns the cases of a recording as their words, and Java's answers.
// scripts/check/referee/assignors writes the recordings, and describes them.
func recorded(t *testing.T, name string) (cases [][]string, answers []string) {
	data, err := os.ReadFile("../../../../scripts/check/referee/assignors/testdata/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range strings.Split(strings.TrimSpace(string(data)), "\n")[1:] {
		words, answer, _ := strings.Cut(line, " = ")
		cases, answers = append(cases, strings.Fields(words)), append(answers, strings.Trim(answer, `"`))
	}
	if len(cases) == 0 {
		t.Fatalf("%s has no cases", name)
	}
	return cases, answers
}

const hexDigits = "0123456789abcdef"

// parseMember takes the partitions for * from previous.
func parseMember(word string, previous map[string]string) Member {
	fields := append(strings.Split(word, ":"), "-1", "")
	m := Member{Topics: fields[1:2]}
	m.ID, m.InstanceID, _ = strings.Cut(fields[0], "/")
	generation, _ := strconv.Atoi(fields[2])
	m.Generation = int32(generation)
	owned := kafkafmt.TopicPartitions{Topic: fields[1]}
	for _, digit := range strings.Replace(fields[3], "*", previous[m.ID], 1) {
		owned.Partitions = append(owned.Partitions, int32(strings.IndexRune(hexDigits, digit)))
	}
	if owned.Partitions != nil {
		m.Owned = []kafkafmt.TopicPartitions{owned}
	}
	return m
}

// compare runs the cases of a recording, and compares what view makes of the members' partitions.
// It returns in how many cases the partitions themselves differ.
func compare(t *testing.T, name string, view func([]Member, []string) []string) (different int) {
	cases, answers := recorded(t, name)
	previous := map[string]string{}
	for n, words := range cases {
		counts := map[string]int{}
		for i, digit := range words[1] {
			counts[string(rune('w'+i))] = strings.IndexRune(hexDigits, digit)
		}
		var members []Member
		for _, word := range words[2:] {
			members = append(members, parseMember(word, previous))
		}
		assigned := Assign(words[0], members, counts)
		java, ours := strings.Split(answers[n], ","), make([]string, len(members))
		for i, m := range members {
			previous[m.ID] = java[i]
			for _, own := range assigned[m.ID] {
				if own.Topic != m.Topics[0] {
					t.Fatalf("%s: %s gets topic %s", words, m.ID, own.Topic)
				}
				for _, p := range own.Partitions {
					ours[i] += hexDigits[p : p+1]
				}
			}
		}
		if !slices.Equal(view(members, ours), view(members, java)) {
			t.Errorf("%s.txt:%d: %s\nours %q\nJava %q", name, n+2, words, ours, java)
		}
		if !slices.Equal(ours, java) {
			different++
		}
	}
	return different
}

func TestAssignmentsAreJavas(t *testing.T) {
	for _, name := range []string{"eager", "sticky"} {
		compare(t, name, func(_ []Member, partitions []string) []string { return partitions })
	}
}

func TestWhereJavaFollowsHashOrderTheResultIsAsBalancedAndAsSticky(t *testing.T) {
	different := compare(t, "hash-order", func(members []Member, partitions []string) []string {
		var loads []string
		kept := 0
		for i, m := range members {
			loads = append(loads, fmt.Sprint(m.Topics[0], len(partitions[i])))
			for _, digit := range partitions[i] {
				if m.owns(m.Topics[0], int32(strings.IndexRune(hexDigits, digit))) {
					kept++
				}
			}
		}
		slices.Sort(loads)
		return append(loads, fmt.Sprint(kept, " kept"))
	})
	if different == 0 {
		t.Error("no case depends on hash order: remove that from scripts/check/referee/differences.md")
	}
}

// Java has read back what it wrote, so it reads ours if they are the same bytes.
func TestSubscriptionsAndAssignmentsHaveJavasBytes(t *testing.T) {
	cases, answers := recorded(t, "bytes")
	for n, words := range cases {
		version, want := words[1], parseMember(words[2], nil).Subscription
		var subscription, assignment []byte
		if _, err := fmt.Sscanf(answers[n], "%x %x", &subscription, &assignment); err != nil {
			t.Fatal(err)
		}
		ours := hex.EncodeToString(want.Encode()) + " " +
			hex.EncodeToString(kafkafmt.EncodeAssignment(want.Owned))
		if version == "3" && ours != answers[n] {
			t.Errorf("%s:\nours %s\nJava %s", words, ours, answers[n])
		}
		if got, ok := kafkafmt.ParseAssignment(assignment); !ok || !reflect.DeepEqual(got, want.Owned) {
			t.Errorf("%s: the assignment reads as %v, %t", words, got, ok)
		}
		if version < "2" {
			want.Generation = -1
		}
		if version < "1" {
			want.Owned = nil
		}
		if got, ok := kafkafmt.ParseSubscription(subscription); !ok || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the subscription reads as %+v, %t", words, got, ok)
		}
	}
}
