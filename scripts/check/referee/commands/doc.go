// Package commands runs the shell commands that the lessons about files show, which are klog.sh
// and kafka.sh in the folders of site/content/programs. Each script must print its output file,
// and that output must show the lesson's point.
//
// klog.sh runs in an empty folder. kafka.sh runs after it in the same folder, with Kafka's real
// tools, so only make test-kafka runs it.
package commands
