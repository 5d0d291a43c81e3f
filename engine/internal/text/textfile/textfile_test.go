package textfile

import "testing"

func TestAByteOrderMarkChoosesTheEncoding(t *testing.T) {
	for data, want := range map[string]string{
		"\ufeffaก\ufffd":                        "aก\ufffd",
		"\xff\xfea\x00\x01\x0e\x3d\xd8\x00\xde": "aก😀",
		"\xfe\xff\x00a\x0e\x01\xd8\x3d\xde\x00": "aก😀",
		"\xff\xfe":                              "",
	} {
		if got := string(Decode([]byte(data))); got != want {
			t.Errorf("%q gives %q, want %q", data, got, want)
		}
	}
}

func TestAllElseIsUnchanged(t *testing.T) {
	for name, data := range map[string]string{
		"nothing":               "",
		"UTF-8":                 "aก\ufffd\r\n",
		"Latin-1":               "caf\xe9",
		"UTF-16 without a mark": "a\x00b\x00",
		"UTF-16, cut short":     "\xff\xfea\x00b",
		"half a pair":           "\xff\xfe\x3d\xd8a\x00",
	} {
		if got := string(Decode([]byte(data))); got != data {
			t.Errorf("%s: %q gives %q", name, data, got)
		}
	}
}
