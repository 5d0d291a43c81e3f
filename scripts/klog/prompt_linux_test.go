package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// startPrompt runs klog play on a new terminal, and waits for its first prompt.
func startPrompt(t *testing.T, args ...string) (*exec.Cmd, *os.File) {
	person, program := terminal(t, 120)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, "klog", append([]string{"play"}, args...)...)
	cmd.Env = append(cmd.Environ(), "TERM=xterm")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = program, program, program
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	program.Close() // so that reading ends with the command
	press(t, person, "", "to list the commands", "> ")
	return cmd, person
}

// press types keys, and reads until the terminal has shown the wanted texts in order.
func press(t *testing.T, person *os.File, keys string, want ...string) {
	t.Helper()
	if _, err := person.WriteString(keys); err != nil {
		t.Fatal(err)
	}
	shown := ""
	for buf := make([]byte, 4096); len(want) > 0; {
		if _, after, ok := strings.Cut(shown, want[0]); ok {
			shown, want = after, want[1:]
			continue
		}
		n, err := person.Read(buf)
		if shown += string(buf[:n]); err != nil {
			t.Fatalf("after %q the terminal shows %q, want %q (%v)", keys, shown, want, err)
		}
	}
}

func TestThePromptCompletesRecallsAndHelps(t *testing.T) {
	export := filepath.Join(t.TempDir(), "out")
	cmd, person := startPrompt(t, "--export", export)
	press(t, person, "config replicas=2\r", "ISR", "> ")
	press(t, person, "send old\r", "success", "> ")
	press(t, person, "restart A\r", "[restarted-leader]", "> ")
	press(t, person, "reset\r", "\n", "> ")
	press(t, person, "sen\tชาเย็น --dr\ta\t\r", "dropped: the producer", "> ")
	press(t, person, "\x1b[A\r", "APPEND at offset 1", "> ")
	press(t, person, "tear 1\r", "put crash before it", "> ")
	press(t, person, "z", "z")
	press(t, person, "\x03", "^C", "> ")
	press(t, person, "help cr\t\r", "crash [BROKER] [--keep BYTES]", "> ")
	press(t, person, "fetch 0\r", "1  null  ชาเย็น", "> ")
	press(t, person, "save "+export+".klog\r", "\n", "> ")
	press(t, person, "save "+export+".klog\r", "file exists", "> ")
	press(t, person, "exit\r")
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
	const want = "send ชาเย็น --drop ack \nsend ชาเย็น --drop ack \nfetch 0\n"
	if saved, err := os.ReadFile(export + ".klog"); string(saved) != want {
		t.Errorf("saved %q (%v), want %q", saved, err, want)
	}
	if out, err := exec.Command("klog", "verify", export).Output(); err != nil ||
		!strings.Contains(string(out), "batches 2") {
		t.Errorf("the export: %s (%v)", out, err)
	}
}

func TestADemoCanFollowARefusedCommandAtThePrompt(t *testing.T) {
	cmd, person := startPrompt(t)
	press(t, person, "request\r", "there is no frame yet", "> ")
	press(t, person, "demo dedup --until ga\t\r", "continues with id 1000", "> ")
	press(t, person, "demo produce\r", "type reset to start again", "> ")
	press(t, person, "help show frame\r", "transactions|frame [OFFSET]", "> ")
	press(t, person, "request --set 0=7f\r", "closes the connection", "> ")
	press(t, person, "exit\r")
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
}

func TestResetWithAGroupAtThePromptKeepsTheSession(t *testing.T) {
	saved := filepath.Join(t.TempDir(), "saved.klog")
	cmd, person := startPrompt(t)
	press(t, person, "config mode=kafka\r", "Kafka mode", "> ")
	press(t, person, "reset cooks earliest\r", "\n", "> ")
	press(t, person, "save "+saved+"\r", "\n", "> ")
	press(t, person, "exit\r")
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
	const want = "config mode=kafka\nreset cooks earliest\n"
	if got, err := os.ReadFile(saved); string(got) != want {
		t.Errorf("saved %q (%v), want %q", got, err, want)
	}
}

func TestASignalAtThePromptLeavesTheTerminalUsable(t *testing.T) {
	cmd, person := startPrompt(t)
	press(t, person, "z", "z")
	if err := cmd.Process.Signal(syscall.SIGTERM); err != nil || cmd.Wait() == nil {
		t.Fatal("the signal did not end it: ", err)
	}
	const usable = unix.ECHO | unix.ICANON | unix.ISIG
	if mode, err := unix.IoctlGetTermios(int(person.Fd()), unix.TCGETS); err != nil ||
		mode.Lflag&usable != usable {
		t.Errorf("%+v, %v", mode, err)
	}
}
