package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"kaenlog/scripts/check/testtier"
)

func (s *session) jsCheck() error {
	return errors.Join(s.npmRun("check:types", nil), s.npmRun("check:lint", nil))
}

func (s *session) nodeTests() error { return s.onSite("test:node") }

func (s *session) browserTests() error { return s.onSite("test:browser", chromium) }

// inFullTier returns a session for tests that were asked for by name, whatever their tier.
func (s *session) inFullTier() *session {
	raised := *s
	raised.tier = testtier.Full
	return &raised
}

func (s *session) firefoxTests() error { return s.inFullTier().onSite("test:firefox", firefox) }

func (s *session) webkitTests() error {
	if err := s.require(webkit); err != nil {
		return err
	}
	return s.onSite("test:webkit")
}

func (s *session) generatorTests() error {
	if err := errors.Join(s.require(hugo), s.require(pandoc)); err != nil {
		return err
	}
	if err := errors.Join(s.installMkDocs(), s.installMdBook()); err != nil {
		return err
	}
	return s.inFullTier().onSite("test:generators", chromium)
}

// installMkDocs installs the pinned MkDocs Material where site/tests/support/quote-sites.js looks
// for it, unless MKDOCS names another installation. Debian's release is too old.
func (s *session) installMkDocs() error {
	if os.Getenv("MKDOCS") != "" {
		return nil
	}
	if err := s.needPython(); err != nil {
		return err
	}
	return s.installInVenv(filepath.Join(s.root, ".build", "tools", "mkdocs"),
		"--requirement=site/tests/ways/material/requirements.txt")
}

// installMdBook builds mdBook where site/tests/support/ways.js looks for it, unless it is on the
// PATH. Cargo does nothing if that version is there, and a debug build compiles fastest.
func (s *session) installMdBook() error {
	if onPath("mdbook")(s) {
		return nil
	}
	if !onPath("cargo")(s) {
		return fmt.Errorf("%w: install mdBook, or Rust to build it", errMissingTool)
	}
	return s.show(program("cargo", "install", "--quiet", "--locked", "--debug",
		"--root="+filepath.Join(s.root, ".build", "tools", "mdbook"), "mdbook@0.5.4"))
}

// installTests compiles as a release does: without -trimpath, Go could cache nothing of the
// temporary clone in which npm builds the package.
func (s *session) installTests() error {
	if err := errors.Join(s.needNpm(), s.needSite()); err != nil {
		return err
	}
	return s.npmRun("test:install",
		[]string{"GOFLAGS=-trimpath " + os.Getenv("GOFLAGS"), "CGO_ENABLED=0"})
}

func (s *session) workshopBench() error { return s.onSite("bench:workshop", desktopChromium) }

func (s *session) siteBench() error { return s.onSite("bench:site", desktopChromium) }

// onSite runs an npm script that needs the built site.
func (s *session) onSite(script string, used ...browser) error {
	if err := errors.Join(s.needNpm(), s.needSite()); err != nil {
		return err
	}
	return s.npmRun(script, nil, used...)
}

// npmRun runs an npm script of site/, with the paths of its browsers added to env. Arguments may
// follow the script's name, after "--".
func (s *session) npmRun(script string, env []string, used ...browser) error {
	if err := s.needNpm(); err != nil {
		return err
	}
	for _, b := range used {
		path, err := b.path()
		if errors.Is(err, errMissingTool) && b.name == chromium.name {
			if downloaded, ok := s.downloadChromium(); ok {
				path, err = downloaded, nil
			}
		}
		if err != nil {
			return err
		}
		env = append(env, b.env+"="+path)
	}
	return s.showTests(command{dir: "site", env: env, args: strings.Fields("npm run " + script)})
}

// showTests runs c, and collects the results that the reporters in site/tests/reporters record.
func (s *session) showTests(c command) error {
	report, err := os.CreateTemp("", "kaenlog-results-")
	if err != nil {
		return err
	}
	defer os.Remove(report.Name())
	if err := report.Close(); err != nil {
		return err
	}
	c.env = append(c.env, "TEST_RESULTS="+report.Name())
	testErr := s.show(c)
	return errors.Join(testErr, s.results.addReport(s.check, report.Name()))
}

// needNpm says what to run first where -only left out the step that installs node_modules.
func (s *session) needNpm() error {
	if _, err := os.Stat(filepath.Join(s.root, "site", "node_modules")); err != nil {
		return errors.New("site/node_modules is missing: add npm to -only")
	}
	return nil
}

// edgeBench leaves the build to the benchmark, which also builds the last release's worker.
func (s *session) edgeBench() error { return s.npmRun("bench:edge", nil, chromium) }

// edgeTests builds the worker in a folder of its own, and tests it.
func (s *session) edgeTests() error {
	if err := s.needNpm(); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "kaenlog-edge-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := s.runBuilder("edge", "-bare", "-out="+dir); err != nil {
		return err
	}
	return s.npmRun("test:edge", []string{"EDGE=" + dir}, chromium)
}

// needSite says what to run first where nothing is built. Whoever sets DIST has a site there.
func (s *session) needSite() error {
	if os.Getenv("DIST") != "" {
		return nil
	}
	if _, err := os.Stat(filepath.Join(s.testSite(), "manifest.json")); err != nil {
		return errors.New("no site in .build/test-site: add build to -only")
	}
	return nil
}
