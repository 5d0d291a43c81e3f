//go:build js

package lesson

import "syscall/js"

// hostMonitor passes a long run's progress to the host's function klog.monitor.
type hostMonitor struct{ host js.Value }

// Progress implements scenario.Monitor.
func (m *hostMonitor) Progress(line int, done float64, warning string) {
	if monitor := m.host.Get("monitor"); monitor.Type() == js.TypeFunction {
		monitor.Invoke(line, done, warning)
	}
}
