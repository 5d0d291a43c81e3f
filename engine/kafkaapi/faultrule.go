package kafkaapi

import (
	"errors"
	"reflect"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/fault"
)

// parseRule reads a fault rule for any API that the broker announces.
func parseRule(text string) (fault.Rule, error) {
	var known []fault.API
	for _, a := range advertised() {
		key := kmsg.Key(a.ApiKey)
		known = append(known,
			fault.API{Name: apiName(key), Topics: namesTopics(key), Groups: namesGroups(key)})
	}
	r, refusal := fault.Parse(text, known)
	if refusal != nil {
		return r, errors.New(refusal.EN)
	}
	return r, nil
}

// apiName returns Kafka's spelling, which has Id where kmsg has ID.
func apiName(key kmsg.Key) string { return strings.Replace(key.Name(), "ID", "Id", 1) }

// namesTopics reports whether an API's requests name topics.
func namesTopics(key kmsg.Key) bool {
	request := reflect.TypeOf(key.Request()).Elem()
	_, topics := request.FieldByName("Topics")
	_, resources := request.FieldByName("Resources")
	return (topics || resources || key == kmsg.WriteTxnMarkers) &&
		key != kmsg.ConsumerGroupHeartbeat // which names topics only when they change
}

// namesGroups reports whether an API's requests name groups.
func namesGroups(key kmsg.Key) bool {
	request := reflect.TypeOf(key.Request()).Elem()
	_, one := request.FieldByName("Group")
	_, several := request.FieldByName("Groups")
	return one || several || key == kmsg.FindCoordinator || key == kmsg.ShareGroupHeartbeat
}
