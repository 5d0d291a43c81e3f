// Package repairhint writes the shell commands that klog recover and klog serve suggest for a
// damaged log or data root.
package repairhint

import (
	"fmt"
	"path"
	"strconv"
	"strings"
)

// replacePartition takes a template for mktemp, and the partition's directory.
const replacePartition = `repair=$(mktemp -d %[1]s) && ` +
	`klog recover %[2]s --salvage "$repair/salvaged" && ` +
	`mv %[2]s "$repair/damaged" && mv "$repair/salvaged" %[2]s`

// Salvage returns the commands that salvage a file or a partition directory. For a directory that
// is named like a partition, they also put the result in its place.
//
// Both copies are kept outside the data root, because Kafka does not start with a stray directory
// there. The root may be all that keeps them private, so they go into a directory from mktemp,
// which only its owner can open. Its new name also lets the commands be repeated.
func Salvage(target string) string {
	name := path.Base(target)
	if !isPartitionName(name) {
		return "`klog recover " + quote(target) + " --salvage NEW`"
	}
	template := path.Join(target, "..", "..", name+".repair.XXXXXX")
	return fmt.Sprintf("`"+replacePartition+"`", quote(template), quote(target))
}

// SalvageOrCut names both ways on when intact batches follow the damage in target. That is a
// partition directory, one of its segments, or any other file.
func SalvageOrCut(target string) string {
	whole := target
	if dir := path.Dir(target); isPartitionName(path.Base(dir)) && path.Ext(target) == ".log" {
		whole = dir
	}
	return "to keep them, run " + Salvage(whole) + "; if the power failed while they were being " +
		"written, cut them off with " + Cut(target)
}

// Cut returns the command that cuts a log at its first damage, whatever follows it.
func Cut(target string) string { return "`klog recover " + quote(target) + " --force`" }

// AcceptLoss returns the command that gives each missing partition of a data root an empty log.
func AcceptLoss(root string) string {
	return "`klog recover " + quote(root+"/") + " --accept-loss`"
}

// SetAside returns the command that renames a file to NAME.cut, which a broker ignores.
func SetAside(file string) string {
	return "`mv " + quote(file) + " " + quote(file+".cut") + "`"
}

// Create returns the command that creates an empty file.
func Create(file string) string { return "`touch " + quote(file) + "`" }

// Remove returns the command that removes a file.
func Remove(file string) string { return "`rm " + quote(file) + "`" }

// ReplaceLink returns the commands that put a copy of a linked directory in place of the link.
func ReplaceLink(link string) string {
	return fmt.Sprintf("`cp -pR %s %s && rm %s && mv %[2]s %[3]s`",
		quote(link+"/."), quote(link+".copy"), quote(link))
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
