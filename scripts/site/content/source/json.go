package source

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"slices"
	"strings"
)

// Node is a JSON value with its position. Numbers, false and null have only a position.
type Node struct {
	Pos
	Text   string           // of a string
	IsTrue bool             // it is the value true
	Keys   []string         // of an object, in file order
	Fields map[string]*Node // not nil for an object
	Items  []*Node          // not nil for an array
}

// ReadJSON reads a JSON file. It returns nil if the file is unreadable or malformed. Duplicate keys
// and unprintable characters are reported too.
func ReadJSON(repo fs.FS, file string, errs *Errors) *Node {
	src, ok := ReadText(repo, file, errs)
	if !ok {
		return nil
	}
	if syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(src, new(json.RawMessage))); ok {
		errs.Add(At(file, src, int(syntax.Offset)), "%v", syntax)
		return nil
	}
	dec := json.NewDecoder(bytes.NewReader(src))
	dec.UseNumber()
	return readNode(dec, func() Pos { return At(file, src, int(dec.InputOffset())) }, errs)
}

// readNode reads the next value. The input is known to be valid, so reading a token cannot fail.
func readNode(dec *json.Decoder, pos func() Pos, errs *Errors) *Node {
	token, _ := dec.Token()
	n := &Node{Pos: pos()}
	switch token {
	case json.Delim('['):
		for n.Items = []*Node{}; dec.More(); {
			n.Items = append(n.Items, readNode(dec, pos, errs))
		}
	case json.Delim('{'):
		for n.Fields = map[string]*Node{}; dec.More(); {
			key := readNode(dec, pos, errs)
			if n.Fields[key.Text] != nil {
				errs.Add(key.Pos, "duplicate key %q", key.Text)
			}
			n.Keys, n.Fields[key.Text] = append(n.Keys, key.Text), readNode(dec, pos, errs)
		}
	default:
		n.Text, _ = token.(string)
		n.IsTrue, _ = token.(bool)
		if i := strings.IndexFunc(n.Text, unprintable); i >= 0 {
			errs.Add(n.Pos, "unprintable character %U", []rune(n.Text[i:])[0])
		}
		return n
	}
	_, _ = dec.Token() // the closing bracket
	return n
}

// ReadObject is ReadJSON for a file with one object. After an error it returns an empty one.
func ReadObject(repo fs.FS, file string, errs *Errors) *Node {
	n := ReadJSON(repo, file, errs)
	if n != nil && n.Fields != nil {
		return n
	}
	if n != nil {
		errs.Add(n.Pos, "want a JSON object")
	}
	return &Node{Pos: Start(file)}
}

// Get returns a string field without surrounding space, or "" if there is none.
func (n *Node) Get(key string) string {
	if field := n.Fields[key]; field != nil {
		return strings.TrimSpace(field.Text)
	}
	return ""
}

// CheckFields checks the shape of an object. Required and optional fields are non-empty strings,
// lists are optional arrays of them, and no other field is allowed.
func (n *Node) CheckFields(required, optional, lists []string, errs *Errors) {
	if n.Fields == nil {
		errs.Add(n.Pos, "want a JSON object")
		return
	}
	for _, key := range required {
		if n.Fields[key] == nil {
			errs.Add(n.Pos, "missing field %q", key)
		}
	}
	blank := func(n *Node) bool { return strings.TrimSpace(n.Text) == "" }
	known := slices.Concat(required, optional, lists)
	for key, field := range n.Fields {
		switch isList := slices.Contains(lists, key); {
		case !slices.Contains(known, key):
			errs.Add(field.Pos, "unknown field %q: use %s", key, strings.Join(known, ", "))
		case isList && (field.Items == nil || slices.ContainsFunc(field.Items, blank)):
			errs.Add(field.Pos, "%q must be a list of non-empty strings", key)
		case !isList && blank(field):
			errs.Add(field.Pos, "%q must be a non-empty string", key)
		}
	}
}
