package npm

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// elementDoc describes an element, for the site's reference tables and for the manifest.
type elementDoc struct {
	Tag, Class, Description                                       string
	Attributes, Properties, Methods, Events, Slots, Parts, States []elementItem
	CSSProperties                                                 []elementItem
	Controls, Views                                               []elementItem // for the site only

	// Borrows names the items that are described with <klog-demo>, by the name of their list.
	Borrows map[string][]string
}

type elementItem struct {
	Name, Type, Default, Th, En string
	Property                    string // the type of the property that reflects an attribute
	Shared                      bool   // <klog-playground> has it too
}

// description returns Markdown in both languages.
func (i elementItem) description() string { return i.En + "\n\n" + i.Th }

// The manifest's shape is https://github.com/webcomponents/custom-elements-manifest, 2.1.0.
type (
	cemPackage struct {
		SchemaVersion string      `json:"schemaVersion"`
		Readme        string      `json:"readme"`
		Modules       []cemModule `json:"modules"`
	}
	cemModule struct {
		Kind         string      `json:"kind"`
		Path         string      `json:"path"`
		Declarations []any       `json:"declarations"`
		Exports      []cemExport `json:"exports"`
	}
	cemExport struct {
		Kind        string       `json:"kind"`
		Name        string       `json:"name"`
		Declaration cemReference `json:"declaration"`
	}
	cemReference struct {
		Name   string `json:"name"`
		Module string `json:"module,omitempty"`
	}
	cemClass struct {
		Kind          string       `json:"kind"`
		Name          string       `json:"name"`
		TagName       string       `json:"tagName"`
		CustomElement bool         `json:"customElement"`
		Superclass    cemReference `json:"superclass"`
		Description   string       `json:"description"`
		Attributes    []cemItem    `json:"attributes"`
		Members       []cemItem    `json:"members"`
		Events        []cemItem    `json:"events"`
		Slots         []cemItem    `json:"slots"`
		CSSParts      []cemItem    `json:"cssParts"`
		CSSProperties []cemItem    `json:"cssProperties"`
		CSSStates     []cemItem    `json:"cssStates"`
	}
	// cemItem is an attribute, a member, an event, a slot, a part, a custom property or a state.
	cemItem struct {
		Kind        string     `json:"kind,omitempty"`
		Name        string     `json:"name"`
		Type        *cemType   `json:"type,omitempty"`
		Syntax      string     `json:"syntax,omitempty"`
		Parameters  []cemParam `json:"parameters,omitempty"`
		Return      *cemReturn `json:"return,omitempty"`
		Default     string     `json:"default,omitempty"`
		FieldName   string     `json:"fieldName,omitempty"`
		Attribute   string     `json:"attribute,omitempty"`
		Reflects    bool       `json:"reflects,omitempty"`
		ReadOnly    bool       `json:"readonly,omitempty"`
		Description string     `json:"description"`
	}
	cemType struct {
		Text string `json:"text"`
	}
	cemReturn struct {
		Type cemType `json:"type"`
	}
	cemFunction struct {
		Kind        string     `json:"kind"`
		Name        string     `json:"name"`
		Parameters  []cemParam `json:"parameters"`
		Return      cemReturn  `json:"return"`
		Description string     `json:"description"`
	}
	cemParam struct {
		Name     string  `json:"name"`
		Type     cemType `json:"type"`
		Optional bool    `json:"optional"`
	}
)

// ElementsManifest returns the custom-elements manifest, ready to encode as JSON, of the elements
// that the folder site describes and the file module exports.
func ElementsManifest(site, module string) (any, error) {
	demo, err1 := readElement(site, "element.json")
	playground, err2 := readElement(site, "playground.json")
	quote, err3 := readElement(site, "quote.json")
	if err := cmp.Or(err1, err2, err3); err != nil {
		return nil, err
	}
	playground.inherit(demo)
	quote.inherit(demo)

	m := cemModule{Kind: "javascript-module", Path: module}
	export := func(kind, name, declaration string) {
		m.Exports = append(m.Exports, cemExport{kind, name, cemReference{declaration, module}})
	}
	for _, doc := range []elementDoc{demo, playground, quote} {
		m.Declarations = append(m.Declarations, doc.class())
		export("js", doc.Class, doc.Class)
		export("custom-element-definition", doc.Tag, doc.Class)
	}
	m.Declarations = append(m.Declarations, cemFunction{Kind: "function", Name: "define",
		Parameters: []cemParam{{"tag", cemType{"string"}, true},
			{"registry", cemType{"CustomElementRegistry"}, true}},
		Return:      cemReturn{cemType{"void"}},
		Description: "Registers " + demo.Tag + " if needed, optionally under another name."})
	export("js", "define", "define")
	return cemPackage{SchemaVersion: "2.1.0", Readme: "README.md", Modules: []cemModule{m}}, nil
}

func readElement(site, name string) (elementDoc, error) {
	var doc elementDoc
	file, err := os.Open(filepath.Join(site, "embed", name))
	if err != nil {
		return doc, err
	}
	defer file.Close()
	dec := json.NewDecoder(file)
	dec.DisallowUnknownFields()
	if err := dec.Decode(&doc); err != nil {
		return doc, fmt.Errorf("site/embed/%s: %w", name, err)
	}
	return doc, nil
}

// inherit adds all custom properties of another element, and those of its items that doc borrows.
// Without a list of those, it adds the shared ones.
func (doc *elementDoc) inherit(from elementDoc) {
	doc.CSSProperties = from.CSSProperties
	own := doc.lists()
	for list, items := range from.lists() {
		for _, item := range *items {
			if doc.Borrows == nil && item.Shared || slices.Contains(doc.Borrows[list], item.Name) {
				*own[list] = append(*own[list], item)
			}
		}
	}
}

// lists returns the lists that can have another element's items, by their names.
func (doc *elementDoc) lists() map[string]*[]elementItem {
	return map[string]*[]elementItem{"attributes": &doc.Attributes, "methods": &doc.Methods,
		"events": &doc.Events, "parts": &doc.Parts, "states": &doc.States}
}

func (doc elementDoc) class() cemClass {
	class := cemClass{Kind: "class", Name: doc.Class, TagName: doc.Tag, CustomElement: true,
		Superclass: cemReference{Name: "HTMLElement"}, Description: doc.Description,
		Attributes: cemItems(doc.Attributes), Members: cemItems(doc.Properties),
		Events: cemItems(doc.Events), Slots: cemItems(doc.Slots), CSSParts: cemItems(doc.Parts),
		CSSStates: cemItems(doc.States)}
	for i := range class.Members { // only the attributes' properties can be set
		class.Members[i].Kind, class.Members[i].ReadOnly = "field", true
	}
	for i, a := range doc.Attributes {
		if a.Property != "" {
			class.Attributes[i].FieldName = camelCase(a.Name)
			class.Members = append(class.Members, cemItem{Kind: "field", Name: camelCase(a.Name),
				Type: &cemType{a.Property}, Attribute: a.Name, Reflects: true,
				Description: a.description()})
		}
	}
	for _, m := range doc.Methods {
		name, parameter, _ := strings.Cut(strings.TrimSuffix(m.Name, ")"), "(")
		method := cemItem{Kind: "method", Name: name, Return: &cemReturn{cemType{m.Type}},
			Description: m.description()}
		if name, kind, ok := strings.Cut(parameter, ": "); ok {
			method.Parameters = []cemParam{{Name: name, Type: cemType{kind}}}
		}
		class.Members = append(class.Members, method)
	}
	for _, p := range doc.CSSProperties {
		item := cemItem{Name: p.Name, Default: p.Default, Description: p.description()}
		if p.Type == "color" {
			item.Syntax = "<color>"
		}
		class.CSSProperties = append(class.CSSProperties, item)
	}
	return class
}

func cemItems(items []elementItem) []cemItem {
	all := make([]cemItem, len(items))
	for i, item := range items {
		all[i] = cemItem{Name: item.Name, Default: item.Default, Description: item.description()}
		if item.Type != "" {
			all[i].Type = &cemType{item.Type}
		}
	}
	return all
}

// camelCase returns the property of an attribute: "workerUrl" for "worker-url".
func camelCase(name string) string {
	parts := strings.Split(name, "-")
	for i, p := range parts[1:] {
		parts[i+1] = strings.ToUpper(p[:1]) + p[1:]
	}
	return strings.Join(parts, "")
}
