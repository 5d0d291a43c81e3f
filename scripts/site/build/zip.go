package build

import (
	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/licences"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
)

// ZipName is the file name of the offline zip.
const ZipName = "kaen-log-offline.zip"

const (
	zipFolder = "kaen-log/" // all of it is in there
	readFirst = "READ-ME-FIRST.txt"
)

// readFirstText says which file to open. Its lines end as every system's simplest editor wants.
const readFirstText = "Open index.html with a browser. It is in Thai; " +
	"en/index.html is in English.\r\n" +
	"Keep all files of this folder together. No network is needed.\r\n" +
	"Each part's licence is in licenses.txt.\r\n" +
	"\r\n" +
	"เปิด index.html ด้วย browser หน้านั้นเป็นภาษาไทย ส่วน en/index.html เป็นภาษาอังกฤษ\r\n" +
	"เก็บทุก file ใน folder นี้ไว้ด้วยกัน ไม่ต้องต่อเน็ต\r\n" +
	"licence ของทุกส่วนอยู่ใน licenses.txt\r\n"

// zip makes the folder of pages that a reader unpacks and opens.
func (d *diskMaker) zip() (download, error) {
	files := output.Files{}
	engine, err := files.AddHashed("assets/engine", ".js", d.engine)
	if err != nil {
		return download{}, err
	}
	scripts := map[string]string{}
	for _, lang := range page.Languages() {
		script, err := d.bundles.ClassicLang("js/disk.js", lang)
		if err != nil {
			return download{}, err
		}
		if scripts[lang], err = files.AddHashed("assets/page-"+lang, ".js", script); err != nil {
			return download{}, err
		}
	}
	css := func(kind string) string { return d.assets.Kinds[kind].CSS }
	js := func(lang string) string { return scripts[lang] }
	pages, err := d.render(page.Zip, css, js, engine)
	if err != nil {
		return download{}, err
	}
	for name, data := range pages {
		if err := files.Add(name, data); err != nil {
			return download{}, err
		}
	}
	for _, kind := range page.Kinds() {
		files[css(kind)] = d.out[css(kind)]
	}
	files[licences.FileName] = d.out[licences.FileName]
	files[readFirst] = []byte(readFirstText)
	return zipOf(files, d.tools.Root, d.tools.GOROOT)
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
