package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// browser is one that the browser tests need.
type browser struct {
	name  string   // as messages say it
	env   string   // the variable that names another one
	names []string // how it is called on the PATH, or where it is
}

var (
	// Benchmarks need the browser that readers use: the headless shell gives other times.
	desktopChromium = browser{"Chromium", "CHROME", []string{"chromium", "chromium-browser",
		"google-chrome", "google-chrome-stable", "chrome",
		"/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
		"/Applications/Chromium.app/Contents/MacOS/Chromium",
		`C:\Program Files\Google\Chrome\Application\chrome.exe`}}
	// Tests prefer the headless shell, which runs them in a quarter less time.
	chromium = browser{"Chromium", "CHROME",
		append([]string{"chromium-headless-shell"}, desktopChromium.names...)}
	firefox = browser{"Firefox", "FIREFOX", []string{"firefox-esr", "firefox",
		"/Applications/Firefox.app/Contents/MacOS/firefox"}}
	browsers = []browser{chromium, firefox}
)

// path finds the browser: what its variable says, else by the names that it has on the PATH.
func (b browser) path() (string, error) {
	given := os.Getenv(b.env)
	if given == "" {
		for _, name := range b.names {
			if path, err := exec.LookPath(name); err == nil {
				return path, nil
			}
		}
		return "", fmt.Errorf("%w: %s", errMissingTool, b.need().by)
	}
	path, err := exec.LookPath(given)
	if err != nil {
		why := fmt.Sprintf("cannot be run (%v)", err)
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, exec.ErrNotFound) {
			why = "does not exist"
		}
		return "", fmt.Errorf("%s is %q, which %s: set it to the path of a %s, or unset it",
			b.env, given, why, b.name)
	}
	// The tests run in site/, and a relative path counts from here.
	return filepath.Abs(path)
}

// need is the browser among what the checks use.
func (b browser) need(packages ...string) need {
	return need{
		what:     "a " + b.name,
		found:    func(*session) bool { _, err := b.path(); return err == nil },
		packages: packages,
		by:       fmt.Sprintf("install %s, or set %s to the path of one", b.name, b.env),
	}
}

// checkGiven says which variable names a browser that is none: nothing is installed in its place.
func checkGiven() error {
	var faults []error
	for _, b := range browsers {
		if os.Getenv(b.env) == "" {
			continue
		}
		if _, err := b.path(); err != nil {
			faults = append(faults, err)
		}
	}
	return errors.Join(faults...)
}

// downloadChromium installs Playwright's Chromium in the user's cache, which needs no root, and
// reports whether it runs on this system.
func (s *session) downloadChromium() (path string, ok bool) {
	install := command{dir: "site", args: strings.Fields("npx playwright install --no-shell chromium")}
	if s.show(install) != nil {
		return "", false
	}
	path, err := s.ask(command{dir: "site",
		args: []string{"node", "-p", `require("@playwright/test").chromium.executablePath()`}})
	return path, err == nil && s.show(program(path, "--version")) == nil
}
