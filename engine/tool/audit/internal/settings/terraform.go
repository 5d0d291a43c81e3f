package settings

import (
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

var terraformBlock = scan.Pattern(
	`(?m)^((resource|module|provider|variable|output|data) "|(moved|removed|locals|terraform) \{)`)

// isTerraform is false for a paste that also has a client's code.
func isTerraform(code scan.Fragment) bool {
	return languageOf(code.File) == ".tf" ||
		terraformBlock().MatchString(code.Text) && !importsKafka().MatchString(code.Text)
}

// readInvalidTerraform keeps a careful value from counting where Terraform would reject it. A name
// with dots needs quotes, and belongs in a map within the topic's block.
func (r *reading) readInvalidTerraform(c candidate) bool {
	isOutsideBlocks := c.Form == scan.Property && languageOf(c.File) == ".tf"
	if !isOutsideBlocks && !r.document(c.Document).isTerraform ||
		!isOfCluster(c.Key) || !isCareful(c.Key, c.Value) {
		return false
	}
	isInTopic := r.topicBlocks[c.Block] != nil
	isInMap := r.topicBlocks[r.text.Blocks[c.Block].Outer] != nil
	lacksQuotes := strings.HasPrefix(strings.TrimSpace(r.text.Lines.At(c.Position)), c.Key)
	if !isOutsideBlocks && !isInTopic && !(isInMap && lacksQuotes) {
		return false
	}
	r.noteRead(c.Entry, c.Key)
	r.noteUnread(c.Position, c.Key, message{
		"In Terraform, {0} belongs in quotes in the topic's config map, so its value is unknown.",
		"ใน Terraform ต้องใส่ {0} ในเครื่องหมายคำพูด ภายใน config ของ topic จึงยังไม่รู้ค่านี้"})
	return true
}
