package client

import (
	"encoding/binary"
)

// PartitionForKey returns the partition that Kafka's Java producer chooses for
// a record with this key. The number of partitions must be positive. An empty
// key is a key like any other; a record without a key is not placed by hash.
//
// Source: BuiltInPartitioner.partitionForKey. It clears the hash's sign bit,
// which differs from taking the absolute value.
func PartitionForKey(key []byte, partitions int) (partition, hash int) {
	hash = int(murmur2(key) & 0x7fffffff) // never negative
	partition = hash % partitions
	return partition, hash
}

// murmur2 is Austin Appleby's 32-bit MurmurHash2, with Kafka's seed.
func murmur2(data []byte) uint32 {
	const seed, multiplier = 0x9747b28c, 0x5bd1e995
	hash := seed ^ uint32(len(data))
	for ; len(data) >= 4; data = data[4:] {
		word := binary.LittleEndian.Uint32(data) * multiplier
		hash = hash*multiplier ^ (word^word>>24)*multiplier
	}
	if len(data) > 0 {
		var tail [4]byte
		copy(tail[:], data)
		hash = (hash ^ binary.LittleEndian.Uint32(tail[:])) * multiplier
	}
	hash = (hash ^ hash>>13) * multiplier
	return hash ^ hash>>15
}
