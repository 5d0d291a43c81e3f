// Package repairhint writes the shell commands that klog recover and klog serve suggest for a
// damaged log.
package repairhint

import (
	"path"
	"strconv"
	"strings"
)

// Salvage returns the commands that salvage a file or a partition directory. For a directory that
// is named like a partition, they also put the result in its place. Both copies are kept outside
// the data root, because Kafka does not start with a stray directory there.
func Salvage(target string) string {
	name := path.Base(target)
	if !isPartitionName(name) {
		return "`klog recover " + quote(target) + " --salvage NEW`"
	}
	outside := path.Join(target, "..", "..", name)
	dir, salvaged, damaged := quote(target), quote(outside+".salvaged"), quote(outside+".damaged")
	return "`klog recover " + dir + " --salvage " + salvaged +
		" && mv " + dir + " " + damaged + " && mv " + salvaged + " " + dir + "`"
}

// SalvageOrCut names both ways on when intact batches follow the damage in target. That is a
// partition directory, one of its segments, or any other file.
func SalvageOrCut(target string) string {
	whole := target
	if dir := path.Dir(target); isPartitionName(path.Base(dir)) && path.Ext(target) == ".log" {
		whole = dir
	}
	return "to keep them, run " + Salvage(whole) + "; if the power failed while they were being " +
		"written, cut them off with `klog recover " + quote(target) + " --force`"
}

// isPartitionName reports whether name is TOPIC-N.
func isPartitionName(name string) bool {
	dash := strings.LastIndexByte(name, '-')
	_, err := strconv.ParseUint(name[dash+1:], 10, 31)
	return dash > 0 && err == nil
}

// quote makes a path one word for a POSIX shell, and keeps it from looking like a flag.
func quote(name string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/"
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	if strings.Trim(name, plain) == "" {
		return name
	}
	return "'" + strings.ReplaceAll(name, "'", `'\''`) + "'"
}
