package settings

import (
	"maps"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// warnOfUnusedFiles keeps a file that gave nothing from seeming to have been checked.
func (r *reading) warnOfUnusedFiles(entries []scan.Entry) {
	hasValues := map[string]bool{}
	for _, e := range entries {
		hasValues[e.File] = true
	}
	for _, at := range r.text.Unreadable {
		hasValues[at.File] = true
	}
	isUsed, isOfCluster := r.usedFiles(entries), r.clusterFiles(entries)
	for _, file := range slices.Sorted(maps.Keys(r.text.Lines)) {
		switch at := (scan.Position{File: file, Line: 1}); {
		case file == "", isUsed[file]:
		case hasValues[file], isOfCluster[file]:
			kind := NoSetting
			if isOfCluster[file] {
				kind = Remark
			}
			r.addCaveat(kind, "", at, "We found no setting in this file.", "ไม่พบ setting ใน file นี้")
		default:
			r.addCaveat(EmptyFile, "", at,
				"This file has no values at all. If a command wrote it, check that the command worked.",
				"file นี้ไม่มีค่าอะไรเลย ถ้าสร้างจากคำสั่ง ให้ตรวจว่าคำสั่งนั้นทำงานสำเร็จ")
		}
	}
}

// usedFiles returns those that have said something about Kafka. A count of pods says nothing, and
// neither does invalid YAML.
func (r *reading) usedFiles(entries []scan.Entry) map[string]bool {
	isAboutPods := map[mention]bool{}
	for _, e := range entries {
		if r.countsPods(e) {
			for i := e.FirstFragment; i <= e.LastFragment; i++ {
				isAboutPods[mention{i, Replicas}] = true
			}
		}
	}
	isUsed := map[string]bool{}
	for m := range r.isRead {
		if !isAboutPods[m] {
			isUsed[r.text.Fragments[m.fragment].File] = true
		}
	}
	for _, w := range r.Warnings {
		if w.Setting != "" || !slices.Contains(r.text.Unreadable, w.Position) {
			isUsed[w.File] = true
		}
	}
	for _, c := range r.Caveats {
		isUsed[c.File] = true
	}
	for _, p := range r.Parts {
		isUsed[p.File], isUsed[p.brokers.at.File] = true, true
	}
	return isUsed
}

// clusterFiles returns those of brokers and of Terraform, which nobody has passed for a client.
func (r *reading) clusterFiles(entries []scan.Entry) map[string]bool {
	isBroker := map[containerID]bool{}
	for _, c := range r.containers {
		isBroker[c.id] = c.isBroker()
	}
	files := map[string]bool{}
	for _, e := range entries {
		if r.document(e.Document).isOfBroker || isBroker[containerOf(e)] {
			files[e.File] = true
		}
	}
	for _, code := range r.text.Code { // such as a backend.tf with only an empty block
		if terraformBlock().MatchString(code.Text) {
			files[code.File] = true
		}
	}
	return files
}
