package run

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/view/storytest"
)

// More rows of headlineClaims.

var causeClaims = []headlineClaim{
	claim(`Consumer (\w+) exited on \w+Exception`, func(w *witness, _ []string) bool {
		return w.kinds["fail"] > 0 && w.kinds["stop"] > 0
	}),
	claim(`the rebalance waits for consumer (\w+)`, func(w *witness, words []string) bool {
		g := w.state["groups"]["cooks"]
		return g["state"] != "Stable" && lists(g["members"], "consumer:"+words[0])
	}),
	claim(`consumer (\w+), which has (\d+) records? to process`,
		func(w *witness, words []string) bool {
			return w.now.polled[words[0]] == toInt(words[1])
		}),
	claim(`Consumer (\w+) fetches from a zombie leader: broker (\w) .* P(\d)`,
		func(w *witness, words []string) bool {
			route := w.state["routes"]["consumer:"+words[0]+"/orders-"+words[2]]
			return route["leader"] == "broker:"+words[1] && w.consumer(words[0])["up"] == true
		}),
	claim(`(?:The new partition )?`+somePartitions+` (?:has|are new, and have) \d+ unread records?: `+
		aGroup+` finds`,
		func(w *witness, words []string) bool {
			return w.kinds["create"] > 0 && w.holdsOf(words[0], func(p string) bool {
				return !anyRow(w.state["assignments"], func(r storytest.Row) bool {
					return r["group"] == groupIn(words[1:]) && r["partition"] == "orders-"+p
				})
			})
		}),
	claim(`the hot partition P(\d) has (\d+) of the (\d+) unprocessed`,
		func(w *witness, words []string) bool {
			for _, g := range w.now.groups {
				hot := g.backlogs["orders-"+words[0]]
				if itoa(hot) == words[1] && itoa(g.backlog) == words[2] {
					return 4*hot >= 3*g.backlog
				}
			}
			return false
		}),
	claim(somePartitions+` keeps? records beyond retention.ms: (.*)`,
		func(w *witness, words []string) bool {
			limitMs, saysNewer := w.topicSetting("retention.ms"), strings.Contains(words[1], "active")
			return w.holdsOf(words[0], func(p string) bool {
				ages := w.agesIn(p)
				return ages != nil && slices.Max(ages) > limitMs && (slices.Min(ages) <= limitMs) == saysNewer
			})
		}),
	claim(somePartitions+` keeps? records beyond retention.bytes`,
		func(w *witness, words []string) bool {
			return w.holdsOf(words[0], func(p string) bool {
				segments := w.state.Where("segments", "replica", w.leaderLog(p))
				return len(segments) == 1 && number(segments[0], "size") > w.topicSetting("retention.bytes")
			})
		}),
}

var coordinatorClaims = []headlineClaim{
	claim(`Consumers have no coordinator`, func(w *witness, _ []string) bool {
		return w.offsetsLog()["broker"] == nil
	}),
	claim(`factor=(\d) and only (\d) broker`, func(w *witness, words []string) bool {
		brokers := len(w.state.Where("actors", "role", "broker"))
		return toInt(words[0]) > brokers && toInt(words[1]) == brokers
	}),
	claim(`its only replica on broker (\w)`, func(w *witness, words []string) bool {
		return slices.Equal(w.offsetsLog()["replicas"].([]any), []any{"broker:" + words[0]})
	}),
	claim(`[Tt]he coordinator, broker (\w), has gone down`,
		func(w *witness, words []string) bool {
			return w.offsetsLog()["broker"] == "broker:"+words[0] && w.hasDied(words[0])
		}),
	claim(`No coordinator is running`, func(w *witness, _ []string) bool {
		name, isBroker := strings.CutPrefix(w.offsetsLog().Text("broker"), "broker:")
		return !isBroker || w.hasDied(name)
	}),
	claim(`Commits are held up`, func(w *witness, _ []string) bool {
		for _, id := range w.offsetsLog()["isr"].([]any) {
			b := w.state["actors"][id.(string)]
			if w.hasDied(b.Text("name")) || b["isolated"] == true || number(b, "slowMs") >= 5000 {
				return true
			}
		}
		return w.offsetsLogIsBelowMinimum()
	}),
	claim(`__consumer_offsets has fewer`, func(w *witness, _ []string) bool {
		return w.offsetsLogIsBelowMinimum()
	}),
	claim(`each commit waits for the \w+ broker (\w)`, func(w *witness, words []string) bool {
		return lists(w.offsetsLog()["isr"], "broker:"+words[0])
	}),
	claim(`[Bb]roker (\w) is the coordinator`, func(w *witness, words []string) bool {
		return w.offsetsLog()["broker"] == "broker:"+words[0]
	}),
	claim(`consumer (\w+) is still looking for it`, func(w *witness, words []string) bool {
		return w.consumer(words[0])["noCoordinator"] == true
	}),
	claim(`still relies on broker (\w)`, func(w *witness, words []string) bool {
		return w.kinds["coordinator"] > 0 && w.offsetsLog()["broker"] != "broker:"+words[0]
	}),
	claim(`Consumers had no coordinator`, func(w *witness, _ []string) bool {
		return w.kinds["find-coordinator"] >= 3 // found, lost, and found again
	}),
}

var incidentClaims = []headlineClaim{
	claim(`the slow broker (\w)`, func(w *witness, words []string) bool {
		return number(w.broker(words[0]), "slowMs") > 0
	}),
	claim(`Broker (\w) takes .* longer for each fetch: it is (still in|out of)`,
		func(w *witness, words []string) bool {
			id := "broker:" + words[0]
			isAwaited := anyRow(w.state["partitions"],
				func(p storytest.Row) bool { return p["leader"] != id && lists(p["isr"], id) })
			return number(w.broker(words[0]), "slowMs") > 0 && isAwaited == (words[1] == "still in")
		}),
	claim(`Consumer (\w+) is stuck on (\w+)`, func(w *witness, words []string) bool {
		record := w.state["records"][w.consumer(words[0]).Text("stuckOn")]
		return w.kinds["poison"] > 0 && record["value"] == words[1]
	}),
	claim(`The record (\w+) is a dead letter`, func(w *witness, words []string) bool {
		return anyRow(w.state["records"], func(r storytest.Row) bool {
			return r["value"] == words[0] && r["partition"] == "orders-dlt-0" && r["acknowledged"] == true
		})
	}),
	claim(`Producer \w+ died with (\d+) record`, func(w *witness, words []string) bool {
		return toInt(words[0]) <= w.total("abandoned")
	}),
	claim(`(\d+) records? reached no log`, func(w *witness, words []string) bool {
		unwritten := 0
		for _, r := range w.state["records"] {
			if r["abandoned"] == true && w.copies[r.Text("value")] == nil {
				unwritten++
			}
		}
		return toInt(words[0]) <= unwritten
	}),
	claim(`The offsets of group “\w+” were reset|a reset moved`,
		func(w *witness, _ []string) bool {
			return w.kinds["reset-offsets"] > 0
		}),
	claim(`The offsets of group “\w+” were not reset`, func(w *witness, _ []string) bool {
		return w.kinds["refuse"] > 0
	}),
	claim(`[Tt]he offsets of group “\w+” (?:had )?expired`, func(w *witness, _ []string) bool {
		return w.kinds["expire-offsets"] > 0
	}),
	claim(`Commits of group “\w+” were lost|had lost the commits`,
		func(w *witness, _ []string) bool {
			return w.kinds["missing"] > 0
		}),
	claim(`Consumer \w+ started from the beginning`, func(w *witness, _ []string) bool {
		return w.kinds["missing"]+w.kinds["expire-offsets"] > 0
	}),
}

func lists(ids any, id string) bool { return slices.Contains(ids.([]any), any(id)) }

func (w *witness) consumer(name string) storytest.Row { return w.state["actors"]["consumer:"+name] }

func (w *witness) offsetsLog() storytest.Row { return w.state["coordinators"]["groups"] }

func (w *witness) offsetsLogIsBelowMinimum() bool {
	minimum := number(w.state["settings"]["min.insync.replicas"], "value")
	return int64(len(w.offsetsLog()["isr"].([]any))) < minimum
}

// hasDied reports whether a broker is down, or has restarted and is not back in sync.
func (w *witness) hasDied(broker string) bool {
	role := w.state["replicas"][broker+"/orders-0"]["role"]
	return role != "leader" && role != "in-sync"
}

func (w *witness) topicSetting(name string) int64 {
	return number(w.state["topics"]["orders"]["settings"].(map[string]any), name)
}

// leaderLog returns the id of the leader's replica of a partition.
func (w *witness) leaderLog(index string) string {
	return strings.TrimPrefix(w.partition(index).Text("leader"), "broker:") + "/orders-" + index
}

// agesIn returns the ages in milliseconds of the records that a partition's leader has.
func (w *witness) agesIn(index string) (ages []int64) {
	for _, c := range w.state.Where("copies", "replica", w.leaderLog(index)) {
		if isIntact(c.Text("standing")) {
			sentMs := number(w.state["records"][c.Text("record")], "timeMs")
			ages = append(ages, sim.StartMs+w.now.ms-sentMs)
		}
	}
	return ages
}
