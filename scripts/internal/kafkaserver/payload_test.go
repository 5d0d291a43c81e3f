package kafkaserver

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"testing/iotest"
)

func TestAPooledPayloadHasExactlyTheBytesThatWereSent(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	for _, size := range []int{1 << maxPooledBits, 2*firstRead + 1, firstRead + 1, firstRead, 3, 1} {
		sent := make([]byte, size+1)
		random.Read(sent)
		rest := bytes.NewReader(sent)
		buf, err := readPooled(iotest.HalfReader(rest), size)
		if err != nil || !bytes.Equal(*buf, sent[:size]) || rest.Len() != 1 {
			t.Fatalf("%d bytes: %v, with %d left", size, err, rest.Len())
		}
		releasePayload(buf)
		if _, err := readPooled(bytes.NewReader(sent[:size-1]), size); err == nil {
			t.Errorf("%d bytes: no error for one less", size)
		}
	}
}
