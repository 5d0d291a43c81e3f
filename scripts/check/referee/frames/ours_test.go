package frames

import (
	"encoding/hex"
	"encoding/json/v2"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// frame is what a source has made.
type frame struct {
	source
	bytes   []byte
	topicID [16]byte
	logSize int // after the source's script
}

// step is the part of a step's JSON that the suite reads.
type step struct {
	Frame struct {
		Hex    string `json:"hex"`
		Fields []struct {
			Name string `json:"name"`
			Pos  int    `json:"pos"`
		} `json:"fields"`
	} `json:"frame"`
	Request struct {
		Error     string `json:"error"`
		Responded bool   `json:"responded"`
	} `json:"request"`
	Events []struct {
		Type string `json:"type"`
		Code int16  `json:"code"`
	} `json:"events"`
	KafkaNotes []struct {
		ID string `json:"id"`
	} `json:"kafkaNotes"`
}

// play runs a source's script and one more command. It returns that command's step, and the bytes
// of the log's segments after it.
func play(t *testing.T, s source, command string) (last step, log []byte) {
	t.Helper()
	session := scenario.Play([]byte(s.script+"\n"+command), scenario.Options{JSON: true})
	if errs := session.Errors(); len(errs) > 0 {
		t.Fatalf("%s: %v", command, errs)
	}
	var result struct {
		Steps []step `json:"steps"`
	}
	if err := json.Unmarshal(session.JSON(), &result); err != nil {
		t.Fatal(err)
	}
	files, err := session.Files()
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		if strings.HasSuffix(file.Name, ".log") {
			log = append(log, file.Data...)
		}
	}
	return result.Steps[len(result.Steps)-1], log
}

func showFrame(t *testing.T, s source) frame {
	t.Helper()
	shown, log := play(t, s, "show frame")
	data, err := hex.DecodeString(shown.Frame.Hex)
	if err != nil {
		t.Fatal(err)
	}
	f := frame{source: s, bytes: data, logSize: len(log)}
	for _, field := range shown.Frame.Fields {
		if field.Name == "topic_id" {
			f.topicID = [16]byte(data[field.Pos:])
		}
	}
	return f
}

// request plays one edit on a broker of its own, and returns its outcome and its notes on Kafka.
func request(t *testing.T, f frame, e edit) (got string, noteIDs []string) {
	t.Helper()
	sent, log := play(t, f.source, "request "+e.options)
	for _, note := range sent.KafkaNotes {
		noteIDs = append(noteIDs, note.ID)
	}
	return outcome(sent.seen(), edited(t, f.bytes, e.options), log[f.logSize:]), noteIDs
}

// seen returns what the client of a request sees.
func (s step) seen() []string {
	switch {
	case s.Request.Error == "CLOSED":
		return []string{closes}
	case s.Request.Error == "LOST":
		return []string{waits}
	case !s.Request.Responded:
		return []string{noResponse}
	}
	var codes []int16
	for _, e := range s.Events {
		if e.Type == "answered" {
			codes = append(codes, e.Code)
		}
	}
	return describeResults(codes)
}
