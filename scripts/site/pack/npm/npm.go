// Package npm describes the npm package: its package.json and its custom-elements manifest.
package npm

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

// PackageFile is the name of a package's manifest.
const PackageFile = "package.json"

// Package is the built package.json, which has no scripts so that installing it runs nothing.
type Package struct {
	Name           string                     `json:"name"`
	Version        string                     `json:"version"`
	Description    string                     `json:"description"`
	Keywords       []string                   `json:"keywords"`
	License        string                     `json:"license"`
	Type           string                     `json:"type"`
	Engines        map[string]string          `json:"engines"`
	Main           string                     `json:"main"`
	Types          string                     `json:"types"`
	Bin            map[string]string          `json:"bin"`
	Exports        map[string]json.RawMessage `json:"exports"` // raw: the order of conditions matters
	CustomElements string                     `json:"customElements"`
	SideEffects    []string                   `json:"sideEffects"`
	Files          []string                   `json:"files"`
}

// ReadPackage reads the root package.json, from which the built one is generated.
func ReadPackage(root string) (Package, error) {
	var p Package
	data, err := os.ReadFile(filepath.Join(root, PackageFile))
	if err != nil {
		return p, err
	}
	if err := json.Unmarshal(data, &p); err != nil {
		return p, fmt.Errorf("%s: %w", PackageFile, err)
	}
	if p.Name == "" || p.Version == "" || p.Exports == nil {
		return p, fmt.Errorf("%s needs a name, a version and exports", PackageFile)
	}
	return p, nil
}
