package settings

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/audit/internal/scan"
)

// Which setting an entry's key stands for.

var (
	// knownNames has every spelling, and bySquashed finds one without its case and separators.
	knownNames, bySquashed = listNames()

	separators = strings.NewReplacer(".", "", "-", "", "_", "", "[", "", "]", "")

	// otherNames are Kafka's or librdkafka's own, although they are close to a known one.
	otherNames = "socket.timeout.ms|queue.buffering.max.messages|fetch.ms|retry.backoff.max.ms"
)

func listNames() (names []string, squashed map[string]string) {
	for _, k := range allKeys {
		names = append(names, k.Name)
	}
	for _, table := range []map[string]string{unmodelled, brokerNames, librdkafkaNames} {
		names = append(names, slices.Sorted(maps.Keys(table))...)
	}
	names = append(names, presenceOnly...)
	squashed = map[string]string{"minisr": MinISR, "idempotent": Idempotence,
		"maxinflightrequests": InFlight, "requiredacks": Acks}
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

// sideOf returns the side of a client's setting, also of one that is not modelled, or "".
func sideOf(name string) scan.Side {
	switch k := keyOf(name); {
	case k.isOfClient():
		return k.Side
	case isOneOf(name, "transactional.id|key.serializer|value.serializer"):
		return scan.Producer
	case slices.Contains(presenceOnly, name), isOneOf(name,
		"group.id|group.instance.id|isolation.level|key.deserializer|value.deserializer"):
		return scan.Consumer
	}
	return ""
}

// clientSetting gives a client's property its canonical name, and returns the side that it applies
// to. For one that has no effect it returns "", and warns if that looks like a mistake.
func (r *reading) clientSetting(lib *library, c *candidate) scan.Side {
	written := c.name
	c.name = canonical(written)
	k, isModelled := findKey(c.name)
	side := sideOf(c.name)
	switch {
	case isOnlyOfLibrdkafka(written) && lib.isJava:
		r.noteIneffective(*c)
		r.warn(*c, "{0} is librdkafka's name, so it has no effect in Java.",
			"{0} เป็นชื่อของ librdkafka จึงไม่มีผลใน Java", written)
	case side != "" && (c.Side == "" || c.Side == side):
		return side
	case isModelled:
		r.warnOfMisplaced(*c, k)
	case slices.Contains(knownNames, written):
		r.warnOfUnmodelled(*c)
	case r.warnOfTypo(c) && lib.id == Librdkafka && keyOf(c.name).isOfClient():
		c.isUnknownName = true
		return sideOf(c.name)
	}
	return ""
}

func (r *reading) warnOfMisplaced(c candidate, k Key) {
	if k.isOfClient() {
		r.noteIneffective(c)
	} else {
		r.noteRead(c.Entry, c.name)
	}
	if !isShared(c.name) && c.Form != scan.Logged {
		r.warn(c, "{0} belongs to the {1}, so it has no effect here.",
			"{0} เป็น setting ของ {1} ใส่ตรงนี้จึงไม่มีผล", c.name, string(k.Side))
	}
}

// isShared reports whether others have a setting of the same name as the producer's.
func isShared(name string) bool { return name == RequestTimeout || name == RetryBackoff }

// meant returns the known name that a key is a misspelling of, or "".
func meant(key string) string {
	if name := bySquashed[squash(key)]; name != "" || key == "" || isOneOf(key, otherNames) {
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

// warnOfTypo reports whether a candidate's name is misspelt, and if so corrects it.
func (r *reading) warnOfTypo(c *candidate) bool {
	written, name := c.name, meant(c.name)
	if name == "" || c.Form == scan.Logged {
		return false
	}
	c.name = canonical(name)
	r.noteIneffective(*c)
	r.warn(*c, "{0} is not the name of a setting. Did you mean {1}?",
		"ไม่มี setting ชื่อ {0} หมายถึง {1} หรือเปล่า", option.Quote(written), name)
	return true
}

// warnOfUnmodelled reports whether a candidate turns on something that the search leaves out.
func (r *reading) warnOfUnmodelled(c candidate) bool {
	harmless, ok := unmodelled[c.name]
	text := strings.ReplaceAll(strings.ToLower(c.Value), "-u", "_u")
	if !ok || !c.IsComputed && isOneOf(text, harmless+"||null") {
		return false
	}
	r.Recognised = true
	if r.noteUntested(c.name, c.Entry) {
		return true
	}
	if !slices.ContainsFunc(r.Warnings, func(w Warning) bool { return w.Setting == c.name }) {
		r.warn(c, "{0} is not modelled: the search runs as if it were not set.",
			"ตัวตรวจไม่ได้จำลอง {0} จึงค้นหาเหมือนไม่ได้ตั้งค่านี้", c.name)
	}
	return true
}
