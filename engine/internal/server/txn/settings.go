package txn

// Settings are a coordinator's settings. Zero turns a limit or an expiry off.
type Settings struct {
	// Version is the feature transaction.version, which the broker announces and follows when it
	// aborts a transaction itself. Zero is 2.
	Version int64

	MaxTimeoutMs   int64 // transaction.max.timeout.ms
	IDExpirationMs int64 // transactional.id.expiration.ms

	MaxIDs   int64
	MaxBytes int64 // of all ids and their transactions' partitions
}

// Protocol returns the feature's version.
func (s Settings) Protocol() Version {
	if s.Version == int64(V1) {
		return V1
	}
	return V2
}
