package kafkaapi

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

var apiVersionsRange = kmsg.ApiVersionsResponseApiKey{ApiKey: kmsg.ApiVersions.Int16(),
	MaxVersion: 4}

// advertised returns the versions of every API.
func advertised() (all []kmsg.ApiVersionsResponseApiKey) {
	for _, a := range apis {
		all = append(all, kmsg.ApiVersionsResponseApiKey{ApiKey: a.key.Int16(),
			MinVersion: a.minVersion, MaxVersion: a.maxVersion})
	}
	return append(all, apiVersionsRange)
}

// apiVersions answers a version that it does not know in version 0, which every client can read.
//
// Source: ApiVersionsRequest.isValid and getErrorResponse, 4.1.0.
func (b *Broker) apiVersions(c call, body []byte) ([]byte, error) {
	response := kmsg.NewPtrApiVersionsResponse()
	response.ApiKeys = advertised()
	switch {
	case c.APIVersion < 0 || c.APIVersion > apiVersionsRange.MaxVersion:
		c.APIVersion, response.ErrorCode = 0, int16(kerr.UnsupportedVersion)
		response.ApiKeys = []kmsg.ApiVersionsResponseApiKey{apiVersionsRange}
	case c.APIVersion >= 3:
		decoded, err := c.decode(body)
		if err != nil {
			return nil, fmt.Errorf("ApiVersions request: %w", err)
		}
		req := decoded.(*kmsg.ApiVersionsRequest)
		if !isSoftwareName(req.ClientSoftwareName) || !isSoftwareName(req.ClientSoftwareVersion) {
			response.ErrorCode, response.ApiKeys = int16(kerr.InvalidRequest), nil
		}
	}
	if err := c.injected(""); err != nil && response.ErrorCode == 0 {
		response.ErrorCode, response.ApiKeys = int16(wireCode(err)), nil
		if wireCode(err) == kerr.UnsupportedVersion {
			c.APIVersion, response.ApiKeys = 0, []kmsg.ApiVersionsResponseApiKey{apiVersionsRange}
		}
	}
	if response.ErrorCode == 0 {
		b.announceFeatures(response)
	}
	return c.frame(response, 0), nil
}

// announceFeatures tells a client which transaction protocol to use. Without an epoch it would
// ignore that, and it heeds a change only with a higher one.
func (b *Broker) announceFeatures(r *kmsg.ApiVersionsResponse) {
	const name = "transaction.version"
	level := int16(b.core.Metadata().Settings.Txns.Protocol())
	r.SupportedFeatures = []kmsg.ApiVersionsResponseSupportedFeature{
		{Name: name, MinVersion: int16(txn.V1), MaxVersion: int16(txn.V2)}}
	r.FinalizedFeatures = []kmsg.ApiVersionsResponseFinalizedFeature{
		{Name: name, MinVersionLevel: level, MaxVersionLevel: level}}
	r.FinalizedFeaturesEpoch = max(b.startMs, 0)
}

// isSoftwareName accepts ASCII letters and digits, with dots and hyphens between them. A regular
// expression would add 300 kB to the program.
func isSoftwareName(name string) bool {
	for i, c := range name {
		alphanumeric := '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
		if !alphanumeric && (c != '.' && c != '-' || i == 0 || i == len(name)-1) {
			return false
		}
	}
	return len(name) > 0
}
