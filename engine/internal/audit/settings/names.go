package settings

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/text/option"
)

// Which setting an entry's key stands for.

var (
	// knownNames has every spelling, and bySquashed finds one without its case and separators.
	knownNames, bySquashed = listNames()

	separators = strings.NewReplacer(".", "", "-", "", "_", "", "[", "", "]", "")

	// otherNames are Kafka's or librdkafka's own, although they are close to a known one.
	otherNames = "socket.timeout.ms|queue.buffering.max.messages|fetch.ms|retry.backoff.max.ms"

	sidePrefix   = scan.Pattern(`^(producer|consumer)\.(?:override\.|properties\.)?`)
	brokerPrefix = scan.Pattern(`^kafka\.(cfg\.)?`)
	pascalCase   = scan.Pattern(`^([A-Z][a-z]+)+$`)
	aboutKafka   = scan.Pattern(`kafka|producer|consumer|topic|messaging`)
	ofInternals  = scan.Pattern(`(offsets?\.topic|state\.(log|topic)|storage|coordinator|` +
		`confluent|zookeeper|quorum|remote|group|admin|controller|healthcheck)\.`)
)

func listNames() (names []string, squashed map[string]string) {
	for _, k := range allKeys {
		names = append(names, k.Name)
	}
	for _, table := range []map[string]string{unmodelled, brokerNames, librdkafkaNames} {
		names = append(names, slices.Sorted(maps.Keys(table))...)
	}
	squashed = map[string]string{"minisr": MinISR, "idempotent": Idempotence,
		"maxinflightrequests": InFlight}
	for _, name := range names {
		squashed[squash(name)] = name
	}
	return names, squashed
}

func squash(key string) string { return separators.Replace(strings.ToLower(key)) }

func canonical(name string) string { return cmp.Or(brokerNames[name], librdkafkaNames[name], name) }

// dotted returns an entry's key, or the property that its variable stands for.
func dotted(e scan.Entry) string {
	if e.Form == scan.Variable {
		return strings.ReplaceAll(strings.ToLower(e.Key), "_", ".")
	}
	key := strings.ReplaceAll(strings.ReplaceAll(e.Key, ".[", "."), "[", ".")
	return strings.ReplaceAll(key, "]", "")
}

// identify takes an entry as a candidate, warns of it, or ignores it.
func (r *reading) identify(e scan.Entry) {
	key := dotted(e)
	c := candidate{Entry: e, name: key}
	if e.Side == scan.Other || r.identifySpring(c) {
		return
	}
	switch side := sidePrefix().FindStringSubmatch(key); {
	case e.Form == scan.Identifier:
		c.name = bySquashed[squash(key)]
	case e.Form == scan.Literal && pascalCase().MatchString(key):
		c.name = "" // .NET may bind it
	case e.Form == scan.Variable:
		c.name, c.Side = brokerPrefix().ReplaceAllString(key, ""), scan.Broker
		if k, _ := findKey(c.name); c.name == key || k.isOfClient() || k.Name == Replicas {
			c.name = "" // the application's own, if anybody reads it
		}
	case strings.HasPrefix(key, "spec."):
		c = r.ofStrimzi(c)
	case side != nil && key != Commits:
		c.name, c.Side = key[len(side[0]):], scan.Side(side[1])
	}
	isExact := e.Form == scan.Logged || e.Form == scan.Identifier
	if !r.take(c) && !isExact && !r.warnOfTypo(c) && e.Form != scan.Tool {
		r.warnOfPrefix(e, key)
	}
}

func (r *reading) ofStrimzi(c candidate) candidate {
	doc := r.documents[c.Document]
	switch doc["kind"] {
	case "Kafka":
		c.name, c.Side = strings.TrimPrefix(c.name, "spec.kafka.config."), scan.Broker
	case "KafkaTopic":
		c.name, c.Side = strings.TrimPrefix(c.name, "spec.config."), scan.Topic
		if c.Topic = cmp.Or(doc["spec.topicName"], doc["metadata.name"]); c.name == "spec.replicas" {
			c.name = Replicas
		}
	}
	return c
}

// take reports whether a candidate's name is known, and keeps it if it applies.
func (r *reading) take(c candidate) bool {
	r.noteTopic(&c)
	if !slices.Contains(knownNames, c.name) {
		return false
	}
	written := c.name
	c.name = canonical(written)
	k, isModelled := findKey(c.name)
	if c.Side == "" && r.isOfBroker[c.Document] && !k.isOfClient() || brokerNames[written] != "" {
		c.Side = scan.Broker
	}
	switch {
	case isOnlyOfLibrdkafka(written) && r.Client != Librdkafka:
		r.warn(c, "{0} is librdkafka's name, so it has no effect in Java.",
			"{0} เป็นชื่อของ librdkafka จึงไม่มีผลใน Java", written)
	case !isModelled:
		r.candidates = append(r.candidates, c)
	case c.Side == "" || c.Side == k.Side || c.Side == scan.Broker && k.Side == scan.Topic:
		if !k.isOfClient() {
			c.rank = map[scan.Side]int{scan.Broker: -1, scan.Topic: 1}[c.Side]
		}
		r.candidates = append(r.candidates, c)
	case !isShared(c.name) && c.Form != scan.Logged:
		r.warn(c, "{0} belongs to the {1}, so it has no effect here.",
			"{0} เป็น setting ของ {1} ใส่ตรงนี้จึงไม่มีผล", c.name, string(k.Side))
	}
	return true
}

// isShared reports whether others have a setting of the same name as the producer's.
func isShared(name string) bool { return name == RequestTimeout || name == RetryBackoff }

// meant returns the known name that a key is a misspelling of, or "".
func meant(key string) string {
	if name := bySquashed[squash(key)]; name != "" || isOneOf(key, otherNames) {
		return name
	}
	const maxEdits = 2
	var alike []string
	for _, name := range knownNames { // comparing all would take seconds for a large file
		if max(len(name)-len(key), len(key)-len(name)) <= maxEdits && name[0] == key[0] {
			alike = append(alike, name)
		}
	}
	return cmp.Or(option.Near(key, alike)...)
}

func (r *reading) warnOfTypo(c candidate) bool {
	name := meant(c.name)
	if name == "" {
		return false
	}
	written := c.name
	c.name = canonical(name)
	r.warn(c, "{0} is not a setting, so it has no effect. Did you mean {1}?",
		"ไม่มี setting ชื่อ {0} บรรทัดนี้จึงไม่มีผล หมายถึง {1} หรือเปล่า", option.Quote(written), name)
	if k, _ := findKey(c.name); r.Client == Librdkafka && k.isOfClient() {
		c.isUnknownName = true
		r.candidates = append(r.candidates, c)
	}
	return true
}

// warnOfPrefix covers a known name that only an application or another framework would pass on.
func (r *reading) warnOfPrefix(e scan.Entry, key string) {
	key = strings.ToLower(key)
	if ofInternals().MatchString(key) || r.isReferenced[squash(key)] {
		return
	}
	for tail, more := key, true; more; _, tail, more = strings.Cut(tail, ".") {
		k, ok := findKey(canonical(bySquashed[squash(tail)]))
		isCommonWord := k.Name == Retries || strings.HasSuffix(k.Name, ".ms")
		if ok && (!isCommonWord || aboutKafka().MatchString(key)) {
			r.warn(candidate{Entry: e, name: k.Name},
				"This looks like {0}, but under a name that the check does not read. If it reaches "+
					"Kafka, set {0} for the check.",
				"ดูเหมือนเป็น {0} แต่ใช้ชื่อที่ตัวตรวจไม่อ่าน ถ้าค่านี้ไปถึง Kafka จริง ให้กำหนด {0} เอง",
				k.Name)
			return
		}
	}
}
