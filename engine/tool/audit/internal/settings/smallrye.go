package settings

import (
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Source: SmallRye Reactive Messaging 4.28.0, KafkaConnector. Quarkus uses it.
var smallRye = &library{
	id: SmallRye, title: "SmallRye", style: byProperties, isJava: true,
	sign:            scan.Pattern(`(microprofile|smallrye)\.reactive\.messaging`),
	uses:            bySide(`@Outgoing|Emitter<`, `@Incoming`),
	defaults:        values{Acks: "1", AutoCommit: "false"},
	lateCommit:      values{AutoCommit: "false"},
	resolveProducer: resolveJavaProducer,
	resolveConsumer: func(p *Part) {
		commitInBackground(p)
		resolveJavaConsumer(p)
	},
}

var (
	quarkusProfile = scan.Pattern(`^%(prod|dev|test)\.`)
	channelKey     = scan.Pattern(`^(mp\.messaging\.(outgoing|incoming)\.([\w-]+)\.)(.*)`)
	allChannelsKey = scan.Pattern(`^(mp\.messaging\.connector\.smallrye[-.])?kafka\.(.*)`)
)

func isOfSmallRye(e scan.Entry) bool { return strings.Contains(dotted(e), "mp.messaging.") }

// readSmallRye reads an entry for a channel, or for all channels, as it applies in production.
func (r *reading) readSmallRye(c candidate) bool {
	if !r.hasSmallRye {
		return false
	}
	if profile := quarkusProfile().FindString(c.name); profile == "%prod." {
		c.name, c.rank = c.name[len(profile):], 1
	} else if profile != "" {
		r.noteInactive(c.Entry, false)
		return true
	}
	if match := allChannelsKey().FindStringSubmatch(c.name); match != nil && c.Form != scan.Variable {
		c.name = match[2]
		r.share(smallRye, c)
		return true
	}
	match := channelKey().FindStringSubmatch(c.name)
	if match == nil {
		return false
	}
	connector := r.document(c.Document).values[match[1]+"connector"]
	if strings.HasPrefix(connector, "smallrye-") && connector != "smallrye-kafka" {
		return true
	}
	c.name, c.Side = match[4], scan.Producer
	if match[2] == "incoming" {
		c.Side = scan.Consumer
	}
	c.rank += ownProperties + r.precedence(c.Entry)
	d := r.draft(smallRye, c.Side, applicationOf(c.Entry)+" "+match[3], c.Entry)
	d.name, d.prefix = match[3], match[1]
	if squash(c.name) == "waitforwritecompletion" && c.Value != "true" {
		r.noteUnread(c.Position, Acks, message{
			"With this line, a message may count as sent before Kafka has answered, as with acks=0.",
			"บรรทัดนี้อาจทำให้ถือว่าส่งสำเร็จก่อนที่ Kafka จะตอบ เหมือน acks=0"})
	}
	if r.clientSetting(smallRye, &c) != "" {
		r.take(d, c)
	}
	return true
}
