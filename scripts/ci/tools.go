package main

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// need is something outside the repository that the checks use.
type need struct {
	what     string
	found    func(*session) bool
	packages []string // Debian's
	by       string   // what a person does who has no apt-get
}

var (
	compiler = need{"a C compiler", (*session).hasCompiler, []string{"gcc", "libc6-dev"},
		"install gcc or clang"}
	thaiFonts = need{"the Thai fonts", (*session).hasThaiFont, []string{"fonts-thai-tlwg"},
		"install the TLWG fonts"}
	hugo = need{"Hugo", onPath(cmp.Or(os.Getenv("HUGO"), "hugo")), []string{"hugo"},
		"install Hugo, or set HUGO to its path"}
	pandoc = need{"Pandoc", onPath(cmp.Or(os.Getenv("PANDOC"), "pandoc")), []string{"pandoc"},
		"install Pandoc, or set PANDOC to its path"}
	webkit = need{"WebKitGTK", onPath("WebKitWebDriver", "xvfb-run", "xauth"),
		[]string{"webkit2gtk-driver", "xvfb", "xauth"},
		"install WebKitWebDriver and xvfb-run (Linux only)"}
	kcat        = need{"kcat", onPath("kcat"), []string{"kcat"}, "install kcat"}
	kafkaPython = need{"a Python client", func(s *session) bool { return s.python() != "" },
		[]string{"python3-kafka", "python3-snappy", "python3-lz4", "python3-zstandard",
			"python3-confluent-kafka"},
		"install kafka-python, its codecs and confluent-kafka, or set KAFKA_PYTHON to a Python " +
			"that has them"}
)

// python returns a Python that has both clients, or "". Debian's may not be the first on the PATH.
func (s *session) python() string {
	const imports = "import kafka, lz4, snappy, zstandard, confluent_kafka"
	chosen := cmp.Or(os.Getenv("KAFKA_PYTHON"), "python3")
	for _, name := range []string{chosen, "/usr/bin/python3"} {
		if _, err := s.ask(program(name, "-c", imports)); err == nil {
			return name
		}
	}
	return ""
}

func onPath(programs ...string) func(*session) bool {
	return func(*session) bool {
		return !slices.ContainsFunc(programs, func(name string) bool {
			_, err := exec.LookPath(name)
			return err != nil
		})
	}
}

// require returns errMissingTool, with what to do, unless n is installed.
func (s *session) require(n need) error {
	if n.found(s) {
		return nil
	}
	return fmt.Errorf("%w: %s", errMissingTool, n.by)
}

// needsOnlyFastTools reports whether what `make test` installs is enough for this run. The tier
// alone does not tell, because -only can name any check in any tier.
func (s *session) needsOnlyFastTools() bool {
	fast := slices.Concat(strings.Split(fastChecks, ","), fastSiteSetup)
	needsMore := func(check step) bool { return !slices.Contains(fast, check.name) }
	return s.isFast() && !slices.ContainsFunc(s.steps, needsMore)
}

func (s *session) installTools() error {
	needs := []need{chromium.need("chromium-headless-shell")}
	if !s.needsOnlyFastTools() {
		needs = append(needs, compiler, thaiFonts)
	}
	if s.isFull() {
		needs = append(needs, firefox.need("firefox-esr"), webkit, hugo, pandoc, kcat, kafkaPython,
			clientsPip)
	}
	return s.install(needs...)
}

func (s *session) installBenchTools() error {
	return s.install(desktopChromium.need("chromium"), thaiFonts)
}

// install tries to install the missing system packages. Each check reports what it still lacks.
//
// Errors: Node is missing or too old; CHROME or FIREFOX names no program.
func (s *session) install(needs ...need) error {
	if err := errors.Join(s.checkVersions(node, npm), checkGiven()); err != nil {
		return err
	}
	s.installPackages(needs...)
	return nil
}

// installPackages installs what is missing of needs, and returns what it could not.
func (s *session) installPackages(needs ...need) []need {
	missing := missingNeeds(s, needs)
	if len(missing) == 0 {
		return nil
	}
	if err := s.aptInstall(missing); err != nil {
		fmt.Fprintln(s.out, "note:", err)
	}
	missing = missingNeeds(s, missing)
	for _, n := range missing {
		fmt.Fprintf(s.out, "note: could not install %s: %s (Debian: apt-get install %s)\n", n.what,
			n.by, strings.Join(n.packages, " "))
	}
	return missing
}

func missingNeeds(s *session, all []need) []need {
	return slices.DeleteFunc(slices.Clone(all), func(n need) bool { return n.found(s) })
}

// aptInstall installs the packages of all that is missing, where apt-get is there and this user
// is root or becomes root without a password. Where not, it does nothing.
func (s *session) aptInstall(missing []need) error {
	if _, err := exec.LookPath("apt-get"); err != nil {
		return nil
	}
	var prefix []string
	if os.Geteuid() != 0 {
		if _, err := s.ask(program("sudo", "-n", "true")); err != nil {
			return nil
		}
		prefix = []string{"sudo", "-n", "env"}
	} else {
		prefix = []string{"env"}
	}
	prefix = append(prefix, "DEBIAN_FRONTEND=noninteractive", "apt-get")
	var packages []string
	for _, n := range missing {
		packages = append(packages, n.packages...)
	}
	// A stale or absent package list is no reason to stop before the installation is tried.
	if err := s.show(program(append(prefix, "update", "-q")...)); err != nil {
		fmt.Fprintln(s.out, "note:", err)
	}
	return s.show(program(append(append(prefix, "install", "-y", "-q", "--no-install-recommends"),
		packages...)...))
}

func (s *session) hasCompiler() bool {
	cc, err := s.ask(program("go", "env", "CC"))
	if err != nil || cc == "" {
		return false
	}
	_, err = exec.LookPath(strings.Fields(cc)[0])
	return err == nil
}

func (s *session) hasThaiFont() bool {
	families, err := s.ask(program("fc-list", ":lang=th", "family"))
	return err == nil && strings.Contains(families, "Tlwg Typo")
}

// stampName tells which lock file node_modules was installed from, by which Node, and how.
const stampName = "node_modules/.kaenlog-installed"

// installNpm runs npm ci when node_modules is not what the lock file says. `make test` needs
// only the dependencies in site/package.json, and not its devDependencies.
func (s *session) installNpm() error {
	lock, err := os.ReadFile(filepath.Join(s.root, "site", "package-lock.json"))
	if err != nil {
		return err
	}
	version, err := s.ask(program("node", "--version"))
	if err != nil {
		return err
	}
	sum := sha256.Sum256(append(lock, version...))
	const all = "--include=dev"
	id, which := hex.EncodeToString(sum[:])+" ", all
	if s.needsOnlyFastTools() {
		which = "--omit=dev"
	}
	stamp := filepath.Join(s.root, "site", filepath.FromSlash(stampName))
	if have, _ := os.ReadFile(stamp); string(have) == id+all || string(have) == id+which {
		fmt.Fprintln(s.out, "site/node_modules is up to date")
		return nil
	}
	// Playwright would download browsers of its own; the checks use the one that is installed.
	err = s.show(command{dir: "site", env: []string{"PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD=1"},
		args: []string{"npm", "ci", which, "--no-audit", "--no-fund"}})
	if err != nil {
		return err
	}
	return os.WriteFile(stamp, []byte(id+which), 0o644)
}
