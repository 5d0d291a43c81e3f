package bundle

import "github.com/evanw/esbuild/pkg/api"

// oldestBrowsers are the target of every bundle, and site/docs/hosting.md states them. esbuild
// rewrites newer syntax. site/tests/unit/oldest-browsers.test.js finds the newer APIs and CSS
// features, which it cannot rewrite.
var oldestBrowsers = []api.Engine{
	{Name: api.EngineSafari, Version: "16.4"},
	{Name: api.EngineIOS, Version: "16.4"},
	{Name: api.EngineChrome, Version: "117"},
	{Name: api.EngineFirefox, Version: "121"},
}

// syntaxOverrides changes what esbuild takes those browsers to have.
var syntaxOverrides = map[string]bool{
	// Safari 15 lacks these, and a script has to parse before it can say that the browser is too old.
	"class-static-blocks":          false,
	"regexp-lookbehind-assertions": false,
	// esbuild counts only browsers that know the newest properties. We use old ones, such as \p{M}.
	"regexp-unicode-property-escapes": true,
}

// strictness fails the build on a regular expression that esbuild would put off until it runs.
var strictness = map[string]api.LogLevel{"unsupported-regexp": api.LogLevelError}
