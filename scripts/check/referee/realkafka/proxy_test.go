package realkafka

import (
	"net"
	"testing"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func listen(t *testing.T) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}

// answerOnce stands in for a broker, and reports whether a request reached it.
func answerOnce(l net.Listener, response kmsg.Response) bool {
	conn, err := l.Accept()
	if err != nil {
		return false
	}
	defer conn.Close()
	frame, _ := readFrame(conn) // a missing frame does not decode
	req, err := decodeRequest(frame)
	if err == nil {
		_, err = conn.Write(kbin.AppendBytes(nil, req.encodeResponse(response)))
	}
	return err == nil
}

func TestAProxyAppliesTheFaultThatItsHookChooses(t *testing.T) {
	type response = kmsg.InitProducerIDResponse
	const closed = -1
	for name, c := range map[string]struct {
		fault   Fault
		arrives bool
		id      int64
	}{
		"none":          {Fault{}, true, 7},
		"drop request":  {Fault{DropRequest: true}, false, closed},
		"drop response": {Fault{DropResponse: true}, true, closed},
		"answer":        {Fault{Response: &response{ProducerID: 9}}, false, 9},
		"change":        {Fault{Then: func(r kmsg.Response) { r.(*response).ProducerID++ }}, true, 8},
	} {
		n, broker, proxy, arrived := new(network), listen(t), listen(t), make(chan bool)
		n.changed.L = &n.mu
		n.CutOff(0) // which does not concern clients
		n.Intercept(func(int32, string, kmsg.Request) Fault { return c.fault })
		go n.accept(proxy, 0, broker.Addr().String(), false)
		go func() { arrived <- answerOnce(broker, &response{ProducerID: 7}) }()
		conn, err := net.Dial("tcp", proxy.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		id := int64(closed)
		if r, err := Exchange(conn, &kmsg.InitProducerIDRequest{Version: 4}); err == nil {
			id = r.(*response).ProducerID
		}
		conn.Close()
		if got := <-arrived; got != c.arrives || id != c.id {
			t.Errorf("%s: arrived %t, id %d; want %t, %d", name, got, id, c.arrives, c.id)
		}
	}
}
