package realkafka

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// maxFrameBytes is the default of socket.request.max.bytes.
const maxFrameBytes = 100 << 20

// Exchange sends a request exactly as it is, and reads its response, which is nil with acks=0.
func Exchange(conn net.Conn, req kmsg.Request) (kmsg.Response, error) {
	if err := conn.SetDeadline(time.Now().Add(timeout)); err != nil {
		return nil, err
	}
	frame := kmsg.NewRequestFormatter(kmsg.FormatterClientID("referee")).AppendRequest(nil, req, 0)
	if _, err := conn.Write(frame); err != nil || !hasResponse(req) {
		return nil, err
	}
	frame, err := readFrame(conn)
	if err != nil {
		return nil, err
	}
	return decodeResponse(req, frame)
}

// readFrame returns a frame without its length.
func readFrame(r io.Reader) ([]byte, error) {
	var size uint32
	if err := binary.Read(r, binary.BigEndian, &size); err != nil {
		return nil, err
	}
	if size > maxFrameBytes {
		return nil, fmt.Errorf("a frame announces %d bytes", size)
	}
	frame := make([]byte, size)
	_, err := io.ReadFull(r, frame)
	return frame, err
}

// request is a decoded request frame.
type request struct {
	kmsg.Request
	correlationID int32
	clientID      string
}

func decodeRequest(frame []byte) (req request, err error) {
	r := kbin.Reader{Src: frame}
	if req.Request = kmsg.RequestForKey(r.Int16()); req.Request == nil {
		return req, errors.New("unknown API key")
	}
	req.SetVersion(r.Int16())
	req.correlationID = r.Int32()
	if id := r.NullableString(); id != nil {
		req.clientID = *id
	}
	if req.IsFlexible() {
		kmsg.SkipTags(&r)
	}
	return req, errors.Join(r.Complete(), req.ReadFrom(r.Src))
}

func hasResponse(req kmsg.Request) bool {
	produce, ok := req.(*kmsg.ProduceRequest)
	return !ok || produce.Acks != 0
}

func hasHeaderTags(r kmsg.Response) bool {
	return r.IsFlexible() && r.Key() != kmsg.ApiVersions.Int16()
}

func decodeResponse(req kmsg.Request, frame []byte) (kmsg.Response, error) {
	r, response := kbin.Reader{Src: frame}, req.ResponseKind()
	r.Int32() // the correlation id
	if hasHeaderTags(response) {
		kmsg.SkipTags(&r)
	}
	return response, response.ReadFrom(r.Src)
}

func (req request) encodeResponse(response kmsg.Response) []byte {
	response.SetVersion(req.GetVersion())
	frame := kbin.AppendInt32(nil, req.correlationID)
	if hasHeaderTags(response) {
		frame = append(frame, 0)
	}
	return response.AppendTo(frame)
}
