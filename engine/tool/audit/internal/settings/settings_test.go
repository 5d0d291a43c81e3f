package settings

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"kaenlog/engine/tool/audit/internal/scan"
)

func paste(text string, o Options) (*Settings, error) {
	return Read([]scan.File{{Data: []byte(text)}}, o)
}

func mustPaste(t *testing.T, text string, o Options) *Settings {
	t.Helper()
	s, err := paste(text, o)
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	all := fmt.Sprint(s.Warnings, s.Caveats, s.Refused, s.Choices)
	for _, p := range s.Parts {
		all += fmt.Sprint(*p, p.Edits(Measures))
	}
	if strings.Contains(all, "SECRET") {
		t.Errorf("a secret in %s", all)
	}
	return s
}

// summary lists the values that were read or are unknown, with a bar between parts of one side.
func summary(s *Settings) string {
	var all []string
	for i, p := range s.Parts {
		if i > 0 && s.Parts[i-1].Side == p.Side {
			all = append(all, "|")
		}
		for _, k := range Keys {
			switch v := p.Values[k.Name]; v.Source {
			case FromFile:
				all = append(all, fmt.Sprintf("%s=%s@%d", k.Name, v.Text, v.Line))
			case Unknown:
				all = append(all, k.Name+"=?")
			}
		}
	}
	return strings.Join(all, " ")
}

// firstValue returns a setting's value in the first part that has it.
func firstValue(s *Settings, name string) Value { return s.Of(keyOf(name).part())[0].Values[name] }

func inUTF16(text string, order binary.AppendByteOrder) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return string(data)
}

func asSaved(text string) map[string]string {
	windows := strings.ReplaceAll(text+"\n", "\n", "\r\n")
	return map[string]string{"plain": text, "CRLF and a BOM": "\ufeff" + windows,
		"CR": strings.ReplaceAll(text, "\n", "\r"), "Latin-1": text + "\n# caf\xe9",
		"UTF-16LE":        inUTF16("\ufeff"+windows, binary.LittleEndian),
		"UTF-16BE":        inUTF16("\ufeff"+text, binary.BigEndian),
		"quoted":          "> " + strings.ReplaceAll(text, "\n", "\n> "),
		"indented":        "  " + strings.ReplaceAll(text, "\n", "\n  "),
		"no-break spaces": strings.ReplaceAll(text, " ", "\u00a0")}
}

func TestEachFormatHoweverItWasSaved(t *testing.T) {
	for _, c := range samples {
		for how, text := range asSaved(c.text) {
			s := mustPaste(t, text, Options{})
			parts := strings.FieldsFunc(c.warns, func(r rune) bool { return r == '|' })
			s.Warnings = slices.DeleteFunc(s.Warnings,
				func(w Warning) bool { return strings.Contains(w.Message, "since 3.0") })
			ok := summary(s) == c.want && s.Refused == "" && len(s.Warnings) == len(parts)
			for _, part := range parts {
				ok = ok && strings.Contains(fmt.Sprint(s.Warnings), part)
			}
			if !ok {
				t.Errorf("%s, %s:\ngot  %s\nwant %s\nrefused %q, warnings %v", c.name, how, summary(s),
					c.want, s.Refused, s.Warnings)
				break
			}
		}
	}
}

func TestTextWithZeroBytesIsRefused(t *testing.T) {
	const unsafe = "acks=0\n"
	for how, text := range map[string]string{
		"UTF-16LE without a mark":  inUTF16(unsafe, binary.LittleEndian),
		"UTF-16BE without a mark":  inUTF16(unsafe, binary.BigEndian),
		"UTF-16 appended to UTF-8": "acks=all\n" + inUTF16(unsafe, binary.LittleEndian),
		"UTF-16, cut short":        inUTF16("\ufeff"+unsafe, binary.LittleEndian) + "a",
	} {
		if _, err := paste(text, Options{}); !strings.Contains(fmt.Sprint(err), "may be UTF-16") {
			t.Errorf("%s: %v", how, err)
		}
	}
}

func TestChoicesAndOverrides(t *testing.T) {
	for _, c := range []struct{ text, name, value, want string }{
		{topics, TopicChoice, "bills", "replication.factor=3@1 min.insync.replicas=2@1"},
		{topics, TopicChoice, "orders", "replication.factor=3@4"},
		{topics, TopicChoice, "SECRET", "topic must be one of: bills, orders"},
		{profiles, ProfileChoice, "dev", "retries=3@9"},
		{profiles, ProfileChoice, "prod,eu", "retries=1@2"},
		{profiles, ProfileChoice, "default", "retries=1@2"},
		{"spring.profiles.group.local=dev\n" + profiles, ProfileChoice, "local", "retries=3@10"},
		{"acks=${X}\nretries=1", Acks, "-1", "retries=1@2"},
		{"", Acks, "SECRET", "acks takes 0, 1 or all"},
		{"", "ack", "1", "unknown name: use acks"},
	} {
		s, err := paste(c.text, Options{Set: map[string]string{c.name: c.value}})
		got := fmt.Sprint(err)
		if err == nil {
			got = summary(s)
		}
		if got != c.want {
			t.Errorf("%s=%s: got %s, want %s", c.name, c.value, got, c.want)
		}
	}
}

func TestAProfilesFileCountsIfItIsActiveOrAlone(t *testing.T) {
	const retries = "spring.kafka.producer.retries="
	for base, want := range map[string]string{"": "2", retries + "1": "1",
		retries + "1\nSPRING_PROFILES_ACTIVE=prod": "2"} {
		s, err := Read([]scan.File{{Name: "application-prod.properties", Data: []byte(retries + "2")},
			{Name: "application.properties", Data: []byte(base)}}, Options{})
		if err != nil || firstValue(s, Retries).Text != want {
			t.Errorf("beside %q: got %v, %v", base, s, err)
		}
	}
}

func TestWhatEachClientImpliesAndRefuses(t *testing.T) {
	const six = InFlight + "=6"
	for _, c := range []struct {
		client     Client
		text, want string // NAME=VALUE SOURCE, or part of the refusal
	}{
		{Java, "acks=1", "enable.idempotence=false implied"},
		{Java, "retries=0", "enable.idempotence=false implied"},
		{Java, "acks=1 enable.idempotence=${X}", "enable.idempotence=false unknown"},
		{Java, "linger.ms=100000", "delivery.timeout.ms=130000 implied"},
		{Java, "request.required.acks=1", "acks=all unknown"},
		{Java, "request.required.acks=-1", "acks=all default"},
		{Java, "group.protocol=CONSUMER session.timeout.ms=30000", "cannot be used with"},
		{Java, "group.protocol=consumer", GroupSession + "=45000 default"},
		{Librdkafka, "max.poll.records=50", "max.poll.records=1 implied"},
		{Java, "acks=1", "replication.factor=3 assumed"},
		{Java, "acks=1 enable.idempotence=true", "needs acks=all"},
		{Java, "acks=1 transactional.id=t", "transactional.id needs"},
		{Java, "acks=1 " + six, "above 5"},
		{Java, "delivery.timeout.ms=30000", "30005"},
		{Java, "session.timeout.ms=3000", "must be below"},
		{Java, "acks=ALL", "acks at line 1 must be 0, 1 or all"},
		{Java, `acks="all"`, "must be 0, 1 or all"},
		{Java, "acks=all;", "a semicolon"},
		{Java, "consumer.commits=before-work", "consumer.commits=before-work file"},
		{Java, "retries=SECRET", "a whole number"},
		{Spring, six, "enable.idempotence=false implied"},
		{Spring, six + " enable.idempotence=true", "above 5"},
		{Spring, "delivery.timeout.ms=30000", "linger.ms=0 default"},
		{Spring, "acks=all", "enable.auto.commit=false implied"},
		{Spring, "enable.auto.commit=true " + ackMode + "=MANUAL", "manual ack-mode"},
		{Librdkafka, "acks=all", "enable.idempotence=false default"},
		{Librdkafka, "acks=all", "consumer.commits=before-work implied"},
		{Librdkafka, OffsetStore + "=false", "consumer.commits=after-work unknown"},
		{Librdkafka, "enable.idempotence=true", InFlight + "=5 implied"},
		{Librdkafka, "message.timeout.ms=5000", "delivery.timeout.ms=5000 file"},
		{Librdkafka, "enable.idempotence=true max.in.flight=6", "does not work with"},
		{Librdkafka, "ack=1 acks=all", "does not know the name at line 1"},
	} {
		s := mustPaste(t, strings.ReplaceAll(c.text, " ", "\n"), Options{Client: c.client})
		got := s.Refused
		if name, _, _ := strings.Cut(c.want, "="); got == "" {
			got = fmt.Sprint(name, "=", firstValue(s, name).Text, " ", firstValue(s, name).Source)
		}
		if !strings.Contains(got, c.want) || s.Refused == "" && got != c.want {
			t.Errorf("%s, %s: got %q, want %q", c.client, c.text, got, c.want)
		}
	}
}

func TestLimits(t *testing.T) {
	aliases, merges := "a0: &a0 [x]\n", "a0: &a0 {x: 1}\n"
	for i := range 30 {
		aliases += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
		merges += fmt.Sprintf("a%d: &a%[1]d {<<: [*a%d, *a%[2]d]}\n", i+1, i)
	}
	long := "a: &a " + strings.Repeat("x", 1<<19) + "\nb: [" + strings.Repeat("*a,", 99) + "]"
	for text, want := range map[string]string{strings.Repeat("#", scan.MaxBytes+1): "than 1 MiB",
		aliases: "expands", merges: "expands", long: "expands", "a: &a [*a]": "expands",
		"a: &a {<<: *a}": "expands"} {
		if _, err := paste(text, Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.30q: got %v, want %s", text, err, want)
		}
	}
	s := mustPaste(t, strings.Repeat("ack=1\n", 500)+"acks=${a}\na=${acks}", Options{})
	if len(s.Warnings) != maxWarnings+1 || summary(s) != "acks=?" {
		t.Errorf("%d warnings, and %s", len(s.Warnings), summary(s))
	}
}

// Invariants:
//  1. Any text gives an error, or a valid value for each setting, with its line in the text.
//  2. No message repeats a secret, unless that is the name of a topic or a profile.
func FuzzRead(f *testing.F) {
	for i, c := range samples {
		f.Add(c.text, uint8(i))
	}
	for _, c := range programs {
		f.Add(c.text, uint8(0))
	}
	f.Fuzz(func(t *testing.T, text string, mode uint8) {
		s, err := paste(text, Options{Client: []Client{"", Java, Spring, Librdkafka}[mode%4],
			Language: language{Thai: mode&4 > 0}})
		if err != nil {
			return
		}
		for _, p := range s.Parts {
			for _, k := range p.Keys() {
				v := p.Values[k.Name]
				if parsed, ok := k.parse(v.Text); !ok || parsed != v.Text || v.Source == FromFile &&
					v.Line < 1 {
					t.Errorf("%s is %+v", k.Name, v)
				}
			}
		}
		checkLink(t, s)
		for _, w := range append(s.Warnings, Warning{Message: s.Refused}) {
			isChoice := w.Setting == TopicChoice || w.Setting == ProfileChoice
			if !isChoice && strings.Contains(w.Message, "SECRET") {
				t.Error(w.Message)
			}
		}
	})
}
