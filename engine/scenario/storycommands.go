package scenario

import "kaenlog/engine/internal/text/jsonenc"

func (s *Session) commandsJSON() jsonenc.List { return nil }
