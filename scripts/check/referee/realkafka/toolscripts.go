package realkafka

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// WriteToolScripts writes kafka-topics.sh and the other tools into dir, which can then take the
// place of Kafka's bin folder on a PATH. Kafka's jars do not include those scripts.
func WriteToolScripts(dir string) error {
	for tool, class := range toolClasses {
		cmd, err := Java(class)
		if err != nil {
			return err
		}
		script := fmt.Sprintf("#!/bin/sh\nexec %s \"$@\"\n", shellWords(cmd.Args))
		if err := os.WriteFile(filepath.Join(dir, tool+".sh"), []byte(script), 0o755); err != nil {
			return err
		}
	}
	return nil
}

// shellWords quotes each argument for sh, and joins them with spaces.
func shellWords(args []string) string {
	var words []string
	for _, arg := range args {
		words = append(words, "'"+strings.ReplaceAll(arg, "'", `'\''`)+"'")
	}
	return strings.Join(words, " ")
}
