package build

import (
	"strings"

	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/licences"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

// ZipName is the file name of the offline zip.
const ZipName = "kaen-log-offline.zip"

const (
	zipFolder = "kaen-log/" // all of it is in there
	readFirst = "READ-ME-FIRST.txt"
)

// readFirstText says which file to open. Its lines end as every system's simplest editor wants.
const readFirstText = "Open index.html in a browser. It is in Thai; " +
	"en/index.html is in English.\r\n" +
	"Keep all the files in this folder together. It works offline.\r\n" +
	"The licences are in licenses.txt.\r\n" +
	"\r\n" +
	"เปิด index.html ด้วย browser หน้านั้นเป็นภาษาไทย ส่วน en/index.html เป็นภาษาอังกฤษ\r\n" +
	"เก็บทุก file ใน folder นี้ไว้ด้วยกัน ไม่ต้องต่อเน็ต\r\n" +
	"licence ของทุกส่วนอยู่ใน licenses.txt\r\n"

// zip makes the folder of pages that a reader unpacks and opens.
func (b *builder) zip() (download, error) {
	script := b.classic("embed/packed.js", b.auditWasm.asDefine())
	engine := "assets/engine." + output.Hash(script) + ".js"
	files, err := b.render(page.Zip, engine, b.sourceDownload())
	if err != nil {
		return download{}, err
	}
	files[engine], files[readFirst] = script, []byte(readFirstText)
	shared := []string{b.assets.CSS, b.assets.HomeCSS, b.assets.ToolsCSS, licences.FileName,
		b.assets.Manual.CSS, b.assets.Manual.JS, b.assets.Manual.Search, downloadsDir + sourceName}
	for _, name := range append(shared, b.pageFiles...) {
		files[name] = b.out[name]
	}
	for name, data := range b.out {
		if strings.HasPrefix(name, goldenDir) { // the manual tells the reader to compare with them
			files[name] = data
		}
	}
	for _, name := range b.assets.Search {
		files[name] = b.out[name]
	}
	return zipOf(files, b.tools.Root, b.tools.GOROOT)
}

// zipOf packs files into the zip, below its folder.
//
// Errors: one of them tells where it was built.
func zipOf(files output.Files, secrets ...string) (download, error) {
	made := download{name: ZipName, holds: output.Files{}}
	if err := files.CheckNoPaths(secrets...); err != nil {
		return made, err
	}
	for name, data := range files {
		if err := made.holds.Add(zipFolder+name, data); err != nil {
			return made, err
		}
	}
	var err error
	made.data, err = archive.Zip(made.holds)
	return made, err
}
