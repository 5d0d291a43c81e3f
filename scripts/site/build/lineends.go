package build

import (
	"bytes"
	"errors"
)

// gitAttributes keeps Git from converting the line ends of a folder's files, and from putting them
// into LFS, whose pointers most hosts serve as they are.
const (
	gitAttributesName = ".gitattributes"
	gitAttributes     = "# These files are checked by their hashes, so Git must not change them.\n" +
		"* -text -filter\n"
)

// protectFromGit adds that file to the site, and to the folder that authors copy.
func (b *builder) protectFromGit() error {
	return errors.Join(b.out.Add(gitAttributesName, []byte(gitAttributes)),
		b.out.Add(embedDir+gitAttributesName, []byte(gitAttributes)))
}

// integrityWithAnyLineEnds is the integrity of a script that may have been copied without
// .gitattributes. It also allows the same script with CRLF, which JavaScript reads as LF.
func integrityWithAnyLineEnds(script []byte) string {
	return integrityOf(script) + " " +
		integrityOf(bytes.ReplaceAll(script, []byte("\n"), []byte("\r\n")))
}
