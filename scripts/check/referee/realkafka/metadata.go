package realkafka

import (
	"fmt"
	"slices"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Metadata is the controller's view of its cluster. A broker's may be older.
type Metadata struct {
	Topics     map[string][]*Partition
	TopicNames map[[16]byte]string // by id
	Unfenced   map[int32]bool
}

// Partition is a partition's leadership. Leader is -1 if it has none, and the lists are sorted.
type Partition struct {
	Leader, Epoch       int32
	ISR, ELR, LastKnown []int32
}

// The types of metadata records, and their tagged fields, as in the schemas of kafka-metadata.jar.
const (
	registerBrokerRecord     = 0
	topicRecord              = 2
	partitionRecord          = 3
	partitionChangeRecord    = 5
	removeTopicRecord        = 9
	registrationChangeRecord = 17
	clearELRRecord           = 28

	tagISR, tagLeader, tagELR, tagLastKnown = 0, 1, 6, 7
	tagFenced                               = 0
)

// Metadata replays the controller's log from its files, so every node may be down.
func (c *Cluster) Metadata() (Metadata, error) {
	m := Metadata{map[string][]*Partition{}, map[[16]byte]string{}, map[int32]bool{}}
	records, _, err := c.Log(Controller, "__cluster_metadata", 0)
	for _, record := range records {
		r := &kbin.Reader{Src: record.Value}
		if m.apply(r); !r.Ok() {
			return m, fmt.Errorf("invalid metadata record at offset %d", record.Offset)
		}
	}
	return m, err
}

func (m Metadata) apply(r *kbin.Reader) {
	_, kind, _ := r.Uvarint(), r.Uvarint(), r.Uvarint() // between the frame's version and its own
	switch kind {
	case registerBrokerRecord:
		m.Unfenced[r.Int32()] = false
	case registrationChangeRecord:
		id, _ := r.Int32(), r.Int64()
		eachTag(r, func(tag uint32, field *kbin.Reader) {
			if tag == tagFenced {
				m.Unfenced[id] = field.Int8() < 0
			}
		})
	case topicRecord:
		name := r.CompactString()
		m.TopicNames[r.Uuid()] = name
	case removeTopicRecord:
		delete(m.Topics, m.TopicNames[r.Uuid()])
	case partitionRecord:
		index, name := int(r.Int32()), m.TopicNames[r.Uuid()]
		_, isr, _, _ := readIDs(r), readIDs(r), readIDs(r), readIDs(r) // all, ISR, removing, adding
		for len(m.Topics[name]) <= index {
			m.Topics[name] = append(m.Topics[name], nil)
		}
		m.Topics[name][index] = &Partition{ISR: isr, Leader: r.Int32(), Epoch: r.Int32()}
	case partitionChangeRecord:
		index, name := r.Int32(), m.TopicNames[r.Uuid()]
		eachTag(r, m.Topics[name][index].change)
	case clearELRRecord:
		only := r.CompactString()
		for name, partitions := range m.Topics {
			if only == "" || only == name {
				for _, p := range partitions {
					p.ELR, p.LastKnown = nil, nil
				}
			}
		}
	}
}

func (p *Partition) change(tag uint32, field *kbin.Reader) {
	switch tag {
	case tagLeader:
		p.Leader, p.Epoch = field.Int32(), p.Epoch+1
	case tagISR:
		p.ISR = readIDs(field)
	case tagELR:
		p.ELR = readIDs(field)
	case tagLastKnown:
		p.LastKnown = readIDs(field)
	}
}

func eachTag(r *kbin.Reader, visit func(tag uint32, field *kbin.Reader)) {
	tags := kmsg.ReadTags(r)
	tags.Each(func(tag uint32, data []byte) { visit(tag, &kbin.Reader{Src: data}) })
}

func readIDs(r *kbin.Reader) (ids []int32) {
	for range r.CompactArrayLen() {
		ids = append(ids, r.Int32())
	}
	slices.Sort(ids)
	return ids
}
