//go:build linux || darwin

package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

// programRun has a broker and an SQLite file, and starts and stops the processes that use them.
type programRun struct {
	proxiedBroker
	folder, command string
	database        string // its path
	rule            string
}

func startProgramRun(t *testing.T, folder, command, database, rule string) *programRun {
	var flags []string
	if rule != "" {
		flags = []string{"--fault", rule}
	}
	return &programRun{
		proxiedBroker: serveBehindProxy(t, 4*time.Minute, flags...),
		folder:        folder,
		command:       command,
		database:      filepath.Join(folder, database),
		rule:          rule,
	}
}

// launch starts the program as a reader would, and waits until it has created its last table.
func (r *programRun) launch(argument, table string) *driver {
	r.t.Helper()
	script := `cd "$0" && exec ` + r.command + " " + argument
	d := r.startProgram(argument, []string{"sh", "-c", script, r.folder},
		"BOOTSTRAP_SERVERS="+r.proxy.addr)
	d.await(func() error {
		if len(r.query("SELECT 1 FROM sqlite_schema WHERE name = '"+table+"'")) == 0 {
			return fmt.Errorf("there is no table %s", table)
		}
		return nil
	})
	return d
}

// signal reaches the whole process group, since "go run" starts the program as its child.
func (d *driver) signal(s syscall.Signal) {
	d.g.t.Helper()
	d.g.must(syscall.Kill(-d.cmd.Process.Pid, s))
}

func (d *driver) endWith(s syscall.Signal) {
	d.g.t.Helper()
	d.signal(s)
	<-d.exited
}

// awaitRule waits until the broker's fault rule, if it has one, has struck.
func (r *programRun) awaitRule() {
	if r.rule == "" {
		return
	}
	hasStruck := regexp.MustCompile(`\nfault |ack dropped|network drops the request`)
	r.await(func() error {
		r.output.mu.Lock()
		defer r.output.mu.Unlock()
		if !hasStruck.MatchString(r.output.text.String()) {
			return errors.New("the fault rule has not struck")
		}
		return nil
	})
}

// runSQL prints the rows of its statements, and keeps the connection until its input ends. It is in
// Python, so that this module needs no SQLite driver.
const runSQL = `
import sqlite3, sys
db = sqlite3.connect(sys.argv[1], timeout=60, isolation_level=None)
for statement in sys.argv[2:]:
    for row in db.execute(statement):
        print(*row, sep=",", flush=True)
sys.stdin.read()
`

func (r *programRun) sqlCommand(statements ...string) []string {
	return append([]string{"python3", "-c", runSQL, r.database}, statements...)
}

// query returns each row with commas between its columns, which must have no spaces.
func (r *programRun) query(statements ...string) []string {
	r.t.Helper()
	args := r.sqlCommand(statements...)
	out, err := exec.CommandContext(r.ctx, args[0], args[1:]...).CombinedOutput()
	if err != nil {
		r.t.Fatalf("%s: %v\n%s", statements, err, out)
	}
	return strings.Fields(string(out))
}

// lockDatabase makes every statement wait until the returned function is called.
func (r *programRun) lockDatabase() (unlock func()) {
	holder := r.startProgram("the lock", r.sqlCommand("BEGIN EXCLUSIVE", "SELECT 'locked'"))
	holder.awaitValues([]string{"locked"})
	return func() { holder.close([]string{"locked"}) }
}

// killInStatement calls start, and kills d inside the statement that a trigger's event names, such
// as "DELETE ON outbox". So the test needs no hook in the program.
//
// The trigger writes more than SQLite's cache holds, which shows in the size of the file, and then
// counts for several minutes.
func (r *programRun) killInStatement(d *driver, event string, start func()) {
	r.t.Helper()
	const ballast = 16 << 20
	r.query("CREATE TABLE ballast (bytes)", fmt.Sprintf(`CREATE TRIGGER trap BEFORE %s BEGIN
		INSERT INTO ballast VALUES (zeroblob(%d));
		SELECT (WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < 2e9)
			SELECT count(*) FROM c);
		END`, event, ballast))
	start()
	d.await(func() error {
		file, err := os.Stat(r.database)
		if err == nil && file.Size() < ballast/2 {
			return errors.New("it has not come to " + event)
		}
		return err
	})
	d.endWith(syscall.SIGKILL)
	r.query("DROP TRIGGER trap")
}

// refuseStatement calls start, and makes the statement that a trigger's event names fail. Then d
// must end with an error.
func (r *programRun) refuseStatement(d *driver, event string, start func()) {
	r.t.Helper()
	r.query("CREATE TRIGGER trap BEFORE " + event + " BEGIN SELECT RAISE(ABORT, 'refused'); END")
	start()
	d.wantFailure("refused")
	r.query("DROP TRIGGER trap")
}
