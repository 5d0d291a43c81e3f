module kaenlog/scripts/check/bench

go 1.27.0

require (
	github.com/twmb/franz-go v1.22.6
	github.com/twmb/franz-go/pkg/kmsg v1.15.3
	kaenlog v0.0.0
)

require (
	github.com/hack-pad/hackpadfs v0.2.4 // indirect
	github.com/klauspost/compress v1.21.1 // indirect
	github.com/pierrec/lz4/v4 v4.2.1 // indirect
	golang.org/x/text v0.45.0 // indirect
)

replace kaenlog => ../../..
