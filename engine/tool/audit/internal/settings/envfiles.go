package settings

import (
	"path"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Containers that get variables from an env_file or an envFrom which the input does not have.

// containerID is a Compose service, or else a whole document, such as a Kubernetes workload.
type containerID struct {
	document int
	service  string
}

func containerOf(e scan.Entry) containerID { return containerID{e.Document, e.Service} }

type container struct {
	service
	id        containerID
	envFile   scan.Position // the first that is unread, if any
	hasClient bool          // a variable is for a framework's Kafka client
}

var (
	envFileKey = scan.Pattern(
		`(^|\.)(env_file(\.path)?|envFrom(\.(configMap|secret)Ref(\.name)?)?)$`)
	clientVariable = scan.Pattern(`^(spring\.(kafka|cloud\.stream)|mp\.messaging)\.`)

	// stockImage matches the usual neighbours of an application, which do not run its client.
	stockImage = scan.Pattern(`(^|/)(postgres(ql)?|mysql|mariadb|mongo(db)?|redis|valkey|nginx|` +
		`(cp-)?zookeeper|(cp-)?schema-registry|elasticsearch|grafana|prometheus|minio|keycloak|` +
		`kafka-ui|kafdrop|akhq)([:@]|$)`)
)

// environmentSettings are those that a variable could set, and that can change a verdict.
var environmentSettings = slices.Concat(durabilitySettings,
	[]string{Retries, InFlight, DeliveryTimeout})

func (r *reading) findContainers(entries []scan.Entry) {
	configMaps := map[string]bool{}
	for _, doc := range r.documents {
		if doc.values["kind"] == "ConfigMap" {
			configMaps[doc.values["metadata.name"]] = true
		}
	}
	files := map[string]bool{}
	for name := range r.text.Lines {
		files[path.Clean(withSlashes(name))] = true
	}
	byID := map[containerID]*container{}
	for _, e := range entries {
		id := containerOf(e)
		if byID[id] == nil {
			byID[id] = &container{id: id}
			r.containers = append(r.containers, byID[id])
		}
		c := byID[id]
		c.read(e)
		switch {
		case strings.HasSuffix(e.Key, ".containers.image") && c.image == "":
			c.image = e.Value
		case e.Form == scan.Variable:
			c.hasClient = c.hasClient || clientVariable().MatchString(dotted(e))
		case e.IsComputed, c.envFile.Line > 0, !envFileKey().MatchString(e.Key): // as in envFrom: []
		case strings.Contains(e.Key, ".configMapRef.") && configMaps[e.Value]:
		case e.Value != "" && files[path.Join(path.Dir(withSlashes(e.File)), e.Value)]:
		default:
			c.envFile = e.Position
		}
	}
	r.containers = slices.DeleteFunc(r.containers, func(c *container) bool {
		isContainer := c.id.service != "" || c.image != "" || c.envFile.Line > 0
		return !isContainer || stockImage().MatchString(c.image)
	})
}

func withSlashes(file string) string { return strings.ReplaceAll(file, `\`, "/") }

// containersWithEnvFile returns those whose unread variables could reach a draft. Only brokers and
// frameworks take settings from variables. A client that has none may run in any container.
func (r *reading) containersWithEnvFile(d *draft, all alternatives) (found []*container) {
	isFramework := d.library.isJava && d.library != java && !d.isConstructed
	if d.side != scan.Topic && !isFramework || d.first.Form == scan.Logged {
		return nil
	}
	owners := map[containerID]bool{}
	for _, list := range all {
		for _, v := range list {
			owners[v.container] = true
		}
	}
	isPlaced := slices.ContainsFunc(r.containers, func(c *container) bool { return owners[c.id] })
	for _, c := range r.containers {
		reaches := c.isBroker()
		if d.side != scan.Topic {
			reaches = owners[c.id] || c.hasClient && !r.hasApplications || !isPlaced && !c.isBroker()
		}
		if reaches && c.envFile.Line > 0 && len(found) < maxListed {
			found = append(found, c)
		}
	}
	return found
}

// sets reports whether one of the container's own variables gives a shared setting. Several
// brokers often repeat a value, and a part keeps only one of them.
func (c *container) sets(name string, shared *draft) bool {
	return slices.ContainsFunc(shared.candidates, func(each candidate) bool {
		return each.name == name && each.Form == scan.Variable && containerOf(each.Entry) == c.id
	})
}

// exposeTo doubts the values that a container's unread variables could set or override. Its own
// variables outrank those, and so do a topic's own settings.
func (p *Part) exposeTo(c *container, shared *draft) {
	for _, name := range environmentSettings {
		v := p.given[name]
		isOwn := v.container == c.id || c.sets(name, shared)
		switch {
		case keyOf(name).part() != p.Side, v.isOfTopic, isOwn, v.isProvisional:
			continue
		case v.Source == "":
			v = Value{Source: Unknown, Position: c.envFile, isInEnvFile: true, note: p.language.Say(
				"We have not read the variables that this line adds, and they may set any value.",
				"ตัวตรวจไม่ได้อ่านตัวแปรที่บรรทัดนี้นำเข้ามา ซึ่งอาจตั้งค่าอะไรก็ได้")}
		case v.Source == FromFile:
			v.isProvisional = true
			v.note = p.language.Say("The unread variables at {0} may override this value.",
				"ตัวแปรจาก {0} ซึ่งตัวตรวจไม่ได้อ่าน อาจ override ค่านี้", Where(c.envFile, p.language))
		}
		p.given[name] = v
	}
}
