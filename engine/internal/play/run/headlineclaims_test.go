package run

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/view/storytest"
)

// What each part of a headline claims, in terms of the story's tables and the model's facts.
// headlinecauses_test.go has the claims about hidden causes, the coordinator and incidents.

type headlineClaim struct {
	pattern *regexp.Regexp
	holds   func(w *witness, words []string) bool // words: the pattern's groups
}

func claim(pattern string, holds func(w *witness, words []string) bool) headlineClaim {
	return headlineClaim{regexp.MustCompile(pattern), holds}
}

var (
	lostCount    = regexp.MustCompile(`(\d+) acknowledged record`)
	skippedCount = regexp.MustCompile(`(\d+) records? skipped|have skipped (\d+)`)
	brokerNames  = regexp.MustCompile(`\b[A-C]\b`)
)

const (
	aGroup   = `(?:the group “(\w+)”|the group|consumer (\w+))`
	someOfUs = `((?:[A-C], )*(?:[A-C] and )?[A-C])`

	somePartitions = `((?:P\d, )*(?:P\d and )?P\d|\d+ partitions)`
)

var headlineClaims = slices.Concat(harmClaims, writeClaims, groupClaims, causeClaims,
	coordinatorClaims, incidentClaims)

var harmClaims = []headlineClaim{
	{lostCount, func(w *witness, words []string) bool {
		return toInt(words[0]) >= w.now.lostOnArrival && toInt(words[0]) <= w.now.lost
	}},
	{skippedCount, func(w *witness, words []string) bool {
		return toInt(words[0]+words[1]) == w.now.skipped
	}},
	claim(`Nothing is lost`, func(w *witness, _ []string) bool {
		return w.now.lostOnArrival == 0 && w.now.skipped == 0
	}),
	claim(`no broker stored (\w+), and with acks=0`, func(w *witness, words []string) bool {
		return len(w.copies[words[0]]) == 0
	}),
	claim(someOfUs+` had (\w+) only in (?:its|their) page cache`,
		func(w *witness, words []string) bool {
			return w.endedBy("crash", words[1]) == namesIn(words[0])
		}),
	claim(someOfUs+` lost (\w+) with (?:its|their) disk`, func(w *witness, words []string) bool {
		return w.endedBy("wipe", words[1]) == namesIn(words[0])
	}),
	claim(`(\w+) (?:only in|with) .*, and no other broker had a copy`,
		func(w *witness, words []string) bool {
			return w.endedBy("stored", words[0])+w.endedBy("truncate", words[0]) == ""
		}),
	claim(`(\w+) (?:only in|with) .*There was a copy on (.*), but followers`,
		func(w *witness, words []string) bool {
			others := w.endedBy("stored", words[0]) + " " + w.endedBy("truncate", words[0])
			return namesIn(others) == namesIn(words[1])
		}),
	claim(`broker (\w) cut (\w+) off its log`, func(w *witness, words []string) bool {
		return w.copies[words[1]][words[0]] == "truncate"
	}),
	claim(`broker (\w) took (\w+) with acks=[01], .* new leader, broker (\w),`,
		func(w *witness, words []string) bool {
			return w.copies[words[1]][words[0]] != "" && w.copies[words[1]][words[2]] == ""
		}),
	claim(`broker (\w) became the leader although it was not in sync, and has no copy of (\w+)`,
		func(w *witness, words []string) bool { return w.copies[words[1]][words[0]] == "" }),
	claim(`broker (\w) does not know that broker (\w) leads P(\d)`,
		func(w *witness, words []string) bool {
			p := w.partition(words[2])
			return w.state["replicas"][words[0]+"/orders-"+words[2]]["zombie"] == true &&
				p["leader"] == "broker:"+words[1] && p["leaderless"] == false
		}),
	claim(`(\d+) duplicates? in the log`, func(w *witness, words []string) bool {
		return toInt(words[0]) == w.total("duplicated")
	}),
	claim(`A send of producer \w+ failed`,
		func(w *witness, _ []string) bool { return w.total("failed") == 1 }),
	claim(`(\d+) sends? failed`, func(w *witness, words []string) bool {
		return toInt(words[0]) == w.total("failed")
	}),
	claim(`no send failed`, func(w *witness, _ []string) bool { return w.total("failed") == 0 }),
}

var writeClaims = []headlineClaim{
	claim(`Writes are flowing`, func(w *witness, _ []string) bool {
		return w.total("acknowledged") > 0 && w.now.stalled == nil
	}),
	claim(`Writes are waiting`, func(w *witness, _ []string) bool { return w.total("waiting") > 0 }),
	claim(`Writes to (.*) are waiting`, func(w *witness, words []string) bool {
		isNamed := func(p string) bool { return strings.Contains(words[0], p) }
		stalled := slices.Compact(slices.Sorted(slices.Values(w.now.stalled)))
		return strings.Count(words[0], "P") == len(stalled) && every(stalled, isNamed)
	}),
	claim(`Writes (?:to .* )?stalled for up to ([\d.]+) s`, func(w *witness, words []string) bool {
		for _, r := range w.state["records"] {
			waitedMs := number(r, "completedMs") - number(r, "timeMs")
			if r["acknowledged"] == true && isAbout(float64(waitedMs)/1000, words[0]) {
				return true
			}
		}
		return false
	}),
	claim(`(\d+) records? waiting`, func(w *witness, words []string) bool {
		return toInt(words[0]) == w.total("waiting")
	}),
	claim(`No write is waiting`, func(w *witness, _ []string) bool { return w.total("waiting") == 0 }),
	claim(`The buffer is full`, func(w *witness, _ []string) bool {
		return anyRow(w.state["senders"], func(r storytest.Row) bool { return r["full"] == true })
	}),
	claim(`The cluster is ready`, func(w *witness, _ []string) bool { return w.total("sent") == 0 }),
	claim(`[Nn]o broker is running`, func(w *witness, _ []string) bool {
		return !anyRow(w.state["actors"],
			func(r storytest.Row) bool { return r["role"] == "broker" && r["up"] == true })
	}),
	claim(`The controller is down|there is no controller`, func(w *witness, _ []string) bool {
		return w.state["controllers"]["controller"]["up"] == false
	}),
	claim(`Broker (\w) has fallen silent`, func(w *witness, words []string) bool {
		b := w.broker(words[0])
		return (b["up"] == false || b["cutOff"] == true) && b["fenced"] == false
	}),
	claim(`Broker (\w) is down`, func(w *witness, words []string) bool {
		return w.broker(words[0])["up"] == false
	}),
	claim(`Broker (\w) is cut off`, func(w *witness, words []string) bool {
		return w.broker(words[0])["isolated"] == true
	}),
	claim(`Broker (\w) is running, but is not in sync`, func(w *witness, words []string) bool {
		return anyRow(w.state["replicas"],
			func(r storytest.Row) bool { return r["actor"] == "broker:"+words[0] && r["role"] == "behind" })
	}),
	claim(`Brokers? .* handed over before stopping`, func(w *witness, _ []string) bool {
		return w.kinds["shutdown"] > 0
	}),
	claim(`every partition has a leader`, func(w *witness, _ []string) bool {
		return !anyRow(w.state["partitions"], func(p storytest.Row) bool {
			return p["leaderless"] == true || w.state["actors"][p.Text("leader")]["up"] == false
		})
	}),
	claim(somePartitions+` ha(?:s|ve) no leader`, func(w *witness, words []string) bool {
		return w.holdsOf(words[0], func(p string) bool { return w.partition(p)["leaderless"] == true })
	}),
	claim(`broker (\w) is running, but the controller does not count it`,
		func(w *witness, words []string) bool {
			return w.broker(words[0])["up"] == true && w.broker(words[0])["fenced"] == true
		}),
	claim(somePartitions+` ha(?:s|ve) lost \w+ leader, broker (\w)`,
		func(w *witness, words []string) bool {
			return w.holdsOf(words[0], func(p string) bool {
				return w.partition(p)["leader"] == "broker:"+words[1] &&
					w.state["replicas"][words[1]+"/orders-"+p]["role"] != "leader"
			})
		}),
	claim(`(\w) leads P(\d) now`, func(w *witness, words []string) bool {
		return w.partition(words[1])["leader"] == "broker:"+words[0] &&
			number(w.partition(words[1]), "epoch") > 0
	}),
	claim(somePartitions+` (?:ha(?:s|ve) (?:too few|fewer)|(?:is|are) below)`,
		func(w *witness, words []string) bool {
			return w.holdsOf(words[0], func(p string) bool {
				return int64(len(w.partition(p)["isr"].([]any))) < w.topicSetting("min.insync.replicas")
			})
		}),
}

var groupClaims = []headlineClaim{
	claim(`Writes are flowing, and `+aGroup+` keeps up`, keepsUp),
	claim(`The lag grew while .* and `+aGroup+` processed .* now .* keeps up`, keepsUp),
	claim(`Catching up: .* and `+aGroup+` processes`, func(w *witness, words []string) bool {
		return w.inSomeSpan(words, func(before, now groupProgress, _ float64) bool {
			return sum(now.commits())-sum(before.commits()) > arrivals(before, now) &&
				now.backlog < before.backlog
		})
	}),
	claim(`([\d.]+)/s arrive, and `+aGroup+` processes ([\d.]+)/s`,
		func(w *witness, words []string) bool {
			return w.inSomeSpan(words[1:3], func(before, now groupProgress, seconds float64) bool {
				return isAbout(float64(arrivals(before, now))/seconds, words[0]) &&
					isAbout(float64(now.processed-before.processed)/seconds, words[3])
			})
		}),
	claim(`The lag is growing`, func(w *witness, _ []string) bool {
		for name := range w.now.groups {
			if w.inSomeSpan([]string{name}, func(before, now groupProgress, _ float64) bool {
				return now.lag() > before.lag()
			}) {
				return true
			}
		}
		return false
	}),
	claim(`A backlog of (\d+) records`, func(w *witness, words []string) bool {
		for _, g := range w.now.groups {
			if g.backlog == int64(toInt(words[0])) {
				return true
			}
		}
		return false
	}),
	claim(`The commits of `+aGroup+` are behind`, func(w *witness, words []string) bool {
		g := w.now.groups[groupIn(words)]
		return g.lag() > g.backlog
	}),
	claim(`Consumer \w+ overran max.poll.interval.ms`, func(w *witness, _ []string) bool {
		return w.kinds["poll-timeout"] > 0
	}),
	claim(`Consumer \w+ is stuck in a loop: .* (\d+) times`, func(w *witness, words []string) bool {
		return w.kinds["poll-timeout"] >= toInt(words[0]) && w.now.processedTwice > 0
	}),
	claim(`The group “(\w+)” is not reading yet`, func(w *witness, words []string) bool {
		return w.state["groups"][words[0]]["state"] != "Stable" &&
			!anyRow(w.state["assignments"],
				func(r storytest.Row) bool { return r["group"] == words[0] && r["standing"] == "owned" })
	}),
	claim(`The group “(\w+)” is rebalancing`, func(w *witness, words []string) bool {
		return strings.HasSuffix(w.state["groups"][words[0]].Text("state"), "Rebalance")
	}),
	claim(`(\w+) is silent, and the group waits`, func(w *witness, words []string) bool {
		return slices.Contains(w.state["groups"]["cooks"]["members"].([]any), any("consumer:"+words[0]))
	}),
	claim(`(\w+) falls behind, and no other`, func(w *witness, words []string) bool {
		return number(w.state["members"]["consumer:"+words[0]], "lag") > 0
	}),
}

// keepsUp reports whether a group has committed in the last ten seconds, and has committed all that
// arrived before them.
func keepsUp(w *witness, words []string) bool {
	second, name := w.now.ms/1000, groupIn(words)
	before, now := w.seconds[second-10].groups[name], w.seconds[second].groups[name]
	hasCommitted := false
	for p, offset := range now.commits() {
		if offset < min(before.highWatermark[p], now.highWatermark[p]) {
			return false
		}
		hasCommitted = hasCommitted || now.committed[p] > before.committed[p]
	}
	return hasCommitted
}

// inSomeSpan reports whether something holds of a group over the last 3 to 10 whole seconds.
func (w *witness) inSomeSpan(group []string,
	holds func(before, now groupProgress, seconds float64) bool) bool {
	second, name := w.now.ms/1000, groupIn(group)
	for span := int64(3); span <= 10; span++ {
		if holds(w.seconds[second-span].groups[name], w.seconds[second].groups[name], float64(span)) {
			return true
		}
	}
	return false
}

// groupIn returns the name in the groups of the pattern aGroup.
func groupIn(words []string) string {
	if name := strings.Join(words, ""); name != "" {
		return name
	}
	return "cooks"
}

// commits has the group's first position in place of a missing commit.
func (g groupProgress) commits() map[string]int64 {
	all := map[string]int64{}
	for p, offset := range g.committed {
		if offset < 0 {
			offset = g.firstPosition[p]
		}
		all[p] = offset
	}
	return all
}

func (g groupProgress) lag() int64 { return sum(g.highWatermark) - sum(g.commits()) }

func arrivals(before, now groupProgress) (count int64) {
	for p, offset := range now.highWatermark {
		count += max(offset-before.highWatermark[p], 0)
	}
	return count
}

func sum(byPartition map[string]int64) (total int64) {
	for _, n := range byPartition {
		total += n
	}
	return total
}

// endedBy lists the brokers whose copy of a record has this entry in witness.copies.
func (w *witness) endedBy(kind, record string) string {
	var brokers []string
	for broker, end := range w.copies[record] {
		if end == kind {
			brokers = append(brokers, broker)
		}
	}
	return namesIn(strings.Join(brokers, " "))
}

// namesIn returns the brokers in a text, in order.
func namesIn(text string) string {
	return strings.Join(slices.Sorted(slices.Values(brokerNames.FindAllString(text, -1))), " ")
}

func (w *witness) total(name string) int { return int(number(w.state["totals"]["all"], name)) }

func (w *witness) broker(name string) storytest.Row { return w.state["actors"]["broker:"+name] }

func (w *witness) partition(index string) storytest.Row {
	return w.state["partitions"]["orders-"+index]
}

// holdsOf reports whether something is true of the partitions that a text names, or of as many as
// it counts. holds gets a partition's index.
func (w *witness) holdsOf(text string, holds func(index string) bool) bool {
	counted, isCount := strings.CutSuffix(text, " partitions")
	found := 0
	for name := range w.state["partitions"] {
		index, ok := strings.CutPrefix(name, "orders-")
		if ok && (isCount || strings.Contains(text, "P"+index)) && holds(index) {
			found++
		}
	}
	return found >= max(toInt(counted), strings.Count(text, "P"))
}

func anyRow(rows map[string]storytest.Row, matches func(storytest.Row) bool) bool {
	for _, r := range rows {
		if matches(r) {
			return true
		}
	}
	return false
}

func every(all []string, matches func(string) bool) bool {
	return !slices.ContainsFunc(all, func(s string) bool { return !matches(s) })
}

func toInt(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

// isAbout reports whether a number rounds to a text with one decimal.
func isAbout(exact float64, text string) bool {
	told, _ := strconv.ParseFloat(text, 64)
	return math.Abs(exact-told) < 0.0501
}
