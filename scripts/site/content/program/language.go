package program

import (
	"encoding/json"
	"io/fs"
	"path"
	"strings"

	"kaenlog/scripts/site/content/source"
)

const languagesFile = "languages.json"

// Language says how a reader runs the programs of one language.
type Language struct {
	ID, Name string
	Client   string   // the Kafka client and its version
	Files    []string // what Setup needs in the reader's folder
	Setup    []string // the commands to run once
	Run      string   // the command that runs FILE

	Contents map[string]string `json:"-"` // of Files, by name
}

func loadLanguages(repo fs.FS, errs *source.Errors) (languages []Language) {
	f := folder{repo, Dir, errs}
	if err := json.Unmarshal([]byte(f.read(languagesFile)), &languages); err != nil {
		errs.Add(source.Start(path.Join(Dir, languagesFile)), "%v", err)
	}
	for i, language := range languages {
		languages[i].Contents = map[string]string{}
		for _, name := range language.Files {
			languages[i].Contents[name] = f.read(name)
		}
	}
	return languages
}

// fileOf returns the name of a program's file in this language.
func (l Language) fileOf(program string) string {
	switch l.ID {
	case "java":
		return strings.ToUpper(program[:1]) + program[1:] + ".java"
	case "python":
		return program + ".py"
	}
	return program + "." + l.ID
}
