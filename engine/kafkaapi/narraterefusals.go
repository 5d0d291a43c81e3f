package kafkaapi

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// answer is what narrateRefusals needs to know about a request.
type answer struct {
	group, member string // of a request about one group
	response      kmsg.Response
	faults        fault.Hits
	narrated      bool // its handler has printed the refusals, with more than the response says
}

func (a *answer) noteRequest(req kmsg.Request) {
	if a != nil {
		v := reflect.ValueOf(req).Elem()
		a.group, a.member = textField(v, "Group"), textField(v, "MemberID")
	}
}

func (a *answer) noteNarrated() {
	if a != nil {
		a.narrated = true
	}
}

// narrateRefusals prints a line for each subject and error code in a response of any API.
func (b *Broker) narrateRefusals(c call) {
	a := c.answer
	if a.narrated || a.response == nil {
		return
	}
	seen := map[[2]any]bool{}
	eachError(reflect.ValueOf(a.response), a.group, func(subject string, code kerr.Code, why string) {
		injected := slices.ContainsFunc(a.faults, func(r fault.Rule) bool { return r.Code == code })
		if key := [2]any{subject, code}; !injected && !c.isRoutine(code) && !seen[key] {
			seen[key] = true
			if why != "" {
				why = ": " + oneLine(why)
			}
			b.narrate(printable(cmp.Or(subject, "broker")), "{0} sends {1} → {2}{3}",
				"{0} ส่ง {1} → {2}{3}", b.sender(c, a.group, a.member), apiName(kmsg.Key(c.APIKey)),
				fault.CodeName(code), why)
		}
	})
}

// oneLine shortens a message that may repeat a client's text, and removes its control characters.
func oneLine(message string) string {
	return fmt.Sprintf("%.300s", strings.Join(strings.FieldsFunc(message, unicode.IsControl), " "))
}

// isRoutine reports whether an error code is only the protocol's way to ask for the next request.
func (c call) isRoutine(code kerr.Code) bool {
	key := kmsg.Key(c.APIKey)
	return code == kerr.MemberIDRequired ||
		key == kmsg.Heartbeat && code == kerr.RebalanceInProgress ||
		key == kmsg.ConsumerGroupDescribe && code == kerr.GroupIDNotFound ||
		key == kmsg.ApiVersions && code == kerr.UnsupportedVersion
}

// eachError visits the error codes in a response, each with the innermost name around it. It relies
// on kmsg's field names, as topicsOf does.
func eachError(v reflect.Value, subject string, visit func(string, kerr.Code, string)) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		for i := 0; i < v.Len() && v.Type().Elem().Kind() == reflect.Struct; i++ {
			eachError(v.Index(i), subject, visit)
		}
	case reflect.Struct:
		for _, name := range [...]string{"Topic", "Group", "ResourceName", "TransactionalID", "Key"} {
			subject = cmp.Or(textField(v, name), subject)
		}
		if code := v.FieldByName("ErrorCode"); code.IsValid() && code.Int() != 0 {
			visit(subject, kerr.Code(code.Int()), textField(v, "ErrorMessage"))
		}
		for _, field := range v.Fields() {
			if field.Kind() == reflect.Slice {
				eachError(field, subject, visit)
			}
		}
	}
}

// textField returns a struct's string of this name, or "".
func textField(v reflect.Value, name string) string {
	if field := reflect.Indirect(v.FieldByName(name)); field.Kind() == reflect.String {
		return field.String()
	}
	return ""
}

// narrateRefusedFetch prints a partition's error. A Fetch response does not pass narrateRefusals.
func (b *Broker) narrateRefusedFetch(c call, topic string, e *broker.FetchEntry, code kerr.Code) {
	why := e.Err.Error()
	if p := b.core.Partition(e.Partition); p != nil && code == kerr.OffsetOutOfRange {
		why = b.words().Say("the log starts at offset {0} and ends at {1}; auto.offset.reset decides",
			"log เริ่มที่ offset {0} และจบที่ {1} จะอ่านต่อจากไหนขึ้นกับ auto.offset.reset",
			p.Log.Start(), p.Log.HighWatermark())
		b.resets.store(readerOf(c, e.Partition), reset{from: e.Offset, earliest: -1, latest: -1})
	}
	b.narrate(meta.PartitionName(printable(topic), e.Index), "{0} fetches from offset {1} → {2}: {3}",
		"{0} fetch จาก offset {1} → {2}: {3}", c.client(), e.Offset, fault.CodeName(code), why)
}
