package syntax

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"
)

func TestJSONIsKeptAsTyped(t *testing.T) {
	for written, want := range map[string]string{ // as RecordText writes it
		`--json {"id": 3}`:                      `"{\"id\": 3}"`,
		`--acks 0 --JSON o1={"a":"b=c #d"} # e`: `o1="{\"a\":\"b=c #d\"}"`,
		`—json "table 3"= [1, 2.5e-3]  `:        `"table 3"="[1, 2.5e-3]"`,
		`--json={"ชา":"\/“"}`:                   `"{\"ชา\":\"\\/“\"}"`,
		`--json "a=b"`:                          `"\"a=b\""`,
		`--json a,b=null`:                       `"a,b"="null"`,
		`--json "{"=-0`:                         `{=-0`,
		"--json [1,\t2]":                        `"[1,\t2]"`,
	} {
		c, err := parse("> send " + written)
		if err != nil || len(c.Batch) != 1 || RecordText(c.Batch[0].Key, c.Batch[0].Value) != want {
			t.Fatalf("%s: %+v, %+v, want %s", written, err, c, want)
		}
		echo := strings.Join(c.Echo, " ")
		if again, err := parse(echo); err != nil || strings.Contains(echo, "\t") ||
			!reflect.DeepEqual(again.Batch, c.Batch) {
			t.Errorf("%s is repeated as %s: %+v", written, echo, err)
		}
	}
}

func TestBadJSONIsReportedAtItsColumn(t *testing.T) {
	for written, want := range map[string]string{
		``:              `13: invalid JSON: expected a value, found the end`,
		`{id:1}`:        `14: invalid JSON: expected a name in double quotes, found "i"`,
		`ก={"ข" 1}`:     `20: invalid JSON: expected ":", found "1"`,
		`[1 2]`:         `16: invalid JSON: expected "," or "]", found "2"`,
		`{"a":1,}`:      `20: invalid JSON: expected a name`,
		`{"a":1} {}`:    `21: invalid JSON: expected the end of the line`,
		`[1.]`:          `16: invalid JSON: expected a digit`,
		`["\q"]`:        `16: invalid JSON: expected an escape`,
		`["tea]`:        `14: this quote is not closed`,
		`k='{"a":1}'`:   `15: invalid JSON: use straight double quotes`,
		`{“a”:1}`:       `14: invalid JSON: use straight double quotes`,
		`{} --acks all`: `16: put options before --json`,
	} {
		_, err := parse("send --json " + written)
		if err == nil || !strings.HasPrefix(fmt.Sprint(err.Column, ": ", err.Message), want) {
			t.Errorf("%s: got %+v, want %s", written, err, want)
		}
	}
	if _, err := parse("send k --json {}"); err == nil || err.Column != 6 {
		t.Errorf("a record before --json: %+v", err)
	}
}

func TestJSONIsValidExactlyIfEncodingJSONSaysSo(t *testing.T) {
	tokens := strings.Split(`{|}|[|]|[|]|,|:|"a"|"a":|"|\|\u00e|\n|0|1|-|.|e|+|true|nul| |ก`+"|\t",
		"|")
	rapid.Check(t, func(t *rapid.T) {
		for range 200 {
			text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(tokens), 1, 7).Draw(t, "json"), "")
			_, err := parse("send --json k=" + text)
			if (err == nil) != json.Valid([]byte(text)) ||
				err != nil && err.Column > utf8.RuneCountInString(text)+15 {
				t.Fatalf("%q: %+v", text, err)
			}
		}
	})
}
