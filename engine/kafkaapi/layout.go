package kafkaapi

import (
	"bytes"
	"reflect"
	"strings"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// field is as much of a request's field as a scanner needs to skip it.
type field struct {
	kind fieldKind
	size int     // of a fixedField
	sub  []field // the element of an arrayField, or the untagged fields of a structField
}

type fieldKind int8

const (
	fixedField fieldKind = iota
	stringField
	bytesField
	arrayField
	structField
)

// layouts caches layoutOf by API key and version.
var layouts [kmsg.MaxKey + 1][32]atomic.Pointer[field]

// layoutOf returns the wire layout of a request of a supported version. kmsg does not export its
// schemas, so the layout is derived from its encoder, and no API needs a second description.
func layoutOf(key, version int16) *field {
	cached := &layouts[key][version]
	if cached.Load() == nil {
		req := kmsg.RequestForKey(key)
		req.SetVersion(version)
		layout, _ := probeStruct(req, reflect.ValueOf(req).Elem(), 1) // field 0 is the version
		cached.Store(&layout)
	}
	return cached.Load()
}

// probe finds the layout of v, which is a part of req, by changing it and comparing the encodings.
// It returns false for a field that the version does not have, which changes nothing, and for a
// tagged field, which adds its tag and size when it stops being the default.
func probe(req kmsg.Request, v reflect.Value) (f field, present bool) {
	switch v.Kind() {
	case reflect.Struct:
		return probeStruct(req, v, 0)
	case reflect.String, reflect.Pointer, reflect.Slice:
		return probeSequence(req, v)
	}
	before := req.AppendTo(nil)
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(!v.Bool())
	case reflect.Array: // a UUID
		v.Index(0).SetUint(1)
	case reflect.Uint16:
		v.SetUint(v.Uint() + 1)
	case reflect.Float64:
		v.SetFloat(v.Float() + 1)
	default:
		v.SetInt(v.Int() + 1)
	}
	after := req.AppendTo(nil)
	return field{kind: fixedField, size: int(v.Type().Size())},
		len(before) == len(after) && !bytes.Equal(before, after)
}

func probeStruct(req kmsg.Request, v reflect.Value, first int) (f field, present bool) {
	f.kind = structField
	for i := first; i < v.NumField(); i++ {
		member := v.Field(i)
		if member.Type() == reflect.TypeFor[kmsg.Tags]() {
			continue
		}
		original := reflect.ValueOf(member.Interface())
		if sub, ok := probe(req, member); ok {
			f.sub = append(f.sub, sub)
		}
		member.Set(original) // or the next field of a tagged struct would look untagged
	}
	return f, len(f.sub) > 0
}

// probeSequence probes a string, bytes or an array. Only an untagged one grows by the same amount
// for its first element as for its second.
func probeSequence(req kmsg.Request, v reflect.Value) (f field, present bool) {
	v.SetZero()
	unset := len(req.AppendTo(nil)) // null and empty take the same room, unless the field is tagged
	var sizes [3]int
	for n := range sizes {
		setLength(v, n)
		sizes[n] = len(req.AppendTo(nil))
	}
	switch {
	case sizes[0] != unset || sizes[1] == sizes[0] || sizes[1]-sizes[0] != sizes[2]-sizes[1]:
		return f, false
	case v.Kind() != reflect.Slice:
		return field{kind: stringField}, true
	case v.Type().Elem().Kind() == reflect.Uint8:
		return field{kind: bytesField}, true
	}
	element, _ := probe(req, v.Index(0))
	return field{kind: arrayField, sub: []field{element}}, true
}

// setLength gives a string, a nullable string or a slice n elements, which have their defaults.
func setLength(v reflect.Value, n int) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(strings.Repeat("t", n))
	case reflect.Pointer:
		v.Set(reflect.ValueOf(new(strings.Repeat("t", n))))
	default:
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			if element, ok := v.Index(i).Addr().Interface().(interface{ Default() }); ok {
				element.Default()
			}
		}
	}
}
