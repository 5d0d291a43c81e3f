package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// nginxVariable names the nginx to test with. It cannot be NGINX, which nginx itself reads.
const nginxVariable = "KLOG_TEST_NGINX"

func (s *session) nginxTests() error {
	nginx, err := s.findNginx()
	if err != nil {
		return err
	}
	return s.goTest([]string{nginxVariable + "=" + nginx}, "-count=1", "-run=^TestNginx",
		"./scripts/site/content/manual")
}

// findNginx returns the absolute path of the chosen or installed nginx, or else of an unpacked one.
func (s *session) findNginx() (string, error) {
	chosen := os.Getenv(nginxVariable)
	path, err := exec.LookPath(cmp.Or(chosen, "nginx"))
	if err == nil {
		return filepath.Abs(path)
	}
	if chosen != "" {
		return "", fmt.Errorf("invalid %s: %w", nginxVariable, err)
	}
	dir := filepath.Join(".build", "tools", "nginx")
	path = filepath.Join(s.root, dir, "usr", "sbin", "nginx")
	if _, err := s.ask(program(path, "-v")); err == nil {
		return path, nil
	}
	err = s.unpackPackage("nginx", dir)
	if err == nil {
		err = s.show(program(path, "-v"))
	}
	if err != nil {
		return "", fmt.Errorf("%w: run apt-get update, install nginx, or set %s to its path (%v)",
			errMissingTool, nginxVariable, err)
	}
	return path, nil
}

// unpackPackage replaces dir, a folder below the root, with the files of a Debian package. It does
// not install the package, because that would start its server on every network interface.
func (s *session) unpackPackage(name, dir string) error {
	folder := filepath.Join(s.root, dir)
	if err := os.RemoveAll(folder); err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	download := command{dir: dir, args: []string{"apt-get", "download", "-q", name}}
	if err := s.show(download); err != nil {
		return err
	}
	return s.show(command{dir: dir, args: []string{"sh", "-c", "dpkg-deb --extract *.deb ."}})
}
